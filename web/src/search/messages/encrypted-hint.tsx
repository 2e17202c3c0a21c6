import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { useChat } from '../../session/session-context.js';
import styles from './message-results.module.css';

/**
 * Tells people who have encrypted conversations that the servers' results leave those out. `isHeld`: only the open one was
 * searched instead.
 */
export function EncryptedHint({ isHeld = false }: { readonly isHeld?: boolean }) {
  if (!useChat().conversations.some(({ id }) => isEncrypted(id))) return null;
  return <p className={styles.note}>{isHeld ? t('encrypted.searchHeld') : t('encrypted.searchHint')}</p>;
}
