import { LastDeviceWarning } from '../encryption/last-device-warning.js';
import { t } from '../i18n/translate.js';
import { go } from '../navigation/route.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Logo } from '../ui/icons/logo.js';
import styles from './welcome-page.module.css';

/** For a reset link that is opened in a browser where somebody is signed in. */
export function SignOutFirstPage({ code }: { readonly code: string }) {
  const app = useApp();
  const signOut = async () => {
    await app.logOut();
    go({ page: 'reset', code });
  };
  return (
    <main className={styles.page}>
      <div className={styles.card}>
        <div className={styles.head}>
          <Logo size={52} />
          <h1>{t('forgot.title')}</h1>
          <p className={styles.lead}>{t('forgot.signedIn')}</p>
        </div>
        <div className={styles.form}>
          <LastDeviceWarning />
          <Button look="main" onClick={() => void signOut()}>
            {t('forgot.signOut')}
          </Button>
          <Button onClick={() => go({ page: 'home' })}>{t('links.toConversations')}</Button>
        </div>
      </div>
    </main>
  );
}
