import { useId } from 'react';
import type { BotScope } from '../../../src/client/rpc/bot-client.js';
import { t } from '../i18n/translate.js';
import check from '../ui/styles/check.module.css';
import styles from './bots.module.css';

type UrgentChoiceProps = {
  readonly scope: BotScope;
  readonly value: boolean;
  readonly onValue: (value: boolean) => void;
};

/** Whether every post to the webhook of a new token pages. A token that only reads has no webhook. */
export function UrgentChoice({ scope, value, onValue }: UrgentChoiceProps) {
  const hintId = useId();
  if (scope === 'read') return null;
  return (
    <div>
      <label className={check.check}>
        <input type="checkbox" checked={value} aria-describedby={hintId} onChange={() => onValue(!value)} />
        {t('bots.pageAll')}
      </label>
      <p id={hintId} className={styles.hint}>
        {t('bots.pageAllHint')}
      </p>
    </div>
  );
}
