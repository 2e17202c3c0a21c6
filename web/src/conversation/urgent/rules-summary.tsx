import type { EscalationRules, EscalationStep } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { spanText } from '../../maintenance/time-text.js';
import { usePeople } from '../../session/session-context.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation-dialog.module.css';
import { draftOf } from './step-draft.js';
import { StepReach } from './step-reach.js';
import type { Reach } from './use-reach.js';

type RulesSummaryProps = {
  readonly rules: EscalationRules;
  /** Exists only in a channel. */
  readonly reach?: Reach;
};

/** A shared policy's steps, where they can't be edited. */
export function RulesSummary({ rules, reach }: RulesSummaryProps) {
  const { nameOf } = usePeople();
  return (
    <>
      <dl className={styles.summary}>
        {rules.steps.map((step, key) => {
          const found = reach?.steps.get(key);
          return (
            <div key={step.afterSeconds}>
              <dt>{delayText(step.afterSeconds)}</dt>
              <dd>{recipientsText(step, nameOf)}</dd>
              {reach && found && (
                <dd className={styles.wide}>
                  <StepReach
                    draft={draftOf(step, key)}
                    reach={found}
                    lacksMailServer={reach.lacksMailServer}
                  />
                </dd>
              )}
            </div>
          );
        })}
      </dl>
      {rules.repeats !== undefined && <p className={styles.hint}>{repeatsText(rules)}</p>}
    </>
  );
}

export function repeatsText({
  repeats = 0,
  repeatAfterSeconds = 0,
}: Pick<EscalationRules, 'repeats' | 'repeatAfterSeconds'>): string {
  return t('policies.repeats', { count: repeats, span: spanText(repeatAfterSeconds) });
}

export function delayText(afterSeconds: number): string {
  return afterSeconds === 0
    ? t('contact.atOnce')
    : t('paths.after', { span: spanText(afterSeconds, 'short') });
}

function recipientsText(
  { people, teams, nextIn = [], teamsWithheld, email }: EscalationStep,
  nameOf: (username: string) => string,
): string {
  const parts = [
    ...[...teams.map((name) => `@${name}`), ...people.map(nameOf)].map((name) => isolated(name)),
    ...nextIn.map((name) => t('policies.nextPerson', { name: isolated(`@${name}`) })),
    ...(teamsWithheld ? [t('urgent.hiddenTeams')] : []),
    ...(email ? [t('urgent.story.method.email')] : []),
  ];
  return parts.join(' · ') || t('schedules.nobody');
}
