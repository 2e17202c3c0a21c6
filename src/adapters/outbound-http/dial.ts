// Opens the connections of notifications. If this node can't connect, the connection goes through another node
// (docs/development/design/notifications.md#detours).
import { isIP, type Socket } from 'node:net';
import { connectDirectly, openConnection, openTunnel } from '../../platform/proxy/open-connection.js';
import type { AddressRules } from './address-rules.js';
import { ForbiddenAddress, allowedLookup } from './allowed-lookup.js';
import { firstConnection } from './first-connection.js';

/** Milliseconds that this node has to connect by itself before the others try too. */
export const headStart = 1_000;

/** For a destination that a user has chosen. `name`: the setting that has the rules. `protocol`: of the URL. */
export type Guard = { readonly name: 'push' | 'bots'; readonly protocol: string };

/** Without a guard, it is from the configuration. */
export type Destination = {
  readonly host: string;
  readonly port: number;
  readonly guard?: Guard | undefined;
  /** SMTP never goes through the proxy. */
  readonly isMail?: boolean;
  /** For probes: the protocol of the URL, or what a mail server needs. */
  readonly protocol?: string;
  readonly mail?: { readonly tls: 'tls' | 'starttls' | 'none'; readonly from: string };
  /** The connection is for a probe, so it doesn't count as a use of the service. */
  readonly isProbe?: boolean;
  /** Which of the other nodes goes first, from 0. Default: this node, and then the one that has last connected. */
  readonly turn?: number | undefined;
};

/** The loopback port at which this node passes connections to the others. Plain data, so that a thread can use it. */
export type Detour = { readonly port: number; readonly token: string };

/** Without another node. `rules`: needed with a guard. Throws ForbiddenAddress, the socket's error, or an AbortError. */
export async function dialDirectly(
  { host, port, guard, isMail }: Destination,
  rules: AddressRules | undefined,
  signal: AbortSignal,
): Promise<Socket> {
  signal.throwIfAborted();
  if (guard && (!rules || (isIP(host) !== 0 && !rules.mayConnect(host, guard.protocol))))
    throw new ForbiddenAddress('the address is not public');
  const endpoint = { host, port, lookup: guard && rules && allowedLookup(rules, guard.protocol) };
  return isMail ? connectDirectly(endpoint, signal) : openConnection(endpoint, signal);
}

/** Like `dialDirectly`, and throws its error if no other node can connect either. */
export async function dial(
  destination: Destination,
  rules: AddressRules | undefined,
  detour: Detour,
  signal: AbortSignal,
): Promise<Socket> {
  let ownError: unknown;
  const direct = async (own: AbortSignal): Promise<Socket> =>
    dialDirectly(destination, rules, own).catch((error: unknown) => {
      ownError = error;
      throw error;
    });
  const indirect = async (own: AbortSignal): Promise<Socket> => {
    if (ownError instanceof ForbiddenAddress) throw ownError;
    return dialDetour(destination, detour, own);
  };
  const attempts = destination.turn === undefined ? [direct, indirect] : [indirect, direct];
  return firstConnection(attempts, headStart, signal).catch((error: unknown) => {
    throw ownError ?? error;
  });
}

/** Only through another node. */
export async function dialDetour(
  destination: Destination,
  { port, token }: Detour,
  signal: AbortSignal,
): Promise<Socket> {
  const headers = { authorization: token, destination: encodeURIComponent(JSON.stringify(destination)) };
  return openTunnel(`http://127.0.0.1:${port}`, { path: 'detour:0', headers }, signal);
}
