import { History } from 'lucide-react';
import type { EncryptionState } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { showToast } from '../../ui/feedback/toast.js';
import { EncryptedIcon, WarningIcon } from '../../ui/icons/icons.js';
import styles from './conversation.module.css';

type EncryptionNoteProps = { readonly state: Exclude<EncryptionState, 'confirmed'> };

/** States that can mean that somebody has tampered with the conversation. */
const alarming: readonly EncryptionState[] = [
  'unconfirmed',
  'untrusted',
  'diverged',
  'outdated',
  'replayed',
  'invalid',
];

/** Says why a message can't be read, or how far it can be trusted. */
export function EncryptionNote({ state }: EncryptionNoteProps) {
  const text = t(`encrypted.states.${state}`);
  // On a new device, all earlier messages have this state.
  if (state === 'historical') {
    return (
      <button
        type="button"
        className={styles.historical}
        tabIndex={-1}
        title={text}
        aria-label={text}
        onClick={() => showToast({ text })}
      >
        <History size={13} />
      </button>
    );
  }
  const isAlarming = alarming.includes(state);
  return (
    <p className={isAlarming ? styles.alarm : styles.unreadable} data-encryption={state}>
      {isAlarming ? <WarningIcon size={16} /> : <EncryptedIcon size={16} />}
      {text}
    </p>
  );
}
