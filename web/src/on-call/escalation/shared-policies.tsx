import { useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { UrgentClient, type SharedPolicy } from '../../../../src/client/rpc/urgent-client.js';
import { RulesSummary } from '../../conversation/urgent/rules-summary.js';
import { t } from '../../i18n/translate.js';
import { LoadProblem } from '../../maintenance/load-problem.js';
import { useSession } from '../../session/session-context.js';
import { usePolledData } from '../../session/use-polled-data.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { TrashIcon } from '../../ui/icons/icons.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';
import { Section } from '../../ui/layout/section.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation.module.css';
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
  const { name, mayEdit, optedOut } = policy;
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
      <RulesSummary rules={policy} />
      {optedOut && (
        <Notice look="warn">{t('policies.optedOut', { names: optedOut.map(isolated).join(', ') })}</Notice>
      )}
    </section>
  );
}
