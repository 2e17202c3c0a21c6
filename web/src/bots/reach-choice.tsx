import type { BotReach, BotScope } from '../../../src/client/rpc/bot-client.js';
import { t } from '../i18n/translate.js';
import check from '../ui/styles/check.module.css';

type ReachChoiceProps = {
  readonly scope: BotScope;
  readonly value: BotReach;
  readonly onValue: (value: BotReach) => void;
};

/** Where a new token works. A webhook always posts to the home group. */
export function ReachChoice({ scope, value, onValue }: ReachChoiceProps) {
  if (scope === 'post') return null;
  return (
    <label className={check.check}>
      <input
        type="checkbox"
        checked={value === 'all'}
        onChange={() => onValue(value === 'all' ? 'home' : 'all')}
      />
      {t('bots.reachAll')}
    </label>
  );
}
