import { useEffect, useLayoutEffect, useRef } from 'react';
import type { KeyboardEvent } from 'react';
import type { Beginning } from '../../../../src/client/state/chat-snapshot.js';
import { countedUnread } from '../../../../src/client/notifications/notification-level.js';
import { ArchiveRow, FolderHeading, PendingConversationRow, NothingListed, UnreadElsewhere } from './lazy.js';
import { NoServerNote } from '../../ui/feedback/no-server-note.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { useChat, useSession } from '../../session/session-context.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { moveFocus } from '../../ui/input/move-focus.js';
import { formatRoute, useRoute } from '../../navigation/route.js';
import { useVirtualList } from '../../ui/layout/use-virtual-list.js';
import { useTrouble } from '../../connection/connection-line.js';
import { ConversationRow } from './conversation-row.js';
import { listItems } from './list-items.js';
import type { ListItem } from './list-items.js';
import { useRowHeight } from './use-row-height.js';
import { isShown } from '../../model/conversations/routes.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { useNow } from '../../model/conversations/use-now.js';
import { t } from '../../i18n/translate.js';
import styles from './conversation-list.module.css';

const NoConversations = lazy(async () => (await import('./no-conversations.js')).NoConversations);
const RowMenu = lazy(async () => (await import('./row-menu.js')).RowMenu);

type Item = { readonly kind: 'beginning'; readonly beginning: Beginning } | ListItem;

/**
 * The conversations: pinned ones, folders, then latest activity first. Only visible rows are rendered, and more are loaded
 * when scrolling.
 */
export function ConversationList() {
  const {
    conversations: all,
    beginnings: begun,
    loaded,
    hasMore,
    moreArchived = false,
    folders = [],
  } = useChat();
  const { shown: conversations, archived, showing } = useListed();
  const beginnings = showing === 'all' || showing === 'people' ? begun : [];
  const route = useRoute();
  const now = useNow(conversations);
  const items: readonly Item[] = [
    ...beginnings.map((beginning) => ({ kind: 'beginning' as const, beginning })),
    ...listItems(conversations, showing === 'all' ? folders : [], (one) => isShown(one, route)),
  ];
  const { list, height, rows, styleOf, inSight, show } = useVirtualList(items.length, useRowHeight());
  const shown = items.findIndex((item) => item.kind === 'conversation' && isShown(item.conversation, route));
  const sendTime = conversations.find((one) => isShown(one, route))?.pending?.addTime;
  useShownInSight(shown, sendTime, (at) => show(at, 'near'));
  const unread = items.flatMap((item, at) =>
    item.kind === 'conversation' && countedUnread(item.conversation, now) > 0 ? [at] : [],
  );
  const isCutOff = useTrouble() !== undefined && !loaded;
  useLoadMore(hasMore && (rows.at(-1) ?? 0) > items.length - 12, all.length);
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    scroller.current?.scrollTo(0, 0);
  }, [showing]);

  if (loaded && all.length + begun.length === 0) {
    return (
      <LazyBoundary>
        <NoConversations />
      </LazyBoundary>
    );
  }
  return (
    <nav
      ref={scroller}
      className={styles.list}
      aria-label={t('list.conversations')}
      aria-busy={!loaded}
      data-side-list
    >
      {!loaded && !isCutOff && items.length === 0 && <Skeleton />}
      <div onKeyDown={onKeyDown}>
        {/* Those that are not loaded yet may be archived. */}
        {(showing === 'archive' || (showing === 'all' && (moreArchived || archived.length > 0))) && (
          <div className={styles.archive}>
            <LazyBoundary>
              <ArchiveRow />
            </LazyBoundary>
          </div>
        )}
        <ul ref={list} className={styles.rows} style={{ height }}>
          {rows.map((at) => {
            const item = items[at];
            if (!item) return null;
            return (
              <li
                key={keyOf(item)}
                className={styles.row}
                style={styleOf(at)}
                data-conversation={item.kind === 'conversation' ? item.conversation.id : undefined}
                aria-setsize={hasMore ? -1 : items.length}
                aria-posinset={at + 1}
              >
                {item.kind === 'conversation' ? (
                  <ConversationRow
                    conversation={item.conversation}
                    shown={at === shown}
                    inSight={inSight !== undefined && at >= inSight.first && at <= inSight.last}
                    now={now}
                  />
                ) : (
                  <LazyBoundary>
                    {item.kind === 'heading' ? (
                      <FolderHeading folder={item.folder} hiddenUnread={item.hiddenUnread} />
                    ) : (
                      <PendingConversationRow beginning={item.beginning} />
                    )}
                  </LazyBoundary>
                )}
              </li>
            );
          })}
        </ul>
      </div>
      <LazyBoundary waiting={<EarlyMenu />}>
        {isCutOff && <NoServerNote of="conversations" />}
        {loaded && !hasMore && items.length === 0 && <NothingListed showing={showing} />}
        <RowMenu />
        <UnreadElsewhere unread={unread} inSight={inSight} onShow={(at) => show(at, 'middle')} />
      </LazyBoundary>
    </nav>
  );
}

/**
 * Scrolls to the open conversation when another one is opened or the user sends a message, but not when others change the
 * list. `sendTime`: of the message that is on its way.
 */
function useShownInSight(at: number, sendTime: number | undefined, scrollTo: (at: number) => void): void {
  const shown = formatRoute(useRoute());
  const seen = useRef({ shown: '', sendTime });
  useEffect(() => {
    const hasSent = sendTime !== undefined && sendTime !== seen.current.sendTime;
    if (at < 0 || (seen.current.shown === shown && !hasSent)) return;
    seen.current = { shown, sendTime };
    scrollTo(at);
  });
}

/** `count`: of all loaded conversations. A page may bring none that a filter shows, and then the next one is needed. */
function useLoadMore(wanted: boolean, count: number): void {
  const { model } = useSession();
  useEffect(() => {
    if (!wanted) return;
    // The next scrolling tries again. The line below the list shows the problem.
    model.loadMore().catch(() => undefined);
  }, [wanted, count, model]);
}

function Skeleton() {
  return (
    <div aria-hidden="true">
      {[0, 1, 2, 3, 4].map((row) => (
        <div key={row} className={styles.skeleton}>
          <span className={styles.skeletonFace} />
          <span className={styles.skeletonText} />
        </div>
      ))}
    </div>
  );
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  // React also passes on the keys of a folder's menu and dialogs.
  if (event.defaultPrevented || !event.currentTarget.contains(event.target as Node)) return;
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    if (
      moveFocus(event.currentTarget, 'a, [data-archive], [data-folder]', event.key === 'ArrowDown' ? 1 : -1)
    )
      event.preventDefault();
    else if (event.key === 'ArrowUp') document.getElementById('find')?.focus();
  }
}

function keyOf(item: Item): string {
  if (item.kind === 'heading') return `folder ${item.folder?.id ?? ''}`;
  return item.kind === 'conversation' ? item.conversation.id : `to ${item.beginning.username.toLowerCase()}`;
}

/** Stands in for the menu of the list while that is loading: a right click then opens it as soon as it is there. */
function EarlyMenu() {
  useEffect(() => {
    let asked: MouseEvent | undefined;
    const ask = (event: MouseEvent) => {
      if (!(event.target instanceof Element) || !event.target.closest('[data-conversation]')) return;
      event.preventDefault();
      asked = event;
    };
    addEventListener('contextmenu', ask);
    return () => {
      removeEventListener('contextmenu', ask);
      if (!asked) return;
      const { target, clientX, clientY } = asked;
      const again = new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY });
      // The menu begins to listen right after this.
      setTimeout(() => target?.dispatchEvent(again));
    };
  }, []);
  return null;
}
