import type { Time } from '../../../../src/client/types.js';
import { savedCopyText } from '../../offline-copy/saved-copy-text.js';
import styles from './receipts-note.module.css';

/** Shown above messages that no server confirms. */
export function OfflineNote({ time }: { readonly time: Time | undefined }) {
  return (
    <p className={styles.note} role="note">
      {savedCopyText(time)}
    </p>
  );
}
