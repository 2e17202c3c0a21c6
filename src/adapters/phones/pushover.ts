import { createHash } from 'node:crypto';
import type {
  OutgoingPage,
  PageState,
  PagingFailure,
  Quota,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import { requestUrl, type UrlResponse } from '../outbound-http/request-url.js';
import { callbackPaths } from './callback-origins.js';
import type { PushoverSettings } from './paging-settings.js';
import { failureOf, fieldsOf, isTemporary, maxResponseLength, shorten, type Provider } from './provider.js';
import { PushoverQueue, type Lane } from './pushover-queue.js';

export const receiptPattern = /^[A-Za-z0-9]{30}$/;
const maxText = 1_024;
const maxTitle = 250;
const maxLink = 512;
/** Seconds between repeats, and until the last one. Pushover allows 50 repeats, at least 30 seconds apart. */
const repeats = { page: { retry: '60', expire: '1800' }, test: { retry: '60', expire: '180' } };
/** Milliseconds for which Pushover asks to wait after it has failed. */
const minRetryDelay = 5_000;
/** Milliseconds for which a refusal of the token or the quota stands for further requests. */
const refusalLifetime = 30_000;
const messagesPath = '/1/messages.json';
const limitsPath = '/1/apps/limits.json';
const noDevice: PagingFailure = { status: 'bad-address', cause: 'the user has no active device' };

/** https://pushover.net/api. A reference is a receipt, which only emergency notifications have. */
export class Pushover implements Provider {
  private readonly queue: PushoverQueue;
  /** Pushover blocks an address that gets many refusals within minutes, and the block would outlast their cause. */
  private refusal: { readonly response: UrlResponse; readonly time: number } | undefined;

  /** `elapsed`: a monotonic clock. */
  constructor(
    private readonly settings: PushoverSettings,
    private readonly elapsed = (): number => performance.now(),
  ) {
    this.queue = new PushoverQueue(elapsed);
  }

  async send(page: OutgoingPage, [origin]: readonly string[], signal: AbortSignal): Promise<SendResult> {
    const { address: user, purpose, link, token, tag } = page;
    // The person may be checking a repair.
    if (purpose === 'code' || purpose === 'test') this.refusal = undefined;
    if (purpose === 'code') {
      const validation = await this.request('send', '/1/users/validate.json', signal, { user });
      // It also refuses a valid key without devices, and names no field then.
      if (validation.status === 400) return refusalOf(validation) ?? noDevice;
    }
    const response = await this.request('send', messagesPath, signal, {
      user,
      title: shorten(page.title, maxTitle),
      message: shorten(page.text, maxText),
      ...(link !== undefined && link.length <= maxLink && { url: link }),
      ...((purpose === 'page' || purpose === 'test') && {
        priority: '2',
        ...repeats[purpose],
        ...(tag !== undefined && { tags: hashOf(tag) }),
        ...(origin && token && { callback: origin + callbackPaths.pushover + token }),
      }),
    });
    const { status, receipt, info } = fieldsOf(response);
    if (status !== 1) {
      const failure = refusalOf(response) ?? failureOf(response);
      if (failure.status === 'bad-address') return failure;
      return { ...failure, retryAfter: Math.max(failure.retryAfter ?? 0, minRetryDelay) };
    }
    if (info === 'no active devices to send to') return noDevice;
    const hasReceipt = typeof receipt === 'string' && receiptPattern.test(receipt);
    return { status: 'accepted', reference: hasReceipt ? receipt : 'none' };
  }

  async cancel(receipt: string, signal: AbortSignal): Promise<boolean> {
    if (!receiptPattern.test(receipt)) return true;
    return !isTemporary(await this.request('cancel', `/1/receipts/${receipt}/cancel.json`, signal, {}));
  }

  async cancelRepeats(tag: string, signal: AbortSignal): Promise<boolean> {
    const path = `/1/receipts/cancel_by_tag/${hashOf(tag)}.json`;
    return !isTemporary(await this.request('cancel', path, signal, {}));
  }

  async state(receipt: string, signal: AbortSignal, lane: Lane = 'poll'): Promise<PageState | undefined> {
    if (!receiptPattern.test(receipt)) return { status: 'delivered' };
    const response = await this.request(lane, `/1/receipts/${receipt}.json`, signal);
    if (isTemporary(response)) return undefined;
    const { status, acknowledged, expired, receipt: unknown } = fieldsOf(response);
    // Pushover forgets a receipt after a week.
    if (unknown !== undefined && status !== 1) return { status: 'unanswered' };
    if (status !== 1) return refusalOf(response) ?? failureOf(response);
    if (acknowledged === 1) return { status: 'acknowledged' };
    return { status: expired === 1 ? 'unanswered' : 'pending' };
  }

  /** Tests the token. `remaining`: messages that are left this month. */
  async check(signal: AbortSignal): Promise<PagingFailure | { readonly remaining: number }> {
    const response = await this.request('poll', limitsPath, signal);
    const { remaining } = fieldsOf(response);
    return typeof remaining === 'number' ? { remaining } : (refusalOf(response) ?? failureOf(response));
  }

  async quota(signal: AbortSignal): Promise<Quota | undefined> {
    const { remaining: left, limit: most } = fieldsOf(await this.request('poll', limitsPath, signal));
    return typeof left === 'number' && typeof most === 'number' ? { left, most } : undefined;
  }

  private async request(
    lane: Lane,
    path: string,
    signal: AbortSignal,
    form?: Record<string, string>,
  ): Promise<UrlResponse> {
    const { url, token, detour } = this.settings;
    return this.queue.run(lane, async () => {
      const { refusal } = this;
      const isRecent = refusal && this.elapsed() - refusal.time < refusalLifetime;
      // The quota limits only messages.
      if (isRecent && (refusal.response.status !== 429 || path === messagesPath)) return refusal.response;
      const response = await requestUrl(
        form ? url + path : `${url}${path}?token=${encodeURIComponent(token)}`,
        {
          signal,
          detour,
          maxLength: maxResponseLength,
          form: form && { ...form, token },
        },
      );
      if (refusalOf(response)?.status === 'misconfigured') this.refusal = { response, time: this.elapsed() };
      return response;
    });
  }
}

/** A tag can contain IDs, which Pushover doesn't need to know. */
function hashOf(tag: string): string {
  return createHash('sha256').update(tag).digest('hex').slice(0, 30);
}

/** A refusal names the invalid parameters as fields. */
function refusalOf(response: UrlResponse): PagingFailure | undefined {
  const { status, token, user } = fieldsOf(response);
  if (status !== 0) return undefined;
  if (response.status === 429)
    return { status: 'misconfigured', cause: "this month's messages are used up", isThrottled: true };
  if (token !== undefined) return { status: 'misconfigured', cause: 'the application token was rejected' };
  return user === undefined ? undefined : { status: 'bad-address', cause: 'the user key is not valid' };
}
