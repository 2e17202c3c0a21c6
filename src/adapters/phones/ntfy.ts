import { setTimeout as sleep } from 'node:timers/promises';
import {
  ntfyReference,
  type OutgoingPage,
  type PagingFailure,
  type Quota,
  type SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import { requestUrl, type UrlRequest, type UrlResponse } from '../outbound-http/request-url.js';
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
  type Provider,
  type Fields,
} from './provider.js';

/** ntfy takes 4,096 bytes of text, but the push services of phones take only about as much with the title and buttons. */
const maxText = 500;
const maxTitle = 100;
const maxButtons = 3;
/** ntfy's codes for an invalid topic and a reserved one. */
const topicErrors: readonly unknown[] = [40_009, 40_010];
const forbidden = 40_301;
const quotaUsedUp = 42_908;
/**
 * Milliseconds before each repeat of a forbidden request. ntfy keeps the signed-in user per IP address, and clears it while it
 * authenticates another request. So it forbids a few of many simultaneous requests by mistake.
 */
const forbiddenDelays = [20, 50, 100];
/** https://docs.ntfy.sh/config/#request-limits. Clearing a notification is a request too. */
export const ntfyRate = { burst: 60, perMinute: 12 };

type Reply = UrlResponse & { readonly fields: Fields };

/** https://docs.ntfy.sh/publish/. */
export class Ntfy implements Provider {
  constructor(private readonly settings: NtfySettings) {}

  async send(page: OutgoingPage, origins: readonly string[], signal: AbortSignal): Promise<SendResult> {
    const { address: topic, purpose, prompt, token } = page;
    const actions =
      prompt === undefined || token === undefined
        ? []
        : origins.slice(0, maxButtons).map((origin, i) => ({
            action: 'http',
            method: 'POST',
            url: origin + callbackPaths.ntfy + token,
            clear: true,
            label: i === 0 ? prompt : `${prompt} (${i + 1})`,
          }));
    // Headers could carry neither line breaks nor all of Unicode.
    const json = {
      topic,
      actions,
      click: page.link,
      priority: purpose === 'page' || purpose === 'test' ? 5 : 3,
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
    return { ...failureOf(response), ...(code === quotaUsedUp && { cause: "today's messages are used up" }) };
  }

  /** Servers before version 2.16 don't know this path. */
  async cancel(reference: string, signal: AbortSignal): Promise<boolean> {
    return !isTemporary(await this.request(`/${reference}/clear`, { method: 'PUT', signal }));
  }

  /** Tests the credentials. */
  async check(signal: AbortSignal): Promise<PagingFailure | { readonly isAnonymous: boolean }> {
    const response = await this.request('/v1/account', { signal });
    const { role } = response.fields;
    return typeof role === 'string' ? { isAnonymous: role === 'anonymous' } : failureOf(response);
  }

  /** Clearing a notification counts as a message too. */
  async quota(signal: AbortSignal): Promise<Quota | undefined> {
    const { stats } = (await this.request('/v1/account', { signal })).fields;
    const { messages: used, messages_remaining: left } = (stats ?? {}) as Fields;
    const isKnown = typeof used === 'number' && typeof left === 'number' && used + left > 0;
    return isKnown ? { left, most: used + left } : undefined;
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
      response = await attempt();
    }
    return response;
  }
}
