import { useCallback, useEffect } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { IntegrationClient } from '../../../../src/client/integrations/integration-client.js';
import { useContacts } from '../../contact-methods/use-contacts.js';
import { t } from '../../i18n/translate.js';
import { useChannels } from '../../maintenance/channel-field.js';
import {
  formatRoute,
  pagingSteps,
  readdress,
  useRoute,
  type PagingStep,
  type SetupRoute,
} from '../../navigation/route.js';
import { useChat, useSession } from '../../session/session-context.js';
import { usePolledData } from '../../session/use-polled-data.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { Progress } from '../progress.js';
import page from '../setup-page.module.css';
import { OnCallStep } from './on-call-step.js';
import { PhoneStep } from './phone-step.js';
import { ProviderStep } from './provider-step.js';
import { routedIntegration } from './route-alerts.js';
import { TestStep } from './test-step.js';
import { ToolStep } from './tool-step.js';
import { useNewIntegration } from './use-new-integration.js';

/**
 * The guided path from no provider to a ringing phone. It stores no progress: each step shows what the servers have, so
 * it can be left, repeated, or continued on another device.
 */
export function PagingSetup() {
  const route = useRoute();
  const { step, id: chosenId } = route.page === 'setup' ? route : {};
  const { client } = useSession().session;
  const earlier = useLoaded(
    useCallback(async () => ({ integration: await routedIntegration(client) }), [client]),
  );
  const id = chosenId ?? earlier.value?.integration?.conversationId;
  const { contacts, change, problem } = useContacts();
  const { loaded } = useChat();
  const channel = useChannels().find((one) => one.id === id);
  const integrations = usePolledData(
    useCallback(async (one: ChatClient) => (id ? IntegrationClient.of(one).list(id) : []), [id]),
    step === 'tool' ? 2_000 : 10_000,
  );
  const tool = useNewIntegration(id, integrations);
  const to = (next: PagingStep): SetupRoute => ({ page: 'setup', part: 'paging', step: next, id });
  const isDone: Record<PagingStep, boolean> = {
    provider: contacts !== undefined && contacts.kinds.length > 0,
    phone: contacts?.methods.some(({ state }) => state === 'ready') === true,
    'on-call': channel !== undefined,
    tool: [...(integrations.value ?? []), earlier.value?.integration].some(
      (one) => one?.conversationId === id && one?.lastAccepted !== undefined,
    ),
    test: false,
  };
  const isKnown = contacts !== undefined && loaded && (earlier.value !== undefined || earlier.problem !== '');
  const first = pagingSteps.find((one) => !isDone[one]) ?? 'test';
  useEffect(() => {
    if (isKnown && !step) readdress(to(first));
  }, [isKnown, step]);
  if (!isKnown || !step) {
    return (
      <div className={page.column}>{problem ? <Notice look="bad">{problem}</Notice> : <PaneLoading />}</div>
    );
  }
  const props = { contacts, change, channel, to };
  return (
    <div className={page.column}>
      <Progress
        steps={pagingSteps.map((one) => ({
          label: t(`pagingSetup.steps.${one}`),
          href: formatRoute(to(one)),
          isCurrent: one === step,
          isDone: isDone[one],
        }))}
      />
      {step === 'provider' && <ProviderStep {...props} />}
      {step === 'phone' && <PhoneStep {...props} />}
      {step === 'on-call' && <OnCallStep {...props} />}
      {step === 'tool' && <ToolStep {...props} state={tool} />}
      {step === 'test' && <TestStep {...props} integration={tool.integration ?? integrations.value?.[0]} />}
    </div>
  );
}
