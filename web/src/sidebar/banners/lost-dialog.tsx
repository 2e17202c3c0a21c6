import type { LostMessage, LostMessages } from '../../../../src/client/rewind/lost-messages.js';
import { sentName } from '../../../../src/client/rewind/sent-storage.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import styles from './lost-dialog.module.css';

type LostDialogProps = {
  readonly lost: LostMessages;
  readonly messages: readonly LostMessage[];
  readonly onClose: () => void;
};

/** Offers to send again what a restore has lost. */
export function LostDialog({ lost, messages, onClose }: LostDialogProps) {
  const { busy, problem, run } = useAction();
  const canSend = messages.some(({ destination }) => destination);
  return (
    <Dialog
      title={t('lost.title')}
      description={canSend ? t('lost.explanation') : t('lost.copyOnly')}
      onClose={onClose}
    >
      <ul className={styles.list}>
        {messages.map((message) => (
          <LostItem key={sentName(message)} message={message} />
        ))}
      </ul>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={styles.actions}>
        <Button disabled={busy} onClick={() => void run(() => lost.discard())}>
          {t('lost.discard')}
        </Button>
        {canSend && (
          <Button look="main" busy={busy} onClick={() => void run(() => lost.resend())}>
            {t('lost.sendAgain')}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

function LostItem({ message }: { readonly message: LostMessage }) {
  const { target, createTime, text, lacks, fileNames, refusal } = message;
  const lackTexts = {
    conversation: t('lost.conversation'),
    original: t('lost.original'),
    thread: t('lost.thread'),
    quote: t('lost.quote'),
    urgency: t('lost.urgency'),
    files: t('lost.files', { names: fileNames.map(isolated).join(', ') }),
  };
  const details = [refusal, ...lacks.map((lack) => lackTexts[lack])].join(' ').trim();
  const heading = [
    target.group ?? target.username,
    dateAndTime(createTime),
    message.content && t('urgent.label'),
  ];
  return (
    <li className={styles.item}>
      <div className={styles.head}>
        <span>
          {heading
            .filter((part) => part !== undefined)
            .map(isolated)
            .join(' · ')}
        </span>
        {text !== '' && <Button onClick={() => void copyText(text)}>{t('lost.copy')}</Button>}
      </div>
      <p className={styles.text} dir="auto">
        {text}
      </p>
      {details !== '' && <p className={styles.details}>{details}</p>}
    </li>
  );
}
