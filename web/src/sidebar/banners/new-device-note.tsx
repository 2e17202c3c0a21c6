import { clientText } from '../../../../src/client/display-text/session-text.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { go, useRoute } from '../../navigation/route.js';
import { showToast } from '../../ui/feedback/toast.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from './new-device-note.module.css';
import { useSession } from '../../session/session-context.js';
import { devices } from '../../session/devices.js';
import { useLiveList } from '../../session/use-live-list.js';

/**
 * Tells below the list that somebody has logged in to the account on a new device, until the user has said who it was.
 * It takes room of its own, because what lies over menus and buttons gets clicks that are meant for them.
 */
export function NewDeviceNote() {
  const { client } = useSession().session;
  const { items = [], list } = useLiveList(devices);
  const found = items.find(({ isNew = false, current }) => isNew && !current);
  const { busy, problem, run } = useAction();
  // The settings list all devices.
  const { page } = useRoute();
  if (!found || page === 'settings') return null;

  const { id, deviceName, address = '', createTime } = found;
  const name = deviceName || clientText(found) || t('settings.unnamed');
  const confirm = async () => {
    await client.updateSession({ sessionId: id, confirm: true });
    await list?.load();
  };
  const refuse = async () => {
    await client.revokeSession(id);
    list?.set(items.filter((one) => one.id !== id));
    showToast({ text: t('settings.nowPassword', { device: name }) });
    go({ page: 'settings', part: 'password' });
  };
  return (
    <div className={styles.place}>
      <Notice look="warn">
        <p className={styles.title}>{t('settings.newDeviceTitle')}</p>
        <p>
          {[name, address, dateAndTime(createTime)]
            .filter((part) => part !== '')
            .map(isolated)
            .join(' · ')}
        </p>
        {problem !== '' && <p>{problem}</p>}
        <div className={styles.actions}>
          <Button busy={busy} onClick={() => void run(confirm)}>
            {t('settings.thatWasMe')}
          </Button>
          <Button look="danger" busy={busy} onClick={() => void run(refuse)}>
            {t('settings.notMe')}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
