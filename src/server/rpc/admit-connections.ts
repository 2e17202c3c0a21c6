import { networkOf } from '../limits/client-address.js';
import type { ClientAddresses } from '../limits/client-address.js';
import type { RequestLimits } from '../limits/request-limits.js';
import type { Admit } from '../network/tcp-port.js';
import type { RequestLog } from './request-log.js';

/** Applies the limits on connections to a port that clients use. */
export function admitConnections(limits: RequestLimits, addresses: ClientAddresses, log: RequestLog): Admit {
  // The connections of a proxy belong to many clients.
  return (address) =>
    limits.connection(addresses.isProxy(address) ? undefined : networkOf(address)) ??
    log.refuseConnection(address);
}
