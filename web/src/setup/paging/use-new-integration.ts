import { useState } from 'react';
import type {
  CreatedIntegration,
  Integration,
} from '../../../../src/client/integrations/integration-client.js';
import type { Tool } from '../../on-call/integrations/setup/tools.js';
import { useIntegrationClient } from '../../on-call/integrations/shared/use-integration-client.js';
import type { PolledData } from '../../session/use-polled-data.js';
import { withFreeName } from './with-free-name.js';

export type NewIntegration = {
  readonly tool: Tool;
  readonly setTool: (tool: Tool) => void;
  /** The one that was just created, or else the channel's integration for this tool. */
  readonly integration: Integration | undefined;
  /** Missing after a reload, because the servers return it only once. */
  readonly secret: CreatedIntegration | undefined;
  readonly isLoaded: boolean;
  readonly problem: string;
  /** Both throw ClientError. */
  readonly create: () => Promise<void>;
  readonly replaceUrl: (integration: Integration) => Promise<void>;
};

const names: Record<Tool, string> = {
  alertmanager: 'alertmanager',
  grafana: 'grafana',
  cloudWatch: 'cloudwatch',
  uptimeKuma: 'uptime-kuma',
  netdata: 'netdata',
  pagerDuty: 'monitoring',
  opsgenie: 'monitoring',
  json: 'monitoring',
};

/** The integration that the guided path makes. Its secret outlives the step that shows it. */
export function useNewIntegration(
  channelId: string | undefined,
  { value, problem, reload }: PolledData<readonly Integration[]>,
): NewIntegration {
  const client = useIntegrationClient();
  const [tool, setTool] = useState<Tool>('alertmanager');
  const [created, setCreated] = useState<CreatedIntegration>();
  const secret = created?.integration.conversationId === channelId ? created : undefined;
  const integration = secret
    ? (value?.find(({ id }) => id === secret.integration.id) ?? secret.integration)
    : value?.find(({ name }) => name.replace(/-\d$/, '') === names[tool]);
  // After an unknown outcome too, the list shows what exists.
  const show = async (request: Promise<CreatedIntegration>): Promise<void> =>
    setCreated(await request.finally(() => void reload().catch(() => undefined)));
  return {
    tool,
    setTool,
    integration,
    secret,
    isLoaded: value !== undefined,
    problem,
    create: async () =>
      show(withFreeName(names[tool], 'BOT_NAME_TAKEN', async (name) => client.create(channelId ?? '', name))),
    replaceUrl: async (old) => show(client.replaceUrl(old)),
  };
}
