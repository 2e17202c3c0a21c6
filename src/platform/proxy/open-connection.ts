import type { LookupAddress } from 'node:dns';
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { proxyFor, proxyHeaders } from './outgoing-proxy.js';

/** `lookup`: returns only allowed addresses. */
export type Endpoint = {
  readonly host: string;
  readonly port: number;
  readonly lookup?: LookupFunction | undefined;
};

/** Throws the socket's error, or an AbortError. */
export async function connectDirectly(
  { host, port, lookup }: Endpoint,
  signal: AbortSignal,
): Promise<Socket> {
  signal.throwIfAborted();
  const socket = connect({ host, port, noDelay: true, ...(lookup && { lookup }) });
  socket.on('error', () => undefined);
  try {
    await once(socket, 'connect', { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/**
 * For HTTP: like `connectDirectly`, but through the proxy if it applies. With a `lookup`, the proxy gets an address that was
 * checked here, because it might resolve the name to another one.
 */
export async function openConnection(endpoint: Endpoint, signal: AbortSignal): Promise<Socket> {
  const { host, port, lookup } = endpoint;
  const proxy = proxyFor(host);
  if (!proxy) return connectDirectly(endpoint, signal);
  const target = lookup && isIP(host) === 0 ? await addressOf(host, lookup) : host;
  if (!proxyFor(target)) return connectDirectly({ host: target, port }, signal);
  const path = `${isIP(target) === 6 ? `[${target}]` : target}:${port}`;
  const headers = { host: path, ...proxyHeaders(proxy) };
  const name = proxy.hostname.replace(/^\[|\]$/g, '');
  try {
    // Otherwise the proxy's certificate would be checked against the header `host`.
    return await openTunnel(
      proxy.origin,
      { path, headers, servername: isIP(name) === 0 ? name : '' },
      signal,
    );
  } catch (cause) {
    if (signal.aborted) throw cause;
    const { code = 'ERROR' } = cause as NodeJS.ErrnoException;
    const error = new Error(`the proxy ${proxy.host} did not open a connection (${code})`, { cause });
    throw Object.assign(error, { code: `PROXY_${code}` });
  }
}

/** Sends CONNECT. If it is refused, the error's `code` is the status. */
export async function openTunnel(
  origin: string,
  options: RequestOptions,
  signal: AbortSignal,
): Promise<Socket> {
  signal.throwIfAborted();
  const request = origin.startsWith('https:') ? httpsRequest : httpRequest;
  const asking = request(origin, { ...options, method: 'CONNECT', agent: false });
  asking.on('error', () => undefined).end();
  try {
    const [{ statusCode }, socket, head] = (await once(asking, 'connect', { signal })) as [
      IncomingMessage,
      Socket,
      Buffer,
    ];
    socket.on('error', () => undefined);
    if (statusCode !== 200) {
      socket.destroy();
      throw Object.assign(new Error('the tunnel was refused'), { code: String(statusCode) });
    }
    // A mail server speaks first.
    if (head.length > 0) socket.unshift(head);
    return socket;
  } catch (error) {
    asking.destroy();
    throw error;
  }
}

/** IPv4 comes first, because not every proxy has IPv6. */
async function addressOf(host: string, lookup: LookupFunction): Promise<string> {
  const found = await new Promise<LookupAddress[]>((resolve, reject) => {
    lookup(host, { all: true }, (error, all) => (error ? reject(error) : resolve(all as LookupAddress[])));
  });
  const [best] = found.toSorted((a, b) => a.family - b.family);
  if (!best) throw new Error(`${host} has no address`);
  return best.address;
}
