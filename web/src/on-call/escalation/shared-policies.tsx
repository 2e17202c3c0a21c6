import { useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { EscalationStep, SharedPolicy } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { LoadProblem } from '../../maintenance/load-problem.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { usePolledData } from '../../session/use-polled-data.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { TrashIcon } from '../../ui/icons/icons.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';
import { Section } from '../../ui/layout/section.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation.module.css';
import { delayText, repeatsText } from './path-text.js';
import type { NameOf } from './path-text.js';
import { SharedPolicyDialog } from './shared-policy-dialog.js';

type Open =
  | { readonly type: 'edit'; readonly policy?: SharedPolicy }
  | { readonly type: 'delete'; readonly policy: SharedPolicy };

const read = async (client: ChatClient) => UrgentClient.of(client).listSharedPolicies();

/** The workspace's shared policies. `onChange`: one of them may have changed. */
export function SharedPolicies({ onChange }: { readonly onChange: () => void }) {
  const { client } = useSession().session;
  const data = usePolledData(read, 20_000);
  const [open, setOpen] = useState<Open>();
  if (data.isUnsupported) return null;
  const close = () => {
    setOpen(undefined);
    void data.reload();
    onChange();
  };
  return (
    <Section
      title={t('policies.title')}
      lead={t('policies.lead')}
      actions={<Button onClick={() => setOpen({ type: 'edit' })}>{t('policies.new')}</Button>}
    >
      <LoadProblem data={data} />
      {data.value?.map((policy) => (
        <PolicyCard key={policy.name} policy={policy} onOpen={(type) => setOpen({ type, policy })} />
      ))}
      {open?.type === 'edit' && <SharedPolicyDialog policy={open.policy} onClose={close} />}
      {open?.type === 'delete' && (
        <ConfirmDialog
          title={t('policies.delete')}
          text={t('policies.deleteText', { name: isolated(open.policy.name) })}
          confirm={t('common.delete')}
          change={async () => UrgentClient.of(client).deleteSharedPolicy(open.policy.name)}
          onClose={close}
        />
      )}
    </Section>
  );
}

function PolicyCard({
  policy,
  onOpen,
}: {
  readonly policy: SharedPolicy;
  readonly onOpen: (type: Open['type']) => void;
}) {
  const { name, steps, mayEdit } = policy;
  const { nameOf } = usePeople();
  return (
    <section className={styles.card} aria-label={name}>
      <div className={styles.head}>
        <div className={styles.title}>
          <h3>
            <bdi>{name}</bdi>
          </h3>
        </div>
        <div className={styles.buttons}>
          <Button onClick={() => onOpen('edit')}>
            {t(mayEdit ? 'paths.editPolicy' : 'paths.viewPolicy')}
          </Button>
          {mayEdit && (
            <IconButton label={t('policies.delete')} onClick={() => onOpen('delete')}>
              <TrashIcon size={18} />
            </IconButton>
          )}
        </div>
      </div>
      <dl className={styles.steps}>
        {steps.map((step) => (
          <div key={step.afterSeconds}>
            <dt>{delayText(step.afterSeconds)}</dt>
            <dd>{recipientsText(step, nameOf)}</dd>
          </div>
        ))}
      </dl>
      {policy.repeats !== undefined && <p className={styles.note}>{repeatsText(policy)}</p>}
    </section>
  );
}

function recipientsText({ people, teams, nextIn = [], email }: EscalationStep, nameOf: NameOf): string {
  const parts = [
    ...[...teams.map((name) => `@${name}`), ...people.map(nameOf)].map((name) => isolated(name)),
    ...nextIn.map((name) => t('policies.nextPerson', { name: isolated(`@${name}`) })),
    ...(email ? [t('urgent.story.method.email')] : []),
  ];
  return parts.join(' · ') || t('schedules.nobody');
}
