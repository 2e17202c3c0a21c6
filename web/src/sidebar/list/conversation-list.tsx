import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import { useTrouble } from '../../connection/connection-line.js';
import { t } from '../../i18n/translate.js';
import { standsOut } from '../../model/conversations/listed.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { useChat } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { NoServerNote } from '../../ui/feedback/no-server-note.js';
import { moveFocus } from '../../ui/input/move-focus.js';
import { useVirtualList } from '../../ui/layout/use-virtual-list.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { useTextScale } from '../../ui/styles/appearance.js';
import { classes } from '../../ui/styles/classes.js';
import { SectionHeading } from '../sections/section-heading.js';
import type { Sections } from '../sections/use-sections.js';
import { ViewLinks } from '../views/view-links.js';
import { ActionRow } from './action-row.js';
import styles from './conversation-list.module.css';
import { ConversationRow } from './conversation-row.js';
import { EarlyMenu } from './early-menu.js';
import { ArchiveRow, DropMark, FavoritesDropZone, PendingConversationRow, UnreadElsewhere } from './lazy.js';
import type { Abilities, ListItem } from './list-items.js';
import { useListDrag } from './use-list-drag.js';
import { useRowHeights } from './use-row-heights.js';
import { ArchiveIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';

const RowMenu = lazy(async () => (await import('./row-menu.js')).RowMenu);

type ConversationListProps = {
  readonly arranged: Sections;
  readonly items: readonly ListItem[];
  readonly abilities: Abilities;
  readonly onInvite: () => void;
  /** Set if a part of the list could not be loaded. */
  readonly onRetry: (() => void) | undefined;
};

/** The views and the sections, or else the archive. Only the rows near the visible part are rendered. */
export function ConversationList({
  arranged,
  items: all,
  abilities,
  onInvite,
  onRetry,
}: ConversationListProps) {
  const { sections, archived, open, now } = arranged;
  const { loaded, hasMore, moreArchived = false, beginnings } = useChat();
  const isArchive = useListed().showing === 'archive';
  const isWaiting = !loaded && beginnings.length === 0;
  const items = useMemo(() => (isWaiting ? [] : all), [isWaiting, all]);
  const { conversation: tall, heading, line } = useRowHeights();
  const heights = useMemo(() => {
    const byKind = { conversation: tall, beginning: tall, heading, action: line };
    return items.map(({ kind }) => byKind[kind]);
  }, [items, tall, heading, line]);
  const { list, height, rows, styleOf, topOf, inSight, show } = useVirtualList(items.length, heights);
  const { dragged, target, handlers } = useListDrag(items, sections);
  const shown = items.findIndex(({ key }) => key === open?.id);
  // Rows that arrive with later pages can push the open one out of sight.
  useShownInSight(shown, `${open?.id} ${hasMore}`, open?.pending?.addTime, (at) => show(at, 'near'));
  const unread = items.flatMap((item, at) =>
    item.kind === 'conversation' && standsOut(item.conversation, now) ? [at] : [],
  );
  const isCutOff = useTrouble() !== undefined && !loaded;
  const scale = useTextScale();
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    scroller.current?.scrollTo(0, 0);
  }, [isArchive]);

  const showOlder = () => {
    const button = document.activeElement;
    arranged.showOlder();
    // The new rows push the button out of sight, or replace it.
    requestAnimationFrame(() => {
      if (button?.isConnected !== false) return;
      const links = scroller.current?.querySelectorAll<HTMLElement>('[data-section=direct] a') ?? [];
      [...links].at(-1)?.focus({ preventScroll: true });
    });
  };
  const contentOf = (item: ListItem, at: number): ReactNode => {
    switch (item.kind) {
      case 'conversation': {
        const isInSight = inSight !== undefined && at >= inSight.first && at <= inSight.last;
        return (
          <ConversationRow
            conversation={item.conversation}
            shown={at === shown}
            inSight={isInSight}
            now={now}
          />
        );
      }
      case 'heading':
        return (
          <SectionHeading
            section={item.section}
            isGuest={abilities.isGuest}
            onOptions={arranged.setOptions}
          />
        );
      case 'action':
        return <ActionRow action={item.action} onClick={item.action === 'older' ? showOlder : onInvite} />;
      case 'beginning':
        return (
          <LazyBoundary>
            <PendingConversationRow beginning={item.beginning} />
          </LazyBoundary>
        );
    }
  };
  // The browser reports the end of a drag only to a row that still exists.
  const held = dragged ? items.indexOf(dragged) : -1;
  const rendered = held < 0 || rows.includes(held) ? rows : [...rows, held].sort((a, b) => a - b);
  // One element with one key, so that it keeps the focus when it moves to the top.
  const archiveRow = (
    <div key="archive" className={classes(styles.archive, isArchive && styles.back)}>
      <LazyBoundary>
        <ArchiveRow archived={archived} now={now} />
      </LazyBoundary>
    </div>
  );
  return (
    <nav
      ref={scroller}
      className={styles.list}
      style={{ '--line-row': `${Math.round(line * scale)}px` } as CSSProperties}
      aria-label={t('list.conversations')}
      aria-busy={!loaded}
      data-side-list
      {...handlers}
    >
      <div onKeyDown={onKeyDown}>
        {isArchive ? (
          archiveRow
        ) : (
          <div key="views" className={styles.views}>
            <ViewLinks />
            <LazyBoundary>
              {dragged?.kind === 'conversation' && items[0]?.section?.kind !== 'favorites' && (
                <FavoritesDropZone isOver={target?.section.kind === 'favorites'} />
              )}
            </LazyBoundary>
          </div>
        )}
        <div key="rows" className={styles.rows}>
          <ul ref={list} style={{ height }}>
            {rendered.map((at) => {
              const item = items[at];
              if (!item) return null;
              return (
                <li
                  key={item.key}
                  className={classes(styles.row, item === dragged && styles.dragged)}
                  style={styleOf(at)}
                  data-key={item.key}
                  data-section={item.section?.key}
                  data-conversation={item.kind === 'conversation' ? item.key : undefined}
                  aria-setsize={hasMore ? -1 : items.length}
                  aria-posinset={at + 1}
                >
                  {contentOf(item, at)}
                </li>
              );
            })}
          </ul>
          {target && (
            <LazyBoundary>
              <DropMark target={target} items={items} topOf={topOf} gap={(heading - line) * scale} />
            </LazyBoundary>
          )}
        </div>
        {!isArchive && (moreArchived || archived.length > 0) && archiveRow}
      </div>
      {isWaiting && !isCutOff && <Skeleton />}
      {isArchive && !hasMore && items.length === 0 && (
        <div role="status">
          <EmptyState
            icon={<ArchiveIcon size={24} />}
            title={t('menus.nothingListed.archive')}
            text={t('empty.archiveText')}
          />
        </div>
      )}
      {onRetry && (
        <div className={classes(styles.note, styles.problem)} role="status">
          {t('sidebar.incomplete')}
          <Button onClick={onRetry}>{t('common.tryAgain')}</Button>
        </div>
      )}
      {isCutOff && <NoServerNote of="conversations" />}
      <LazyBoundary waiting={<EarlyMenu />}>
        <RowMenu />
        {!dragged && !onRetry && (
          <UnreadElsewhere unread={unread} inSight={inSight} onShow={(at) => show(at, 'middle')} />
        )}
      </LazyBoundary>
    </nav>
  );
}

/**
 * Scrolls to the open conversation when `shown` changes or the user sends a message, but not when others change the list.
 * `sendTime`: of the message that is on its way.
 */
function useShownInSight(
  at: number,
  shown: string,
  sendTime: number | undefined,
  scrollTo: (at: number) => void,
): void {
  const seen = useRef({ shown: '', sendTime });
  useEffect(() => {
    const hasSent = sendTime !== undefined && sendTime !== seen.current.sendTime;
    if (at < 0 || (seen.current.shown === shown && !hasSent)) return;
    seen.current = { shown, sendTime };
    scrollTo(at);
  });
}

function Skeleton() {
  return (
    <div className={styles.skeleton} aria-hidden="true">
      {[0, 1, 2, 3, 4].map((row) => (
        <div key={row} />
      ))}
    </div>
  );
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  // React also passes on the keys of a section's menu and dialogs.
  if (event.defaultPrevented || !event.currentTarget.contains(event.target as Node)) return;
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  // From a button at the end of a row, go on from that row.
  (event.target as Element).closest('li')?.querySelector<HTMLElement>('a, [data-entry]')?.focus();
  if (moveFocus(event.currentTarget, 'a, [data-entry]', event.key === 'ArrowDown' ? 1 : -1))
    event.preventDefault();
  else if (event.key === 'ArrowUp') document.getElementById('find')?.focus();
}
