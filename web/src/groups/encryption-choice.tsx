import { useId } from 'react';
import { t } from '../i18n/translate.js';
import check from '../ui/styles/check.module.css';
import styles from './encryption-choice.module.css';

type EncryptionChoiceProps = {
  readonly hint: string;
  readonly value: boolean;
  readonly onValue: (value: boolean) => void;
};

/** Whether a new conversation is end-to-end encrypted. */
export function EncryptionChoice({ hint, value, onValue }: EncryptionChoiceProps) {
  const id = useId();
  return (
    <div>
      <label className={check.check}>
        <input type="checkbox" checked={value} aria-describedby={id} onChange={() => onValue(!value)} />
        {t('encrypted.option')}
      </label>
      <p id={id} className={styles.hint}>
        {hint}
      </p>
    </div>
  );
}
