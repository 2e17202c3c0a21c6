import { t } from '../i18n/translate.js';
import { useChat } from '../session/session-context.js';
import { ActivityIcon } from '../ui/icons/icons.js';
import { ViewLink } from './view-link.js';

/** Leads to mentions, replies and keyword hits, once the user is in a group. */
export function ActivityLink() {
  if (!useChat().conversations.some(({ group }) => group)) return null;
  return <ViewLink to={{ page: 'activity' }} label={t('list.activity')} icon={<ActivityIcon />} />;
}
