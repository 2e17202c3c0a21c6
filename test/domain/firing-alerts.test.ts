import { expect, it } from 'vitest';
import { alertTables } from '../../src/features/paging/alerts/tables.js';
import { stormLimits } from '../../src/model/bots.js';
import { hour, minute } from '../testkit/domain/bots.js';
import { startIntegrationWorld } from '../testkit/domain/integrations.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';

const day = 24 * hour;

/** Alertmanager's own format, with times in minutes after 2020. */
function alert(start: number, end?: number) {
  const time = (minutes: number) => new Date(Date.UTC(2020, 0) + minutes * minute).toISOString();
  const status = end === undefined ? 'firing' : 'resolved';
  const times = { startsAt: time(start), endsAt: end === undefined ? '0001-01-01T00:00:00Z' : time(end) };
  return {
    status,
    groupKey: 'k',
    alerts: [{ status, fingerprint: 'db1', annotations: { summary: 'db1 is down' }, ...times }],
  };
}

it.each([
  ['comes back with its old start', [alert(0), alert(0, 5), alert(0)], ['resolved', 'open']],
  [
    'comes back, and its first recovery is repeated',
    [alert(0), alert(0, 5), alert(0), alert(0, 5)],
    ['resolved', 'open'],
  ],
  ['comes back and recovers', [alert(0), alert(0, 5), alert(0), alert(0, 9)], ['resolved', 'resolved']],
  ['has flapped between two notifications', [alert(0), alert(7, 9)], ['resolved']],
  ['gets the recovery of an outage that it never saw', [alert(7), alert(0, 5)], ['open']],
  [
    'has had a clock that was far ahead',
    [alert(9e7), alert(9e7, 9e7 + 1), alert(0), alert(0, 5)],
    ['resolved', 'resolved'],
  ],
  ['gets an earlier outage late', [alert(7), alert(0), alert(0, 5)], ['resolved', 'open']],
  ['gets an earlier trigger late, and recovers', [alert(7), alert(0), alert(7, 9)], ['resolved', 'resolved']],
])('an alert that %s', async (_, payloads, expected) => {
  const { post, states } = await startIntegrationWorld();
  for (const payload of payloads) await post(payload);
  expect(await states()).toEqual(expected);
});

it("begins with the alert's summary", async () => {
  const { post, texts } = await startIntegrationWorld();
  await post(alert(0));
  expect((await texts())[0]).toMatch(/^🔴 \*db1 is down\*\n\[FIRING:1\]\n/u);
});

it.each(['cancel', 'acknowledge'] as const)(
  'an alert stays listed after "%s" until it recovers, however long it is silent',
  async (action) => {
    const { chat, ann, send, pass, listed, lastPage, states } = await startIntegrationWorld();
    await send('trigger', 'db1');
    await chat.urgent[action](ann, await lastPage());
    await pass(30 * day);
    expect(await listed()).toMatchObject([{ actions: expect.arrayContaining(['resolve']) as unknown }]);
    await send('resolve', 'db1');
    expect([await listed(), await states()]).toEqual([[], ['resolved']]);
  },
);

it('a person can resolve a stopped alert, which is then forgotten', async () => {
  const { chat, store, caller, ann, ben, send, pass, listed, lastPage } = await startIntegrationWorld();
  await send('trigger', 'db1');
  await chat.urgent.cancel(ann, await lastPage());
  await chat.urgent.resolve(ben, await lastPage());
  expect(await listed()).toEqual([]);
  await pass(9 * day);
  expect(await store.count(alertTables.post.range(caller.accountId))).toBe(0);
});

it('a stopped storm stays listed until its last alert recovers', async () => {
  const { chat, ann, send, pass, listed, lastPage } = await startIntegrationWorld();
  for (let i = 0; i < stormLimits.ownPages.most; i += 1)
    for (const action of ['trigger', 'resolve']) await send(action, `early${i}`);
  for (const key of ['a', 'b']) await send('trigger', key);
  await pass(9 * day);
  await chat.stormJob.advance();
  await chat.urgent.cancel(ann, await lastPage());
  for (const time of [0, 30 * day]) {
    await pass(time);
    await chat.stormJob.advance();
  }
  await send('resolve', 'a');
  expect(await listed()).toMatchObject([
    { message: { text: expect.stringContaining('Alert storm') as string } },
  ]);
  await send('resolve', 'b');
  expect(await listed()).toEqual([]);
});

it('an alert whose node dies pages without another request, or was never stored', async () => {
  const outcomes = new Set<string>();
  for (let commits = 0, hasDied = true; hasDied; commits += 1) {
    const { store, clock, caller, pass, states } = await startIntegrationWorld();
    const dying = await startChat({ store: dyingAfter(store, commits), clock, isMyTurn: () => false });
    hasDied = await dying.chat.webhooks.post(caller, { payload: alert(0) }).then(
      () => false,
      () => true,
    );
    const before = await states();
    await pass(minute);
    outcomes.add(
      `${await store.count(alertTables.post.range(caller.accountId))} ${before.join()}→${(await states()).join()}`,
    );
  }
  expect([...outcomes].filter((one) => one !== '0 →')).toEqual(['1 →open', '1 open→open']);
});

it('the history marks an acknowledged page that a newer one has replaced', async () => {
  const { chat, ann, post, lastPage } = await startIntegrationWorld();
  for (const start of [0, 7]) {
    await post(alert(start));
    await chat.urgent.acknowledge(ann, await lastPage());
  }
  const { items } = await chat.alertLists.history(ann, { pageSize: 10, pageToken: '' });
  expect(items.map(({ replaced }) => replaced)).toEqual([undefined, true]);
});
