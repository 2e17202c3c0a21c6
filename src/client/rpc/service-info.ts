import { AccountService, LayoutSchema, type Layout } from '../../api/holdfast/v1/account_pb.js';
import type { ServiceInfo } from '../../model/service-setup.js';
import { namesOf } from '../../wire/enum-names.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { unary } from './service-client.js';

/** The service's name and default layout. Needs no session. */
export async function serviceInfoOf(
  client: ExtensibleClient,
  options: RequestOptions = {},
): Promise<ServiceInfo> {
  const request = unary(AccountService.method.getRegistration, {});
  const { serviceName, defaultLayout } = await client.extend((failover) => failover.repeat(request, options));
  return decodeServiceInfo(serviceName, defaultLayout);
}

/** Empty if the workspace has none. Needs no session. */
export async function publicUrlOf(client: ExtensibleClient, options: RequestOptions = {}): Promise<string> {
  const request = unary(AccountService.method.getRegistration, {});
  return (await client.extend((failover) => failover.repeat(request, options))).url;
}

export function decodeServiceInfo(name: string, layout: Layout): ServiceInfo {
  return { ...(name !== '' && { name }), defaultLayout: namesOf(LayoutSchema).nameOf(layout) ?? 'bubbles' };
}
