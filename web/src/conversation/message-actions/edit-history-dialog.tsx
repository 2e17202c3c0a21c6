import { useCallback } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { useSession } from '../../session/session-context.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { Notice } from '../../ui/feedback/notice.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { exactTime } from '../../ui/time/times.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { MessageText } from '../formatting/message-text.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/message-dialogs.module.css';

type EditHistoryDialogProps = { readonly message: Message; readonly onClose: () => void };

/** All texts of a message, newest first. */
export function EditHistoryDialog({ message, onClose }: EditHistoryDialogProps) {
  const { changes } = useSession().session.client;
  const { conversationId, seq, editTime } = message;
  const load = useCallback(
    (signal: AbortSignal) => changes.listVersions({ conversationId, seq }, { signal }),
    // Load the list again after an edit.
    [changes, conversationId, seq, editTime],
  );
  const { value: versions, problem } = useLoaded(load);
  return (
    <Dialog title={t('messages.versionsOfThis')} onClose={onClose}>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {!versions && problem === '' && <PaneLoading />}
      <ol className={styles.versions} reversed>
        {versions?.toReversed().map(({ text, createTime }, at) => (
          <li key={`${createTime} ${text}`} className={styles.version}>
            <p className={styles.time}>
              {exactTime(createTime)}
              {at === 0 && ` · ${t('messages.asNow')}`}
              {at > 0 && at + 1 === versions.length && ` · ${t('messages.asSent')}`}
            </p>
            <MessageText text={text} isPlain={!isEncrypted(conversationId)} />
          </li>
        ))}
      </ol>
    </Dialog>
  );
}
