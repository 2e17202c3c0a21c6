import { useCallback, useState } from 'react';
import { BotClient } from '../../../../src/client/rpc/bot-client.js';
import { UrgentClient, urgentLimits } from '../../../../src/client/rpc/urgent-client.js';
import type { EscalationPolicy, UrgentSenders } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { PlusIcon, TrashIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import form from '../../ui/styles/form.module.css';
import styles from './escalation-dialog.module.css';
import { PageAgainField } from './page-again-field.js';
import { draftOf, minutesOf, nextDraft, secondsOf, stepOf } from './step-draft.js';
import { MinutesField, StepFields } from './step-fields.js';
import { StepReach } from './step-reach.js';
import { usePolicy } from './use-policy.js';
import { useReach } from './use-reach.js';

type EscalationDialogProps = {
  readonly groupId: string;
  readonly mayEdit: boolean;
  /** A team or schedule for which the form starts with a further step. */
  readonly addedTeam?: string | undefined;
  readonly onClose: () => void;
};

const allSenders = ['members', 'admins', 'nobody'] as const;

/** A group's escalation policy. Members read it, and owners change it, unless its teams are hidden from them. */
export function EscalationDialog(props: EscalationDialogProps) {
  const { value, problem } = usePolicy(props.groupId);
  const hasHiddenTeams = value?.steps.some(({ teamsWithheld }) => teamsWithheld) ?? false;
  return (
    <Dialog title={t('urgent.escalation')} description={t('urgent.explanation')} onClose={props.onClose}>
      {props.mayEdit && hasHiddenTeams && <Notice look="plain">{t('urgent.guestCannotEdit')}</Notice>}
      {value ? (
        <PolicyForm
          {...props}
          mayEdit={props.mayEdit && !hasHiddenTeams}
          isOwner={props.mayEdit}
          policy={value}
        />
      ) : (
        <Notice look={problem === '' ? 'plain' : 'bad'}>{problem || t('common.loading')}</Notice>
      )}
    </Dialog>
  );
}

function PolicyForm({
  groupId,
  mayEdit,
  isOwner,
  policy,
  addedTeam,
  onClose,
}: EscalationDialogProps & { readonly policy: EscalationPolicy; readonly isOwner: boolean }) {
  const { client } = useSession().session;
  const [senders, setSenders] = useState(policy.senders);
  const [repeat, setRepeat] = useState(minutesOf(policy.repeatSeconds));
  const [pageAgain, setPageAgain] = useState(
    policy.pageAgainSeconds ? minutesOf(policy.pageAgainSeconds) : undefined,
  );
  const [isPartlySaved, setPartlySaved] = useState(false);
  const [steps, setSteps] = useState(() => {
    const saved = policy.steps.map(draftOf);
    if (addedTeam === undefined || saved.length >= urgentLimits.maxSteps) return saved;
    return [...saved, { ...nextDraft(saved.at(-1)), names: [`@${addedTeam}`] }];
  });
  const bots = useLoaded(useCallback(async () => BotClient.of(client, groupId).list(), [client, groupId]));
  const { steps: reaches, lacksMailServer, problem: reachProblem } = useReach(groupId, steps, isOwner);
  const { busy, problem, run } = useAction();
  const save = async () => {
    const saved = await UrgentClient.of(client).setPolicy(groupId, {
      senders,
      repeatSeconds: secondsOf(repeat),
      pageAgainSeconds: secondsOf(pageAgain ?? '0'),
      steps: steps.map(stepOf).sort((a, b) => a.afterSeconds - b.afterSeconds),
    });
    // An older server ignores the field.
    if (pageAgain !== undefined && !saved.pageAgainSeconds) setPartlySaved(true);
    else onClose();
  };
  return (
    <form
      className={form.form}
      onSubmit={(event) => {
        event.preventDefault();
        void run(save);
      }}
    >
      <fieldset className={styles.fields} disabled={!mayEdit}>
        <RadioGroup<UrgentSenders>
          label={t('urgent.whoSends')}
          value={senders}
          options={allSenders.map((one) => [one, t(`urgent.senders.${one}`)] as const)}
          onValue={setSenders}
        />
        <MinutesField
          label={t('urgent.repeat')}
          minSeconds={urgentLimits.minRepeatSeconds}
          maxSeconds={urgentLimits.maxRepeatSeconds}
          value={repeat}
          onValue={setRepeat}
        />
        {steps.map((step, index) => {
          const reach = reaches.get(step.key);
          return (
            <fieldset key={step.key} className={styles.step}>
              <legend>{t('urgent.step', { count: index + 1 })}</legend>
              {mayEdit && (
                <IconButton
                  label={t('common.delete')}
                  onClick={() => setSteps(steps.filter((one) => one !== step))}
                >
                  <TrashIcon size={18} />
                </IconButton>
              )}
              <StepFields
                step={step}
                bots={bots.value ?? []}
                lacksMailServer={lacksMailServer}
                onChange={(change) =>
                  setSteps(steps.map((one) => (one === step ? { ...one, ...change } : one)))
                }
              />
              {reach && <StepReach draft={step} reach={reach} lacksMailServer={lacksMailServer} />}
            </fieldset>
          );
        })}
        {mayEdit && (
          <Button
            disabled={steps.length >= urgentLimits.maxSteps}
            onClick={() => setSteps([...steps, nextDraft(steps.at(-1))])}
          >
            <PlusIcon size={18} />
            {t('urgent.addStep')}
          </Button>
        )}
        <PageAgainField minutes={pageAgain} onMinutes={setPageAgain} />
      </fieldset>
      {isPartlySaved && <Notice look="bad">{t('urgent.pageAgainUnsupported')}</Notice>}
      {(problem || reachProblem) !== '' && <Notice look="bad">{problem || reachProblem}</Notice>}
      {mayEdit && (
        <div className={form.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy}>
            {t('common.save')}
          </Button>
        </div>
      )}
    </form>
  );
}
