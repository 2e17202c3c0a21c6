import { useState } from 'react';
import { isLastDevice } from '../../encryption/last-device.js';
import { useChanges } from '../../model/messages/use-changes.js';
import { useApp, useChat, usePersistence, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/choice.module.css';
import { hasUnsent } from './log-out-question.js';

/** Confirms logging out if there are unsent messages or changes, or if no other device has the encryption keys. */
export function LogOutDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const { waiting } = useChat();
  const { forgettable } = usePersistence();
  const [busy, setBusy] = useState(false);
  const { sending, delayed } = useChanges();
  const area = sending.length + delayed.length > 0 ? 'changes' : 'menus';
  const { outbox } = useSession().session;
  const [isLast] = useState(isLastDevice);
  const isOnlyKeys = isLast && !hasUnsent(outbox);
  const unsent = t(forgettable.size > 0 ? `${area}.waitInTab` : `${area}.waitInBrowser`, { count: waiting });
  return (
    <Dialog
      title={t('menus.logOutQuestion')}
      description={isOnlyKeys ? t('keys.lastDevice') : unsent}
      onClose={onClose}
    >
      {isLast && !isOnlyKeys && <Notice look="warn">{t('keys.lastDevice')}</Notice>}
      <div className={styles.choice}>
        <Button onClick={onClose}>{t('menus.stay')}</Button>
        <Button
          look="main"
          busy={busy}
          onClick={() => {
            setBusy(true);
            void app.logOut();
          }}
        >
          {t('common.logOut')}
        </Button>
      </div>
    </Dialog>
  );
}
