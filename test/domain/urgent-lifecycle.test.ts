import { expect, it } from 'vitest';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { recordRewind } from '../../src/data/store-io/record-rewind.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import { maxNameLength } from '../../src/model/limits.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { each, expectRefusal, hour, startUrgent, step } from '../testkit/domain/urgent-group.js';
import { auditChanges } from '../testkit/store/change-audit.js';

it('records the losers of a race once, and keeps who ended the message', async () => {
  const { chat, store, clock, ann, ben, cat, dan, send } = await startUrgent();
  const sent = await send('fire');
  const time = clock.now;
  await Promise.all([ann, cat, cat].map((one) => chat.urgent.acknowledge(one, sent)));
  const before = await chat.urgent.get(ben, sent);
  expect(before.urgent).toMatchObject({ state: 'acknowledged', acknowledgedCount: 2 });
  clock.now += 1_000;
  for (const one of [ann, cat, dan, dan]) await chat.urgent.acknowledge(one, sent);
  const { urgent, recipients } = await chat.urgent.get(ben, sent);
  expect(urgent).toEqual({ ...before.urgent, acknowledgedCount: 3, version: before.urgent.version + 1 });
  expect(recipients.map((one) => one.acknowledgeTime)).toEqual([time, time, clock.now]);
  expect(await auditChanges(store)).toEqual([]);
});

it("repeats a message as often as its group's policy says", async () => {
  const { chat, clock, send, setPolicy } = await startUrgent();
  await setPolicy({ repeatSeconds: 45 });
  const sent = await send('@cat fire');
  const sendTime = clock.now;
  const dueAt = async (second: number) => {
    clock.now = sendTime + second * 1_000;
    return (((await chat.escalations.begin(sent))?.dueTime ?? NaN) - sendTime) / 1_000;
  };
  expect([await dueAt(44), await dueAt(45), await dueAt(90)]).toEqual([45, 90, 135]);
});

it('records a recipient after the expiry', async () => {
  const { chat, clock, cat, dan, send, summary } = await startUrgent();
  const sent = await send('@cat fire', { content: each });
  for (let i = 0; i <= urgentLimits.maxRepeats; i += 1) {
    clock.now += hour;
    await chat.escalations.begin(sent);
  }
  await chat.urgent.acknowledge(cat, sent);
  await expectRefusal(chat.urgent.acknowledge(dan, sent), 'URGENT_NOT_ADDRESSED');
  expect(await summary(sent)).toMatchObject({ state: 'expired', acknowledgedCount: 1 });
});

it.each([
  { age: hour / 2, pause: 0, goesOn: true },
  { age: hour + 1, pause: 0, goesOn: false },
  { age: 1_000, pause: 2 * hour, goesOn: false },
])('only a recent backup resumes an escalation: %o', async ({ age, pause, goesOn }) => {
  const { chat, store, clock, cat, send, notified, summary } = await startUrgent();
  const sent = await send('@cat fire');
  await recordRewind(store, { keptUntil: clock.now, now: clock.now + age, wait: () => Promise.resolve() });
  clock.now += age + pause;
  expect(await notified(sent)).toBe(goesOn ? 'cat' : undefined);
  expect(await chat.urgent.listPending(cat)).toHaveLength(Number(goesOn));
  await chat.escalations.finish(sent, 1);
  await chat.escalations.begin(sent);
  expect((await summary(sent)).state).toBe(goesOn ? 'open' : 'expired');
  expect(await notified(await send('@cat smoke'))).toBe('cat');
});

it('a legal hold keeps the acknowledgements of a deleted message, for administrators only', async () => {
  const { chat, store, ben, cat, id, send } = await startUrgent();
  const sent = await send('fire', { content: each });
  await chat.urgent.acknowledge(cat, sent);
  await chat.holds.begin(operator, { username: 'ben' });
  await chat.messages.delete(ben, { conversationId: id, seqs: [sent.seq], forEveryone: true });
  expect(await chat.escalations.list()).toEqual([]);
  await expectRefusal(chat.urgent.get(cat, sent), 'MESSAGE_DELETED');
  const line = '"type":"acknowledgement"';
  expect((await chat.accountFiles.own(cat, '')).text).not.toContain(line);
  expect((await chat.accountFiles.ofOther(operator, { username: 'cat', pageToken: '' })).text).toContain(
    line,
  );
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain(line);
  await chat.holds.end(operator, { username: 'ben' });
  expect(await store.count(tables.acknowledgement.range(id, sent.seq))).toBe(0);
  expect(await auditChanges(store)).toEqual([]);
});

it('empty and deleted teams stop no later step, and do not wake the whole group', async () => {
  const { chat, clock, send, setPolicy, notified } = await startUrgent();
  await chat.teams.create(operator, { name: 'empty', usernames: [] });
  await chat.teams.create(operator, { name: 'gone', usernames: ['ann'] });
  const early = ['empty', 'gone'].map((team, i) => ({ ...step, afterSeconds: i, people: [], teams: [team] }));
  await setPolicy({ steps: [...early, step] });
  const sent = await send('@cat fire');
  await chat.teams.delete(operator, 'gone');
  clock.now += 60_000;
  for (const expected of ['cat', 'cat', 'cat,dan']) {
    await chat.escalations.begin(sent);
    expect(await notified(sent)).toBe(expected);
  }
  expect(await notified(await send('fire'))).toBe('dan');
});

it('the largest escalation fits its row, and has room for its last step', async () => {
  const { chat, store, clock, id, send, setPolicy, notified } = await startUrgent();
  const { maxSteps, maxNames, maxTotalRecipients } = urgentLimits;
  await setPolicy({
    steps: Array.from({ length: maxSteps }, (_, i) => ({
      ...step,
      afterSeconds: i,
      people: [i < maxSteps - 1 ? 'ann' : 'dan'],
    })),
  });
  const sent = await send('@cat fire');
  const key = tables.escalation.key(id, sent.seq);
  const row = (await readRow(store, tables.escalation.at(id, sent.seq)))?.record ?? expect.unreachable();
  const teams = Array.from({ length: maxNames - 1 }, (_, i) => String(i).padStart(maxNameLength, 't'));
  const value = tables.escalation.encode({
    ...row,
    steps: row.steps.map((one) => ({ ...one, teams })),
    stepsBegun: maxSteps - 2,
    added: Array.from({ length: maxTotalRecipients - maxNames - 1 }, (_, i) => 100_000 + i),
  });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  clock.now += 60_000;
  await chat.escalations.begin(sent);
  await chat.escalations.begin(sent);
  expect(await notified(sent)).toBe('cat,dan');
});

it('repeats make no commit of a send fail, and leave the message as it is', async () => {
  const { chat, store, clock, send, summary } = await startUrgent();
  const open = [await send('fire'), await send('smoke')];
  const commit = store.commit.bind(store);
  let conflicts = 0;
  store.commit = async (one) => {
    const result = await commit(one);
    conflicts += Number(!result.ok);
    return result;
  };
  for (let i = 0; i < 5; i += 1) {
    clock.now += 120_000;
    await Promise.all([
      ...open.map((one) => chat.escalations.begin(one)),
      send('plain', { content: undefined }),
    ]);
  }
  expect(conflicts).toBe(0);
  expect(await chat.escalations.list()).toMatchObject(open.map(() => ({ begun: [{ number: 6 }] })));
  for (const one of open) expect(await summary(one)).toEqual(one.content);
});

it('keeps a pointer if a message is sent while it is being dropped', async () => {
  const { chat, store, clock, cat, send } = await startUrgent();
  await chat.urgent.acknowledge(cat, await send('fire'));
  await chat.escalations.dropIdlePointers();
  clock.now += hour;
  const commit = store.commit.bind(store);
  store.commit = async (one) => {
    if (one.writes[0]?.type === 'delete') {
      store.commit = commit;
      await send('smoke');
    }
    return commit(one);
  };
  await chat.escalations.dropIdlePointers();
  expect(await chat.escalations.list()).toHaveLength(1);
});
