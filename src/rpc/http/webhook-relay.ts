import { request as plainRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { request as secureRequest, type RequestOptions } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { WebPort } from '../node-view.js';
import type { Reply } from './replies.js';
import { isDisconnected } from './request-stream.js';

/** Marks a request that was relayed, and is not relayed again. */
const relayedHeader = 'holdfast-relayed';
const abandoned = 'abandoned';
const requestHeaders = [
  'accept',
  'authorization',
  'content-type',
  'idempotency-key',
  'user-agent',
  'x-twilio-signature',
];
const responseHeaders = ['content-type', 'holdfast-seq', 'retry-after'];
/** All in milliseconds. */
const probeTimeout = 1_500;
const probeLifetime = 2_000;
const relayTimeout = 8_000;
/** A node without a majority cannot check tokens, so anybody can cause these. */
const maxConcurrent = 32;
const maxResponseLength = 16 * 1_024;

/** A web port. `host`: where to connect in place of the URL's host. `ca`: the private authority of its certificate. */
type Target = { readonly url: string; readonly host?: string; readonly ca?: Buffer | string };

/** Whether the sender has stopped waiting for the response. It may have sent newer requests since. */
export function isAbandoned(request: IncomingMessage): boolean {
  return request.headers[relayedHeader] === abandoned || isDisconnected(request);
}

/** Passes webhooks to the web port of a node that is ready. Many senders follow no redirect, or take it for success. */
export class WebhookRelay {
  private probe: { readonly time: number; readonly target: Promise<Target | undefined> } | undefined;
  private running = 0;

  constructor(
    private readonly webServers: () => readonly string[],
    /** A private authority of the web ports, in PEM. */
    private readonly authority: () => Buffer | string | undefined,
    /** The IP addresses of a node's name in the chat's own zone, which must work without DNS. Empty for other names. */
    private readonly addressesOf: (host: string) => readonly string[] = () => [],
    /** The announced names may not resolve here, or all lead to this node. */
    private readonly webPorts: () => readonly WebPort[] = () => [],
  ) {}

  /** A node that can take the request; undefined if there is none. */
  async targetFor({ headers }: IncomingMessage): Promise<Target | undefined> {
    const urls = this.webServers();
    // Behind a proxy that ends TLS, the web ports are plain text, and the way to another node may cross the internet.
    const needsTls = urls.some(isSecure);
    const ports = this.webPorts().filter(({ url }) => isSecure(url) || !needsTls);
    const servers: Target[] = [
      ...urls.map((url) => ({ url })),
      ...ports.filter(({ url, host }) => host !== nameOf(url) || !urls.includes(url)),
    ];
    if (relayedHeader in headers || servers.length === 0) return undefined;
    const time = performance.now();
    if (!this.probe || time - this.probe.time > probeLifetime) {
      const ca = this.authority();
      // `ca` replaces all that Node.js trusts, also NODE_EXTRA_CA_CERTS and the system's store, so both ways are tried.
      const targets = servers.flatMap((one) => (ca === undefined ? [one] : [one, { ...one, ca }]));
      const probes = targets.map(async (target) => {
        const { text } = await this.exchange(target, { path: '/readyz' }, probeTimeout);
        if (text !== 'ready\n') throw new ChatError('STORE_UNAVAILABLE');
        return target;
      });
      this.probe = { time, target: Promise.any(probes).catch(() => undefined) };
    }
    return this.probe.target;
  }

  /** Sends the request once. Throws STORE_UNAVAILABLE or OUTCOME_UNKNOWN. */
  async send(
    target: Target,
    request: Pick<IncomingMessage, 'method' | 'url' | 'headers'>,
    body: Buffer,
    wasAbandoned = false,
  ): Promise<Reply> {
    if (this.running >= maxConcurrent) throw new ChatError('STORE_UNAVAILABLE');
    const headers = {
      ...pick(request, requestHeaders),
      [relayedHeader]: wasAbandoned ? abandoned : '1',
      'content-length': body.length,
    };
    this.running += 1;
    try {
      return await this.exchange(
        target,
        { method: request.method, path: request.url, headers },
        relayTimeout,
        body,
      );
    } catch (cause) {
      throw new ChatError('OUTCOME_UNKNOWN', { cause });
    } finally {
      this.running -= 1;
    }
  }

  private async exchange(
    { url, host, ca }: Target,
    given: RequestOptions,
    timeout: number,
    body?: Buffer,
  ): Promise<Reply> {
    const lookup = lookupAmong(this.addressesOf(host ?? nameOf(url)));
    const options = {
      ...given,
      ...(host !== undefined && via(host, url, given)),
      ca,
      lookup,
      signal: AbortSignal.timeout(timeout),
    };
    const open = isSecure(url) ? secureRequest : plainRequest;
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      open(url, options, resolve).on('error', reject).end(body);
    });
    let text = '';
    for await (const chunk of response.setEncoding('utf8')) {
      text += String(chunk);
      if (text.length > maxResponseLength) break;
    }
    return { status: response.statusCode ?? 503, text, headers: pick(response, responseHeaders) };
  }
}

/** Connects to `hostname`, but asks for the URL's host, and checks the certificate against that. */
function via(hostname: string, url: string, { headers }: RequestOptions): RequestOptions {
  const name = nameOf(url);
  return {
    hostname,
    headers: { ...(headers as OutgoingHttpHeaders | undefined), host: new URL(url).host },
    servername: isIP(name) === 0 ? name : '',
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  };
}

function isSecure(url: string): boolean {
  return url.startsWith('https:');
}

function nameOf(url: string): string {
  return new URL(url).hostname.replace(/^\[(.*)\]$/, '$1');
}

function lookupAmong(addresses: readonly string[]): LookupFunction | undefined {
  const all = addresses.map((address) => ({ address, family: isIP(address) }));
  const [first] = all;
  if (!first) return undefined;
  return (_, options, done) =>
    process.nextTick(() => (options.all ? done(null, all) : done(null, first.address, first.family)));
}

function pick({ headers }: Pick<IncomingMessage, 'headers'>, names: readonly string[]): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => names.includes(name)));
}
