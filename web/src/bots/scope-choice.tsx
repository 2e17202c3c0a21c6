import { botScopes, type BotScope } from '../../../src/client/rpc/bot-client.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { t } from '../i18n/translate.js';

/** What a new token permits. */
export function ScopeChoice(props: {
  readonly value: BotScope;
  readonly onValue: (scope: BotScope) => void;
}) {
  const options = botScopes.map((scope) => [scope, t(`bots.scopes.${scope}`)] as const);
  return (
    <RadioGroup
      {...props}
      label={t('bots.scope')}
      options={options}
      hint={t(`bots.scopeHints.${props.value}`)}
    />
  );
}
