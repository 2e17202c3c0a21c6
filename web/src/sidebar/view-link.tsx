import type { ReactNode } from 'react';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import { t } from '../i18n/translate.js';
import { formatRoute, useRoute } from '../navigation/route.js';
import type { Route } from '../navigation/route.js';
import { classes } from '../ui/styles/classes.js';
import badges from '../ui/styles/unread-badge.module.css';
import styles from './view-links.module.css';

type ViewLinkProps = {
  readonly to: Route;
  /** One short word. */
  readonly label: string;
  readonly icon: ReactNode;
  /** Number of unread items in the view. */
  readonly count?: number;
  /** Mentions or direct messages are among the unread items. */
  readonly loud?: boolean;
};

export function ViewLink({ to, label, icon, count = 0, loud = false }: ViewLinkProps) {
  const isShown = useRoute().page === to.page;
  return (
    <a href={formatRoute(to)} className={styles.link} aria-current={isShown ? 'page' : undefined}>
      {icon}
      <span className={styles.name}>{label}</span>{' '}
      {count > 0 && (
        <span className={classes(badges.badge, styles.count, !loud && badges.quiet)}>
          {unreadText(count)}
          <span className="hidden-but-read"> {t('list.unread')}</span>
        </span>
      )}
    </a>
  );
}
