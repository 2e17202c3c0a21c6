import type {
  OutgoingPage,
  PageState,
  PagingFailure,
  Quota,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import type { UrlResponse } from '../outbound-http/request-url.js';

/** Characters of a provider's response that are read. */
export const maxResponseLength = 32_768;

/** `PagingProviders` for one kind. */
export interface Provider {
  /** `origins`: for callbacks, the best first. Empty if there can be none. */
  send(page: OutgoingPage, origins: readonly string[], signal: AbortSignal): Promise<SendResult>;
  /** Without a `cause` if the provider accepts the credentials. */
  check(signal: AbortSignal): Promise<PagingFailure | object>;
  quota?(signal: AbortSignal): Promise<Quota | undefined>;
  cancel?(reference: string, signal: AbortSignal): Promise<boolean>;
  state?(reference: string, signal: AbortSignal): Promise<PageState | undefined>;
}

export type Fields = Readonly<Record<string, unknown>>;

/** Empty unless the body is a JSON object. */
export function fieldsOf({ body }: UrlResponse): Fields {
  try {
    const value: unknown = JSON.parse(body);
    return typeof value === 'object' && value !== null ? (value as Fields) : {};
  } catch {
    return {};
  }
}

export function isTemporary({ status }: UrlResponse): boolean {
  return status === 0 || status === 408 || status === 429 || status >= 500;
}

/** For a response that has no more specific meaning. The body is never quoted, because it can contain the address. */
export function failureOf(response: UrlResponse): PagingFailure {
  const { status, problem, retryAfter } = response;
  if (isTemporary(response)) {
    const cause = status === 429 ? 'the rate limit was reached' : (problem ?? '');
    return {
      status: 'temporary',
      cause,
      ...(status === 429 && { isThrottled: true }),
      ...(retryAfter !== undefined && { retryAfter }),
    };
  }
  if (status === 401) return { status: 'misconfigured', cause: 'the credentials were rejected' };
  return { status: 'misconfigured', cause: problem ?? "the response is not from this provider's API" };
}

/** For a refusal of some addresses only. A verified address used to work, so then the provider's settings have changed. */
export function notPermitted(purpose: OutgoingPage['purpose'], cause: string): PagingFailure {
  return { status: purpose === 'code' ? 'bad-address' : 'misconfigured', cause };
}

export function basicAuthorization(user: string, password: string): string {
  return `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
}

/** Without characters that XML forbids, and with at most `max` UTF-16 code units. */
export function shorten(text: string, max: number): string {
  const clean = text.replace(/(?!\n)[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ').trim();
  return clean.length <= max ? clean : `${clean.slice(0, Math.max(0, max - 3)).replace(/\p{Cs}$/u, '')}...`;
}
