import { expect, it } from 'vitest';
import { checkPaging } from '../../src/operations/doctor/checks/paging.js';
import { MockTwilio, type TwilioItem } from '../testkit/external/twilio.js';
import { codesOf } from '../testkit/server/doctor-context.js';
import { goodToken, never, pagingConfig, pagingNode } from '../testkit/server/paging-node.js';

const phone = '+15005550100';

async function start(settings: object = {}) {
  const twilio = await MockTwilio.start();
  const node = await pagingNode({ twilio: twilio.settings, ...settings });
  twilio.smsUrls = [`${node.webAddress}/paging/twilio/sms`];
  return { twilio, ...node };
}

function last(items: readonly TwilioItem[]): TwilioItem {
  const item = items.at(-1);
  if (!item) throw new Error('nothing was sent');
  return item;
}

it('sends an SMS, and takes replies and STOP', async () => {
  const { twilio, send, sent, events } = await start();
  await sent('sms', phone);
  expect(last(twilio.messages).text).toBe(
    'The database is down\nhttps://chat.example.org/#/m/1\nAcknowledge',
  );
  expect(await twilio.reply(phone, 'ä 1 & 2+3')).toBe('Got <ä 1 & 2+3>');
  expect(events).toEqual([['sms', phone, 'ä 1 & 2+3']]);
  await twilio.reply(phone, 'STOP');
  expect(await send('sms', phone)).toMatchObject({ status: 'bad-address', optedOut: true });
});

it('speaks text as text, and asks again after a wrong key', async () => {
  const { twilio, sent, events } = await start();
  await sent('voice', phone, { text: '&'.repeat(9_999), token: 'a'.repeat(600) });
  await sent('voice', phone, { text: '</Say><Dial>1</Dial>\u0007 & Co', language: 'de' });
  expect(twilio.pickUp()).toBe('</Say><Dial>1</Dial>  & Co. Acknowledge');
  expect(last(twilio.calls).fields.Twiml).toContain('language="de-DE" loop="3"');
  expect([await twilio.press('5'), await twilio.press('1')]).toEqual(['Press 1.', 'Done.']);
  expect(events).toEqual([
    ['key', goodToken, '5'],
    ['key', goodToken, '1'],
    ['state', goodToken, { status: 'delivered' }],
  ]);
});

it('ends a call that rings, but not one that was picked up', async () => {
  const { twilio, paging, sent } = await start({ callbacks: false });
  const references = [await sent('voice', phone), await sent('voice', phone)];
  twilio.pickUp();
  for (const reference of references) expect(await paging.cancel('voice', reference, never)).toBe(true);
  expect(twilio.calls.map(({ status }) => status)).toEqual(['canceled', 'in-progress']);
});

it.each([
  ['voice', 'completed', undefined, 'delivered'],
  ['voice', 'busy', undefined, 'unanswered'],
  ['voice', 'no-answer', undefined, 'unanswered'],
  ['voice', 'failed', undefined, 'temporary'],
  ['sms', 'sent', undefined, 'pending'],
  ['sms', 'delivered', undefined, 'delivered'],
  ['sms', 'undelivered', 30_003, 'unanswered'],
  ['sms', 'undelivered', 30_006, 'bad-address'],
  ['sms', 'undelivered', 30_034, 'misconfigured'],
  ['sms', 'failed', 30_008, 'temporary'],
] as const)('reports %s %s %s as %s, by callback and when asked', async (kind, word, code, status) => {
  const { twilio, paging, sent, events } = await start();
  const reference = await sent(kind, phone);
  expect(await twilio.finish(last([...twilio.calls, ...twilio.messages]), word, code)).toBe(200);
  expect(events).toMatchObject(status === 'pending' ? [] : [['state', goodToken, { status }]]);
  expect(await paging.state(kind, reference, never)).toMatchObject({ status });
});

it.each([
  [21_211, 'page', 'bad-address'],
  [21_614, 'page', 'bad-address'],
  [21_408, 'code', 'bad-address'],
  [21_408, 'page', 'misconfigured'],
  [21_216, 'page', 'misconfigured'],
  [21_268, 'code', 'bad-address'],
  [20_003, 'page', 'misconfigured'],
  [99_999, 'page', 'misconfigured'],
  [20_429, 'page', 'temporary'],
] as const)('takes error %i for a %s as %s, without naming the number', async (code, purpose, status) => {
  const { twilio, send } = await start();
  twilio.refusals.set(phone, code);
  const result = await send('sms', phone, { purpose });
  expect(result).toMatchObject({ status, cause: expect.stringContaining(String(code)) as string });
  expect(JSON.stringify(result)).not.toContain(phone.slice(1));
});

it('still calls if Twilio rejects the address for callbacks', async () => {
  const { twilio, sent } = await start();
  twilio.acceptsCallbackUrls = false;
  await sent('voice', phone);
  expect([twilio.pickUp(), last(twilio.calls).action]).toEqual(['The database is down', undefined]);
});

it('takes the key on another node if the first one fails', async () => {
  const { twilio, sent, store, addresses, webAddress } = await start();
  const other = await pagingNode({ twilio: twilio.settings });
  addresses.url = webAddress;
  addresses.webServers.push(other.webAddress);
  await sent('voice', phone);
  store.isDown = true;
  expect([await twilio.press('1'), await twilio.press('1')]).toEqual(['Press 1.', 'Done.']);
  expect(other.events.at(-1)).toEqual(['key', goodToken, '1']);
});

it('verifies the signature behind a proxy, and refuses everything else', async () => {
  const { twilio, addresses, webAddress, events } = await start();
  addresses.url = 'https://chat.example.org';
  const path = '/paging/twilio/sms';
  const form = { AccountSid: twilio.accountSid, From: phone, Body: '1' };
  const post = async (fields: Record<string, string>, signature?: string): Promise<number> => {
    const headers = signature === undefined ? {} : { 'x-twilio-signature': signature };
    return (await fetch(webAddress + path, { method: 'POST', body: new URLSearchParams(fields), headers }))
      .status;
  };
  const signed = async (fields: Record<string, string>, origin = webAddress) =>
    post(fields, twilio.sign(origin + path, fields));
  expect([
    await post(form),
    await post({ ...form, Body: '2' }, twilio.sign(webAddress + path, form)),
    await signed(form, 'https://other.example.org'),
    await signed({ ...form, AccountSid: 'AC0' }),
    await signed({ AccountSid: twilio.accountSid }),
    await signed({ ...form, Body: 'x'.repeat(40_000) }),
  ]).toEqual([403, 403, 403, 403, 400, 413]);
  expect(events).toEqual([]);
  for (const origin of ['https://chat.example.org', 'https://chat.example.org:443', 'http://127.0.0.1'])
    expect(await signed(form, origin), origin).toBe(200);
});

it('is checked by doctor without paging anybody', async () => {
  const twilio = await MockTwilio.start();
  const url = 'https://chat.example.org';
  const doctor = async (changes = {}) =>
    codesOf(checkPaging, {
      config: { url, paging: pagingConfig({ twilio: { ...twilio.settings, ...changes } }).paging },
    });
  expect(await doctor()).toEqual(['PAGING_NO_CALLBACKS']);
  twilio.smsUrls = [`${url}/paging/twilio/sms#rc=5`];
  expect(await doctor()).toEqual([]);
  for (const changes of [{ auth_token: 'wrong' }, { from: phone }])
    expect(await doctor(changes)).toEqual(['PAGING_FAILING']);
  twilio.type = 'Trial';
  expect(await doctor()).toEqual(['PAGING_LIMITED']);
  expect(twilio.requests.filter(({ method }) => method !== 'GET')).toEqual([]);
});
