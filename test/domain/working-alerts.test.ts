import { expect, it } from 'vitest';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { recordRewind } from '../../src/data/store-io/record-rewind.js';
import { urgentLimits, type UrgentTarget } from '../../src/model/content/urgent.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { each, expectRefusal, hour, startUrgent, step } from '../testkit/domain/urgent-group.js';
import { auditChanges } from '../testkit/store/change-audit.js';

const once = (target: UrgentTarget, requestId = 'r') => ({ ...target, requestId });

/** No node runs the job. `pass` does its work. */
async function world() {
  const all = await startUrgent();
  const { chat, store, clock, ann } = all;
  const pass = async (seconds: number) => {
    clock.now += seconds * 1_000;
    for (const one of await chat.reopenings.list()) await chat.reopenings.wake(one);
    for (const one of await chat.escalations.list()) await chat.escalations.begin(one);
  };
  const actions = async (target: UrgentTarget) => {
    const { entries } = await chat.urgent.timeline(ann, target, { pageSize: 200, pageToken: '' });
    return entries.flatMap((one) =>
      one.type === 'action' ? [one.by ?? [], one.event, one.people].flat().join(' ') : [],
    );
  };
  const putOnCall = async ({ accountId }: { readonly accountId: string }) =>
    transact(store, (tx) => {
      const layers = [[[accountId], '2020-01-06T00:00', 24, []]] as const;
      const record = { name: 'primary', timeZone: 'UTC', layers, ownerIds: [], version: 1, lastOverride: 0 };
      tx.put(tables.schedule.at('primary'), record);
    });
  return { ...all, pass, actions, putOnCall };
}

it('keeps who acknowledged and who resolved, also through an export', async () => {
  const { chat, store, clock, cat, dan, id, send, summary, actions } = await world();
  const sent = await send('@cat fire');
  const time = clock.now;
  await chat.urgent.acknowledge(cat, sent);
  clock.now += 1_000;
  for (const one of [dan, cat]) await chat.urgent.resolve(one, sent);
  const first = { acknowledgedBy: 'cat', acknowledgeTime: time };
  expect(await summary(sent)).toMatchObject({
    state: 'resolved',
    endedBy: 'dan',
    endTime: clock.now,
    ...first,
  });
  expect(await actions(sent)).toEqual(['dan resolved']);
  await expectRefusal(chat.urgent.snooze(cat, once(sent), 60), 'URGENT_ENDED');
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain('"acknowledged_by"');
  expect(await copy.count(tables.alertHistory.range(id))).toBe(1);
});

it('a snooze outlives the sweep and its leader, and then rings the one who snoozed', async () => {
  let leads = true;
  const { chat, store, clock, cat, outside, send, addPhone, settle, startNode } = await startPaging({
    leads: () => leads,
  });
  for (const name of ['cat', 'dan'] as const) await addPhone(name);
  const sent = await send('@cat @dan fire');
  await settle();
  await chat.urgent.snooze(cat, once(sent), 4 * 86_400);
  expect(await chat.urgent.listPending(cat)).toEqual([]);
  leads = false;
  for (let i = 0; i < 2; i += 1) {
    await chat.escalations.dropIdlePointers();
    clock.now += 48 * hour;
  }
  outside.notified.length = 0;
  await startNode(() => true);
  await expect.poll(() => outside.notified).toEqual(['push cat']);
  const [message = expect.fail()] = await chat.urgent.listPending(cat);
  expect(
    await chat.acknowledgeTokens.redeem(await chat.acknowledgeTokens.issue(cat.accountId, message)),
  ).toBe(true);
  expect(await auditChanges(store)).toEqual([]);
});

it("the running job ends a snooze, and calls the step's gateway again", async () => {
  const { chat, cat, outside, send, setPolicy, addBot, settle, timeline } = await startPaging();
  await setPolicy({
    steps: [{ ...step, afterSeconds: 0, people: ['cat'], hookId: (await addBot()).hookId }],
  });
  const sent = await send('fire');
  await settle();
  await chat.urgent.snooze(cat, once(sent), 60);
  await settle(60);
  await expect.poll(() => outside.notified).toEqual(['hook cat', 'hook cat']);
  expect(await timeline(sent)).toEqual(expect.arrayContaining(['cat snoozed', 'pagedAgain']));
});

it('a retry changes nothing, even after later changes', async () => {
  const { chat, cat, dan, send, setPolicy, pass, notified, summary } = await world();
  await setPolicy({ steps: [step, { ...step, afterSeconds: 600, people: ['ann'] }] });
  const sent = await send('@cat fire');
  const requests = [
    async () => chat.urgent.snooze(cat, once(sent, 'a'), 60),
    async () => chat.urgent.handOver(cat, once(sent, 'b'), 'dan'),
    async () => chat.urgent.escalate(dan, once(sent, 'c')),
  ];
  for (const request of requests) await request();
  await pass(0);
  const before = await summary(sent);
  for (const request of requests) await request();
  await pass(0);
  expect([await summary(sent), await notified(sent), before.stepsBegun]).toEqual([before, 'dan', 1]);
});

it('escalates after an acknowledgment, then to the owners, and then refuses', async () => {
  const { chat, cat, send, setPolicy, pass, notified, actions } = await world();
  await setPolicy({ steps: [{ ...step, afterSeconds: 900 }] });
  const sent = await send('@cat fire');
  await chat.urgent.acknowledge(cat, sent);
  for (const expected of ['dan', 'ann,dan']) {
    expect((await chat.urgent.get(cat, sent)).actions).toContain('escalate');
    await chat.urgent.escalate(cat, once(sent, expected));
    await pass(0);
    expect(await notified(sent)).toBe(expected);
  }
  expect((await chat.urgent.get(cat, sent)).actions).toEqual([
    'acknowledge',
    'resolve',
    'snooze',
    'handOver',
  ]);
  await expectRefusal(chat.urgent.escalate(cat, once(sent)), 'URGENT_NO_STEP_LEFT');
  expect(await actions(sent)).toEqual(['cat escalated', 'cat escalated']);
});

it('a hand-over rings only its target, and reaches the owners if nobody answers', async () => {
  const { chat, store, cat, send, pass, notified, actions, putOnCall } = await world();
  await putOnCall(cat);
  const sent = await send('@primary fire');
  for (const name of ['nobody', 'cat', 'ben', 'primary', '\0'])
    await expectRefusal(chat.urgent.handOver(cat, once(sent), name), 'URGENT_HAND_OVER_NOBODY');
  const [before] = await chat.escalations.list();
  await chat.urgent.handOver(cat, once(sent), 'Dan');
  expect((await chat.escalations.list())[0]?.begun[0]?.number).toBeGreaterThan(
    before?.begun[0]?.number ?? Infinity,
  );
  await pass(299);
  expect(await notified(sent)).toBe('dan');
  await pass(1);
  expect(await notified(sent)).toBe('ann,dan');
  expect(await actions(sent)).toEqual(['cat handedOver dan']);
  await importText(await openStore(), await exportText(store));
});

it('a hand-over to somebody who has no device goes on at once', async () => {
  const { chat, cat, outside, send, setPolicy, addPhone, settle } = await startPaging();
  for (const name of ['ann', 'cat'] as const) await addPhone(name);
  await setPolicy({
    steps: [
      { ...step, afterSeconds: 0, people: ['cat'] },
      { ...step, afterSeconds: 900, people: ['ann'] },
    ],
  });
  const sent = await send('fire');
  await settle();
  await chat.urgent.handOver(cat, once(sent), 'dan');
  await expect.poll(() => outside.notified).toEqual(['push cat', 'push ann']);
});

it('pages again while unresolved, a bounded number of times, and tells the owners at the end', async () => {
  const { chat, store, ann, cat, send, setPolicy, pass, notified, summary } = await world();
  await expectRefusal(setPolicy({ pageAgainSeconds: 59 }), 'ESCALATION_PAGE_AGAIN_INVALID');
  await setPolicy({ pageAgainSeconds: 600 });
  // An older client doesn't know the setting.
  expect(await setPolicy({ repeatSeconds: 60 })).toMatchObject({ pageAgainSeconds: 600 });
  await importText(await openStore(), await exportText(store));
  const sent = await send('@cat @dan fire');
  for (let i = 0; i < urgentLimits.maxPagesAgain; i += 1) {
    await chat.urgent.acknowledge(cat, sent);
    await pass(599);
    expect([await notified(sent), await chat.notices.list(ann)]).toEqual([undefined, []]);
    await pass(1);
    expect(await notified(sent)).toBe('cat');
  }
  expect(await chat.notices.list(ann)).toMatchObject([{ kind: 'page-unresolved' }]);
  await chat.urgent.acknowledge(cat, sent);
  expect(await summary(sent)).not.toHaveProperty('reopenTime');
  expect((await setPolicy({ pageAgainSeconds: 0 })).pageAgainSeconds).toBeUndefined();
});

it('adds whoever comes on call, while it rings and when it opens again', async () => {
  const { chat, ann, cat, dan, send, pass, notified, actions, putOnCall } = await world();
  await putOnCall(cat);
  const sent = await send('fire', { content: { type: 'urgent', mode: 'any', to: ['primary'] } });
  await putOnCall(dan);
  await pass(120);
  expect([await notified(sent), await actions(sent)]).toEqual(['cat,dan', ['shiftBegun dan']]);
  await chat.urgent.snooze(cat, once(sent), 60);
  await putOnCall(ann);
  await pass(60);
  expect(await notified(sent)).toBe('ann,cat');
});

it('follows the schedules of steps that have begun, but not ordinary teams', async () => {
  const { chat, ann, cat, dan, send, setPolicy, pass, notified, putOnCall } = await world();
  await chat.teams.create(operator, { name: 'crew', usernames: ['cat'] });
  await putOnCall(dan);
  await setPolicy({ steps: [{ ...step, afterSeconds: 200, people: [], teams: ['primary'] }] });
  const sent = await send('@crew fire');
  await pass(120);
  expect(await notified(sent)).toBe('cat');
  await pass(80);
  await putOnCall(ann);
  await pass(120);
  expect(await notified(sent)).toBe('ann,cat,dan');
  await chat.urgent.acknowledge(cat, sent);
});

it("the sender's snooze acknowledges nothing, can end early, and leaves a taken alert alone", async () => {
  const { chat, clock, ben, cat, send, pass, notified, summary } = await world();
  const sent = await send('@cat @dan fire');
  await expectRefusal(chat.urgent.snoozeAtSource(cat, sent, clock.now + hour), 'URGENT_NOT_YOURS');
  await chat.urgent.snoozeAtSource(ben, sent, clock.now + hour);
  await chat.urgent.snoozeAtSource(ben, sent, clock.now);
  await pass(0);
  expect(await notified(sent)).toBe('cat,dan');
  expect(await summary(sent)).not.toHaveProperty('acknowledgeTime');
  await chat.urgent.acknowledge(cat, sent);
  await chat.urgent.snoozeAtSource(ben, sent, clock.now + hour);
  expect(await summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'cat' });
});

it('a full channel refuses no reopening', async () => {
  const { chat, ann, cat, dan, send, pass, notified, clock } = await world();
  const sent = await send('@cat fire');
  await chat.urgent.snooze(cat, once(sent), 86_400);
  for (let i = 0; i < urgentLimits.maxOpen; i += 1) {
    clock.now += 120_000;
    await send('@ben more', {}, i % 2 ? ann : dan);
  }
  await pass(86_400);
  expect(await notified(sent)).toBe('cat');
});

it.each(['resolve', 'cancel', 'delete'] as const)('does not page again after: %s', async (end) => {
  const { chat, store, ben, cat, id, send, pass, notified } = await world();
  const sent = await send('@cat fire');
  await chat.urgent.snooze(cat, once(sent), 60);
  if (end === 'delete')
    await chat.messages.delete(ben, { conversationId: id, seqs: [sent.seq], forEveryone: true });
  else await chat.urgent[end](ben, sent);
  await pass(60);
  expect([await notified(sent), await chat.reopenings.list()]).toEqual([undefined, []]);
  expect(await store.count(tables.unresolved.range(id))).toBe(0);
  expect(await store.count(tables.alertHistory.range(id))).toBe(end === 'delete' ? 0 : 1);
  expect(await auditChanges(store)).toEqual([]);
});

it('after a restore, a snooze that is long overdue ends with a notice, and a later one pages', async () => {
  const { chat, store, clock, ann, cat, send, pass, summary } = await world();
  const [old, later] = [await send('@cat fire'), await send('@cat smoke')];
  await chat.urgent.snooze(cat, once(old), 60);
  await chat.urgent.snooze(cat, once(later), 3 * 3_600);
  await recordRewind(store, {
    keptUntil: clock.now,
    now: clock.now + 2 * hour,
    wait: () => Promise.resolve(),
  });
  await pass(3 * 3_600);
  expect([(await summary(old)).state, (await summary(later)).state]).toEqual(['expired', 'open']);
  expect(await chat.notices.list(ann)).toMatchObject([{ kind: 'page-unresolved' }]);
});

it('refuses bad requests', async () => {
  const { chat, cat, dan, send } = await world();
  const [sent, forAll] = [await send('@cat fire'), await send('@cat fire', { content: each })];
  for (const seconds of [0, 59, 7 * 86_400 + 1])
    await expectRefusal(chat.urgent.snooze(cat, once(sent), seconds), 'URGENT_SNOOZE_INVALID');
  await expectRefusal(chat.urgent.snooze(cat, once(sent, ''), 60), 'URGENT_REQUEST_ID_INVALID');
  await expectRefusal(chat.urgent.snooze(cat, once(forAll), 60), 'URGENT_NEEDS_EVERYONE');
  await expectRefusal(chat.urgent.resolve(dan, forAll), 'URGENT_NOT_ADDRESSED');
  for (let i = 0; i < urgentLimits.maxActions; i += 1)
    await chat.urgent.snooze(cat, once(sent, String(i)), 60);
  await expectRefusal(chat.urgent.snooze(cat, once(sent), 60), 'URGENT_ACTIONS_TOO_MANY');
});

it('an acknowledgment of an earlier opening leaves the new one ringing', async () => {
  const { chat, cat, dan, send, pass, notified, summary } = await world();
  const sent = await send('@cat fire');
  const token = await chat.acknowledgeTokens.issue(cat.accountId, sent);
  await chat.urgent.acknowledge(cat, sent, 0);
  const handed = await chat.urgent.handOver(cat, once(sent), 'dan');
  await expectRefusal(chat.urgent.acknowledge(cat, sent, 0), 'URGENT_REOPENED');
  expect([await chat.acknowledgeTokens.redeem(token), await notified(sent)]).toEqual([false, 'dan']);
  const { openTime } = await summary(sent);
  await chat.urgent.snooze(dan, once(sent), 60);
  await pass(60);
  await expectRefusal(chat.urgent.acknowledge(dan, sent, openTime), 'URGENT_REOPENED');
  expect(await chat.acknowledgeTokens.redeem(await chat.acknowledgeTokens.issue(dan.accountId, handed))).toBe(
    false,
  );
  await chat.urgent.acknowledge(dan, sent, (await summary(sent)).openTime);
  // Nothing rings now, so a late one is only recorded.
  expect(await chat.acknowledgeTokens.redeem(token)).toBe(true);
  expect(await summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'dan' });
});

it('the running job pages at a handoff and for an override, without waiting for a repeat', async () => {
  const { store, clock, ann, cat, dan, outside, send, setPolicy, addPhone, settle } = await startPaging();
  for (const name of ['ann', 'cat', 'dan'] as const) await addPhone(name);
  await setPolicy({ repeatSeconds: 3_600 });
  // The second turn starts within ten minutes.
  const start = new Date(clock.now - 50 * 60_000).toISOString().slice(0, 16);
  const layers = [[[cat.accountId, dan.accountId], start, 1, []]] as const;
  const schedule = { name: 'primary', timeZone: 'UTC', layers, ownerIds: [], version: 1, lastOverride: 0 };
  await transact(store, (tx) => tx.put(tables.schedule.at('primary'), schedule));
  await send('@primary fire');
  await settle();
  expect(outside.notified).toEqual(['push cat']);
  clock.now += 600_000;
  await expect.poll(() => outside.notified).toContain('push dan');
  await settle();
  const override = { number: 1, accountId: ann.accountId, start: clock.now, end: clock.now + hour };
  await transact(store, (tx) => {
    tx.put(tables.schedule.at('primary'), { ...schedule, lastOverride: 1 });
    tx.put(tables.override.at('primary', override.end, 1), override);
  });
  await expect.poll(() => outside.notified).toContain('push ann');
});
