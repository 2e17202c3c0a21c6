import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { noGroupEntry } from '../../src/chat/membership/group-entries.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { incidentFigures } from '../../src/client/incidents/figures.js';
import { incidentTables } from '../../src/features/paging/incidents/tables.js';
import { noticeTables } from '../../src/features/paging/notices/tables.js';
import { incidentLimits } from '../../src/model/incidents/incident.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { firstPage, incidentCalls, startIncidents } from '../testkit/domain/incidents.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { any, isMyTurn, step } from '../testkit/domain/urgent-group.js';
import { FaultyStore, hangingAt } from '../testkit/store/faulty-store.js';
import { auditIncidents } from '../testkit/store/incident-audit.js';

const minute = 60_000;

/** Ann leads a public incident from the alert. Ben and Cat are in it. */
async function start(options: Parameters<typeof startIncidents>[0] = {}) {
  const world = await startIncidents(options);
  const { chat, clock, ann, alert } = world;
  const { id } = await world.declare(ann, { alert, usernames: ['ben', 'cat'] });
  const post = async (text: string, more = {}, from: Caller = ann) => {
    clock.now += 1_000;
    return world.say(from, id, text, more);
  };
  const update = async (text: string) => {
    const { seq } = await post(text);
    await world.change(ann, id, { updateSeq: seq });
    return seq;
  };
  const page = async (text: string, from = ann) => post(text, { content: any }, from);
  const pending = async (caller: Caller) =>
    (await chat.urgent.listPending(caller)).flatMap((one) => (one.conversationId === id ? one.text : []));
  const reminders = async (caller: Caller) =>
    (await chat.notices.list(caller)).find(({ kind }) => kind === 'update-overdue')?.count ?? 0;
  const pass = async (minutes: number) => {
    clock.now += minutes * minute;
    await chat.incidentJob.round();
  };
  const addBot = async () => {
    await chat.bots.create(ann, { conversationId: id, name: 'monitor' });
    const { token } = await chat.bots.createToken(ann, {
      conversationId: id,
      name: 'monitor',
      scope: 'write',
      label: '',
      urgentAlerts: true,
    });
    return chat.sessions.authenticate(token);
  };
  return { ...world, id, post, update, page, pending, reminders, pass, addBot };
}

/** One entry of each kind. */
async function startFilled() {
  const world = await start();
  const { chat, clock, ann, ben, cat, id, ops, alert } = world;
  await chat.urgent.acknowledge(cat, alert);
  await chat.urgent.acknowledge(ben, await world.page('Help @ben @cat'));
  await world.update('Rolling back');
  await chat.incidentChanges.mark(ben, id, (await world.post('Add a test')).seq, 'followUp');
  clock.now += 1_000;
  await world.change(ann, id, { status: 'monitoring', lead: 'BEN', announcementConversationId: ops });
  return world;
}

it('lists the timeline in order, with only what the reader may see', async () => {
  const { chat, ann, eve, id, ops, timeline } = await startFilled();
  const entries = await timeline(ann, id);
  const acknowledgeTime = expect.any(Number) as number;
  expect(entries).toMatchObject([
    { type: 'alert', by: 'ann', acknowledgedBy: 'cat', acknowledgeTime, message: { conversationId: ops } },
    { type: 'change', declared: true, severity: 'major', status: 'investigating', lead: 'ann' },
    { type: 'page', by: 'ann', responders: [{ username: 'ben', acknowledgeTime }, { username: 'cat' }] },
    { type: 'message', update: true, message: { text: 'Rolling back' } },
    { type: 'message', by: 'ben', update: false, followUp: true, inTimeline: false },
    { type: 'change', declared: false, status: 'monitoring', lead: 'ben' },
  ]);
  const [alert, ...rest] = await timeline(eve, id, 1);
  expect(rest).toEqual(entries.slice(1));
  expect(alert).toEqual({
    type: 'alert',
    time: entries[0]?.time,
    by: 'ann',
    acknowledgedBy: '',
    acknowledgeTime,
  });
  const shown = await Promise.all([ann, eve].map(async (one) => chat.incidents.get(one, id)));
  expect(shown.map((one) => one.announcementConversationId)).toEqual([ops, '']);
});

it('applies a repeated change once, and refuses bad ones whole', async () => {
  const { chat, ann, ben, eve, id, ops, change, timeline } = await start();
  const request = { status: 'resolved', clientRequestId: 'r' } as const;
  await change(ann, id, request);
  await change(ben, id, { status: 'identified' });
  expect(await change(ann, id, request)).toMatchObject({ status: 'identified' });
  const refusals = [
    { lead: 'dan' },
    { updateIntervalSeconds: 299 },
    { updateSeq: 99 },
    { announcementConversationId: `g${'a'.repeat(22)}` },
  ];
  expect(
    await Promise.all(refusals.map(async (one) => reasonOf(change(ann, id, { severity: 'minor', ...one })))),
  ).toEqual([
    ...['INCIDENT_LEAD_INVALID', 'INCIDENT_INTERVAL_INVALID', 'MESSAGE_NOT_FOUND', 'CONVERSATION_NOT_FOUND'],
  ]);
  expect([await reasonOf(change(eve, id, {})), await reasonOf(chat.incidents.get(ann, ops))]).toEqual([
    'CONVERSATION_NOT_FOUND',
    'INCIDENT_NOT_FOUND',
  ]);
  expect(await timeline(ann, id)).toHaveLength(4);
});

it('drops deleted messages from the timeline and the latest update', async () => {
  const { chat, ann, ben, eve, id, alert, update, page, timeline } = await start();
  const [first, second, paged] = [await update('first'), await update('second'), (await page('@ben')).seq];
  const latest = async () => (await chat.incidents.get(ben, id)).latestUpdate?.text;
  const before = await timeline(ben, id);
  expect(await latest()).toBe('second');
  await chat.messages.delete(ann, { conversationId: id, seqs: [second, paged], forEveryone: true });
  expect(await latest()).toBe('first');
  await chat.messages.delete(ann, { conversationId: id, seqs: [first], forEveryone: true });
  await chat.messages.delete(ben, { ...alert, seqs: [alert.seq], forEveryone: true });
  expect(await latest()).toBeUndefined();
  const time = before[0]?.time;
  for (const caller of [ben, eve])
    expect(await timeline(caller, id)).toEqual([
      { type: 'alert', time, by: 'ann', acknowledgedBy: '', deleted: true },
      before[1],
    ]);
});

it('keeps the time to acknowledge when the pages are deleted, also after an import', async () => {
  const { chat, store, clock, ann, ben, declare, say, timeline } = await startIncidents();
  const { id } = await declare(ann, { usernames: ['ben', 'cat'] });
  const page = async (text: string) => {
    clock.now += minute;
    return { conversationId: id, seq: (await say(ann, id, text, { content: any })).seq };
  };
  const remove = async ({ seq }: { seq: number }) => {
    await chat.incidentJob.round();
    await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  };
  const seconds = async (node = chat, caller = ann) =>
    incidentFigures(await node.incidents.get(caller, id), await timeline(ann, id), 0).secondsToAcknowledge;
  await remove(await page('@cat'));
  const answered = await page('@ben');
  expect(await seconds()).toBeUndefined();
  clock.now += minute;
  await chat.urgent.acknowledge(ben, answered);
  expect(await seconds()).toBe(120);
  await remove(answered);
  expect(await seconds()).toBe(120);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: imported } = await startChat({ store: copy, clock, isMyTurn });
  expect(await seconds(imported, await login(imported, 'ann'))).toBe(120);
});

it('has no latest update after it is resolved or reopened without one, also after an import', async () => {
  const { chat, store, clock, ann, id, change, post, update } = await start();
  await update('Still down');
  expect(await change(ann, id, { status: 'resolved' })).not.toHaveProperty('latestUpdate');
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: imported } = await startChat({ store: copy, clock, isMyTurn });
  expect(await imported.incidents.get(await login(imported, 'ann'), id)).not.toHaveProperty('latestUpdate');
  await update('All is well');
  expect(await change(ann, id, { status: 'identified' })).not.toHaveProperty('latestUpdate');
  const { seq } = await post('Fixed');
  expect(await change(ann, id, { status: 'resolved', updateSeq: seq })).toMatchObject({
    latestUpdate: { seq },
  });
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  expect(await chat.incidents.get(ann, id)).not.toHaveProperty('latestUpdate');
});

it('drops expired messages too', async () => {
  const { chat, store, clock, ann, id, timeline } = await startFilled();
  await chat.groups.update(ann, { conversationId: id, retentionDays: 1 });
  clock.now += 2 * 24 * 60 * minute;
  await startChat({ store, clock, retention: { first: 1, interval: 5 } });
  const types = async () => (await timeline(ann, id)).map(({ type }) => type);
  await expect.poll(types, { timeout: 10_000 }).toEqual(['alert', 'change', 'change']);
  expect(await chat.incidents.get(ann, id)).not.toHaveProperty('latestUpdate');
});

it("keeps pages out of the lists of alerts, but not a bot's alerts", async () => {
  const { chat, ann, ben, cat, id, change, page, pending, addBot, timeline } = await start();
  await page('disk full @ben', await addBot());
  // More than one batch of the history.
  for (let i = 0; i < 36; i += 1) await chat.urgent.cancel(ann, await page('old @ben', [ann, cat][i % 2]));
  await page('help @ben');
  const { items, statistics } = await chat.alertLists.history(ben, firstPage);
  const { alerts } = await chat.alertLists.unresolved(ben);
  for (const list of [items, alerts])
    expect(list.map(({ message }) => message.text)).toEqual(['disk full @ben', 'Checkout is down @cat']);
  expect([statistics?.count, await pending(ben)]).toEqual([2, ['disk full @ben', 'help @ben']]);
  expect((await timeline(ann, id, 5)).filter(({ type }) => type === 'page')).toHaveLength(37);
  await change(ann, id, { status: 'resolved' });
  expect(await pending(ben)).toEqual(['disk full @ben']);
});

it('ends ringing and snoozed pages if the node dies right after resolving, but not later ones', async () => {
  const { chat, store, ann, ben, id, addNode, page, pending, pass, listed } = await start();
  const snoozed = await page('snoozed @ben');
  await chat.urgent.snooze(ben, { ...snoozed, requestId: 'r' }, 600);
  await page('ringing @ben');
  const isChange = ({ writes }: { writes: readonly object[] }) =>
    writes.some((write) => 'key' in write && incidentTables.change.has(write.key as Uint8Array));
  const dying = await addNode(
    new FaultyStore(store, (_, commit) => (isChange(commit) ? 'killedAfter' : 'done')),
  );
  await expect(dying.change(ann, id, { status: 'resolved' })).rejects.toThrow();
  await page('later @ben');
  expect([await pending(ben), await listed(ann), await listed(ann, { unresolved: true })]).toEqual([
    ['ringing @ben', 'later @ben'],
    [id],
    [],
  ]);
  await pass(0);
  expect([await pending(ben), (await chat.urgent.get(ben, snoozed)).urgent.state]).toEqual([
    ['later @ben'],
    'cancelled',
  ]);
  expect([await listed(ann), await auditIncidents(store)]).toEqual([[id], []]);
});

it('stays listed if it is reopened while its resolution is carried out', async () => {
  const { chat, store, ann, id, addNode, listed } = await start();
  const isRetiring = ({ writes }: { writes: readonly object[] }) =>
    writes.some((write) => 'key' in write && incidentTables.past.has(write.key as Uint8Array));
  await (
    await addNode(new FaultyStore(store, (_, commit) => (isRetiring(commit) ? 'lost' : 'done')))
  ).change(ann, id, { status: 'resolved' });
  const slow = await addNode(hangingAt(store, incidentTables.change, async () => chat.incidentJob.round()));
  await slow.change(ann, id, { status: 'monitoring' });
  expect([await listed(ann, { unresolved: true }), await listed(ann), await auditIncidents(store)]).toEqual([
    [id],
    [id],
    [],
  ]);
});

it('tells the sender of a page that nobody answers (G16)', async () => {
  const { chat, clock, cat, id, page } = await start();
  const target = await page('help @ben', cat);
  for (let open = await chat.escalations.begin(target); open; open = await chat.escalations.begin(target))
    clock.now += step.afterSeconds * 1_000;
  expect(await chat.notices.list(cat)).toMatchObject([{ kind: 'page-unanswered', conversationId: id }]);
});

it('reminds the lead once for each interval without an update', async () => {
  const { ann, ben, id, change, update, pass, reminders } = await start();
  const counts = [];
  for (const minutes of [29, 1, 0, 29, 1]) counts.push(await pass(minutes).then(async () => reminders(ann)));
  expect([counts, await reminders(ben)]).toEqual([[0, 1, 1, 1, 2], 0]);
  await update('Found it');
  expect([await reminders(ann), await pass(29).then(async () => reminders(ann))]).toEqual([0, 0]);
  await change(ann, id, { updateIntervalSeconds: 0 });
  await pass(60);
  expect(await reminders(ann)).toBe(0);
});

it('moves the reminder at once when the lead changes or leaves, and withdraws it when the incident is resolved', async () => {
  const { chat, ann, ben, id, change, pass, reminders } = await start();
  const both = async () => [await reminders(ann), await reminders(ben)];
  await pass(30);
  await change(ann, id, { lead: 'ben' });
  expect(await both()).toEqual([0, 1]);
  await pass(1);
  expect(await both()).toEqual([0, 1]);
  await chat.groups.leave(ben, id);
  await pass(0);
  expect([await both(), (await chat.incidents.get(ann, id)).lead]).toEqual([[1, 0], '']);
  await change(ann, id, { status: 'resolved' });
  await pass(30);
  expect(await both()).toEqual([0, 0]);
});

it('reminds a new lead even if the first attempt fails', async () => {
  const { store, ann, ben, id, addNode, pass, reminders } = await start();
  await pass(30);
  const isTelling = ({ writes }: { writes: readonly object[] }) =>
    writes.some(
      (write) =>
        'key' in write &&
        noticeTables.notice.has(write.key as Uint8Array) &&
        noticeTables.notice.partsOf(write.key as Uint8Array)[0] === ben.accountId,
    );
  const failing = await addNode(new FaultyStore(store, (_, commit) => (isTelling(commit) ? 'lost' : 'done')));
  await failing.change(ann, id, { lead: 'ben' });
  expect(await reminders(ben)).toBe(0);
  await pass(0);
  expect([await reminders(ann), await reminders(ben)]).toEqual([0, 1]);
});

it('reminds the members if neither a lead nor an owner can sign in', async () => {
  const { store, ann, ben, cat, pass, reminders } = await start();
  await transact(store, (tx) =>
    tx.put(tables.suspension.at(ann.accountId), { provider: 'sso', cause: 'logout', createTime: 1 }),
  );
  await pass(30);
  expect([await reminders(ben), await reminders(cat)]).toEqual([1, 1]);
});

it('withdraws a reminder that an update has overtaken', async () => {
  const { store, clock, ann, addNode, update, reminders } = await start();
  const slow = await addNode(hangingAt(store, noticeTables.notice, async () => update('Found it')));
  clock.now += 30 * minute;
  await slow.chat.incidentJob.round();
  expect(await reminders(ann)).toBe(0);
});

it('refuses changes in an archived channel, and reminds nobody', async () => {
  const { chat, ann, id, alert, change, declare, pass, reminders } = await start();
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
  await pass(30);
  expect([await reasonOf(change(ann, id, { status: 'resolved' })), await reminders(ann)]).toEqual([
    'GROUP_ARCHIVED',
    0,
  ]);
  expect(await declare(ann, { alert })).toMatchObject({ existing: false });
});

it('lists an archived incident with the resolved ones until its channel is reopened', async () => {
  const { chat, clock, ann, id, alert, change, declare, listed } = await start();
  clock.now += 1_000;
  const later = await declare(ann);
  await change(ann, later.id, { status: 'resolved' });
  const lists = async () =>
    Promise.all([{}, { unresolved: true }, { unresolved: true, alert }].map(async (one) => listed(ann, one)));
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
  expect(await lists()).toEqual([[later.id, id], [], []]);
  expect(await chat.incidents.get(ann, id)).toMatchObject({ archived: true });
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, false);
  expect(await lists()).toEqual([[id, later.id], [id], [id]]);
});

it('refuses someone who is in too many channels by name, until they leave a resolved incident', async () => {
  const { chat, store, ann, ben, id, change, declare } = await start();
  await change(ann, id, { status: 'resolved' });
  const range = tables.groupEntry.range(ben.accountId);
  const member = await readRow(store, tables.member.at(id, 'ben'));
  if (!member) throw new Error('ben is no member');
  for (let count = await store.count(range); count < 2_000; count += 1) {
    const other = `g${`${count}`.padStart(22, 'a')}`;
    await transact(store, (tx) => tx.put(tables.member.at(other, 'ben'), member.record));
    await transact(store, (tx) =>
      tx.put(tables.groupEntry.at(ben.accountId, other), { ...noGroupEntry, joined: true }),
    );
  }
  const { id: conversationId } = await declare(ann);
  const add = async () => chat.groups.addMembers(ann, { conversationId, usernames: ['ben'] });
  for (const attempt of [add, async () => declare(ben), async () => declare(ann, { usernames: ['ben'] })])
    await expect(attempt()).rejects.toThrow(/^ben: A person can be in up to 2,000 channels/);
  await chat.groups.leave(ben, id);
  await add();
});

it('keeps an imported page a page when somebody resolves it', async () => {
  const { chat: before, store, clock, ben, id, page } = await start();
  const target = await page('help @ben');
  await before.urgent.acknowledge(ben, target);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat } = await startChat({ store: copy, clock, isMyTurn });
  const ann = await login(chat, 'ann');
  await chat.urgent.resolve(ann, target);
  expect((await chat.urgent.get(ann, target)).urgent.state).toBe('resolved');
  expect((await incidentCalls(chat).timeline(ann, id)).at(-1)).toMatchObject({ type: 'page' });
  expect((await chat.alertLists.history(ann, firstPage)).statistics?.count).toBe(1);
});

it('can be resolved, exported and imported at its limits', async () => {
  const { chat, store, ann, id, ops, change, post, send, timeline } = await start();
  const { seq } = await post('one more');
  for (let i = 1; i < incidentLimits.entries; i += 1)
    await change(ann, id, { severity: i % 2 ? 'minor' : 'major' });
  await transact(store, (tx) => {
    for (let i = 1; i < incidentLimits.alerts; i += 1)
      tx.put(incidentTables.attached.at(id, ops, 100 + i), { time: 1, by: 1, number: 2_000 + i });
  });
  const refusals = [
    change(ann, id, { status: 'monitoring' }),
    chat.incidentChanges.mark(ann, id, seq, 'timeline'),
    chat.incidentChanges.attach(ann, id, await send('again @cat')),
  ];
  expect(await Promise.all(refusals.map(reasonOf))).toEqual([
    'INCIDENT_ENTRIES_TOO_MANY',
    'INCIDENT_ENTRIES_TOO_MANY',
    'INCIDENT_ALERTS_TOO_MANY',
  ]);
  expect(await change(ann, id, { status: 'resolved', updateSeq: seq })).toMatchObject({
    status: 'resolved',
    latestUpdate: { seq },
  });
  expect(await timeline(ann, id, 200)).toHaveLength(incidentLimits.entries + incidentLimits.alerts + 2);
  const [copy, text] = [await openStore(), await exportText(store)];
  await importText(copy, text);
  const incidents = (all: string) => bodyOf(all).filter((line) => line.startsWith('{"type":"incident"'));
  expect([incidents(await exportText(copy)), await auditIncidents(copy)]).toEqual([[incidents(text)[0]], []]);
});

it.each(['investigating', 'resolved'] as const)(
  'leaves no rows of a deleted channel that was %s',
  async (status) => {
    const { chat, store, ann, ben, id, change, pass, reminders } = await startFilled();
    await pass(31);
    await change(ann, id, { status });
    await chat.groups.delete(ann, id);
    await pass(0);
    expect([
      await store.count(partitions.conversation.of(id)),
      await auditIncidents(store),
      await reminders(ben),
    ]).toEqual([1, [], 0]);
  },
);

it("keeps only the times of a deleted conversation's alerts, and no name of a deleted account", async () => {
  const { chat, store, ann, ben, dan, id, ops, timeline } = await startFilled();
  const direct = await chat.messages.send(dan, {
    target: { username: 'ben' },
    text: 'help',
    content: any,
    clientMessageId: 'd',
    knownSeq: undefined,
  });
  await chat.incidentChanges.attach(ben, id, direct);
  await chat.groups.delete(ann, ops);
  for (const caller of [ben, dan]) await chat.accounts.delete(caller, { password });
  await expect.poll(async () => store.count(incidentTables.link.range())).toBe(0);
  await expect.poll(async () => store.count(partitions.user.of(ben.accountId))).toBe(0);
  expect(await chat.incidents.get(ann, id)).toMatchObject({ lead: '', announcementConversationId: '' });
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await auditIncidents(copy)).toEqual([]);
  expect(await timeline(ann, id)).toMatchObject([
    { deleted: true },
    { declared: true },
    { responders: [{ username: 'cat' }] },
    { by: 'ann' },
    { by: '' },
    { deleted: true, by: '' },
    { lead: '' },
  ]);
});

it.each(['import', 'restore'])('is the same after %s', async (way) => {
  const world = await startFilled();
  const { store, clock, ann, id, alert } = world;
  await world.chat.urgent.cancel(ann, await world.page('disk full @ben', await world.addBot()));
  const resolved = await world.declare(ann, { visibility: 'private' });
  await world.change(ann, resolved.id, { status: 'resolved' });
  const [copy, text] = [await openStore(), await exportText(store)];
  await (way === 'import' ? importText(copy, text) : restoreText(copy, await backupText(store)));
  const { chat } = await startChat({ store: copy, clock, isMyTurn });
  const [before, after] = await Promise.all(
    [world.chat, chat].map(async (one) => {
      const [caller, { timeline, listed }] = [await login(one, 'ann'), incidentCalls(one)];
      const { items } = await one.incidentList.page(caller, firstPage);
      const { statistics } = await one.alertLists.history(caller, firstPage);
      return {
        items,
        statistics,
        entries: await timeline(caller, id),
        byAlert: await listed(caller, { alert }),
      };
    }),
  );
  expect([after, after?.items.length, after?.statistics?.count]).toEqual([before, 2, 2]);
  expect([bodyOf(await exportText(copy)), await auditIncidents(copy)]).toEqual([bodyOf(text), []]);
});

it('refuses an export whose incident has no declaration, or an entry twice', async () => {
  const lines = (await exportText((await startFilled()).store)).trim().split('\n').slice(0, -1);
  for (const [field, damage] of [
    ['changes', (all: unknown[]) => all.slice(1)],
    ['messages', (all: unknown[]) => [...all, ...all]],
  ] as const) {
    const parsed = lines.map((line) => JSON.parse(line) as Parameters<typeof sealed>[0][number]);
    const damaged = parsed.map((line) =>
      line.type === 'incident' ? { ...line, [field]: damage(line[field] as unknown[]) } : line,
    );
    await expect(importText(await openStore(), sealed(damaged))).rejects.toThrow(/line \d+/i);
  }
});

it("has a person's own part in their account file", async () => {
  const { chat, ben, id } = await startFilled();
  const { text } = await chat.accountFiles.own(ben, '');
  const line = text.split('\n').find((one) => one.includes('"type":"incident"')) ?? '';
  expect(JSON.parse(line)).toEqual({
    type: 'incident',
    conversation_id: id,
    lead: true,
    changes: [],
    marked: [expect.any(Number)],
    alerts: [],
  });
});
