import { useState, type SubmitEvent } from 'react';
import { maxTitle } from '../../../../src/client/rules/limits.js';
import type { Message } from '../../../../src/client/types.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { Notice } from '../../ui/feedback/notice.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import ownStyles from './move-dialog.module.css';

/** Gives the thread of a message a title, or another one. */
export function TitleDialog({
  message,
  onClose,
}: {
  readonly message: Message;
  readonly onClose: () => void;
}) {
  const { threads } = useSession().session.client;
  const { conversationId, seq: threadSeq, title: before = '' } = message;
  const [title, setTitle] = useState(before);
  const { busy, problem, run } = useAction();
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    if (await run(() => threads.setTitle({ conversationId, threadSeq, title: title.trim() }))) onClose();
  };
  return (
    <Dialog title={t('threads.titleOfThread')} onClose={onClose}>
      <form className={ownStyles.form} onSubmit={(event) => void save(event)}>
        <TextField
          label={t('threads.title')}
          autoComplete="off"
          autoFocus
          dir="auto"
          maxLength={maxTitle}
          value={title}
          onValue={setTitle}
        />
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={styles.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={title.trim() === before}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
