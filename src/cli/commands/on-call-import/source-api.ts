import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { printable } from '../../../client/display-text/printable.js';
import { timeoutSignal } from '../../../platform/jobs/timeout-signal.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import { retryAfter } from '../../../platform/retry/retry-after.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import { minute, second } from '../../../platform/time/durations.js';
import { describeFetchError } from '../../../platform/tools/download.js';
import { proxyClient, type ProxyClient } from '../../../platform/tools/proxy.js';
import type { Environment } from '../../../platform/tools/tool-folders.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';

export const apiLimits = {
  concurrent: 4,
  timeout: minute,
  maxBytes: 32 * 1_024 ** 2,
  /** Repeats of one request after failures, and after status 429. */
  maxRetries: 3,
  maxThrottled: 10,
  maxWait: 5 * minute,
  backOff: { first: 500, longest: minute },
  maxPages: 1_000,
};

export type Query = Readonly<Record<string, string>>;

/** `next`: the query of the following page, if there is one. */
export type SourcePage = { readonly items: readonly unknown[]; readonly next: Query | undefined };

export type SourceApiOptions = {
  readonly title: string;
  readonly url: string;
  readonly key: string;
  readonly headers: Readonly<Record<string, string>>;
  /** What to try if the key is rejected. */
  readonly keyHint: string;
  readonly env: Environment;
  /** Called before waiting for a rate limit. */
  readonly onThrottled?: (milliseconds: number) => void;
  readonly limits?: Partial<typeof apiLimits>;
};

/** The source refuses one request, or its response has an unknown form. Other requests may still succeed. */
export class Unreadable extends Error {
  override readonly name = 'Unreadable';

  constructor(
    message: string,
    readonly status = 0,
  ) {
    super(message);
  }
}

export const isoTime = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));

/** Throws Unreadable. */
export function parsed<T>(schema: z.ZodType<T>, value: unknown): T {
  const { data, error } = schema.safeParse(value);
  if (!error) return data;
  const path = error.issues[0]?.path.join('.');
  throw new Unreadable(`the response has an unexpected ${path ? `value in ${path}` : 'form'}`);
}

/** `status`: 0 if the connection failed. `body` then says why. */
type Reply = { readonly status: number; readonly body: string; readonly wait?: number };

const refusal = z.union([
  z.object({ message: z.string() }),
  z.object({ error: z.object({ message: z.string() }) }).transform(({ error }) => error),
]);

/** Sends only GET requests, and only below one URL: it follows neither redirects nor links, so the key goes nowhere else. */
export class SourceApi {
  private readonly limits: typeof apiLimits;
  private readonly closing = new AbortController();
  private readonly waiting: (() => void)[] = [];
  private running = 0;
  /** A rate limit applies to the key, so all requests wait for it. */
  private pause: Promise<void> = Promise.resolve();

  private constructor(
    private readonly options: SourceApiOptions,
    private readonly base: URL,
    private readonly proxy: ProxyClient | undefined,
  ) {
    this.limits = { ...apiLimits, ...options.limits };
  }

  /** Throws CliError. */
  static async open(options: SourceApiOptions): Promise<SourceApi> {
    const base = baseUrl(options.url);
    // `fetch` would quote a malformed header in its error.
    if (!/^[!-~]+$/.test(options.key))
      throw new CliError(exitStatus.usage, 'The API key is empty, or contains spaces or special characters.');
    try {
      return new SourceApi(
        options,
        base,
        base.protocol === 'https:' ? await proxyClient(options.env) : undefined,
      );
    } catch (cause) {
      throw new CliError(exitStatus.usage, errorMessage(cause), { cause });
    }
  }

  /** `path`: its segments. Throws Unreadable, or CliError if the import can't go on. */
  async get<T>(schema: z.ZodType<T>, path: readonly string[], query: Query = {}): Promise<T> {
    if (path.some((segment) => /^\.*$/.test(segment))) throw new Unreadable('its ID is invalid');
    const url = new URL(path.map((one) => encodeURIComponent(one.toWellFormed())).join('/'), this.base);
    url.search = new URLSearchParams(query).toString();
    const { status, body } = await this.inTurn(async () => this.withRetries(url));
    const { title, keyHint: hint } = this.options;
    if (status === 401)
      throw new CliError(exitStatus.refused, `${title} at ${url.host} rejected the API key.`, {
        hint,
        reason: 'SOURCE_KEY_REJECTED',
      });
    if (status >= 300 && status < 400) throw new Unreadable(`${url.host} redirects to another URL`, status);
    const json = jsonIn(body);
    if (status < 300) return parsed(schema, json);
    const message = refusal.safeParse(json).data?.message.replaceAll(this.options.key, '…').slice(0, 200);
    const why = status === 403 ? "the API key doesn't have permission" : `${title} refused the request`;
    throw new Unreadable(`${why} (status ${status}${message ? `: ${message}` : ''})`, status);
  }

  /** The items of all pages. Throws like `get`. */
  async list(page: z.ZodType<SourcePage>, path: readonly string[], query: Query = {}): Promise<unknown[]> {
    const all = new Map<unknown, unknown>();
    let next: Query | undefined = {};
    for (let count = 0; next; count += 1) {
      if (count === this.limits.maxPages) throw new Unreadable(`the list has more than ${count} pages`);
      const reply: SourcePage = await this.get(page, path, { ...query, ...next });
      const before = all.size;
      // An item appears on two pages if the list grows while it's being read.
      for (const item of reply.items)
        all.set((Object(item) as { id?: unknown }).id ?? JSON.stringify(item), item);
      if (reply.next && all.size === before) throw new Unreadable("the list's pages don't end");
      next = reply.next;
    }
    return [...all.values()];
  }

  /** Ends all requests. */
  async close(): Promise<void> {
    this.closing.abort();
    await this.proxy?.close();
  }

  private async inTurn<T>(work: () => Promise<T>): Promise<T> {
    if (this.running < this.limits.concurrent) this.running += 1;
    else await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next) next();
      else this.running -= 1;
    }
  }

  private async withRetries(url: URL): Promise<Reply> {
    const { maxRetries, maxThrottled, maxWait, backOff } = this.limits;
    const { signal } = this.closing;
    const giveUp = (why: string): CliError =>
      new CliError(exitStatus.unreachable, `Can't read from ${url.host}: ${printable(why)}.`, {
        reason: 'SOURCE_UNREACHABLE',
      });
    for (let failures = 0, throttled = 0; ;) {
      await this.pause;
      signal.throwIfAborted();
      const reply = await this.send(url);
      if (reply.status === 429) {
        const wait = Math.max(reply.wait ?? backOffDelay(throttled, backOff), backOff.first);
        if (throttled === maxThrottled || wait > maxWait)
          throw giveUp("the API key's rate limit is used up. Try again later, or use a key of its own");
        throttled += 1;
        this.options.onThrottled?.(wait);
        this.pause = Promise.all([this.pause, sleep(wait, undefined, { signal })]).then(() => undefined);
      } else if (reply.status === 0 || reply.status >= 500) {
        if (failures === maxRetries)
          throw giveUp(reply.status ? `it responds with status ${reply.status}` : reply.body);
        await sleep(backOffDelay(failures, backOff), undefined, { signal });
        failures += 1;
      } else return reply;
    }
  }

  private async send(url: URL): Promise<Reply> {
    const { timeout, maxBytes } = this.limits;
    const signal = timeoutSignal(timeout, this.closing.signal);
    const headers = { 'user-agent': 'Holdfast', ...this.options.headers };
    try {
      const response = await (this.proxy?.fetch ?? fetch)(url.href, { signal, headers, redirect: 'manual' });
      const chunks: Uint8Array[] = [];
      let size = 0;
      for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
        if ((size += chunk.length) > maxBytes)
          throw new Unreadable(`the response is larger than ${maxBytes} bytes`);
        chunks.push(chunk);
      }
      const asked = response.headers.get('ratelimit-reset') ?? response.headers.get('retry-after') ?? '';
      const wait = retryAfter({ 'retry-after': asked }, Date.now());
      return { status: response.status, body: Buffer.concat(chunks).toString(), ...(wait > 0 && { wait }) };
    } catch (error) {
      if (error instanceof Unreadable) throw error;
      const why = signal.aborted ? `no response within ${timeout / second} s` : describeFetchError(error);
      return { status: 0, body: this.proxy?.used() ? `${why} (proxy: ${this.proxy.used()})` : why };
    }
  }
}

/** With a final slash. The error leaves out the URL, which may contain a password. */
function baseUrl(typed: string): URL {
  const url = URL.canParse(typed) ? new URL(typed) : undefined;
  const isLocal = url?.protocol === 'http:' && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);
  if (url && (url.protocol === 'https:' || isLocal) && url.href === url.origin + url.pathname)
    return new URL(url.href.replace(/\/*$/, '/'));
  throw new CliError(
    exitStatus.usage,
    '--url must start with https://, and have no password or query. http:// works only for this machine.',
  );
}

function jsonIn(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}
