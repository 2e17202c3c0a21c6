import { useCallback, useState } from 'react';
import type { ListedConversation } from '../../../src/client/conversations/conversation-list.js';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import { allPages } from '../../../src/client/rpc/all-pages.js';
import { threadCountsOf, withoutThreadReplies } from '../../../src/client/rules/group-changes.js';
import type { Conversation } from '../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../src/model/content/encryption.js';
import { t } from '../i18n/translate.js';
import { EncryptedMark } from '../model/conversations/encrypted-mark.js';
import { isGroupChat } from '../model/conversations/group-chat.js';
import { partnerOf, shownName } from '../model/conversations/partner.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { CheckIcon, HashIcon, LockIcon, PeopleIcon, PersonIcon } from '../ui/icons/icons.js';
import { classes } from '../ui/styles/classes.js';
import badges from '../ui/styles/unread-badge.module.css';
import { BacklogPane } from './backlog-pane.js';
import { MarkAllDialog } from './mark-all-dialog.js';
import styles from './unread-page.module.css';
import { badgeCount, mentionsIn } from '../model/conversations/listed.js';
import { useUnreadQueue, type QueueRow } from './use-unread-queue.js';
import { ListFooter, ListPage } from '../conversation/lists/list-page.js';
import { go } from '../navigation/route.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';

/** All unread conversations, one after the other. */
export function UnreadPage() {
  const { model, session } = useSession();
  const [attempt, setAttempt] = useState(0);
  const { value: listed, problem } = useLoaded(
    useCallback(
      async (signal: AbortSignal) => {
        await model.settleReading();
        const all = await allPages(async (page) =>
          session.client.listConversations({ ...page, kinds: ['direct', 'group'] }, { signal }),
        );
        return all.map(asListed);
      },
      [model, session, attempt],
    ),
  );
  if (listed) return <Queue listed={listed} />;
  return (
    <ListPage title={t('list.unreadView')}>
      {problem === '' ? (
        <PaneLoading />
      ) : (
        <ListFooter>
          <Notice look="bad">{problem}</Notice>
          <Button onClick={() => setAttempt(attempt + 1)}>{t('common.tryAgain')}</Button>
        </ListFooter>
      )}
    </ListPage>
  );
}

function asListed(conversation: Conversation): ListedConversation {
  const threadNews = threadCountsOf(conversation)?.news;
  const activity = conversation.lastMessage?.createTime ?? 0;
  return { ...withoutThreadReplies(conversation), activity, ...(threadNews && { threadNews }) };
}

function Queue({ listed }: { readonly listed: readonly ListedConversation[] }) {
  const { username } = useSession().session.saved;
  const people = usePeople();
  const { rows, current, turn, show, step, finish } = useUnreadQueue(listed);
  const [isAsking, setAsking] = useState(false);
  const count = rows.filter(({ isUnread }) => isUnread).length;
  const nameOf = ({ conversation }: QueueRow): string =>
    shownName(partnerOf(conversation, { conversationId: conversation.id }, username, people));
  return (
    <ListPage
      title={t('list.unreadView')}
      note={count > 0 ? t('unread.remaining', { count }) : undefined}
      actions={count > 0 && <Button onClick={() => setAsking(true)}>{t('threads.readAll')}</Button>}
    >
      <div className={styles.columns}>
        {current ? (
          <BacklogPane
            key={`${current.conversation.id} ${turn}`}
            id={current.conversation.id}
            name={nameOf(current)}
            sign={<Sign {...current} />}
            onStep={step}
            onRead={(conversation) => finish([conversation])}
          />
        ) : (
          <div ref={takeLostFocus} className={styles.empty} role="status" tabIndex={-1}>
            <EmptyState icon={<CheckIcon size={24} />} title={t('empty.unread')} text={t('empty.unreadText')}>
              <Button onClick={() => go({ page: 'groups' })}>{t('groups.openGroups')}</Button>
            </EmptyState>
          </div>
        )}
        {rows.length > 0 && (
          <ol className={styles.queue} aria-label={t('unread.queue')}>
            {rows.map((row) => (
              <li key={row.conversation.id} ref={row === current ? reveal : undefined}>
                <button
                  type="button"
                  className={classes(styles.row, row.isUnread && styles.unread)}
                  aria-current={row === current}
                  tabIndex={row === (current ?? rows[0]) ? 0 : -1}
                  onClick={() => show(row.conversation.id)}
                >
                  <Sign {...row} />
                  <bdi>{nameOf(row)}</bdi> <Badge {...row} />
                </button>
              </li>
            ))}
          </ol>
        )}
      </div>
      {isAsking && (
        <MarkAllDialog
          onMarked={() => finish(rows.map(({ conversation }) => conversation))}
          onClose={() => setAsking(false)}
        />
      )}
    </ListPage>
  );
}

/** The last conversation takes the focus with it. */
function takeLostFocus(element: HTMLElement | null): void {
  if (document.activeElement === document.body) element?.focus();
}

function reveal(row: HTMLElement | null): void {
  row?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

function Sign({ conversation }: QueueRow) {
  const { group } = conversation;
  const PrivateIcon = isGroupChat(conversation) ? PeopleIcon : LockIcon;
  const Icon = !group ? PersonIcon : group.join === 'open' ? HashIcon : PrivateIcon;
  return (
    <span className={styles.sign}>
      {isEncrypted(conversation.id) ? <EncryptedMark id={conversation.id} /> : <Icon size={14} />}
    </span>
  );
}

function Badge({ conversation, isUnread }: QueueRow) {
  if (!isUnread) return <CheckIcon size={16} />;
  const mentions = mentionsIn(conversation);
  const isChannel =
    conversation.group !== undefined && !isGroupChat(conversation) && !isEncryptedDirect(conversation.id);
  const count = mentions || badgeCount(conversation);
  return (
    <span className={classes(badges.badge, mentions === 0 && isChannel && badges.quiet)}>
      {mentions > 0 && '@ '}
      {count > 0 ? unreadText(count) : '•'}
      <span className="hidden-but-read"> {t('list.unread')}</span>
    </span>
  );
}
