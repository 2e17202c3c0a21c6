import type { ReactNode } from 'react';
import { unreadText } from '../../../../src/client/display-text/unread-text.js';
import { notificationLevel } from '../../../../src/client/notifications/notification-level.js';
import { t } from '../../i18n/translate.js';
import { standsOut } from '../../model/conversations/listed.js';
import { useNow } from '../../model/conversations/use-now.js';
import { formatRoute, useRoute, type Route } from '../../navigation/route.js';
import { useChat } from '../../session/session-context.js';
import { ActivityIcon, BookmarkIcon, InboxIcon, OnCallIcon, ThreadIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import entries from '../../ui/styles/entry.module.css';
import badges from '../../ui/styles/unread-badge.module.css';
import { useActivityCount } from './use-activity-count.js';

/** The rows above the sections, which lead to views that span all conversations. */
export function ViewLinks() {
  const { conversations } = useChat();
  const now = useNow(conversations);
  const mentions = useActivityCount(now);
  const threads = conversations.filter(({ threadNews }) => threadNews?.threadCount);
  return (
    <>
      <ViewLink
        to={{ page: 'unread' }}
        label={t('list.unreadView')}
        icon={<InboxIcon />}
        isBold={conversations.some((one) => standsOut(one, now))}
      />
      <ViewLink
        to={{ page: 'threads' }}
        label={t('list.threads')}
        icon={<ThreadIcon />}
        isBold={threads.some((one) => notificationLevel(one, now) !== 'none')}
        count={threads.reduce((sum, { threadNews }) => sum + (threadNews?.threadCount ?? 0), 0)}
      />
      <ViewLink
        to={{ page: 'activity' }}
        label={t('list.activity')}
        icon={<ActivityIcon />}
        isBold={mentions > 0}
        count={mentions}
        hasBadge
      />
      <ViewLink to={{ page: 'saved' }} label={t('sidebar.saved')} icon={<BookmarkIcon />} />
      <ViewLink to={{ page: 'on-call' }} label={t('app.onCall')} icon={<OnCallIcon />} />
    </>
  );
}

type ViewLinkProps = {
  readonly to: Route;
  readonly label: string;
  readonly icon: ReactNode;
  readonly isBold?: boolean;
  /** Number of unread items in the view. */
  readonly count?: number;
  /** Visible numbers are for mentions. Screen readers get every count, because they don't tell what is bold. */
  readonly hasBadge?: boolean;
};

function ViewLink({ to, label, icon, isBold = false, count = 0, hasBadge = false }: ViewLinkProps) {
  const isShown = useRoute().page === to.page;
  return (
    <a
      href={formatRoute(to)}
      className={classes(entries.entry, isBold && entries.bold)}
      aria-current={isShown ? 'page' : undefined}
      draggable={false}
    >
      {icon}
      <span className={entries.name}>{label}</span>{' '}
      {count > 0 && (
        <span className={hasBadge ? badges.badge : 'hidden-but-read'}>
          {unreadText(count)}
          <span className="hidden-but-read"> {t('list.unread')}</span>
        </span>
      )}
    </a>
  );
}
