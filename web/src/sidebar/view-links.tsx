import { ThreadsLink } from './threads-link.js';
import styles from './view-links.module.css';

/** One line above the conversations, with a `ViewLink` for each view that spans them. */
export function ViewLinks() {
  return (
    <div className={styles.links}>
      <ThreadsLink />
    </div>
  );
}
