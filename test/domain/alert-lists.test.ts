import { expect, it } from 'vitest';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { alertLimits } from '../../src/model/content/alert-limits.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { allPages } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { any, expectRefusal, hour, startUrgent } from '../testkit/domain/urgent-group.js';

const firstPage = { pageSize: 50, pageToken: '' };

it("lists unresolved alerts, and drops a person's acknowledged message after a day", async () => {
  const { chat, clock, cat, dan, join, id, send } = await startUrgent();
  await send('@cat ringing');
  await chat.urgent.acknowledge(cat, await send('@cat taken'));
  await chat.urgent.resolve(cat, await send('@cat over'));
  await chat.urgent.snooze(cat, { ...(await send('@cat snoozed')), requestId: 'r' }, 7 * 86_400);
  const listed = async () =>
    (await chat.alertLists.unresolved(dan)).alerts.map(({ message, holder, waitingFor }) =>
      [message.text, holder, ...waitingFor].join(),
    );
  expect((await listed()).sort()).toEqual(['@cat ringing,,cat', '@cat snoozed,cat', '@cat taken,cat']);
  clock.now += 24 * hour;
  expect(await listed()).toEqual(['@cat ringing,,cat', '@cat snoozed,cat']);
  const eve = await join('eve');
  expect((await chat.alertLists.unresolved(eve)).alerts).toEqual([]);
  await expectRefusal(
    chat.alertLists.history(eve, { ...firstPage, conversationId: id }),
    'CONVERSATION_NOT_FOUND',
  );
});

it('pages through the history of several channels, with medians, and only through readable messages', async () => {
  const { chat, clock, ann, cat, dan, id, send } = await startUrgent();
  const other = await chat.groups.create(
    ann,
    groupOf({ handle: 'net', usernames: ['cat'], history: 'sinceJoining' }),
  );
  const start = clock.now;
  for (const seconds of [10, 20, 90]) {
    const sent = await send(`@cat ${seconds}`);
    await new ThreadCalls(chat, ann, other.id).send(`@cat other ${seconds}`, { content: any });
    clock.now += seconds * 1_000;
    await chat.urgent.acknowledge(cat, sent);
    clock.now += 5_000;
    if (seconds < 90) await chat.urgent.resolve(cat, sent);
  }
  const all = await allPages(async (pageToken) => chat.alertLists.history(cat, { pageSize: 1, pageToken }));
  expect(all.map(({ message }) => message.text.slice(-2))).toEqual(['90', '90', '20', '20', '10', '10']);
  expect((await chat.alertLists.history(cat, firstPage)).statistics).toEqual({
    count: 6,
    acknowledgedCount: 3,
    resolvedCount: 2,
    truncated: false,
    medianSecondsToAcknowledge: 20,
    medianSecondsToResolve: 20,
  });
  const period = { conversationId: id, since: start + 1_000, until: start + 16_000 };
  expect((await chat.alertLists.history(cat, { ...firstPage, ...period })).items).toMatchObject([
    { holder: 'cat', secondsToAcknowledge: 20, secondsToResolve: 25, actions: [] },
  ]);
  await chat.groups.addMembers(ann, { conversationId: other.id, usernames: ['dan'], allHistory: false });
  expect((await chat.alertLists.history(dan, firstPage)).statistics?.count).toBe(3);
  expect((await chat.alertLists.unresolved(dan, other.id)).alerts).toEqual([]);
});

it('reads a bounded number of rows of a long history', async () => {
  const { chat, store, cat, id } = await startUrgent();
  for (let from = 1; from <= 3 * alertLimits.maxCounted; from += 500)
    await transact(store, (tx) => {
      for (let seq = from; seq < from + 500; seq += 1)
        tx.put(tables.alertHistory.at(id, seq, 100 + seq), { acknowledgeTime: seq + 3_000, resolveTime: 0 });
    });
  const read = store.read.bind(store);
  let rows = 0;
  store.read = async (...request) => {
    const snapshot = await read(...request);
    rows += snapshot.results.flat().length;
    return snapshot;
  };
  const { statistics } = await chat.alertLists.history(cat, firstPage);
  expect(statistics).toMatchObject({
    count: alertLimits.maxCounted,
    truncated: true,
    medianSecondsToAcknowledge: 3,
  });
  expect(rows).toBeLessThan(alertLimits.maxCounted + 1_500);
});
