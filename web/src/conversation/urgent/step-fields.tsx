import type { Bot } from '../../../../src/client/rpc/bot-client.js';
import { urgentLimits } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { PeopleField } from '../../people/people-field.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { TextField } from '../../ui/controls/text-field.js';
import check from '../../ui/styles/check.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation-dialog.module.css';
import type { StepDraft } from './step-draft.js';

type StepFieldsProps = {
  readonly step: StepDraft;
  readonly bots: readonly Bot[];
  readonly lacksMailServer: boolean;
  readonly hasPreview: boolean;
  /** Those whose next person can be added. */
  readonly schedules: readonly string[];
  readonly onChange: (change: Partial<StepDraft>) => void;
};

export function StepFields({
  step,
  bots,
  lacksMailServer,
  hasPreview,
  schedules,
  onChange,
}: StepFieldsProps) {
  const hooks = new Map(
    bots.flatMap((bot) =>
      bot.hooks
        .filter(({ command }) => !command)
        .map(({ id, url }) => [id, `${bot.username} · ${url}`] as const),
    ),
  );
  // The hook was deleted, or the user may not see it.
  if (step.hookId !== '' && !hooks.has(step.hookId)) hooks.set(step.hookId, `${step.hookId} · ?`);
  const hint = [t('schedules.stepHint'), ...(hasPreview ? [t('reach.wholeRotation')] : [])].join(' ');
  return (
    <>
      <MinutesField
        label={t('urgent.after')}
        minSeconds={0}
        maxSeconds={urgentLimits.maxStepSeconds}
        value={step.minutes}
        onValue={(minutes) => onChange({ minutes })}
      />
      <PeopleField
        label={t('urgent.recipients')}
        hint={step.teamsWithheld ? t('urgent.hiddenTeams') : hint}
        defaultValue={step.names}
        onValue={(names) => onChange({ names })}
      />
      <NextInFields names={step.nextIn} schedules={schedules} onNames={(nextIn) => onChange({ nextIn })} />
      <label className={check.check}>
        <input
          type="checkbox"
          checked={step.email}
          onChange={({ target }) => onChange({ email: target.checked })}
        />
        <span>
          {t('urgent.email')}
          {lacksMailServer && <small className={styles.hint}>{t('reach.needsMailServer')}</small>}
        </span>
      </label>
      {hooks.size > 0 && (
        <label className={styles.hook}>
          {t('urgent.hook')}
          <select value={step.hookId} onChange={({ target }) => onChange({ hookId: target.value })}>
            <option value="">–</option>
            {[...hooks].map(([id, name]) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
    </>
  );
}

type NextInFieldsProps = {
  readonly names: readonly string[];
  readonly schedules: readonly string[];
  readonly onNames: (names: readonly string[]) => void;
};

/** A list for each chosen schedule, and an empty one while others are left. */
function NextInFields({ names, schedules, onNames }: NextInFieldsProps) {
  const others = schedules.filter((name) => !names.includes(name));
  const shown = others.length > 0 ? [...names, ''] : names;
  return shown.map((value, i) => (
    <SelectField
      key={i}
      label={t('policies.nextIn')}
      isBare={i > 0}
      value={value}
      options={[
        ['', t(i > 0 && value === '' ? 'policies.anotherSchedule' : 'policies.noSchedule')],
        ...[value, ...others].filter(Boolean).map((name) => [name, isolated(`@${name}`)] as const),
      ]}
      onValue={(name) => onNames(shown.with(i, name).filter(Boolean))}
    />
  ));
}

type MinutesFieldProps = {
  readonly label: string;
  readonly minSeconds: number;
  readonly maxSeconds: number;
  readonly value: string;
  readonly onValue: (minutes: string) => void;
};

export function MinutesField({ minSeconds, maxSeconds, ...field }: MinutesFieldProps) {
  return (
    <TextField {...field} type="number" step="any" required min={minSeconds / 60} max={maxSeconds / 60} />
  );
}
