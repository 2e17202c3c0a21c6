import { expect, it } from 'vitest';
import { Pushover } from '../../src/adapters/phones/pushover.js';
import { checkPaging } from '../../src/operations/doctor/checks/paging.js';
import { MockPushover } from '../testkit/external/pushover.js';
import { codesOf } from '../testkit/server/doctor-context.js';
import { goodToken, never, pagingConfig, pagingNode } from '../testkit/server/paging-node.js';

async function start(settings: object = {}) {
  const pushover = await MockPushover.start();
  return {
    pushover,
    user: pushover.addUser(),
    ...(await pagingNode({ pushover: pushover.settings, ...settings })),
  };
}

it('repeats a page until it is acknowledged or canceled', async () => {
  const { pushover, user, paging, sent, events } = await start();
  const first = await sent('pushover', user, { title: 'x'.repeat(999), text: '💥'.repeat(9_999) });
  expect(await paging.state('pushover', first, never)).toEqual({ status: 'pending' });
  expect([await pushover.acknowledge(), events]).toEqual([200, [['acknowledged', 'pushover']]]);
  const second = await sent('pushover', user, {
    purpose: 'test',
    link: `https://a.example/${'x'.repeat(600)}`,
  });
  pushover.trouble = { status: 500 };
  expect(await paging.cancel('pushover', second, never)).toBe(false);
  pushover.trouble = undefined;
  expect(await paging.cancel('pushover', second, never)).toBe(true);
  await sent('pushover', user, { purpose: 'code' });
  expect(pushover.messages.map(({ state }) => state)).toEqual(['acknowledged', 'canceled', 'sent']);
});

it('believes a callback only with a genuine token and an acknowledged receipt', async () => {
  const { pushover, user, sent, events, webAddress } = await start();
  const receipt = await sent('pushover', user);
  const post = async (token: string, given: string): Promise<number> => {
    const body = new URLSearchParams({ receipt: given, acknowledged: '1' });
    return (await fetch(`${webAddress}/paging/pushover/${token}`, { method: 'POST', body })).status;
  };
  expect([await post('forged', receipt), await post(goodToken, 'short')]).toEqual([410, 400]);
  expect(pushover.requests).toHaveLength(1);
  expect([await post(goodToken, receipt), await post(goodToken, 'a'.repeat(30))]).toEqual([403, 403]);
  pushover.trouble = { status: 502 };
  expect([await pushover.acknowledge(), events]).toEqual([503, []]);
});

it('can be asked instead of calling back', async () => {
  const { pushover, user, paging, sent } = await start({ callbacks: false });
  const receipt = await sent('pushover', user);
  expect([paging.callsBack('pushover'), await pushover.acknowledge()]).toEqual([false, undefined]);
  expect(await paging.state('pushover', receipt, never)).toEqual({ status: 'acknowledged' });
});

it('tells whose fault a failure is', async () => {
  const { pushover, user, send } = await start();
  for (const purpose of ['page', 'code'] as const)
    for (const key of ['unknown', pushover.addUser(0)])
      expect(await send('pushover', key, { purpose })).toMatchObject({ status: 'bad-address' });
  const wrong = await pagingNode({ pushover: { ...pushover.settings, token: 'wrong' } });
  expect(await wrong.send('pushover', user, { purpose: 'code' })).toMatchObject({ status: 'misconfigured' });
  pushover.trouble = { status: 503, headers: { 'retry-after': '7' } };
  expect(await send('pushover', user)).toMatchObject({ status: 'temporary', retryAfter: 7_000 });
  pushover.trouble = undefined;
  pushover.remaining = 0;
  expect(await send('pushover', user)).toMatchObject({ status: 'misconfigured' });
});

it("reads the month's quota", async () => {
  const { pushover, paging } = await start();
  pushover.remaining = 7;
  expect(await paging.quota('pushover', never)).toEqual({ left: 7, most: 10_000 });
});

it('waits 5 seconds after a failure of Pushover', async () => {
  const { pushover, user, send } = await start();
  pushover.trouble = { status: 500 };
  expect(await send('pushover', user)).toMatchObject({ status: 'temporary', retryAfter: 5_000 });
});

it.each(['token', 'quota'])("doesn't get its address blocked while the %s is refused", async (fault) => {
  const mock = await MockPushover.start();
  const clock = { now: 0 };
  const pushover = new Pushover(mock.settings, () => clock.now);
  const page = { kind: 'pushover', address: mock.addUser(), title: 'a', text: 'b', language: 'en' } as const;
  const send = async (purpose: 'page' | 'test' = 'page') =>
    (await pushover.send({ ...page, purpose }, [], never)).status;
  const setRefusing = (isOn: boolean) => {
    if (fault === 'quota') mock.remaining = isOn ? 0 : 100;
    else mock.trouble = isOn ? { status: 400, json: { status: 0, token: 'invalid' } } : undefined;
  };
  setRefusing(true);
  const results = await Promise.all(Array.from({ length: 50 }, async () => send()));
  expect([new Set(results), mock.requests.length]).toEqual([new Set(['misconfigured']), 2]);
  // Without messages left, a page must still stop ringing.
  await pushover.cancelRepeats('tag', never);
  expect(mock.requests).toHaveLength(fault === 'quota' ? 3 : 2);
  setRefusing(false);
  clock.now += 30_000;
  expect(await send()).toBe('accepted');
  setRefusing(true);
  expect(await send()).toBe('misconfigured');
  setRefusing(false);
  expect([await send('test'), await send()]).toEqual(['accepted', 'accepted']);
});

it('is checked by doctor without paging anybody', async () => {
  const pushover = await MockPushover.start();
  const doctor = async (token = pushover.token, callbacks = false) =>
    codesOf(checkPaging, {
      config: { paging: pagingConfig({ pushover: { url: pushover.url, token }, callbacks }).paging },
    });
  expect([await doctor(), await doctor('wrong')]).toEqual([[], ['PAGING_FAILING']]);
  pushover.remaining = 3;
  expect(await doctor(pushover.token, true)).toEqual(['PAGING_LIMITED', 'PAGING_NO_CALLBACKS']);
  expect(pushover.messages).toEqual([]);
});
