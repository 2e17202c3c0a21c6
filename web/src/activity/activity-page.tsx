import { useEffect, useState, useSyncExternalStore } from 'react';
import { LiveActivity, type ActivitySnapshot } from '../../../src/client/activity/live-activity.js';
import { ActivityClient, type ActivityItem } from '../../../src/client/rpc/activity-client.js';
import { useTrouble } from '../connection/connection-line.js';
import { t } from '../i18n/translate.js';
import { useConversations } from '../model/conversations/use-conversations.js';
import { go } from '../navigation/route.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { readingProblem } from '../ui/feedback/error-text.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { ActivityRow } from './activity-row.js';
import {
  ListFilters,
  ListFooter,
  ListItems,
  ListPage,
  ListScroller,
} from '../conversation/lists/list-page.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { ActivityIcon, SettingsIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';

const nothing: ActivitySnapshot = { page: undefined, problem: undefined };
const never = () => () => undefined;
const none = () => nothing;

const filters = ['all', 'unread', 'mentions', 'replies', 'keywords'] as const;
type Filter = (typeof filters)[number];

const passes: Readonly<Record<Filter, (item: ActivityItem) => boolean>> = {
  all: () => true,
  unread: ({ unread }) => unread,
  mentions: ({ kind }) => kind === 'mention',
  replies: ({ kind }) => kind === 'reply' || kind === 'thread',
  keywords: ({ keyword }) => keyword !== '',
};

const editKeywords = () => go({ page: 'settings', part: 'notifications' });

/** Mentions, replies and keyword hits in all groups, and replies in the threads of direct messages. */
export function ActivityPage() {
  const { page, problem, list } = useActivity();
  const trouble = useTrouble();
  const [filter, setFilter] = useState<Filter>('all');
  // What was unread stays under that filter, so that a reply doesn't take its message away.
  const [kept, setKept] = useState<readonly string[]>([]);
  const items = page?.items.filter((item) => passes[filter](item) || kept.includes(keyOf(item))) ?? [];
  if (filter === 'unread' && items.some((item) => !kept.includes(keyOf(item)))) setKept(items.map(keyOf));
  const choose = (next: Filter) => {
    setFilter(next);
    setKept([]);
  };
  const conversations = useConversations(items.map(({ message }) => message.conversationId));
  return (
    <ListPage
      title={t('list.activity')}
      note={t('activity.note')}
      actions={
        <IconButton label={t('activity.editKeywords')} onClick={editKeywords}>
          <SettingsIcon />
        </IconButton>
      }
    >
      <ListFilters
        label={t('views.filters')}
        options={filters.map((one) => [one, one === 'all' ? t('views.all') : t(`activity.filters.${one}`)])}
        value={filter}
        onValue={choose}
      />
      {page?.incomplete && <Notice look="bad">{t('activity.incomplete')}</Notice>}
      <ListScroller>
        {!page && !problem && !trouble && <PaneLoading />}
        {page && items.length === 0 && page.nextPageToken === '' && (
          <EmptyState
            icon={<ActivityIcon size={24} />}
            title={t(`empty.activity.${filter}`)}
            text={filter === 'keywords' ? t('activity.keywordsLead') : t('empty.activityText')}
          >
            {filter === 'all' || filter === 'keywords' ? (
              <Button onClick={editKeywords}>{t('activity.editKeywords')}</Button>
            ) : (
              <Button onClick={() => choose('all')}>{t('messages.showAll')}</Button>
            )}
          </EmptyState>
        )}
        {items.length > 0 && (
          <ListItems ref={focusFirst} aria-label={t('list.activity')}>
            {items.map((item) => (
              <ActivityRow
                key={keyOf(item)}
                item={item}
                conversation={conversations.get(item.message.conversationId)}
              />
            ))}
          </ListItems>
        )}
        <ListFooter>
          {!page && !problem && trouble}
          {problem && <Notice look="bad">{readingProblem(problem)}</Notice>}
          {(problem ?? page?.incomplete) && (
            <Button onClick={() => list?.reload()}>{t('common.tryAgain')}</Button>
          )}
          {page && page.nextPageToken !== '' && (
            <>
              {items.length === 0 && <p>{t('activity.noneRecent')}</p>}
              <Button onClick={() => void list?.loadMore()}>{t('activity.more')}</Button>
            </>
          )}
        </ListFooter>
      </ListScroller>
    </ListPage>
  );
}

function keyOf({ message }: ActivityItem): string {
  return `${message.conversationId} ${message.seq}`;
}

function useActivity(): ActivitySnapshot & { readonly list: LiveActivity | undefined } {
  const { model, session, saved } = useSession();
  const [list, setList] = useState<LiveActivity>();
  useEffect(() => {
    const opened = new LiveActivity(model, ActivityClient.of(session.client), saved.accountId);
    opened.start();
    setList(opened);
    return () => opened.close();
  }, [model, session, saved]);
  return { ...useSyncExternalStore(list?.subscribe ?? never, list?.getSnapshot ?? none), list };
}

/** The keys begin at the first unread item, unless the user has moved on to something other than a link. */
function focusFirst(list: HTMLElement | null): void {
  if (!list || !document.activeElement?.matches('body, a')) return;
  (list.querySelector<HTMLElement>('[data-unread] a') ?? list.querySelector('a'))?.focus();
}
