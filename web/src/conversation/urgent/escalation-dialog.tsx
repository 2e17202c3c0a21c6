import { useCallback, useMemo, useState } from 'react';
import { BotClient } from '../../../../src/client/rpc/bot-client.js';
import {
  UrgentClient,
  defaultPolicy,
  urgentLimits,
  type EscalationPolicy,
  type SharedPolicy,
  type UrgentSenders,
} from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { DialogForm } from '../../ui/layout/form-dialog.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation-dialog.module.css';
import { RulesFields } from './rules-fields.js';
import { RulesSummary } from './rules-summary.js';
import { nextDraft, rulesDraftOf, rulesOf } from './step-draft.js';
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
  const { value, problem } = usePolicy(props.groupId, props.mayEdit);
  const hasHiddenTeams = value?.policy.steps.some(({ teamsWithheld }) => teamsWithheld) ?? false;
  return (
    <Dialog title={t('urgent.escalation')} description={t('urgent.explanation')} onClose={props.onClose}>
      {props.mayEdit && hasHiddenTeams && <Notice look="plain">{t('urgent.guestCannotEdit')}</Notice>}
      {value ? (
        <PolicyForm
          {...props}
          mayEdit={props.mayEdit && !hasHiddenTeams}
          isOwner={props.mayEdit}
          {...value}
        />
      ) : (
        <Notice look={problem === '' ? 'plain' : 'bad'}>{problem || t('common.loading')}</Notice>
      )}
    </Dialog>
  );
}

type PolicyFormProps = EscalationDialogProps & {
  readonly policy: EscalationPolicy;
  readonly choices: readonly SharedPolicy[];
  readonly isOwner: boolean;
};

function PolicyForm({ groupId, mayEdit, isOwner, policy, choices, addedTeam, onClose }: PolicyFormProps) {
  const { client } = useSession().session;
  const [senders, setSenders] = useState(policy.senders);
  const [shared, setShared] = useState(policy.shared ?? '');
  // A channel that leaves a shared policy starts from a copy of it.
  const [own, setOwn] = useState(() => {
    const saved = rulesDraftOf(policy);
    const { steps } = saved;
    if (addedTeam === undefined || steps.length >= urgentLimits.maxSteps) return saved;
    return { ...saved, steps: [...steps, { ...nextDraft(steps.at(-1)), names: [`@${addedTeam}`] }] };
  });
  const chosen = choices.find(({ name }) => name === shared) ?? policy;
  const sharedDraft = useMemo(() => rulesDraftOf(chosen), [chosen]);
  const draft = shared === '' ? own : sharedDraft;
  const names = [...new Set([...choices.map(({ name }) => name), shared])].filter(Boolean);
  const bots = useLoaded(useCallback(async () => BotClient.of(client, groupId).list(), [client, groupId]));
  const reach = useReach(groupId, draft.steps, isOwner, shared);
  const { busy, problem, run } = useAction();
  const save = async () => {
    const rules = shared === '' ? rulesOf(own) : defaultPolicy;
    await UrgentClient.of(client).setPolicy(groupId, { ...rules, senders, shared });
    onClose();
  };
  return (
    <DialogForm
      confirm={t('common.save')}
      busy={busy}
      problem={problem || reach.problem}
      onSubmit={mayEdit ? () => void run(save) : undefined}
      onCancel={onClose}
    >
      <fieldset className={styles.fields} disabled={!mayEdit}>
        <RadioGroup<UrgentSenders>
          label={t('urgent.whoSends')}
          value={senders}
          options={allSenders.map((one) => [one, t(`urgent.senders.${one}`)] as const)}
          onValue={setSenders}
        />
        {names.length > 0 && (
          <SelectField
            label={t('policies.choice')}
            value={shared}
            options={[['', t('policies.own')], ...names.map((name) => [name, isolated(name)] as const)]}
            hint={shared === '' ? undefined : t('policies.sharedHint')}
            onValue={setShared}
          />
        )}
      </fieldset>
      {shared !== '' && addedTeam !== undefined && (
        <Notice look="warn">{t('policies.cannotAdd', { name: isolated(`@${addedTeam}`) })}</Notice>
      )}
      {shared === '' ? (
        <RulesFields draft={own} mayEdit={mayEdit} bots={bots.value} reach={reach} onDraft={setOwn} />
      ) : (
        <RulesSummary rules={chosen} reach={reach} />
      )}
      {shared !== '' && !policy.shared && policy.steps.length > 0 && (
        <Notice look="warn">{t('policies.replacesOwn')}</Notice>
      )}
    </DialogForm>
  );
}
