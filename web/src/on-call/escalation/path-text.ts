import type {
  EscalationPath,
  PathPerson,
  PathSource,
  PathStage,
} from '../../../../src/client/integrations/escalation-path-client.js';
import { fewNames } from '../../conversation/urgent/few-names.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { spanText } from '../../maintenance/time-text.js';
import { firstReached, reachOf, verdictOf } from './verdict.js';

export type NameOf = (username: string) => string;

export function sourceName({ kind, name }: PathSource): string {
  return kind === 'system' ? t('paths.systemAlerts') : name;
}

export function startText({ afterSeconds }: PathStage): string {
  return afterSeconds === 0
    ? t('contact.atOnce')
    : t('paths.after', { span: spanText(afterSeconds, 'short') });
}

export function methodsText(methods: PathPerson['methods']): string {
  const names = methods.map((one) => t(`urgent.story.method.${one}`));
  return new Intl.ListFormat(locale, { type: 'conjunction', style: 'narrow' }).format(names);
}

/** The answer to "If this fires now, whose phone rings?" */
export function verdictText(path: EscalationPath, nameOf: NameOf): string {
  const [verdict, stage] = [verdictOf(path), firstReached(path)];
  if (verdict === 'held' || verdict === 'posts') return t(`paths.verdicts.${verdict}`);
  if (verdict === 'nobody' || !stage) return t('paths.verdicts.nobody');
  const people = stage.people.filter((one) => (reachOf(one) ?? verdict) === verdict);
  // Without everybody's methods, it is known only that one of these phones rings.
  const isExact =
    stage.omittedCount === 0 && (people.length === 1 || people.every(({ withheld }) => !withheld));
  const shown = isExact ? people : stage.people.filter((one) => reachOf(one) !== 'nobody');
  return t(`paths.verdicts.${isExact ? verdict : 'paged'}`, {
    names: fewNames(shown, nameOf, shown.length + stage.omittedCount),
    isNow: stage.afterSeconds === 0,
    span: spanText(stage.afterSeconds),
  });
}
