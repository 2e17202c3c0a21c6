import { setTimeout as sleep } from 'node:timers/promises';
import { ntfyReference } from '../../features/paging/contact-methods/paging-providers.js';
import type {
  OutgoingPage,
  PagingFailure,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import { minute } from '../../platform/time/durations.js';
import { requestUrl } from '../outbound-http/request-url.js';
import type { UrlRequest, UrlResponse } from '../outbound-http/request-url.js';
import { callbackPaths } from './callback-origins.js';
import type { NtfySettings } from './paging-settings.js';
import {
  basicAuthorization,
  failureOf,
  fieldsOf,
  isTemporary,
  maxResponseLength,
  notPermitted,
  shorten,
} from './provider.js';
import type { Provider, Fields } from './provider.js';
import { RequestBudget } from './request-budget.js';

/** ntfy takes 4,096 bytes of text, but the push services of phones take only about as much with the title and buttons. */
const maxText = 500;
const maxTitle = 100;
const maxButtons = 3;
/** ntfy's codes for an invalid topic and a reserved one. */
const topicErrors: readonly unknown[] = [40_009, 40_010];
const forbidden = 40_301;
/**
 * Milliseconds before each repeat of a forbidden request. ntfy keeps the signed-in user per IP address, and clears it while it
 * authenticates another request. So it forbids a few of many simultaneous requests by mistake.
 */
const forbiddenDelays = [20, 50, 100];
/** https://docs.ntfy.sh/config/#request-limits. Clearing a notification is a request too. */
const defaultLimit = { burst: 60, perMinute: 12 };
/** Clearing also counts against the messages of a day, and stops when this share of them is left. */
const dailyReserve = 1 / 2;

type Reply = UrlResponse & { readonly fields: Fields };

/** https://docs.ntfy.sh/publish/. */
export class Ntfy implements Provider {
  private readonly budget: RequestBudget;
  /** How many notifications may still be cleared today, as last read. */
  private daily: { readonly time: number; readonly spare: Promise<{ count: number }> } | undefined;

  /** `elapsed`: a monotonic clock. */
  constructor(
    private readonly settings: NtfySettings,
    private readonly elapsed = (): number => performance.now(),
  ) {
    this.budget = new RequestBudget(defaultLimit, elapsed);
  }

  async send(page: OutgoingPage, origins: readonly string[], signal: AbortSignal): Promise<SendResult> {
    const { address: topic, purpose, prompt, token } = page;
    const retryAfter = this.budget.take(page.isRepeat ? 'repeat' : 'first');
    if (retryAfter > 0) return { status: 'temporary', cause: 'the rate limit was reached', retryAfter };
    const actions =
      prompt === undefined || token === undefined
        ? []
        : origins.slice(0, maxButtons).map((origin, i) => ({
            ...{ action: 'http', method: 'POST', url: origin + callbackPaths.ntfy + token, clear: true },
            label: i === 0 ? prompt : `${prompt} (${i + 1})`,
          }));
    // Headers could carry neither line breaks nor all of Unicode.
    const json = {
      ...{ topic, actions, click: page.link, priority: purpose === 'page' || purpose === 'test' ? 5 : 3 },
      title: shorten(page.title.replace(/\s+/g, ' '), maxTitle),
      message: shorten(page.text, maxText),
      sequence_id: page.id,
    };
    const response = await this.request('/', { json, signal });
    // Servers before version 2.16 ignore our ID.
    const { id: own, sequence_id: id = own, code } = response.fields;
    if (response.status === 200 && typeof id === 'string' && /^[\w-]{1,64}$/.test(id))
      return { status: 'accepted', reference: ntfyReference(topic, id) };
    if (topicErrors.includes(code)) return { status: 'bad-address', cause: 'the topic is not valid' };
    if (code === forbidden) return notPermitted(purpose, 'Holdfast is not allowed to publish to the topic');
    return failureOf(response);
  }

  /** Servers before version 2.16 don't know this path. */
  async cancel(reference: string, signal: AbortSignal): Promise<boolean> {
    const spare = await this.spareToday(signal);
    if (spare.count < 1 || this.budget.take('cleanup') > 0) return false;
    spare.count -= 1;
    return !isTemporary(await this.request(`/${reference}/clear`, { method: 'PUT', signal }));
  }

  /** Tests the credentials. */
  async check(signal: AbortSignal): Promise<PagingFailure | { readonly isAnonymous: boolean }> {
    const response = await this.request('/v1/account', { signal });
    const { role } = response.fields;
    return typeof role === 'string' ? { isAnonymous: role === 'anonymous' } : failureOf(response);
  }

  /** Unlimited if the server doesn't tell. */
  private async spareToday(signal: AbortSignal): Promise<{ count: number }> {
    const read = async (): Promise<{ count: number }> => {
      const { stats } = (await this.request('/v1/account', { signal })).fields;
      const { messages: used, messages_remaining: left } = (stats ?? {}) as Fields;
      const isKnown = typeof used === 'number' && typeof left === 'number';
      return { count: isKnown ? left - (used + left) * dailyReserve : Infinity };
    };
    const time = this.elapsed();
    if (!this.daily || time - this.daily.time >= minute) this.daily = { time, spare: read() };
    return this.daily.spare;
  }

  private async request(path: string, request: UrlRequest): Promise<Reply> {
    const { url, token, user, password = '', detour } = this.settings;
    const authorization =
      token === undefined ? user && basicAuthorization(user, password) : `Bearer ${token}`;
    const attempt = async (): Promise<Reply> => {
      const response = await requestUrl(url + path, {
        ...request,
        authorization,
        detour,
        maxLength: maxResponseLength,
      });
      return { ...response, fields: fieldsOf(response) };
    };
    let response = await attempt();
    for (const delay of authorization ? forbiddenDelays : []) {
      if (response.fields.code !== forbidden) break;
      await sleep(delay);
      this.budget.take('first');
      response = await attempt();
    }
    if (response.status === 429) this.budget.noteRefusal();
    return response;
  }
}
