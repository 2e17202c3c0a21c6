// Opens the connections of notifications. If this node can't connect, the connection goes through another node
// (docs/development/design/notifications.md#detours).
import { once } from 'node:events';
import { request } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { connect, isIP } from 'node:net';
import type { Socket } from 'node:net';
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
};

/** The loopback port at which this node passes connections to the others. Plain data, so that a thread can use it. */
export type Detour = { readonly port: number; readonly token: string };

/** `rules`: needed with a guard. Throws ForbiddenAddress, the socket's error, or an AbortError. */
export async function dialDirectly(
  { host, port, guard }: Destination,
  rules: AddressRules | undefined,
  signal: AbortSignal,
): Promise<Socket> {
  signal.throwIfAborted();
  if (guard && (!rules || (isIP(host) !== 0 && !rules.mayConnect(host, guard.protocol))))
    throw new ForbiddenAddress('the address is not public');
  const socket = connect({
    host,
    port,
    noDelay: true,
    ...(guard && rules && { lookup: allowedLookup(rules, guard.protocol) }),
  });
  socket.on('error', () => undefined);
  try {
    await once(socket, 'connect', { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Like `dialDirectly`, and throws its error if no other node can connect either. */
export async function dial(
  destination: Destination,
  rules: AddressRules | undefined,
  detour: Detour,
  signal: AbortSignal,
): Promise<Socket> {
  let refusal: ForbiddenAddress | undefined;
  const direct = async (own: AbortSignal): Promise<Socket> =>
    dialDirectly(destination, rules, own).catch((error: unknown) => {
      if (error instanceof ForbiddenAddress) refusal = error;
      throw error;
    });
  const indirect = async (own: AbortSignal): Promise<Socket> => {
    if (refusal) throw refusal;
    return dialDetour(destination, detour, own);
  };
  return firstConnection([direct, indirect], headStart, signal);
}

async function dialDetour(
  destination: Destination,
  { port, token }: Detour,
  signal: AbortSignal,
): Promise<Socket> {
  const headers = { authorization: token, destination: encodeURIComponent(JSON.stringify(destination)) };
  const asking = request({
    host: '127.0.0.1',
    port,
    method: 'CONNECT',
    path: 'detour:0',
    headers,
    agent: false,
  });
  asking.on('error', () => undefined).end();
  try {
    const [response, socket, head] = (await once(asking, 'connect', { signal })) as [
      IncomingMessage,
      Socket,
      Buffer,
    ];
    socket.on('error', () => undefined);
    if (response.statusCode !== 200) {
      socket.destroy();
      throw new Error('no other node can connect');
    }
    // A mail server speaks first.
    if (head.length > 0) socket.unshift(head);
    return socket;
  } catch (error) {
    asking.destroy();
    throw error;
  }
}
