import { createHmac, randomBytes } from 'node:crypto';
import { MockService, type CallbackResult, type MockRequest, type MockResponse } from './mock-service.js';

type Form = Record<string, string>;

/** A message or a call. `text`: what the person reads, or has heard last. */
export type TwilioItem = {
  readonly sid: string;
  readonly to: string;
  readonly fields: Readonly<Record<string, string | undefined>>;
  text: string;
  status: string;
  errorCode?: number | undefined;
  /** Of a call that waits for a key: where the key goes. */
  action?: string | undefined;
};

const newSid = (prefix: string): string => prefix + randomBytes(16).toString('hex');

/** Twilio's Messages and Calls as https://www.twilio.com/docs describes them, and the people at the phones. */
export class MockTwilio extends MockService {
  readonly accountSid = newSid('AC');
  readonly authToken = newSid('');
  readonly from = '+15005550006';
  readonly messages: TwilioItem[] = [];
  readonly calls: TwilioItem[] = [];
  /** The error code for everything that is sent to a number. */
  readonly refusals = new Map<string, number>();
  /** The number's webhook for incoming messages, and its fallback. */
  smsUrls: string[] = [];
  type: 'Full' | 'Trial' = 'Full';
  acceptsCallbackUrls = true;
  private readonly optedOut = new Set<string>();

  static async start(host = '127.0.0.1'): Promise<MockTwilio> {
    return new MockTwilio().listen(host);
  }

  /** For `paging.twilio` in a configuration. */
  get settings(): { url: string; account_sid: string; auth_token: string; from: string } {
    return { url: this.url, account_sid: this.accountSid, auth_token: this.authToken, from: this.from };
  }

  sign(url: string, form: Form): string {
    const fields = Object.keys(form)
      .sort()
      .map((name) => `${name}${form[name]}`);
    return createHmac('sha1', this.authToken)
      .update(url + fields.join(''))
      .digest('base64');
  }

  /** The person sends an SMS. Returns the reply, if any. */
  async reply(from: string, body: string): Promise<string | undefined> {
    if (/^stop$/i.test(body)) this.optedOut.add(from);
    if (/^start$/i.test(body)) this.optedOut.delete(from);
    const form = { MessageSid: newSid('SM'), From: from, To: this.from, Body: body, NumMedia: '0' };
    for (const url of this.smsUrls) {
      const result = await this.callBack(url, form);
      if (result.status === 200) return contentOf(twimlOf(result), 'Message')[0];
    }
    throw new Error('error 11200: no webhook has taken the SMS');
  }

  /** The person, or their voicemail, picks up. Returns what is said. */
  pickUp(call = last(this.calls)): string {
    if (call.status !== 'ringing' && call.status !== 'in-progress')
      throw new Error(`the call is ${call.status}`);
    call.status = 'in-progress';
    return call.text;
  }

  /** Picks up and presses a key. Returns what is said then. The call ends unless it asks again. */
  async press(key: string, call = last(this.calls)): Promise<string> {
    this.pickUp(call);
    const { action, fields } = call;
    if (action === undefined) throw new Error('the call waits for no key');
    const form = { CallSid: call.sid, From: this.from, To: call.to, CallStatus: call.status };
    let result = await this.callBack(action, { ...form, Digits: key });
    // The documentation doesn't promise that the key is passed on.
    if (result.status !== 200 && fields.FallbackUrl !== undefined)
      result = await this.callBack(fields.FallbackUrl, { ...form, ErrorCode: '11200', ErrorUrl: action });
    const failed = '<Response><Say>An application error has occurred.</Say></Response>';
    const script = scriptOf(result.status === 200 ? twimlOf(result) : failed);
    Object.assign(call, script);
    if (script.action === undefined) await this.finish(call, 'completed');
    return call.text;
  }

  /** Sets a status such as `delivered`, `undelivered`, `no-answer` or `completed`. Returns the status of the callback. */
  async finish(item: TwilioItem, status: string, errorCode?: number): Promise<number | undefined> {
    Object.assign(item, { status, errorCode });
    const url = item.fields.StatusCallback;
    if (url === undefined) return undefined;
    const kind = item.sid.startsWith('CA') ? 'Call' : 'Message';
    const form = { [`${kind}Sid`]: item.sid, [`${kind}Status`]: status, From: this.from, To: item.to };
    const result = await this.callBack(url, { ...form, ...(errorCode && { ErrorCode: String(errorCode) }) });
    return result.status;
  }

  /** Signs without the fragment, and obeys its `rc` if it has `rp=all`. */
  async callBack(address: string, fields: Form): Promise<CallbackResult> {
    const [url = '', fragment] = address.split('#');
    const overrides = new URLSearchParams(fragment);
    const form = { AccountSid: this.accountSid, ApiVersion: '2010-04-01', ...fields };
    for (let left = overrides.get('rp') === 'all' ? Number(overrides.get('rc') ?? 1) : 0; ; left -= 1) {
      const result = await this.post(url, form, { 'x-twilio-signature': this.sign(url, form) });
      if (result.status === 200 || left <= 0) return result;
    }
  }

  protected respond({ method, path, fields, authorization }: MockRequest): MockResponse {
    const base = `/2010-04-01/Accounts/${this.accountSid}`;
    if (authorization !== `Basic ${btoa(`${this.accountSid}:${this.authToken}`)}` || !path.startsWith(base))
      return refusal(20_003, 'Authenticate', 401);
    const route = `${method} ${path.slice(base.length)}`;
    if (route === 'GET .json')
      return { status: 200, json: { sid: this.accountSid, status: 'active', type: this.type } };
    if (route === 'GET /IncomingPhoneNumbers.json') {
      const number = {
        phone_number: this.from,
        sms_url: this.smsUrls[0] ?? '',
        capabilities: { sms: true, voice: true },
      };
      return {
        status: 200,
        json: { incoming_phone_numbers: fields.get('PhoneNumber') === this.from ? [number] : [] },
      };
    }
    if (route === 'POST /Messages.json') return this.create(Object.fromEntries(fields), false);
    if (route === 'POST /Calls.json') return this.create(Object.fromEntries(fields), true);
    const item =
      this.messages.find(({ sid }) => route === `GET /Messages/${sid}.json`) ??
      this.calls.find(({ sid }) => path === `${base}/Calls/${sid}.json`);
    if (!item) return refusal(20_404, 'The requested resource was not found', 404);
    if (fields.get('Status') === 'canceled' && item.status === 'ringing') void this.finish(item, 'canceled');
    if (fields.get('Status') === 'completed') void this.finish(item, 'completed');
    return { status: 200, json: resourceOf(item) };
  }

  private create(fields: TwilioItem['fields'], isCall: boolean): MockResponse {
    const { To: to = '', From: from, Body: body = '', Twiml: twiml = '' } = fields;
    if (!/^\+[1-9]\d{6,14}$/.test(to)) return refusal(21_211, `Invalid 'To' Phone Number: ${to}`);
    if (from !== this.from) return refusal(isCall ? 21_210 : 21_606, `The 'From' number is not yours`);
    const code = this.refusals.get(to) ?? (!isCall && this.optedOut.has(to) ? 21_610 : undefined);
    if (code !== undefined) return refusal(code, `Cannot reach ${to}`, code === 20_429 ? 429 : 400);
    if (
      fields.StatusCallback !== undefined &&
      !(this.acceptsCallbackUrls && URL.canParse(fields.StatusCallback))
    )
      return refusal(21_609, 'The StatusCallback URL is not a valid URL');
    if (isCall && twiml === '') return refusal(21_205, 'Url or Twiml is required');
    if (twiml.length > 4_000) return refusal(32_018, 'Twiml size exceeded maximum allowed value');
    if (!isCall && body === '') return refusal(21_602, 'Message body is required');
    if (body.length > 1_600) return refusal(21_617, 'The message body exceeds the 1600 character limit');
    const item = isCall
      ? { sid: newSid('CA'), to, fields, status: 'ringing', ...scriptOf(twiml) }
      : { sid: newSid('SM'), to, fields, status: 'sent', text: body };
    (isCall ? this.calls : this.messages).push(item);
    return { status: 201, json: { ...resourceOf(item), status: 'queued' } };
  }
}

/** Real resources have more than 1,000 characters. */
function resourceOf({ sid, to, status, errorCode, fields }: TwilioItem): object {
  return { body: fields.Body, uri: '/'.repeat(1_500), sid, to, status, error_code: errorCode ?? null };
}

function refusal(code: number, message: string, status = 400): MockResponse {
  return { status, json: { code, message, more_info: `https://www.twilio.com/docs/errors/${code}`, status } };
}

function last(calls: readonly TwilioItem[]): TwilioItem {
  const call = calls.at(-1);
  if (!call) throw new Error('nobody was called');
  return call;
}

function twimlOf({ type, body }: CallbackResult): string {
  if (!/^(text|application)\/xml/.test(type)) throw new Error('error 12300: invalid Content-Type');
  return body;
}

/** Throws on markup other than the verbs that a page needs. */
function contentOf(twiml: string, verb: string): string[] {
  const rest = twiml.replace(
    /^<\?xml[^>]*>|<\/?(Response|Say|Gather|Pause|Message)( \w+="[^"<]*")*\/?>/g,
    '',
  );
  if (/[<>]|&(?!(amp|lt|gt|quot);)|(?![\n\t])\p{Cc}/u.test(rest)) throw new Error(`error 12100: ${twiml}`);
  return [...twiml.matchAll(new RegExp(`<${verb}[^>]*>([^<]*)<`, 'g'))].map(([, text = '']) =>
    unescaped(text),
  );
}

function scriptOf(twiml: string): { text: string; action: string | undefined } {
  const [, action] = /<Gather[^>]* action="([^"]*)"/.exec(twiml) ?? [];
  return { text: contentOf(twiml, 'Say').join(' '), action: action && unescaped(action) };
}

function unescaped(text: string): string {
  return text
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&');
}
