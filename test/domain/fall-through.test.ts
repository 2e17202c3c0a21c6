import { expect, it, onTestFinished, vi } from 'vitest';
import { noticeTables } from '../../src/features/paging/notices/tables.js';
import { tables } from '../../src/chat/tables/tables.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { any, each, expectRefusal, hour, isMyTurn, step } from '../testkit/domain/urgent-group.js';
import { auditChanges } from '../testkit/store/change-audit.js';
import { markRewound } from '../testkit/store/mark-rewound.js';

const emptyStep = { ...step, people: [], teams: ['empty'] };

async function world(options?: Parameters<typeof startPaging>[0]) {
  const all = await startPaging(options);
  await all.chat.teams.create(operator, { name: 'empty', usernames: [] });
  return all;
}

it('goes on at once after an empty or failing step, and later steps keep their distance', async () => {
  const { chat, clock, ben, outside, send, setPolicy, addPhone, addBot, settle, timeline } = await world();
  await addPhone('cat', 'fails');
  await addPhone('dan');
  outside.behaviors.set('hook', 'fails');
  const hookStep = { ...step, afterSeconds: 120, people: [], hookId: (await addBot()).hookId };
  await setPolicy({
    steps: [emptyStep, hookStep, { ...step, afterSeconds: 300 }, { ...step, afterSeconds: 900 }],
  });
  const sent = await send('@cat fire');
  await expect.poll(async () => timeline(sent)).toContain('step 3: dan push accepted');
  expect((await timeline(sent)).filter((line) => !line.includes('cat'))).toEqual([
    'send: reachedNobody',
    'step 1: stepBegun',
    'step 1: noRecipients',
    'step 2: stepBegun',
    'step 2: gateway hook failed',
    'step 2: reachedNobody',
    'step 3: stepBegun',
    'step 3: dan push accepted',
  ]);
  expect((await chat.urgent.get(ben, sent)).nextStepTime).toBe(clock.now + 600_000);
  outside.behaviors.clear();
  await chat.outbox.round();
  clock.now += 1_000;
  await settle();
  expect(outside.notified.filter((one) => one.includes('dan'))).toEqual(['push dan']);
});

it('does not wait for a service that hangs', async () => {
  const { clock, outside, send, setPolicy, addPhone } = await world();
  await addPhone('cat', 'hangs');
  await addPhone('dan');
  await setPolicy({ steps: [step] });
  await send('@cat fire');
  await expect.poll(() => outside.hanging).toBe(1);
  clock.now += 10_000;
  await expect.poll(() => outside.notified).toEqual(['push dan']);
});

it.each([
  ['a retry has reached somebody', 'push cat'],
  ['ten seconds have passed', 'push dan'],
])('without file descriptors, waits until %s (G19)', async (_, expected) => {
  const isOutOfDescriptors = vi.fn(() => true);
  const { clock, outside, send, setPolicy, addPhone, timeline } = await world({
    context: { isOutOfDescriptors },
  });
  await addPhone('cat', 'fails');
  await addPhone('dan');
  await setPolicy({ steps: [step] });
  const sent = await send('@cat fire');
  await expect.poll(() => isOutOfDescriptors).toHaveBeenCalled();
  if (expected === 'push cat') outside.behaviors.clear();
  clock.now += expected === 'push cat' ? 1_000 : 10_000;
  await expect.poll(async () => (await timeline(sent)).join()).toContain('push accepted');
  expect(outside.notified).toEqual([expected]);
  expect((await timeline(sent)).includes('step 1: stepBegun')).toBe(expected === 'push dan');
});

it("pages the channel's owners by every method, and they can acknowledge", async () => {
  const { chat, store, ann, ben, outside, send, addPhone, addAddress, settle, told, summary } = await world();
  await addPhone('ann');
  await addAddress('ann');
  await addAddress('cat');
  const sent = await send('@cat fire', { content: each });
  await settle();
  expect(outside.notified.sort()).toEqual(['email ann', 'push ann']);
  expect(await told('page-unreached')).toBe('');
  expect(await summary(sent)).not.toHaveProperty('reachedNobody');
  expect((await chat.urgent.get(ben, sent)).recipients[1]).toMatchObject({
    username: 'ann',
    step: 0,
    asOwner: true,
  });
  expect(await chat.urgent.listPending(ann)).toHaveLength(1);
  await chat.urgent.acknowledge(ann, sent);
  await importText(await openStore(), await exportText(store));
});

it('tells the owners and the sender, and takes "reached nobody" back once somebody is reached', async () => {
  const { chat, clock, ann, cat, dan, send, addPhone, settle, told, timeline, summary } = await world({
    hasMail: false,
  });
  await chat.quiet.update(dan, { until: clock.now + hour });
  const sent = await send('@cat @dan fire');
  await settle();
  await settle(120);
  expect(await timeline(sent)).toEqual([
    'send: dan push quietHours x2',
    'send: cat push noDevice x2',
    'send: reachedNobody',
    'owners: ownersPaged',
    'owners: ann push noDevice x2',
    'owners: ann email noMailServer',
    'owners: reachedNobody',
    'owners: ownersTold',
  ]);
  expect(await told('page-unreached')).toBe('ann,ben,olga');
  expect(await summary(sent)).toMatchObject({ reachedNobody: true });
  expect(await timeline(sent, ann)).toEqual(await timeline(sent));
  expect((await timeline(sent, cat)).filter((line) => / (push|email) /.test(line))).toEqual([
    'send: cat push noDevice x2',
  ]);
  await addPhone('cat');
  await settle(120);
  expect(await summary(sent)).not.toHaveProperty('reachedNobody');
});

it('does not say "reached nobody" if only the last step did', async () => {
  const { send, setPolicy, addPhone, settle, told } = await world();
  await addPhone('cat');
  await setPolicy({ steps: [emptyStep] });
  await send('@cat fire');
  await settle();
  await settle(60);
  expect([await told('page-stalled'), await told('page-unreached')]).toEqual(['ann,ben,olga', '']);
});

it('tells of the expiry of outdated messages after a restore, in one notice', async () => {
  const { chat, store, clock, ann, send, timeline } = await world({ leads: () => false });
  const [first, second] = [await send('@cat fire'), await send('@cat smoke')];
  await markRewound(store, clock.now, clock.now + 2 * hour);
  for (const one of [first, second, first]) expect(await chat.escalations.begin(one)).toBeUndefined();
  expect(await chat.notices.list(ann)).toMatchObject([{ kind: 'page-unanswered', count: 2 }]);
  expect(await timeline(first)).toEqual(['owners: expiryTold']);
});

it('reveals no withheld delivery through the pages of a timeline', async () => {
  const { chat, ben, cat, dan, send, openApp, settle } = await world();
  await chat.blocks.block(dan, 'ben');
  openApp('dan');
  const sent = await send('@cat @dan @ann fire');
  await settle();
  for (const reader of [cat, ben]) {
    const { entries } = await chat.urgent.timeline(reader, sent, { pageSize: 200, pageToken: '' });
    const pages: unknown[] = [];
    for (let pageToken = ''; pages.length === 0 || pageToken !== '';) {
      const page = await chat.urgent.timeline(reader, sent, { pageSize: 1, pageToken });
      pages.push(page.entries);
      pageToken = page.nextPageToken;
    }
    expect(pages).toEqual(entries.map((one) => [one]));
  }
});

it('tells only the sender of a direct message, and no operator', async () => {
  const { chat, store, cat, send, settle, expire, told, timeline } = await world();
  const sent = await send('fire', { target: { username: 'cat' } });
  await settle();
  await expire(sent);
  expect([await told('page-unreached'), await told('page-unanswered')]).toEqual(['ben', 'ben']);
  expect(await store.count(noticeTables.outcome.range())).toBe(0);
  expect(await timeline(sent)).toEqual(expect.arrayContaining(['owners: senderTold', 'owners: expiryTold']));
  expect((await chat.urgent.acknowledge(cat, sent)).content).not.toHaveProperty('reachedNobody');
});

it('an open app counts while it stays open, unless its user hides their presence', async () => {
  const { chat, dan, send, openApp, settle, timeline } = await world();
  await chat.live.setPrivacy(dan, { hidePresence: true });
  openApp('cat');
  openApp('dan');
  const [toCat, toDan] = [await send('@cat fire'), await send('@dan fire')];
  await settle();
  expect(await timeline(toCat)).toEqual(['send: cat app accepted', 'send: cat push noDevice']);
  expect((await timeline(toDan)).slice(0, 2)).toEqual(['send: dan push noDevice', 'send: reachedNobody']);
  await settle(120);
  expect(await timeline(toCat)).toContain('owners: ownersPaged');
});

it.each([
  { place: 'channel', hasPhone: true },
  { place: 'channel', hasPhone: false },
  { place: 'direct', hasPhone: true },
])('a blocker looks like somebody who has not answered: %o', async ({ place, hasPhone }) => {
  const seen = async (blocks: boolean) => {
    const { chat, ben, cat, outside, send, setPolicy, settle, told, ...more } = await world();
    if (hasPhone) await more.addPhone('cat');
    await more.addAddress('cat');
    await setPolicy({
      steps: [
        { ...step, people: ['cat'], email: true },
        { ...step, afterSeconds: 600 },
      ],
    });
    const target = place === 'direct' ? { target: { username: 'cat' } } : {};
    await send('hello', { ...target, content: undefined });
    if (blocks) await chat.blocks.block(cat, 'ben');
    const sent = await send('@cat fire', target);
    await settle();
    await settle(60);
    const { urgent, nextStepTime } = await chat.reachability.details(ben, sent);
    const view = {
      urgent,
      nextStepTime,
      timeline: await more.timeline(sent),
      told: await told('page-unreached'),
    };
    expect(outside.notified.length > 0).toBe(!blocks);
    await more.expire(sent);
    expect(await told('page-unanswered')).toBe(place === 'direct' ? 'ben' : 'ann,ben,olga');
    return view;
  };
  const [blocked, ignored] = await Promise.all([seen(true), seen(false)]);
  expect(blocked).toEqual(ignored);
});

it('a message to an empty team or an empty channel is stored, and goes to the owners', async () => {
  const { chat, ann, ben, cat, dan, id, outside, send, addPhone, settle, told } = await world();
  await addPhone('ann');
  await send('@empty fire');
  await send('fire', { content: { ...any, to: ['empty'] } });
  await expectRefusal(send('fire', { content: { ...any, to: ['empty', 'typo'] } }), 'URGENT_NO_RECIPIENTS');
  await settle();
  expect(outside.notified).toEqual(['push ann', 'push ann']);
  for (const one of [ben, cat, dan]) await chat.groups.leave(one, id);
  await send('fire', {}, ann);
  await settle();
  expect(await told('page-unreached')).toBe('ann,olga');
});

it('an alert goes to the owners where all members would be too many', async () => {
  const { outside, send, addBot, addPhone, settle } = await world();
  const { maxRecipients } = urgentLimits;
  onTestFinished(() => void Object.assign(urgentLimits, { maxRecipients }));
  urgentLimits.maxRecipients = 2;
  for (const name of ['ann', 'cat'] as const) await addPhone(name);
  await send('fire', {}, (await addBot()).bot);
  await settle();
  expect(outside.notified).toEqual(['push ann']);
});

it('a backup has the timeline, and what is left to do', async () => {
  const { store, folder } = await storeInFolder();
  const { chat, join, clock } = await startChat({ store, isMyTurn });
  const [ann] = [await join('ann'), await join('ben')];
  const request = { text: 'fire', content: any, clientMessageId: 'a', knownSeq: undefined };
  const sent = await chat.messages.send(ann, { ...request, target: { username: 'ben' } });
  await chat.escalations.judge(sent, { attempt: 1, reach: 'none', outcome: 'reachedNobody' });
  const copy = await openStore();
  await restoreText(copy, await backupOf(folder));
  const restored = (await startChat({ store: copy, clock, isMyTurn })).chat;
  const { entries } = await restored.urgent.timeline(ann, sent, { pageSize: 0, pageToken: '' });
  expect(entries).toMatchObject([{ event: 'reachedNobody' }]);
  expect(await restored.escalations.list()).toMatchObject([
    { begun: [{ kind: 'first' }, { kind: 'notice' }] },
  ]);
});

it('begins no step without its people when a verdict overtakes a repeat', async () => {
  const { chat, store, clock, ann, dan, id, send, setPolicy, ...more } = await world({ leads: () => false });
  await setPolicy({ steps: [{ ...step, afterSeconds: 600, people: ['ann'] }] });
  const sent = await send('@cat @dan fire', { content: each });
  await chat.groups.leave(dan, id);
  clock.now += 120_000;
  const read = store.read.bind(store);
  store.read = async (...request) => {
    store.read = read;
    const snapshot = await read(...request);
    await chat.escalations.judge(sent, { attempt: 1, reach: 'none', outcome: 'reachedNobody' });
    return snapshot;
  };
  await chat.escalations.begin(sent);
  await chat.escalations.begin(sent);
  expect(await more.notified(sent)).toBe('ann,cat');
  expect((await chat.urgent.get(ann, sent)).urgent).toMatchObject({ addressedCount: 1 });
});

it('works in a full store, and its rows go with the message', async () => {
  let leads = false;
  const { chat, store, ben, id, send, settle, told, timeline } = await world({ leads: () => leads });
  const sent = await send('@cat fire');
  const commit = store.commit.bind(store);
  store.commit = (one) =>
    one.reserve ? commit(one) : Promise.reject(new StoreError('OUT_OF_SPACE', 'full'));
  leads = true;
  await settle();
  expect(await told('page-unreached')).toBe('ann,ben,olga');
  expect(await timeline(sent)).toContain('send: cat push noDevice');
  await chat.messages.delete(ben, { conversationId: id, seqs: [sent.seq], forEveryone: true });
  const late = { attempt: 9, stage: 'repeat', step: 0, time: 1, recipient: 1 } as const;
  await chat.escalations.record(sent, [{ ...late, method: 'push', result: 'accepted' }]);
  expect(await store.count(tables.timelineEntry.range(id, sent.seq))).toBe(0);
  expect(await auditChanges(store)).toEqual([]);
});

it('folds the repeats to many people into one row each, and lists them in pages', async () => {
  const { chat, store, clock, ben, id, send } = await world({ leads: () => false });
  const sent = await send('fire');
  const numbers = Array.from({ length: urgentLimits.maxRecipients + 1 }, (_, i) => i + 1);
  for (const attempt of [1, 2, 2, 3]) {
    const common = { attempt, stage: 'repeat', step: 0, time: clock.now + attempt } as const;
    await chat.escalations.record(
      sent,
      numbers.map((recipient) => ({ ...common, recipient, method: 'push', result: 'accepted' })),
    );
  }
  expect(await store.count(tables.timelineEntry.range(id, sent.seq))).toBe(numbers.length);
  const counts: number[] = [];
  let pageToken = '';
  do {
    const page = await chat.urgent.timeline(ben, sent, { pageSize: 1_000, pageToken });
    expect(page.entries.length).toBeLessThanOrEqual(200);
    counts.push(...page.entries.map((one) => (one.type === 'delivery' ? one.count : 0)));
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
  expect(counts).toEqual(numbers.map(() => 3));
});
