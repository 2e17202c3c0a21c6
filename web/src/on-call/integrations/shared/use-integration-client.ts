import { useMemo } from 'react';
import { IntegrationClient } from '../../../../../src/client/integrations/integration-client.js';
import { useSession } from '../../../session/session-context.js';

export function useIntegrationClient(): IntegrationClient {
  const { client } = useSession().session;
  return useMemo(() => IntegrationClient.of(client), [client]);
}
