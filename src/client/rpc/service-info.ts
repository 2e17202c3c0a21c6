import { Layout } from '../../api/holdfast/v1/account_pb.js';
import type { ServiceInfo } from '../../model/service-setup.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';

/** The service's name and default layout. Needs no session. */
export async function serviceInfoOf(
  client: ExtensibleClient,
  options: RequestOptions = {},
): Promise<ServiceInfo> {
  return client.extend(async (calls) => {
    const reply = await calls.repeat(({ accounts }, call) => accounts.getRegistration({}, call), options);
    return decodeServiceInfo(reply.serviceName, reply.defaultLayout);
  });
}

export function decodeServiceInfo(name: string, layout: Layout): ServiceInfo {
  return { ...(name !== '' && { name }), defaultLayout: layout === Layout.TEAM ? 'team' : 'bubbles' };
}
