import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent, type AgentOptions } from 'node:https';
import type { Socket } from 'node:net';
import { timeoutSignal } from '../jobs/timeout-signal.js';
import { openConnection, type Endpoint } from './open-connection.js';
import { proxyFor, proxyHeaders, proxySettings } from './outgoing-proxy.js';

/** Milliseconds. Node.js fails a request that has no connection yet only after that. */
const connectTimeout = 10_000;

/** An agent for outside services, which uses the proxy if one is set. `protocol`: of the URLs. */
export function proxyAgent(protocol: string, options: AgentOptions = {}): HttpAgent {
  if (!proxySettings()) return protocol === 'https:' ? new HttpsAgent(options) : new HttpAgent(options);
  return agentOver(protocol, options, async (to) => openConnection(to, timeoutSignal(connectTimeout)));
}

/** An agent whose connections come from `open`. TLS still ends here. */
export function agentOver(
  protocol: string,
  options: AgentOptions,
  open: (endpoint: Endpoint) => Promise<Socket>,
): HttpAgent {
  const isSecure = protocol === 'https:';
  const agent = isSecure ? new HttpsAgent(options) : new HttpAgent(options);
  const secure = agent.createConnection.bind(agent);
  agent.createConnection = (wanted, done) => {
    open({ host: wanted.host ?? '', port: Number(wanted.port), lookup: wanted.lookup })
      .then((socket) =>
        isSecure ? (secure({ ...wanted, socket } as typeof wanted) ?? socket.destroy()) : socket,
      )
      .then(
        (socket) => done?.(null, socket),
        (error: unknown) => done?.(error as Error, undefined as never),
      );
    return undefined;
  };
  return agent;
}

/** `fetch` for a service from the configuration. */
export async function proxyFetch(url: string, init: RequestInit): Promise<Response> {
  const proxy = proxyFor(new URL(url).hostname);
  if (!proxy) return fetch(url, init);
  // Most nodes never need the library.
  const undici = await import('undici');
  const dispatcher = new undici.ProxyAgent({ uri: proxy.origin, headers: proxyHeaders(proxy) });
  try {
    return (await undici.fetch(url, { ...(init as object), dispatcher })) as unknown as Response;
  } finally {
    // It waits until the body has been read.
    dispatcher.close().catch(() => undefined);
  }
}
