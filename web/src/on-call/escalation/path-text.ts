import type {
  EscalationPath,
  PathPerson,
  PathSource,
  PathStage,
} from '../../../../src/client/integrations/escalation-path-client.js';
import { fewNames, maxNamed, namesOf } from '../../conversation/urgent/few-names.js';
import { delayText } from '../../conversation/urgent/rules-summary.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { spanText } from '../../maintenance/time-text.js';
import { firstReached, reachOf, verdictOf } from './verdict.js';

export type NameOf = (username: string) => string;

export function sourceName({ kind, name }: PathSource): string {
  return kind === 'system' ? t('paths.systemAlerts') : name;
}

export function startText({ afterSeconds, reach }: PathStage): string {
  return reach === 'nobody' ? t('paths.unreached') : delayText(afterSeconds);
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
  // Without everybody's methods, it is unknown whose phones ring.
  const isExact = stage.omittedCount === 0 && stage.people.every((one) => reachOf(one) !== undefined);
  const people = stage.people.filter((one) =>
    isExact ? reachOf(one) === verdict : reachOf(one) !== 'nobody',
  );
  const count = people.length + stage.omittedCount;
  // A contact method can have a delay of its own, so the time isn't always when a phone rings.
  return t(`paths.verdicts.${isExact && verdict === 'notification' ? verdict : 'paged'}`, {
    names:
      count > maxNamed
        ? fewNames(people, nameOf, count)
        : new Intl.ListFormat(locale).format(namesOf(people, nameOf)),
    isNow: stage.afterSeconds === 0,
    span: spanText(stage.afterSeconds),
  });
}
