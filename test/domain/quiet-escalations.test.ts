import { expect, it } from 'vitest';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startIncidents } from '../testkit/domain/incidents.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { each, expectRefusal, hour, step } from '../testkit/domain/urgent-group.js';

/** Everybody has a phone, and has paused notifications. Ann owns the channel, and Olga the workspace. */
async function world(options?: Parameters<typeof startPaging>[0]) {
  const all = await startPaging(options);
  const { chat, clock, people, outside } = all;
  const names = ['ann', 'cat', 'dan', 'olga'] as const;
  for (const name of names) {
    await all.addPhone(name);
    await chat.quiet.update(people[name], { until: clock.now + 100 * hour });
  }
  /** Whose phone has rung, which must be the people whose app may ring. */
  const rung = async (seconds = 0) => {
    await all.settle(seconds);
    const inApp: string[] = [];
    for (const name of names)
      if ((await chat.reachability.pending(people[name])).some(({ mayRing }) => mayRing)) inApp.push(name);
    expect(new Set(outside.notified.splice(0))).toEqual(new Set(inApp.map((name) => `push ${name}`)));
    return inApp.join();
  };
  return { ...all, rung };
}

it.each([
  ['by name', { people: ['dan'] }],
  ['through a team', { people: [], teams: ['backup'] }],
])('rings a person whom a step names %s, but nobody who is only mentioned', async (_, names) => {
  const { chat, ben, send, setPolicy, rung } = await world();
  await chat.teams.create(operator, { name: 'backup', usernames: ['dan'] });
  await setPolicy({ steps: [{ ...step, ...names }] });
  const sent = await send('@cat @dan fire');
  expect(await rung()).toBe('dan');
  const { recipients } = await chat.reachability.details(ben, sent);
  expect(Object.fromEntries(recipients.map(({ username, reach }) => [username, reach]))).toEqual({
    cat: 'quietHours',
    dan: 'push',
  });
});

it('rings the backup step, also in a muted channel with its own quiet hours', async () => {
  const { chat, cat, dan, id, send, setPolicy, rung } = await world();
  await chat.quiet.update(cat, { end: true });
  const hours = [{ days: [1, 2, 3, 4, 5, 6, 7], start: 0, end: 0 }];
  await chat.quiet.update(dan, { timeZone: 'UTC', conversations: [{ conversationId: id, hours }] });
  await chat.conversations.setNotifications(dan, { conversationId: id, notifications: { level: 'none' } });
  await setPolicy({ steps: [step] });
  await send('@cat fire');
  expect(await rung()).toBe('cat');
  expect(await rung(60)).toBe('cat,dan');
});

it('rings only the owner as the last resort for a message to the whole channel', async () => {
  const { send, rung } = await world();
  await send('@all fire');
  expect(await rung()).toBe('ann');
});

it('skips people who have opted out, and tells the owners who have not', async () => {
  const { chat, ann, dan, id, outside, send, setPolicy, rung } = await world();
  for (const person of [ann, dan]) await chat.quiet.update(person, { escalations: false });
  const steps = [{ ...step, afterSeconds: 0 }];
  await setPolicy({ steps });
  await send('fire');
  expect(await rung()).toBe('');
  await chat.outbox.round();
  await expect.poll(() => outside.notices).toEqual(['page-unreached olga']);

  const preview = async () => (await chat.policyPreviews.get(ann, id, steps)).steps;
  expect(await preview()).toMatchObject([{ optedOut: ['dan'], quiet: ['dan'] }]);
  await chat.quiet.update(dan, { end: true });
  expect(await preview()).toMatchObject([{ optedOut: ['dan'], quiet: [] }]);
  await chat.quiet.update(dan, { escalations: true });
  expect(await preview()).toMatchObject([{ optedOut: [] }]);
});

it('rings the target of a hand-over, and again after their snooze', async () => {
  const { chat, cat, dan, send, rung } = await world();
  await chat.quiet.update(cat, { end: true });
  const { conversationId, seq } = await send('@cat fire');
  expect(await rung()).toBe('cat');
  await chat.urgent.handOver(cat, { conversationId, seq, requestId: 'a' }, 'dan');
  expect(await rung()).toBe('dan');
  await chat.urgent.snooze(dan, { conversationId, seq, requestId: 'b' }, 60);
  expect(await rung()).toBe('');
  await expect.poll(async () => rung(60)).toBe('dan');
});

it('rings a responder whom somebody pages for an incident', async () => {
  const { chat, clock, ann, dan, declare, say } = await startIncidents();
  const { id } = await declare(ann);
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['dan'], allHistory: true });
  await chat.quiet.update(dan, { until: clock.now + hour });
  await say(ann, id, 'Please join', { content: { ...each, to: ['dan'] } });
  expect(await chat.reachability.pending(dan)).toMatchObject([{ mayRing: true }]);
});

it('needs schema 9 to opt out, but not to ring', async () => {
  const { chat, dan, send, setPolicy, rung } = await world({ schema: 8 });
  await expectRefusal(chat.quiet.update(dan, { escalations: false }), 'UPGRADE_UNFINISHED');
  await chat.quiet.update(dan, { escalations: true });
  await setPolicy({ steps: [{ ...step, afterSeconds: 0 }] });
  await send('fire');
  expect(await rung()).toBe('dan');
});

it('exports the opt-out, which needs version 9', async () => {
  const { chat, store, dan } = await world();
  const version = async () =>
    (JSON.parse((await exportText(store)).split('\n')[0] ?? '') as { version: number }).version;
  expect(await exportText(store)).not.toContain('"escalations":');
  await chat.quiet.update(dan, { escalations: false });
  expect(await version()).toBe(9);
  expect((await chat.accountFiles.own(dan, '')).text).toContain('"escalations":false');
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain('"escalations":false');
});
