import { titledExcerpt } from '../../../../src/client/display-text/files-text.js';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Conversation, ExcerptPart, SearchHit } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import { callText } from '../../model/messages/call-text.js';
import { shortName, writerOf } from '../../model/messages/preview.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import { FileIcon, HashIcon, LockIcon, PersonIcon, ThreadIcon } from '../../ui/icons/icons.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { fileTitles, t } from '../../i18n/translate.js';
import { classes } from '../../ui/styles/classes.js';
import { formatRoute, type Route } from '../../navigation/route.js';
import { briefTime } from '../../ui/time/times.js';
import { Timestamp } from '../../ui/time/timestamp.js';
import { plainExcerpt } from './plain-excerpt.js';
import { pollExcerpt } from './poll-excerpt.js';
import { shortExcerpt } from './short-excerpt.js';
import styles from './message-result.module.css';

type MessageResultProps = {
  readonly hit: SearchHit;
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
  readonly route: Route;
  readonly isShown: boolean;
  readonly onChosen: () => void;
};

/** A message that was found: where and when it was sent, by whom, and the part that matches. */
export function MessageResult({ hit, conversation, route, isShown, onChosen }: MessageResultProps) {
  const { saved } = useSession();
  const people = usePeople();
  const { message } = hit;
  const { createTime } = message;
  const unjoined = conversation ? undefined : hit.unjoinedGroup;
  const named = conversation && asDirect(conversation, saved.username);
  const place = named ?? unjoined;
  const isGroup = (named?.group ?? unjoined) !== undefined;
  const title = place?.title ?? '';
  const Icon = conversation?.group?.join === 'invited' ? LockIcon : isGroup ? HashIcon : PersonIcon;
  const where = isGroup ? title : people.nameOf(title);
  const who = writerOf(message, saved.accountId, isGroup, people.nameOf);
  const { isFile, parts: whole } = shownExcerpt(hit, saved.accountId);
  const parts = shortExcerpt(whole);
  return (
    <a
      href={formatRoute(route)}
      className={classes(styles.result, isShown && styles.shown)}
      onClick={onChosen}
    >
      <span className={styles.text}>
        <span className={styles.top}>
          {isEncrypted(message.conversationId) ? (
            <EncryptedMark id={message.conversationId} />
          ) : (
            <Icon size={14} />
          )}
          <span className={styles.where}>
            {isGroup && <span className="hidden-but-read">{t('common.group')} </span>}
            {place ? where || t('common.deletedAccount') : '…'}
          </span>
          <Timestamp className={styles.time} time={createTime} text={briefTime(createTime, Date.now())} />
        </span>
        <span className={styles.excerpt}>
          {message.threadSeq !== undefined && (
            <span className={styles.file}>
              <ThreadIcon size={14} />
              <span className="hidden-but-read">{t('list.inThread')} </span>
            </span>
          )}
          {unjoined && <span className={styles.unjoined}>{t('views.notJoined')} </span>}
          <UrgentBadge message={message} brief />
          {who && <span className={styles.who}>{shortName(who)}: </span>}
          {isFile && (
            <span className={styles.file}>
              <FileIcon size={14} />
            </span>
          )}
          <bdi>{parts.map(({ text, found }, at) => (found ? <mark key={at}>{text}</mark> : text))}</bdi>
        </span>
      </span>
    </a>
  );
}

/** The matching part of a message as plain text. `isFile`: it is the name of a file. */
export function shownExcerpt(
  hit: SearchHit,
  accountId: string,
): { readonly isFile: boolean; readonly parts: readonly ExcerptPart[] } {
  const { message, excerpt } = hit;
  const { files = [] } = message;
  const isFile = files.some(({ name }) => name === excerpt.map(({ text }) => text).join(''));
  const call = message.content?.type === 'call' && {
    call: message.content,
    own: message.senderId === accountId,
  };
  const titled = call ? [{ text: callText(call), found: false }] : titledExcerpt(hit, fileTitles());
  return { isFile, parts: isFile ? titled : plainExcerpt(pollExcerpt(titled, message.content)) };
}
