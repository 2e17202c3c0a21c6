import { useState } from 'react';
import type { EncryptionStatus } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { KeysScreen } from '../screens/keys-screen.js';
import styles from './conversation.module.css';

type KeysNeededProps = { readonly status: EncryptionStatus | 'unsupported' | undefined };

/** Says why this device can't read or write here. It stays mounted once there are keys, so that its dialog can finish. */
export function KeysNeeded({ status }: KeysNeededProps) {
  const [isOpen, setOpen] = useState(false);
  const reason = status === 'unsupported' ? status : status?.state === 'new' ? 'new' : 'device';
  return (
    <>
      {lacksKeys(status) && (
        <div className={styles.keys} role="status">
          <p>{t(`encrypted.keysNeeded.${reason}`)}</p>
          {reason !== 'unsupported' && (
            <Button look="main" onClick={() => setOpen(true)}>
              {t(`encrypted.getKeys.${reason}`)}
            </Button>
          )}
        </div>
      )}
      {isOpen && <KeysScreen onClose={() => setOpen(false)} />}
    </>
  );
}

/** False while that is unknown, so that people can write without a connection. */
export function lacksKeys(status: KeysNeededProps['status']): boolean {
  return status !== undefined && !hasKeys(status);
}

export function hasKeys(status: KeysNeededProps['status']): boolean {
  return status !== 'unsupported' && status?.state === 'ready';
}
