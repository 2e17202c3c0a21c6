import type { BotScope } from '../../../src/client/rpc/bot-client.js';
import { t } from '../i18n/translate.js';
import check from '../ui/styles/check.module.css';

type UrgentAlertsChoiceProps = {
  readonly scope: BotScope;
  readonly value: boolean;
  readonly onValue: (value: boolean) => void;
};

/** Whether the webhook of a new token makes alerts urgent. A token that only reads has no webhook. */
export function UrgentAlertsChoice({ scope, value, onValue }: UrgentAlertsChoiceProps) {
  if (scope === 'read') return null;
  return (
    <label className={check.check}>
      <input type="checkbox" checked={value} onChange={() => onValue(!value)} />
      {t('bots.urgentAlerts')}
    </label>
  );
}
