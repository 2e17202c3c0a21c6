import { randomBytes, randomUUID } from 'node:crypto';
import { MockService, type MockRequest, type MockResponse } from './mock-service.js';

export type PushoverMessage = {
  readonly fields: Readonly<Record<string, string | undefined>>;
  /** Only emergency messages have one. */
  readonly receipt: string | undefined;
  /** A test sets `expired` itself. */
  state: 'sent' | 'repeating' | 'acknowledged' | 'canceled' | 'expired';
};

const maxLengths = { message: 1_024, title: 250, url: 512, url_title: 100 };
const newKey = (): string => randomBytes(15).toString('hex');

/** Pushover's API as https://pushover.net/api describes it, and the people who use its app. */
export class MockPushover extends MockService {
  readonly token = newKey();
  readonly messages: PushoverMessage[] = [];
  /** Messages that are left this month. */
  remaining = 10_000;
  /** The number of devices, by user key. */
  readonly users = new Map<string, number>();

  protected override readonly maxConcurrent = 2;

  static async start(host = '127.0.0.1'): Promise<MockPushover> {
    return new MockPushover().listen(host);
  }

  /** For `paging.pushover` in a configuration. */
  get settings(): { url: string; token: string } {
    return { url: this.url, token: this.token };
  }

  /** Returns the user key. */
  addUser(devices = 1): string {
    const key = newKey();
    this.users.set(key, devices);
    return key;
  }

  /** The person presses the button. Returns the status of the callback; undefined if there is none. */
  async acknowledge(message = this.messages.at(-1)): Promise<number | undefined> {
    if (message?.receipt === undefined) throw new Error('there is no emergency message');
    message.state = 'acknowledged';
    const { callback, user = '' } = message.fields;
    if (callback === undefined) return undefined;
    const { status } = await this.post(callback, {
      receipt: message.receipt,
      acknowledged: '1',
      acknowledged_by: user,
      acknowledged_by_device: 'phone',
      acknowledged_at: String(Math.floor(Date.now() / 1_000)),
    });
    return status;
  }

  protected respond({ method, path, fields }: MockRequest): MockResponse {
    if (fields.get('token') !== this.token)
      return refusal('application token is invalid', { token: 'invalid' });
    const route = `${method} ${path}`;
    if (route === 'GET /1/apps/limits.json') return success({ limit: 10_000, remaining: this.remaining });
    const [, tag] = /^POST \/1\/receipts\/cancel_by_tag\/(\w+)\.json$/.exec(route) ?? [];
    if (tag !== undefined) return this.cancelByTag(tag);
    const [, receipt, cancel] = /^\/1\/receipts\/(\w+)(\/cancel)?\.json$/.exec(path) ?? [];
    if (receipt !== undefined && method === (cancel ? 'POST' : 'GET'))
      return this.receipt(receipt, Boolean(cancel));
    if (route !== 'POST /1/messages.json' && route !== 'POST /1/users/validate.json')
      return refusal('resource not found', {}, 404);
    const devices = this.users.get(fields.get('user') ?? '');
    if (devices === undefined)
      return refusal('user identifier is not a valid user, group, or subscribed user key', {
        user: 'invalid',
      });
    if (path === '/1/messages.json') return this.send(Object.fromEntries(fields), devices);
    return devices > 0 ? success({ devices: ['phone'] }) : refusal('user is valid but has no active devices');
  }

  private send(fields: PushoverMessage['fields'], devices: number): MockResponse {
    if (!fields.message) return refusal('message cannot be blank', { message: 'cannot be blank' });
    for (const [name, max] of Object.entries(maxLengths))
      if (Array.from(fields[name] ?? '').length > max)
        return refusal(`${name} is too long`, { [name]: 'invalid' });
    const isEmergency = fields.priority === '2';
    if (isEmergency && !(Number(fields.retry) >= 30))
      return refusal('retry is too small', { retry: 'invalid' });
    if (isEmergency && !(Number(fields.expire) <= 10_800))
      return refusal('expire is too large', { expire: 'invalid' });
    if (this.remaining <= 0) return refusal('application is over its monthly limit', {}, 429);
    if (devices === 0) return success({ info: 'no active devices to send to' });
    this.remaining -= 1;
    const receipt = isEmergency ? newKey() : undefined;
    this.messages.push({ fields, receipt, state: isEmergency ? 'repeating' : 'sent' });
    return success({ receipt });
  }

  private cancelByTag(tag: string): MockResponse {
    const tagged = this.messages.filter(
      ({ fields, state }) => state === 'repeating' && fields.tags?.split(',').includes(tag),
    );
    for (const message of tagged) message.state = 'canceled';
    return success({ canceled: tagged.length });
  }

  private receipt(receipt: string, cancel: boolean): MockResponse {
    const message = this.messages.find((one) => one.receipt === receipt);
    if (!message)
      return refusal('receipt not found; may be invalid or expired', { receipt: 'not found' }, 404);
    if (cancel && message.state === 'repeating') message.state = 'canceled';
    const { state } = message;
    const expired = state === 'expired' || state === 'canceled';
    return success(
      cancel ? {} : { acknowledged: Number(state === 'acknowledged'), expired: Number(expired) },
    );
  }
}

function success(fields: object): MockResponse {
  return { status: 200, json: { ...fields, status: 1, request: randomUUID() } };
}

function refusal(error: string, fields = {}, status = 400): MockResponse {
  return { status, json: { ...fields, errors: [error], status: 0, request: randomUUID() } };
}
