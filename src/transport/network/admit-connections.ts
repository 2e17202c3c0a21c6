import { networkOf, type ClientAddresses } from '../../rpc/limits/client-address.js';
import type { RequestLimits } from '../../rpc/limits/request-limits.js';
import type { Admit } from './tcp-port.js';
import type { RequestLog } from '../../rpc/request-log.js';

/** Applies the limits on connections to a port that clients use. */
export function admitConnections(limits: RequestLimits, addresses: ClientAddresses, log: RequestLog): Admit {
  // The connections of a proxy belong to many clients.
  return (address) =>
    limits.connection(addresses.isProxy(address) ? undefined : networkOf(address)) ??
    log.refuseConnection(address);
}
