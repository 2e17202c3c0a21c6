import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type {
  HookResponse,
  HookHttpRequest,
  HookClient,
} from '../../features/integrations/bots/outgoing-hooks/hook-client.js';
import { retryAfter } from '../../platform/retry/retry-after.js';
import { AddressRules } from '../outbound-http/address-rules.js';
import { ForbiddenAddress, allowedLookup } from '../outbound-http/allowed-lookup.js';
import { detourAgent } from '../outbound-http/detour-agent.js';
import type { Detour } from '../outbound-http/dial.js';
import { httpProbe, isWayFailure } from '../outbound-http/probes.js';
import { onSwitchedProtocol } from '../outbound-http/switched-protocol.js';
import { sendByBestWay, serviceOf } from '../outbound-http/ways.js';

/** Number of bytes of an answer that are read. */
const mostAnswer = 65_536;

/** Sends the requests of bots' hooks. Follows no redirects. */
export class HookPost implements HookClient {
  private readonly rules: AddressRules;

  constructor(
    /** Addresses and networks that are not public but may be called, also without TLS. */
    allowed: readonly string[],
    /** Milliseconds after which a receiver counts as silent. */
    private readonly patience = 10_000,
    /** Milliseconds since 1970. */
    private readonly now: () => number = Date.now,
    private readonly detour?: Detour,
  ) {
    this.rules = new AddressRules(allowed);
  }

  accepts(url: string): boolean {
    return this.rules.mayCallUrl(url);
  }

  async call(call: HookHttpRequest, signal: AbortSignal): Promise<HookResponse> {
    // The address may have been allowed before the configuration changed.
    if (!this.accepts(call.url)) return failure(new ForbiddenAddress());
    const { protocol } = new URL(call.url);
    const destination = { ...serviceOf(call.url), guard: { name: 'bots', protocol } } as const;
    let isForbidden = false;
    return sendByBestWay({
      destination,
      detour: this.detour,
      rules: this.rules,
      probe: httpProbe(destination),
      signal,
      send: async (turn, ending) => {
        try {
          return await read(await this.send(call, turn, ending), this.now());
        } catch (error) {
          isForbidden = error instanceof ForbiddenAddress;
          return failure(error);
        }
      },
      hasFailed: ({ status }) => !isForbidden && isWayFailure(status),
      isLimited: ({ status }) => status === 429,
    });
  }

  private async send(
    { url, headers, body }: HookHttpRequest,
    turn: number | undefined,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    const { protocol } = new URL(url);
    const { detour, rules } = this;
    const ended = new AbortController();
    const guard = { name: 'bots', rules } as const;
    const options = {
      method: 'POST',
      signal,
      agent: detourAgent(protocol, { detour, turn, guard, connecting: () => ended.signal }),
      lookup: allowedLookup(rules, protocol),
      headers: { ...headers, 'content-type': 'application/json', 'user-agent': 'Holdfast' },
    };
    return new Promise((resolve, reject) => {
      const request = (protocol === 'https:' ? httpsRequest : httpRequest)(url, options, resolve);
      const silence = () => Object.assign(new Error('the receiver timed out'), { code: 'ETIMEDOUT' });
      const end = (): void => ended.abort();
      const timer = setTimeout(() => {
        reject(silence());
        request.destroy(silence());
        end();
      }, this.patience);
      signal.addEventListener('abort', end);
      request.on('error', reject);
      onSwitchedProtocol(request, reject);
      request.on('close', () => {
        clearTimeout(timer);
        signal.removeEventListener('abort', end);
      });
      request.end(body);
    });
  }
}

async function read(answer: IncomingMessage, now: number): Promise<HookResponse> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of answer as AsyncIterable<Buffer>) {
    parts.push(part);
    length += part.length;
    if (length > mostAnswer) break;
  }
  const { statusCode: status = 0, headers } = answer;
  const wait = retryAfter(headers, now);
  const body = Buffer.concat(parts).toString();
  return { status, problem: '', wait, type: headers['content-type'] ?? '', body };
}

function failure(error: unknown): HookResponse {
  return { status: 0, problem: problemOf(error), wait: 0, type: '', body: '' };
}

/** Tells a name of the operator's network from an unknown one by nothing, because group owners read this. */
function problemOf(error: unknown): string {
  const { code = '' } = error as NodeJS.ErrnoException;
  if (error instanceof ForbiddenAddress || code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return "the receiver's address is unknown or not allowed";
  return code === 'ETIMEDOUT'
    ? 'the receiver did not respond'
    : `the connection failed${code && ` (${code})`}`;
}
