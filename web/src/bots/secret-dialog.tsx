import type { CreatedToken } from '../../../src/client/rpc/bot-client.js';
import { linkOrigin } from '../session/service-addresses.js';
import { Button } from '../ui/controls/button.js';
import { IconButton } from '../ui/controls/icon-button.js';
import choice from '../ui/styles/choice.module.css';
import details from '../ui/styles/details.module.css';
import { copyText } from '../ui/feedback/copy-text.js';
import { CopyIcon } from '../ui/icons/icons.js';
import { Dialog } from '../ui/layout/dialog.js';
import { t } from '../i18n/translate.js';
import styles from './bots.module.css';

/** `routingKey`: a webhook's token, for PagerDuty's Events API. */
export type Secret = { readonly title: string; readonly text: string; readonly routingKey?: string };

export function secretOf({ scope, token }: CreatedToken): Secret {
  const title = t(`bots.tokens.${scope}`);
  return scope === 'post'
    ? { title, text: `${linkOrigin()}/hooks/${token}`, routingKey: token }
    : { title, text: token };
}

/** Shows what the servers tell only once. */
export function SecretDialog({
  title,
  text,
  routingKey,
  onClose,
}: Secret & { readonly onClose: () => void }) {
  return (
    <Dialog title={title} description={t('bots.onlyNow')} onClose={onClose}>
      <Value name={title} text={text} />
      {routingKey !== undefined && (
        <section className={styles.pagerDuty}>
          <div>
            <h3 className={styles.name}>{t('bots.pagerDuty')}</h3>
            <p className={details.note}>{t('bots.pagerDutyHint')}</p>
          </div>
          <Value labeled name={t('bots.integrationUrl')} text={`${linkOrigin()}/v2/enqueue`} />
          <Value labeled name={t('bots.integrationKey')} text={routingKey} />
        </section>
      )}
      <div className={choice.choice}>
        <Button look="main" onClick={onClose}>
          {t('bots.done')}
        </Button>
      </div>
    </Dialog>
  );
}

type ValueProps = { readonly name: string; readonly text: string; readonly labeled?: boolean };

function Value({ name, text, labeled = false }: ValueProps) {
  return (
    <div role="group" aria-label={name}>
      {labeled && <p className={styles.what}>{name}</p>}
      <div className={styles.value}>
        <code className={styles.secret} dir="ltr">
          {text}
        </code>
        <IconButton label={t('bots.copyThis', { what: name })} onClick={() => void copyText(text)}>
          <CopyIcon size={18} />
        </IconButton>
      </div>
    </div>
  );
}
