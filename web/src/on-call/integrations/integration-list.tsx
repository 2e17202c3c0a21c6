import { useState } from 'react';
import type {
  CreatedIntegration,
  Integration,
} from '../../../../src/client/integrations/integration-client.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChannels } from '../../maintenance/channel-field.js';
import { useChannelTitle } from '../../maintenance/channel-link.js';
import { formatRoute, go } from '../../navigation/route.js';
import { Button } from '../../ui/controls/button.js';
import { IntegrationIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { Section } from '../../ui/layout/section.js';
import { StatusRow, StatusRows } from '../../ui/layout/status-row.js';
import { IntegrationName, Refusal, activityText, statusOf } from './shared/integration-status.js';
import styles from './shared/integrations.module.css';
import { CreateDialog } from './setup/create-dialog.js';

type IntegrationListProps = {
  readonly integrations: readonly Integration[];
  readonly now: Time;
  readonly onCreated: (created: CreatedIntegration) => void;
};

export function IntegrationList({ integrations, now, onCreated }: IntegrationListProps) {
  const owned = useChannels().filter(({ group }) => group?.role === 'owner');
  const [isCreating, setCreating] = useState(false);
  const isEmpty = integrations.length === 0;
  const create = owned.length > 0 && (
    <Button look={isEmpty ? 'main' : 'quiet'} onClick={() => setCreating(true)}>
      {t('integrations.new')}
    </Button>
  );
  return (
    <>
      {isEmpty ? (
        <EmptyState
          icon={<IntegrationIcon size={24} />}
          title={t('integrations.none')}
          text={t(create ? 'integrations.noneText' : 'integrations.ownersOnly')}
        >
          {create || (
            <Button onClick={() => go({ page: 'new', isPublic: true })}>{t('common.newGroup')}</Button>
          )}
        </EmptyState>
      ) : (
        <Section title={t('onCall.parts.integrations')} lead={t('integrations.lead')} actions={create}>
          <StatusRows label={t('onCall.parts.integrations')}>
            {integrations.map((integration) => (
              <IntegrationRow key={integration.id} integration={integration} now={now} />
            ))}
          </StatusRows>
        </Section>
      )}
      {isCreating && (
        <CreateDialog channels={owned} onCreated={onCreated} onClose={() => setCreating(false)} />
      )}
    </>
  );
}

function IntegrationRow({ integration, now }: { readonly integration: Integration; readonly now: Time }) {
  const status = statusOf(integration);
  const channel = useChannelTitle(integration);
  const count = integration.rules.rules.length;
  return (
    <StatusRow
      status={status.text}
      tone={status.tone}
      href={formatRoute({ page: 'on-call', part: 'integrations', name: integration.id })}
      title={<IntegrationName integration={integration} />}
      note={
        <>
          <bdi>{channel}</bdi> · {activityText(integration, now)}
          {count > 0 && ` · ${t('integrations.ruleCount', { count })}`}
          {status.refusal && (
            <span className={styles.problem}>
              <Refusal request={status.refusal} now={now} />
            </span>
          )}
        </>
      }
    />
  );
}
