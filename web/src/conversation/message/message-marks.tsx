import type { Message } from '../../../../src/client/types.js';
import { EncryptionNote } from '../../encryption/conversation/lazy.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Reader } from '../../model/messages/use-reader.js';
import { CheckIcon, PinIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { clockTime, exactTime } from '../../ui/time/times.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import flat from './flat-row.module.css';
import { ReadReceipt } from './lazy.js';
import styles from './message-row.module.css';

type MessageMarksProps = {
  readonly message: Message;
  readonly reader: Reader;
  readonly actions: RowActions;
  /** The layout has no bubbles. */
  readonly isFlat: boolean;
};

/** Whether a message was edited, pinned or read. In a bubble, also its time and that it was sent. */
export function MessageMarks({ message, reader, actions, isFlat }: MessageMarksProps) {
  const { createTime, deleted, editTime, pinned = false, senderId } = message;
  const isGroup = reader.inGroup || reader.isEncrypted === true;
  return (
    <span className={isFlat ? flat.marks : styles.foot}>
      {message.encryption === 'historical' && <EncryptionNote state="historical" />}
      {pinned && (
        <span>
          <PinIcon size={13} />
          <span className={isFlat ? undefined : 'hidden-but-read'}>{t('conversation.pinned')}</span>
        </span>
      )}
      {editTime !== undefined && !deleted && message.content?.type !== 'call' && (
        <button
          type="button"
          className={styles.edited}
          tabIndex={-1}
          title={t('conversation.editedAt', { time: exactTime(editTime) })}
          onClick={() => actions.open({ kind: 'versions', message })}
        >
          {t('conversation.edited')}
        </button>
      )}
      {!isFlat && <Timestamp time={createTime} text={clockTime(createTime)} />}
      {senderId === reader.accountId && !deleted && (
        <>
          {!isFlat && <CheckIcon size={14} />}
          <span className="hidden-but-read">{t('conversation.sent')}</span>
          {(!isGroup || reader.seesReaders) && (
            <LazyBoundary>
              <ReadReceipt message={message} inGroup={isGroup} isFlat={isFlat} />
            </LazyBoundary>
          )}
        </>
      )}
    </span>
  );
}

/** A text as wide as the marks in a bubble. An icon is about as wide as two digits. */
export function roomFor({ createTime, editTime, pinned, encryption }: Message, own: boolean): string {
  const word = editTime === undefined ? '' : `${t('conversation.edited')} `;
  return `${encryption === 'historical' ? '000' : ''}${pinned ? '000' : ''}${word}${clockTime(createTime)}${own ? ' 000' : ''}`;
}
