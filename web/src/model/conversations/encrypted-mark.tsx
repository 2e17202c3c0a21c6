import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { EncryptedIcon } from '../../ui/icons/icons.js';
import styles from './encrypted-mark.module.css';

type EncryptedMarkProps = { readonly id: string | undefined; readonly size?: number };

/** Tells an encrypted conversation from a plain one of the same name. Renders nothing for a plain one. */
export function EncryptedMark({ id, size = 14 }: EncryptedMarkProps) {
  if (!isEncrypted(id)) return null;
  const label = t('encrypted.mark');
  return (
    <span className={styles.mark} role="img" aria-label={label} title={label}>
      <EncryptedIcon size={size} />
    </span>
  );
}
