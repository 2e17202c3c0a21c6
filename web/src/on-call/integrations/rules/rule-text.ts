import type { AlertRule } from '../../../../../src/client/integrations/integration-client.js';
import { locale } from '../../../i18n/language.js';
import { t } from '../../../i18n/translate.js';
import { spanText } from '../../../maintenance/time-text.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';

/** Such as "If the severity is Warning and env is “staging”". */
export function conditionsText({ severities, labels, hours }: AlertRule): string {
  const names = severities.map((one) => t(`integrations.severities.${one}`));
  const anyOf = new Intl.ListFormat(locale, { type: 'disjunction' }).format(names);
  const conditions = [
    ...(names.length > 0 ? [t('integrations.when.severity', { names: anyOf })] : []),
    ...labels.map(({ name, value, negated }) =>
      t(`integrations.when.${negated ? 'isNot' : 'is'}`, {
        name: isolated(name || '…'),
        value: isolated(value),
      }),
    ),
    ...(hours === 'any' ? [] : [t(`integrations.when.${hours}`)]),
  ];
  if (conditions.length === 0) return t('integrations.when.always');
  return t('integrations.when.if', { conditions: new Intl.ListFormat(locale).format(conditions) });
}

export function actionText({ action, waitSeconds, resolveAfterSeconds }: AlertRule): string {
  const text =
    action === 'waitForRecovery'
      ? t('integrations.waitsFor', { time: spanText(waitSeconds) })
      : t(`integrations.actions.${action}`);
  if (resolveAfterSeconds === 0) return text;
  return `${text} · ${t('integrations.resolvesAfter', { time: spanText(resolveAfterSeconds) })}`;
}
