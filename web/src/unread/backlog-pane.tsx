import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import type { Conversation } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { formatRoute, go } from '../navigation/route.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { isTyping } from '../ui/input/typing.js';
import { hotkeyOf } from '../ui/input/use-hotkeys.js';
import { BacklogMessages } from './backlog-messages.js';
import { isMention, loadBacklog, markBacklogRead } from './load-backlog.js';
import styles from './unread-page.module.css';
import { useMentionStops } from './use-mention-stops.js';
import { ListScroller } from '../conversation/lists/list-page.js';
import { isPointed } from '../ui/input/focus.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';

type BacklogPaneProps = {
  readonly id: string;
  readonly name: string;
  /** Stands before the name. */
  readonly sign: ReactNode;
  readonly onStep: (by: 1 | -1) => void;
  readonly onRead: (conversation: Conversation) => void;
};

/** What is unread in one conversation. It can be marked as read only after each mention was on the screen. */
export function BacklogPane({ id, name, sign, onStep, onRead }: BacklogPaneProps) {
  const { model, session } = useSession();
  const { client } = session;
  const { accountId } = session.saved;
  const scroller = useRef<HTMLDivElement>(null);
  const [attempt, setAttempt] = useState(0);
  const { value: backlog, problem } = useLoaded(
    useCallback(
      async (signal: AbortSignal) =>
        loadBacklog(client, id, { accountId, isBlocked: (other) => model.blocked.has(other) }, signal),
      [client, model, id, accountId, attempt],
    ),
  );
  const mentions = useMentionStops(scroller, backlog, accountId);
  const marking = useAction();
  const isBusy = marking.busy || (!backlog && problem === '');

  useLayoutEffect(() => {
    if (!isTyping(document.activeElement)) scroller.current?.focus();
  }, []);
  // An edit can add a mention, and deleted text must not stay on the screen.
  useEffect(
    () =>
      model.on((event) => {
        // The card of an urgent message follows its state by itself.
        const isOutdated =
          event.type === 'messageChanged'
            ? event.message.conversationId === id &&
              isMention(event.message, accountId) &&
              (event.message.content?.type !== 'urgent' || event.message.editTime !== undefined)
            : event.type === 'messageDeleted' && event.conversationId === id;
        if (isOutdated) setAttempt((before) => before + 1);
      }),
    [model, id, accountId],
  );

  const advance = (): void => {
    if (isBusy) return;
    if (!backlog) setAttempt(attempt + 1);
    else if (!mentions.showNext()) {
      void marking.run(async () => {
        await markBacklogRead(client, backlog);
        onRead(backlog.conversation);
      });
    }
  };
  const next =
    mentions.remaining > 0 ? t('unread.nextMention', { count: mentions.remaining }) : t('unread.markRead');
  const commands = [
    { key: 'Enter', label: problem === '' ? next : t('common.tryAgain'), run: advance },
    { key: 'J', label: t('unread.skip'), run: () => onStep(1) },
    { key: 'K', label: t('unread.previous'), run: () => onStep(-1) },
    { key: 'O', label: t('unread.open'), run: () => go({ page: 'conversation', id }) },
  ];
  const onKeyDown = (event: KeyboardEvent): void => {
    // React also passes on the keys of the viewer for files.
    const target = event.target as Element;
    if (!event.currentTarget.contains(target) || isTyping(target)) return;
    const pressed = hotkeyOf(event.nativeEvent).toLowerCase();
    const command = commands.find(({ key }) => key.toLowerCase() === pressed);
    // For somebody who has moved to a message with the keys, Enter opens its menu.
    if (
      !command ||
      (pressed === 'enter' && target.closest(isPointed() ? 'a, button' : 'a, button, [data-row]'))
    )
      return;
    event.preventDefault();
    event.stopPropagation();
    // A key that is held down would rush past the mentions.
    if (!event.repeat) command.run();
  };

  return (
    <div className={styles.backlog} onKeyDownCapture={onKeyDown}>
      <h2 className={styles.title}>
        {sign}
        <a href={formatRoute({ page: 'conversation', id })}>
          <bdi>{name}</bdi>
        </a>
      </h2>
      {backlog && [backlog, ...backlog.threads].some(({ isPartial }) => isPartial) && (
        <p className={styles.note}>{t('unread.partial')}</p>
      )}
      <ListScroller
        ref={scroller}
        role="region"
        aria-label={t('unread.messagesIn', { name })}
        aria-busy={isBusy}
        tabIndex={0}
        onScroll={mentions.onScroll}
      >
        {backlog ? <BacklogMessages backlog={backlog} /> : isBusy && <PaneLoading />}
      </ListScroller>
      {(problem || marking.problem) && <Notice look="bad">{problem || marking.problem}</Notice>}
      <div className={styles.commands}>
        {commands.map(({ key, label, run }) => (
          <Button key={key} look={key === 'Enter' ? 'main' : 'quiet'} aria-keyshortcuts={key} onClick={run}>
            {label}
            <kbd aria-hidden="true">{key}</kbd>
          </Button>
        ))}
      </div>
    </div>
  );
}
