import type { EncryptionDevice } from '../../../../src/client/encryption/encryption-client.js';
import { t } from '../../i18n/translate.js';
import { devices } from '../../session/devices.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { Dialog } from '../../ui/layout/dialog.js';
import choice from '../../ui/styles/choice.module.css';
import rows from '../../ui/styles/settings-row.module.css';
import { deviceLabel } from '../device-label.js';
import { SettingRow } from '../setting-row.js';
import { deviceDetails } from './device-details.js';
import { useApproval } from './use-approval.js';

type ApproveDialogProps = { readonly device: EncryptionDevice; readonly onClose: () => void };

/** Gives a waiting device the user's keys. */
export function ApproveDialog({ device: { sessionId, deviceId }, onClose }: ApproveDialogProps) {
  const { client } = useSession().session;
  const session = useLiveList(devices).items?.find(({ id }) => id === sessionId);
  const { start, view, problem } = useApproval(t('keys.waitingForOther'));
  const approve = async () => {
    if (
      !(await start(async (encryption, compare, signal) => encryption.approve(deviceId, compare, { signal })))
    )
      return;
    showToast({ text: t('keys.approved') });
    onClose();
    // The emoji have shown that the sign-in was the user's. If this fails, the note about a new device stays.
    await client.updateSession({ sessionId, confirm: true }).catch(() => undefined);
  };
  return (
    <Dialog title={t('keys.approveTitle')} onClose={onClose}>
      {view ?? (
        <>
          <ul className={rows.list}>
            <SettingRow name={deviceLabel(session)} note={deviceDetails(session)} />
          </ul>
          <p>{t('keys.approveLead')}</p>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div className={choice.choice}>
            <Button onClick={onClose}>{t('common.cancel')}</Button>
            <Button look="main" onClick={() => void approve()}>
              {t('keys.compareEmoji')}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
