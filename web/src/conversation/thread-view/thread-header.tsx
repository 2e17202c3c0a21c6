import { useEffect, useRef, useSyncExternalStore } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { ThreadName } from '../../../../src/client/rpc/thread-client.js';
import type { Message } from '../../../../src/client/types.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { typingText } from '../../../../src/client/display-text/typing-text.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { useTrouble } from '../../connection/connection-line.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { BackLink } from '../../ui/controls/back-link.js';
import { Button } from '../../ui/controls/button.js';
import { hasKeys } from '../../ui/input/focus.js';
import { BackIcon, BellIcon, CheckIcon, CloseIcon, HashIcon, LockIcon } from '../../ui/icons/icons.js';
import { formatRoute } from '../../navigation/route.js';
import { useNarrow } from '../../browser/use-media.js';
import { t } from '../../i18n/translate.js';
import { openRoute } from '../../model/conversations/thread-route.js';
import styles from './thread-pane.module.css';
import { useThread } from '../threads/use-thread.js';
import { useThreadName } from '../threads/use-thread-name.js';

type ThreadHeaderProps = {
  readonly name: ThreadName;
  readonly root: Message | undefined;
  readonly conversation: ListedConversation | undefined;
  /** The name of the channel or of the other person. */
  readonly place: string;
  /** The address without the thread. */
  readonly back: string;
  readonly attempt: RowActions['attempt'];
};

/** The name of a thread and of its conversation, and in a group whether the user follows it. */
export function ThreadHeader({ name, root, conversation, place, back, attempt }: ThreadHeaderProps) {
  const { conversationId: id, threadSeq } = name;
  const { threads } = useSession().model;
  const thread = useThread(id, threadSeq);
  const nameOf = useThreadName();
  const isNarrow = useNarrow();
  const trouble = useTrouble();
  const writing = useTypingText(id, threadSeq);
  const heading = useRef<HTMLHeadingElement>(null);
  // With a keyboard, the text field takes the focus.
  useEffect(() => {
    if (!hasKeys()) heading.current?.focus({ preventScroll: true });
  }, []);
  const following = thread?.following === true;
  const close = (
    <BackLink label={t('threads.close')} href={back}>
      {isNarrow ? <BackIcon size={22} /> : <CloseIcon />}
    </BackLink>
  );
  return (
    <header className={styles.head}>
      {isNarrow && close}
      <div className={styles.names}>
        <h2 ref={heading} className={styles.heading} tabIndex={-1} title={root && nameOf(root)}>
          {root?.title ? nameOf(root) : t('threads.thread')}
          {root && !root.title && <span className="hidden-but-read">: {nameOf(root)}</span>}
        </h2>
        <p className={styles.note}>
          {isNarrow && trouble ? (
            <span role="status">{trouble}</span>
          ) : writing ? (
            <span className={styles.writing}>{writing}</span>
          ) : (
            conversation && (
              <a
                href={formatRoute({ ...openRoute(id), at: root?.seq })}
                title={
                  conversation.group && !isEncryptedDirect(id)
                    ? t('threads.showInGroup')
                    : t('threads.showInConversation')
                }
              >
                {conversation.group?.join === 'open' && <HashIcon size={13} />}
                {conversation.group?.join === 'invited' && !isEncrypted(id) && <LockIcon size={13} />}
                <EncryptedMark id={id} size={13} />
                <bdi>{place}</bdi>
              </a>
            )
          )}
        </p>
      </div>
      {conversation?.group && (
        <Button
          className={styles.follow}
          data-on={following}
          title={following ? t('threads.leaveThread') : t('threads.followHint')}
          onClick={() => attempt(threads.follow(name, { leave: following }), t('threads.notChanged'))}
        >
          {following ? <CheckIcon size={16} /> : <BellIcon size={16} />}
          {following ? t('threads.following') : t('threads.follow')}
        </Button>
      )}
      {!isNarrow && close}
    </header>
  );
}

/** Says who is typing in a thread. Empty if nobody is. */
function useTypingText(conversationId: string, threadSeq: number): string {
  const { writing } = useSession().model;
  const people = usePeople();
  const typing = useSyncExternalStore(writing.subscribe, () =>
    writing.in(threadKey(conversationId, threadSeq)),
  );
  return typingText(typing.map((person) => people.nameOf(person)));
}
