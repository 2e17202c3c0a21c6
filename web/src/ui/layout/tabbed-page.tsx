import type { ReactNode } from 'react';
import { classes } from '../styles/classes.js';
import { scrollTabIntoView } from './scroll-tab-into-view.js';
import styles from './tabbed-page.module.css';

export type PageTab = {
  readonly href: string;
  readonly label: string;
  readonly isCurrent: boolean;
};

type TabbedPageProps = {
  readonly header: ReactNode;
  /** Names the row of tabs. */
  readonly label: string;
  readonly tabs: readonly PageTab[];
  /** For calendars and tables. Forms read better in the narrow column. */
  readonly isWide?: boolean;
  readonly children: ReactNode;
};

/** A page whose parts have addresses of their own. */
export function TabbedPage({ header, label, tabs, isWide = false, children }: TabbedPageProps) {
  return (
    <div className={styles.page}>
      {header}
      {tabs.length > 0 && (
        <nav className={styles.parts} aria-label={label}>
          {tabs.map(({ href, label: name, isCurrent }) => (
            <a
              key={href}
              ref={isCurrent ? scrollTabIntoView : undefined}
              className={styles.part}
              href={href}
              aria-current={isCurrent ? 'page' : undefined}
            >
              {name}
            </a>
          ))}
        </nav>
      )}
      <div className={styles.scroller}>
        <div className={classes(styles.body, isWide && styles.wide)}>{children}</div>
      </div>
    </div>
  );
}
