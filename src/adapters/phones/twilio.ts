import type {
  OutgoingPage,
  PageState,
  PagingFailure,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import { requestUrl, type UrlResponse } from '../outbound-http/request-url.js';
import { callbackPaths } from './callback-origins.js';
import type { TwilioSettings } from './paging-settings.js';
import {
  basicAuthorization,
  failureOf,
  fieldsOf,
  isTemporary,
  maxResponseLength,
  type Fields,
  type Provider,
} from './provider.js';
import { smsText } from './sms-text.js';
import { twilioFailure, twilioState } from './twilio-states.js';
import { callTwiml, withRetries } from './twiml.js';

/** Seconds after which a call ends, whatever happens. */
const callLimit = '300';
/** Twilio's codes for a callback URL that it won't use. */
const urlErrors: readonly unknown[] = [21_205, 21_609];
const resources = { sms: 'Messages', voice: 'Calls' } as const;

type Form = Record<string, string>;

export type TwilioAccount = {
  readonly isTrial: boolean;
  /** Undefined if the sender's number is not one of the account's. `smsUrl`: its webhook for replies. */
  readonly number: { readonly sms: boolean; readonly voice: boolean; readonly smsUrl: string } | undefined;
};

/** SMS or calls through Twilio's REST API. A reference is the SID of a message or a call. */
export class Twilio implements Provider {
  constructor(
    private readonly settings: TwilioSettings,
    private readonly kind: 'sms' | 'voice',
  ) {}

  async send(page: OutgoingPage, origins: readonly string[], signal: AbortSignal): Promise<SendResult> {
    const { address, token } = page;
    const [origin] = origins;
    const response = await this.request(`/${resources[this.kind]}.json`, signal, {
      To: address,
      From: this.settings.from,
      ...(origin && token && { StatusCallback: withRetries(origin + callbackPaths.status + token) }),
      ...(this.kind === 'sms' ? smsForm(page, origins) : callForm(page, origins)),
    });
    const { sid, code, status, error_code: errorCode } = fieldsOf(response);
    if (response.problem === undefined && typeof sid === 'string' && /^\w{34}$/.test(sid)) {
      const state = twilioState(status, errorCode);
      return 'cause' in state ? state : { status: 'accepted', reference: sid };
    }
    // A page that can't be acknowledged from the phone is better than none.
    if (origin !== undefined && urlErrors.includes(code)) return this.send(page, [], signal);
    const failure = failureOf(response);
    const cause = typeof code === 'number' ? `${failure.cause} (Twilio error ${code})` : failure.cause;
    return { ...failure, cause, ...twilioFailure(code, page.purpose) };
  }

  /** Twilio cancels only a call that nobody has picked up, so nobody is cut off while listening. */
  async cancel(sid: string, signal: AbortSignal): Promise<boolean> {
    if (this.kind === 'sms') return true;
    return !isTemporary(await this.request(`/Calls/${sid}.json`, signal, { Status: 'canceled' }));
  }

  async state(sid: string, signal: AbortSignal): Promise<PageState | undefined> {
    const response = await this.request(`/${resources[this.kind]}/${sid}.json`, signal);
    const { status, error_code: code } = fieldsOf(response);
    return response.problem === undefined ? twilioState(status, code) : undefined;
  }

  /** Tests the credentials, and looks up the sender's number. */
  async check(signal: AbortSignal): Promise<PagingFailure | TwilioAccount> {
    const query = `PhoneNumber=${encodeURIComponent(this.settings.from)}`;
    const [account, numbers] = await Promise.all([
      this.request('.json', signal),
      this.request(`/IncomingPhoneNumbers.json?${query}`, signal),
    ]);
    const { status, type, code } = fieldsOf(account);
    if (typeof type !== 'string') return twilioFailure(code, 'page') ?? failureOf(account);
    if (status !== 'active') return { status: 'misconfigured', cause: 'the account is not active' };
    const list = fieldsOf(numbers).incoming_phone_numbers;
    if (!Array.isArray(list)) return failureOf(numbers);
    const [found] = list as (Fields | undefined)[];
    const { sms, voice } = (found?.capabilities ?? {}) as Fields;
    const smsUrl = typeof found?.sms_url === 'string' ? found.sms_url : '';
    return {
      isTrial: type === 'Trial',
      number: found && { sms: sms === true, voice: voice === true, smsUrl },
    };
  }

  private async request(path: string, signal: AbortSignal, form?: Form): Promise<UrlResponse> {
    const { url, accountSid, authToken, detour } = this.settings;
    return requestUrl(`${url}/2010-04-01/Accounts/${accountSid}${path}`, {
      form,
      signal,
      detour,
      maxLength: maxResponseLength,
      authorization: basicAuthorization(accountSid, authToken),
    });
  }
}

/** Nobody is asked for a reply that can't arrive. */
function smsForm(page: OutgoingPage, origins: readonly string[]): Form {
  return { Body: smsText(origins.length > 0 ? page : { ...page, prompt: '' }) };
}

function callForm({ text, language, prompt, token }: OutgoingPage, origins: readonly string[]): Form {
  const [url, fallback] = token ? origins.map((origin) => origin + callbackPaths.key + token) : [];
  const question = url && prompt ? { url, prompt } : undefined;
  return {
    Twiml: callTwiml(text, language, question),
    TimeLimit: callLimit,
    ...(question && fallback && { FallbackUrl: withRetries(fallback) }),
  };
}
