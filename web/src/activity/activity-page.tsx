import { useEffect, useState, useSyncExternalStore } from 'react';
import type { KeyboardEvent } from 'react';
import { LiveActivity } from '../../../src/client/activity/live-activity.js';
import type { ActivitySnapshot } from '../../../src/client/activity/live-activity.js';
import { ActivityClient } from '../../../src/client/rpc/activity-client.js';
import { useTrouble } from '../connection/connection-line.js';
import { PageHeader } from '../connection/page-header.js';
import rows from '../conversation/threads/thread-rows.module.css';
import { t } from '../i18n/translate.js';
import { useConversations } from '../model/conversations/use-conversations.js';
import { formatRoute } from '../navigation/route.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { readingProblem } from '../ui/feedback/error-text.js';
import { Notice } from '../ui/feedback/notice.js';
import { moveFocus } from '../ui/input/move-focus.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { classes } from '../ui/styles/classes.js';
import panes from '../ui/styles/split-pane.module.css';
import styles from './activity-page.module.css';
import { ActivityRow } from './activity-row.js';

const nothing: ActivitySnapshot = { page: undefined, problem: undefined };
const never = () => () => undefined;
const none = () => nothing;

/** Mentions, replies and keyword hits in all groups. */
export function ActivityPage() {
  const { page, problem, list } = useActivity();
  const trouble = useTrouble();
  const items = page?.items ?? [];
  const groups = useConversations(items.map(({ message }) => message.conversationId));
  return (
    <div className={panes.place}>
      <div className={classes(panes.conversation, styles.page)}>
        <PageHeader title={t('list.activity')} note={t('activity.note')}>
          <a className={styles.keywords} href={formatRoute({ page: 'settings', part: 'notifications' })}>
            {t('activity.keywords')}
          </a>
        </PageHeader>
        <div className={styles.scroller}>
          {!page && !problem && (trouble ? <p className={rows.empty}>{trouble}</p> : <PaneLoading />)}
          {page?.incomplete && <Notice look="bad">{t('activity.incomplete')}</Notice>}
          {page && items.length === 0 && <p className={rows.empty}>{t('activity.empty')}</p>}
          {items.length > 0 && (
            <ul ref={focusFirst} className={rows.rows} aria-label={t('list.activity')} onKeyDown={onKeyDown}>
              {items.map((item) => (
                <ActivityRow
                  key={`${item.message.conversationId} ${item.message.seq}`}
                  item={item}
                  group={groups.get(item.message.conversationId)?.title ?? '…'}
                />
              ))}
            </ul>
          )}
          <div className={rows.more}>
            {problem && <Notice look="bad">{readingProblem(problem)}</Notice>}
            {(problem ?? page?.incomplete) && (
              <Button onClick={() => list?.reload()}>{t('common.tryAgain')}</Button>
            )}
            {page && page.nextPageToken !== '' && (
              <Button onClick={() => void list?.loadMore()}>{t('activity.more')}</Button>
            )}
          </div>
        </div>
      </div>
    </div>
  );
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
  (list.querySelector<HTMLElement>('[data-unread]') ?? list.querySelector('a'))?.focus();
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : undefined;
  if (step && !event.altKey && moveFocus(event.currentTarget, 'a', step)) event.preventDefault();
}
