import { useMemo, useState } from 'react';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { readAllThreads } from '../../../../src/client/threads/thread-list.js';
import paneStyles from '../../ui/styles/split-pane.module.css';
import { PageHeader } from '../../connection/page-header.js';
import { useConversations } from '../../model/conversations/use-conversations.js';
import { useChat, useSession } from '../../session/session-context.js';
import { classes } from '../../ui/styles/classes.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { DoubleCheckIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { formatRoute, go } from '../../navigation/route.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useHotkeys } from '../../ui/input/use-hotkeys.js';
import { t } from '../../i18n/translate.js';
import { ThreadPane } from './thread-pane.js';
import { ThreadRows } from '../threads/thread-rows.js';
import styles from './threads-page.module.css';
import { useThreadList } from '../threads/use-thread-list.js';

type ThreadsPageProps = { readonly id: string | undefined; readonly thread: number | undefined };

/** The threads that the user follows in all groups, and beside them the one that is open. */
export function ThreadsPage({ id, thread: open }: ThreadsPageProps) {
  const { model, session } = useSession();
  const [onlyUnread, setOnlyUnread] = useState(false);
  const list = useThreadList({ unread: onlyUnread, latestReplies: true });
  const { busy, problem, run } = useAction();
  const threads = list.threads.filter(
    ({ thread }) => thread.following || (thread.conversationId === id && thread.seq === open),
  );
  const groups = useConversations(threads.map(({ thread }) => thread.conversationId));
  const first = threads.find(({ thread }) => thread.unreadCount > 0)?.thread;
  const hasNews =
    useChat().conversations.some(({ threadNews }) => threadNews?.threadCount) || first !== undefined;
  const next = open ? undefined : first;
  useHotkeys(
    useMemo(
      () =>
        next ? { 'mod+.': () => go({ page: 'threads', id: next.conversationId, thread: next.seq }) } : {},
      [next],
    ),
  );
  const isOpen = id !== undefined && open !== undefined;
  return (
    <div className={classes(paneStyles.place, isOpen && paneStyles.divided)}>
      <div className={classes(paneStyles.conversation, styles.page)}>
        <PageHeader title={t('threads.threads')} note={t('threads.thatYouFollow')}>
          <label className={styles.only}>
            <input
              type="checkbox"
              checked={onlyUnread}
              onChange={({ target }) => setOnlyUnread(target.checked)}
            />
            {t('threads.onlyUnread')}
          </label>
          <IconButton
            label={t('threads.readAll')}
            disabled={!hasNews || busy}
            onClick={() => void run(() => readAllThreads(model, session.client))}
          >
            <DoubleCheckIcon />
          </IconButton>
        </PageHeader>
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={styles.scroller}>
          <ThreadRows
            {...list}
            threads={threads}
            label={t('threads.followed')}
            empty={onlyUnread ? t('threads.allRead') : t('threads.noneFollowed')}
            groupOf={(conversationId) => groups.get(conversationId)?.title}
          />
        </div>
      </div>
      {isOpen && (
        <ThreadPane
          key={threadKey(id, open)}
          conversationId={id}
          threadSeq={open}
          back={formatRoute({ page: 'threads' })}
        />
      )}
    </div>
  );
}
