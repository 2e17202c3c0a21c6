import { t } from '../../i18n/translate.js';
import { savedCopyText } from '../../offline-copy/saved-copy-text.js';
import type { OfflineView } from '../../offline-copy/use-offline-copy.js';
import { Button } from '../../ui/controls/button.js';
import styles from './receipts-note.module.css';

/** Shown above messages that no server confirms. */
export function OfflineNote({ time, showNewest }: Pick<OfflineView, 'time' | 'showNewest'>) {
  return (
    <p className={styles.note} role="note">
      {savedCopyText(time)}
      {showNewest && <Button onClick={showNewest}>{t('messages.savedNewest')}</Button>}
    </p>
  );
}
