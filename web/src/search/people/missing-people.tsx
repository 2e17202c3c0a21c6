import { manualUrl } from '../../../../src/client/display-text/manual-links.js';
import { areLinksLocal, linkOrigin, manualOrigin } from '../../session/service-addresses.js';
import { runsService, useServiceRole } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { useRegistration } from '../../session/use-registration.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { LinkedText } from '../../ui/text/linked-text.js';
import { formatRoute } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';
import styles from './missing-people.module.css';

/** How somebody without an account gets one, for those who look for them. */
export function MissingPeople() {
  const { session } = useSession();
  const registration = useRegistration();
  const runs = runsService(useServiceRole());
  if (registration === undefined) return null;
  if (registration === 'open') {
    return (
      <div className={styles.missing}>
        <p>{t('finding.canRegister')}</p>
        {areLinksLocal() ? (
          <p>
            <LinkedText
              text={t('finding.onlyHere')}
              href={manualOrigin(session.client) + manualUrl('docs/admin/README.md')}
            />
          </p>
        ) : (
          <Button onClick={() => void copyText(linkOrigin())}>{t('finding.copyAddress')}</Button>
        )}
      </div>
    );
  }
  return (
    <p className={styles.missing}>
      {runs ? (
        <LinkedText text={t('finding.inviteThem')} href={formatRoute({ page: 'admin', part: 'accounts' })} />
      ) : (
        t('finding.needInvitation')
      )}
    </p>
  );
}
