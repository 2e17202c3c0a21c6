import { useState } from 'react';
import { UrgentClient, defaultPolicy, type SharedPolicy } from '../../../../src/client/rpc/urgent-client.js';
import styles from '../../conversation/urgent/escalation-dialog.module.css';
import { RulesFields } from '../../conversation/urgent/rules-fields.js';
import { nextDraft, rulesDraftOf, rulesOf, type RulesDraft } from '../../conversation/urgent/step-draft.js';
import { t } from '../../i18n/translate.js';
import { PeopleField } from '../../people/people-field.js';
import { useSession } from '../../session/session-context.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { forNames } from '../../ui/input/typing.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';

type SharedPolicyDialogProps = {
  /** Undefined creates one. */
  readonly policy: SharedPolicy | undefined;
  readonly onClose: () => void;
};

/** Creates, edits or shows a shared policy. */
export function SharedPolicyDialog({ policy, onClose }: SharedPolicyDialogProps) {
  const { session, saved } = useSession();
  const [name, setName] = useState(policy?.name ?? '');
  const [owners, setOwners] = useState(policy?.owners ?? [saved.username]);
  const [draft, setDraft] = useState<RulesDraft>(() =>
    policy ? rulesDraftOf(policy) : { ...rulesDraftOf(defaultPolicy), steps: [nextDraft(undefined)] },
  );
  const { busy, problem, run } = useAction();
  const mayEdit = policy?.mayEdit ?? true;
  const save = async () => {
    const settings = { name: name.trim(), owners, ...rulesOf(draft) };
    await UrgentClient.of(session.client).setSharedPolicy(settings, policy?.version ?? 0);
    onClose();
  };
  return (
    <FormDialog
      title={policy?.name ?? t('policies.new')}
      description={t('policies.explanation')}
      confirm={t(policy ? 'common.save' : 'common.create')}
      busy={busy}
      problem={problem}
      onSubmit={mayEdit ? () => void run(save) : undefined}
      onClose={onClose}
    >
      <fieldset className={styles.fields} disabled={!mayEdit}>
        {!policy && (
          <TextField
            {...forNames}
            label={t('common.name')}
            hint={t('policies.nameHint')}
            required
            value={name}
            onValue={setName}
          />
        )}
        <PeopleField
          label={t('policies.owners')}
          hint={t('policies.ownersHint')}
          defaultValue={owners}
          onValue={setOwners}
        />
      </fieldset>
      <RulesFields draft={draft} mayEdit={mayEdit} onDraft={setDraft} />
    </FormDialog>
  );
}
