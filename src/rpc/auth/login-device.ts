import { ClientKind } from '../../api/holdfast/v1/session_pb.js';
import type { DeviceInUse } from '../../chat/auth/sessions/known-devices.js';
import { readUserAgent } from '../../model/user-agent.js';
import { clientKinds } from '../../wire/names.js';
import { networkOf } from '../limits/client-address.js';
import type { RequestContext } from '../request-context.js';

type Described = { readonly client?: ClientKind; readonly deviceId?: string };

/** What somebody logs in with: as the client says, or else as its header `user-agent` tells. */
export function deviceOf(
  { address, userAgent }: Pick<RequestContext, 'address' | 'userAgent'>,
  { client = ClientKind.UNSPECIFIED, deviceId = '' }: Described = {},
): DeviceInUse {
  const isBrowser = userAgent.startsWith('Mozilla/');
  const kind = clientKinds.nameOf(client) ?? (isBrowser ? 'browser' : 'program');
  const names = kind === 'browser' ? readUserAgent(userAgent) : { browser: '', system: '' };
  return { client: kind, ...names, id: deviceId, network: networkOf(address) };
}
