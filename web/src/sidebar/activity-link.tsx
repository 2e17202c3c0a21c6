import { t } from '../i18n/translate.js';
import { useChat } from '../session/session-context.js';
import { Icon } from '../ui/icons/icons.js';
import { ViewLink } from './view-link.js';

/** Leads to mentions, replies and keyword hits, once the user is in a group. */
export function ActivityLink() {
  if (!useChat().conversations.some(({ group }) => group)) return null;
  const icon = (
    <Icon>
      <path d="M2 10h3.5L8 4l4 12 2.5-6H18" />
    </Icon>
  );
  return <ViewLink to={{ page: 'activity' }} label={t('list.activity')} icon={icon} />;
}
