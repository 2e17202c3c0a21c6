import { notificationLevel } from '../../../src/client/notifications/notification-level.js';
import { useNow } from '../model/conversations/use-now.js';
import { useChat } from '../session/session-context.js';
import { t } from '../i18n/translate.js';
import { ThreadIcon } from '../ui/icons/icons.js';
import { ViewLink } from './view-link.js';

/** Above the conversations, once a group has threads: leads to those that the user follows. */
export function ThreadsLink() {
  const groups = useChat().conversations.filter(({ threadNews }) => threadNews);
  const now = useNow(groups);
  if (groups.length === 0) return null;
  const count = groups.reduce((sum, { threadNews }) => sum + (threadNews?.threadCount ?? 0), 0);
  const isLoud = groups.some((one) => one.threadNews?.mentionCount && notificationLevel(one, now) !== 'none');
  return (
    <ViewLink
      to={{ page: 'threads' }}
      label={t('list.threads')}
      icon={<ThreadIcon />}
      count={count}
      loud={isLoud}
    />
  );
}
