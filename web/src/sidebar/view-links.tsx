import { t } from '../i18n/translate.js';
import { EyeIcon } from '../ui/icons/icons.js';
import { ActivityLink } from './activity-link.js';
import { ViewLink } from './view-link.js';
import { DirectoryLink } from './directory-link.js';
import { ThreadsLink } from './threads-link.js';
import styles from './view-links.module.css';

/** One line above the conversations, with a `ViewLink` for each view that spans them. */
export function ViewLinks() {
  return (
    <div className={styles.links}>
      <ViewLink to={{ page: 'unread' }} label={t('list.unreadView')} icon={<EyeIcon />} />
      <ActivityLink />
      <ThreadsLink />
      <DirectoryLink />
    </div>
  );
}
