import type { Bot } from '../../../../src/client/rpc/bot-client.js';
import { urgentLimits } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { useTeams } from '../../people/use-teams.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { PlusIcon, TrashIcon } from '../../ui/icons/icons.js';
import check from '../../ui/styles/check.module.css';
import styles from './escalation-dialog.module.css';
import { PageAgainField } from './page-again-field.js';
import { nextDraft, type RulesDraft, type StepDraft } from './step-draft.js';
import { MinutesField, StepFields } from './step-fields.js';
import { StepReach } from './step-reach.js';
import type { Reach } from './use-reach.js';

type RulesFieldsProps = {
  readonly draft: RulesDraft;
  readonly mayEdit: boolean;
  /** This and `reach` exist only in a channel. */
  readonly bots?: readonly Bot[] | undefined;
  readonly reach?: Reach;
  readonly onDraft: (draft: RulesDraft) => void;
};

const suggestedRepeats = '2';

/** The fields that a channel's own policy and a shared policy have in common. */
export function RulesFields({ draft, mayEdit, bots = [], reach, onDraft }: RulesFieldsProps) {
  const { steps } = draft;
  const change = (part: Partial<RulesDraft>) => onDraft({ ...draft, ...part });
  const changeStep = (step: StepDraft, part: Partial<StepDraft>) =>
    change({ steps: steps.map((one) => (one === step ? { ...one, ...part } : one)) });
  const schedules = useTeams().flatMap(({ name, isSchedule }) => (mayEdit && isSchedule ? name : []));
  const lacksMailServer = reach?.lacksMailServer ?? false;
  return (
    <fieldset className={styles.fields} disabled={!mayEdit}>
      <MinutesField
        label={t('urgent.repeat')}
        minSeconds={urgentLimits.minRepeatSeconds}
        maxSeconds={urgentLimits.maxRepeatSeconds}
        value={draft.repeat}
        onValue={(repeat) => change({ repeat })}
      />
      {steps.map((step, index) => {
        const found = reach?.steps.get(step.key);
        return (
          <fieldset key={step.key} className={styles.step}>
            <legend>{t('urgent.step', { count: index + 1 })}</legend>
            {mayEdit && (
              <IconButton
                label={t('common.delete')}
                onClick={() => change({ steps: steps.filter((one) => one !== step) })}
              >
                <TrashIcon size={18} />
              </IconButton>
            )}
            <StepFields
              step={step}
              bots={bots}
              lacksMailServer={lacksMailServer}
              hasPreview={reach !== undefined}
              schedules={schedules}
              onChange={(part) => changeStep(step, part)}
            />
            {found && <StepReach draft={step} reach={found} lacksMailServer={lacksMailServer} />}
          </fieldset>
        );
      })}
      {mayEdit && (
        <Button
          disabled={steps.length >= urgentLimits.maxSteps}
          onClick={() => change({ steps: [...steps, nextDraft(steps.at(-1))] })}
        >
          <PlusIcon size={18} />
          {t('urgent.addStep')}
        </Button>
      )}
      {steps.length > 0 && <RepeatFields draft={draft} onChange={change} />}
      <PageAgainField minutes={draft.pageAgain} onMinutes={(pageAgain) => change({ pageAgain })} />
    </fieldset>
  );
}

type RepeatFieldsProps = {
  readonly draft: RulesDraft;
  readonly onChange: (part: Partial<RulesDraft>) => void;
};

function RepeatFields({ draft: { repeats, repeatAfter }, onChange }: RepeatFieldsProps) {
  return (
    <>
      <label className={check.check}>
        <input
          type="checkbox"
          checked={repeats !== undefined}
          onChange={({ target }) => onChange({ repeats: target.checked ? suggestedRepeats : undefined })}
        />
        <span>{t('policies.repeat')}</span>
      </label>
      {repeats !== undefined && (
        <div className={styles.pair}>
          <TextField
            label={t('policies.repeatCount')}
            type="number"
            required
            min={1}
            max={urgentLimits.maxPolicyRepeats}
            value={repeats}
            onValue={(value) => onChange({ repeats: value })}
          />
          <MinutesField
            label={t('policies.repeatAfter')}
            minSeconds={urgentLimits.minRepeatAfterSeconds}
            maxSeconds={urgentLimits.maxRepeatAfterSeconds}
            value={repeatAfter}
            onValue={(value) => onChange({ repeatAfter: value })}
          />
        </div>
      )}
    </>
  );
}
