import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { agentOver } from '../../platform/proxy/proxy-agent.js';
import type { Destination } from './dial.js';

/** Milliseconds in which another way must respond, and that the way in doubt has at least. */
const otherTimeout = 2_000;
const minTimeout = 1_000;
/** It exists nowhere, so that no cache responds and the service does nothing. */
const probePath = '/holdfast-connection-test';

/** `forbidden`: a failure only if other nodes are served, because some services forbid all unknown paths. */
export type ProbeResult = 'served' | 'forbidden' | 'limited' | 'failed';
/** Asks a service for a sign of life, without credentials or a message, and closes the socket. May throw. */
export type Probe = (socket: Socket, signal: AbortSignal) => Promise<ProbeResult>;
type WayProbe = (signal: AbortSignal) => Promise<ProbeResult>;

/** Whether another node might get a better response. 0: there was none. */
export function isWayFailure(status: number): boolean {
  return status === 0 || status === 403 || status >= 500;
}

export function httpProbe({ host, port, protocol = 'http:' }: Destination): Probe {
  return async (socket, signal) => {
    const agent = agentOver(protocol, {}, async () => Promise.resolve(socket));
    const headers = { 'user-agent': 'Holdfast' };
    const options = { host, port, agent, headers, method: 'HEAD', path: probePath };
    const request = (protocol === 'https:' ? httpsRequest : httpRequest)(options);
    request.on('error', () => undefined).end();
    try {
      const [{ statusCode = 0 }] = (await once(request, 'response', { signal })) as [IncomingMessage];
      if (statusCode === 429) return 'limited';
      if (statusCode === 403) return 'forbidden';
      // 501: the server doesn't know the method.
      return statusCode >= 500 && statusCode !== 501 ? 'failed' : 'served';
    } finally {
      request.destroy();
      socket.destroy();
    }
  };
}

/**
 * The index of one of `others` that works while `current` is broken. A silent way is broken once it has taken twice as long
 * as the other, so a service that is slow for everyone has no better way. Takes four seconds at most.
 */
export async function findBetter(
  current: WayProbe,
  others: readonly WayProbe[],
): Promise<number | undefined> {
  const beginTime = performance.now();
  const own = current(timeoutSignal(2 * otherTimeout)).catch(() => 'failed' as const);
  const responses = others.map(async (probe, index) => {
    const result = await probe(timeoutSignal(otherTimeout));
    if (result === 'failed' || result === 'limited') throw new Error('this way is no better');
    return { index, result };
  });
  const other = await Promise.any(responses).catch(() => undefined);
  if (!other) return undefined;
  const time = performance.now() - beginTime;
  const silence = sleep(Math.max(minTimeout - time, time), 'failed', { ref: false });
  const result = await Promise.race([own, silence]);
  return result === 'failed' || (result === 'forbidden' && other.result === 'served')
    ? other.index
    : undefined;
}
