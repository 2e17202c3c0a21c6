import { createECDH } from 'node:crypto';
import { request as httpRequest, type Agent as HttpAgent, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { encrypt } from 'http_ece';
import { KeyedSemaphore } from '../../chat/concurrency/keyed-semaphore.js';
import type {
  PushKeyPair,
  PushMessage,
  PushSubscription,
} from '../../features/messaging/notifications/push/push-service.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { proxySettings } from '../../platform/proxy/outgoing-proxy.js';
import { retryAfter } from '../../platform/retry/retry-after.js';
import { AddressRules } from '../outbound-http/address-rules.js';
import { ForbiddenAddress, allowedLookup } from '../outbound-http/allowed-lookup.js';
import { detourAgent } from '../outbound-http/detour-agent.js';
import type { Detour } from '../outbound-http/dial.js';
import { httpProbe, isWayFailure } from '../outbound-http/probes.js';
import { onSwitchedProtocol } from '../outbound-http/switched-protocol.js';
import { sendByBestWay, serviceOf } from '../outbound-http/ways.js';
import { takesTopics, topicOf } from './push-topic.js';
import { Vapid } from './vapid.js';

/** Milliseconds after which a service counts as silent. */
const defaultPatience = 10_000;
/** Number of bytes of an answer that are read. Only its status and headers matter. */
const mostAnswer = 16_384;
const queueTimeout = new Error('the push service is too slow');
const pool = { keepAlive: true, maxSockets: 64, timeout: 60_000 };

export type PostOptions = {
  /** `mailto:` or `https:` URL of the operator, for push services that want to complain. */
  readonly contact: string;
  /** Addresses and networks that are not public but may be called, also without TLS. */
  readonly allowed: readonly string[];
  /** Milliseconds after which a service counts as silent. Default: 10,000. */
  readonly patience?: number;
  /** Default: only this node connects. */
  readonly detour?: Detour | undefined;
};

/** `wait`: milliseconds for which the service asks. `status` is 0 if there was no answer. */
export type PushResponse = {
  readonly status: number;
  readonly wait: number;
  /** The address must not be called, for this reason. */
  readonly forbidden?: string;
};

/** Sends one message. Never throws. */
export interface PushPoster {
  post(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushResponse>;
  close(): void;
}

/** Encrypts messages and sends them to push services (RFC 8030, RFC 8291). Follows no redirects. */
export class PushPost implements PushPoster {
  private readonly rules: AddressRules;
  private readonly vapid: Vapid;
  /** By protocol and way, so that no request reuses a connection of another way. */
  private readonly agents = new Map<string, HttpAgent>();
  /** By origin. An agent doesn't count the connections that a detour or the proxy is still opening. */
  private readonly turns = new KeyedSemaphore(pool.maxSockets);

  /** `now`: milliseconds since 1970. */
  constructor(
    private readonly options: PostOptions,
    private readonly now: () => number = Date.now,
  ) {
    this.rules = new AddressRules(options.allowed);
    this.vapid = new Vapid(options.contact, now);
  }

  async post(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushResponse> {
    try {
      const send = async (): Promise<PushResponse> => this.send(to, message, keys);
      const isIndirect = this.options.detour ?? proxySettings();
      return await (isIndirect ? this.inTurn(new URL(to.endpoint).origin, send) : send());
    } catch (error) {
      return failure(error);
    }
  }

  close(): void {
    for (const agent of this.agents.values()) agent.destroy();
  }

  private async inTurn(origin: string, send: () => Promise<PushResponse>): Promise<PushResponse> {
    return this.turns.run(origin, send, {
      most: this.options.patience ?? defaultPatience,
      error: queueTimeout,
    });
  }

  private async send(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushResponse> {
    // A service of this name may have been allowed before the configuration changed.
    if (!this.rules.mayCallUrl(to.endpoint)) throw new ForbiddenAddress('the address is not public');
    const { protocol } = new URL(to.endpoint);
    const destination = { ...serviceOf(to.endpoint), guard: { name: 'push', protocol } } as const;
    return sendByBestWay({
      destination,
      detour: this.options.detour,
      rules: this.rules,
      probe: httpProbe(destination),
      send: async (turn, signal) =>
        this.request(to, message, keys, { agent: this.agentFor(protocol, turn), signal }).catch(failure),
      hasFailed: ({ status, forbidden }) => forbidden === undefined && isWayFailure(status),
      isLimited: ({ status }) => status === 429,
    });
  }

  private agentFor(protocol: string, turn: number | undefined): HttpAgent {
    const { detour, patience = defaultPatience } = this.options;
    const key = `${protocol} ${turn ?? 'own'}`;
    const guard = { name: 'push', rules: this.rules } as const;
    const connecting = (): AbortSignal => timeoutSignal(patience);
    const agent = this.agents.get(key) ?? detourAgent(protocol, { ...pool, detour, turn, guard, connecting });
    this.agents.set(key, agent);
    return agent;
  }

  private async request(
    to: PushSubscription,
    message: PushMessage,
    keys: PushKeyPair,
    { agent, signal }: { readonly agent: HttpAgent; readonly signal: AbortSignal },
  ): Promise<PushResponse> {
    const url = new URL(to.endpoint);
    const privateKey = createECDH('prime256v1');
    privateKey.generateKeys();
    const [dh, authSecret] = [Buffer.from(to.key), Buffer.from(to.secret)];
    const body = encrypt(Buffer.from(message.text), { version: 'aes128gcm', dh, authSecret, privateKey });
    const isSecure = url.protocol === 'https:';
    const options = {
      method: 'POST',
      agent,
      lookup: allowedLookup(this.rules, url.protocol),
      headers: {
        authorization: this.vapid.headerFor(url.origin, keys),
        'content-encoding': 'aes128gcm',
        'content-type': 'application/octet-stream',
        'content-length': body.length,
        ttl: message.lifetime,
        ...(takesTopics(url.hostname) && { topic: topicOf(to, message.subject) }),
        urgency: message.urgent ? 'high' : 'low',
      },
    };
    return new Promise((resolve, reject) => {
      const call = (isSecure ? httpsRequest : httpRequest)(url, options, (answer) => {
        answer.on('error', reject);
        answer.on('end', () => resolve(this.read(answer)));
        let length = 0;
        answer.on('data', (part: Buffer) => {
          length += part.length;
          if (length <= mostAnswer) return;
          resolve(this.read(answer));
          answer.destroy();
        });
      });
      const end = () => call.destroy(new Error('the push service timed out'));
      const timer = setTimeout(end, this.options.patience ?? defaultPatience);
      signal.addEventListener('abort', end);
      call.on('error', reject);
      onSwitchedProtocol(call, reject);
      call.on('close', () => clearTimeout(timer));
      call.end(body);
    });
  }

  /** `wait`: milliseconds for which the service asks. */
  private read({ statusCode = 0, headers }: IncomingMessage) {
    return { status: statusCode, wait: Math.min(retryAfter(headers, this.now()), 86_400_000) };
  }
}

function failure(error: unknown): PushResponse {
  return { status: 0, wait: 0, ...(error instanceof ForbiddenAddress && { forbidden: error.message }) };
}
