import { expect, it } from 'vitest';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { incidentTables } from '../../src/features/paging/incidents/tables.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { createEncrypted, setUpEncryption } from '../testkit/domain/encryption.js';
import { firstPage, startIncidents } from '../testkit/domain/incidents.js';
import { Subscriber, allPages, login } from '../testkit/domain/test-chat.js';
import { FaultyStore, hangingAt } from '../testkit/store/faulty-store.js';
import { auditIncidents } from '../testkit/store/incident-audit.js';

it('creates a public channel with a free handle, once for each request', async () => {
  const { chat, ann, eve, declare, listed } = await startIncidents();
  const first = await declare(ann, { title: ' Café down! ', clientRequestId: 'r' });
  expect(first).toMatchObject({
    title: 'Café down!',
    handle: 'inc-cafe-down',
    visibility: 'public',
    lead: 'ann',
    severity: 'major',
    existing: false,
  });
  expect(await declare(ann, { clientRequestId: 'r' })).toEqual(first);
  expect(await chat.incidents.get(eve, first.id)).toMatchObject({ joined: false });
  const handles = [];
  for (const title of [...Array.from({ length: 6 }, () => 'Café down'), '障害', 'x'.repeat(100)])
    handles.push((await declare(ann, { title })).handle);
  expect([handles[0], new Set(handles).size, (await listed(eve)).length]).toEqual(['inc-cafe-down-2', 8, 9]);
});

it('refuses a bad declaration without leaving anything', async () => {
  const { store, ann, eve, ops, alert, declare, say } = await startIncidents();
  const plain = await say(ann, ops, 'hello');
  const refusals = [
    declare(ann, { title: ' ', alert }),
    declare(ann, { usernames: ['nobody'], alert }),
    declare(ann, { clientRequestId: '' }),
    declare(ann, { alert: plain }),
    declare(eve, { alert }),
    declare(ann, { visibility: 'encrypted', conversationId: ops }),
    declare(ann, { conversationId: ops }),
  ];
  expect(await Promise.all(refusals.map(reasonOf))).toEqual([
    ...['TITLE_MISSING', 'ACCOUNT_NOT_FOUND', 'INCIDENT_INVALID', 'NOT_URGENT', 'CONVERSATION_NOT_FOUND'],
    ...['INCIDENT_CHANNEL_INVALID', 'INCIDENT_CHANNEL_INVALID'],
  ]);
  expect(await auditIncidents(store)).toEqual([]);
});

it('gives one incident to people who declare at once through different nodes', async () => {
  const { ann, ben, cat, alert, addNode, listed } = await startIncidents();
  const people = await Promise.all(
    [ann, ben, cat].map(async (caller) => ({ caller, node: await addNode() })),
  );
  const all = await Promise.all(people.map(async ({ caller, node }) => node.declare(caller, { alert })));
  expect(all.filter(({ existing }) => !existing)).toHaveLength(1);
  expect(all.map(({ id, joined }) => [[id], joined])).toEqual(Array(3).fill([await listed(ann), true]));
});

it.each(['public', 'encrypted'] as const)(
  'overtakes a %s declaration that hangs, which then joins',
  async (visibility) => {
    const { chat, store, clock, ann, ben, alert, addNode, declare, listed } = await startIncidents();
    await setUpEncryption(chat, ann);
    const conversationId = visibility === 'encrypted' ? await createEncrypted(chat, ann, []) : '';
    const slow = await addNode(
      hangingAt(store, incidentTables.incident, async () => {
        clock.now += 5_000;
        await declare(ben, { alert });
      }),
    );
    const late = await slow.declare(ann, { alert, visibility, conversationId });
    expect(late).toMatchObject({ existing: true, lead: 'ben', joined: true });
    expect(await listed(ann)).toEqual([late.id]);
    clock.now += 120_000;
    await chat.incidentJob.round();
    expect(await auditIncidents(store)).toEqual([]);
    expect((await readRows(store, tables.handle.range())).map(({ parts }) => parts[0])).toEqual([
      late.handle,
      'ops',
    ]);
  },
);

it.each([0, 1, 2, 3, 4, 5])(
  'leaves one incident and one channel if the node dies after commit %i',
  async (last) => {
    const { chat, store, clock, ann, ben, alert, addNode, declare, listed } = await startIncidents();
    let left = Infinity;
    const dying = await addNode(new FaultyStore(store, () => ((left -= 1) < 0 ? 'killedAfter' : 'done')));
    left = last;
    const request = { alert, usernames: ['ben'], clientRequestId: 'r' };
    await expect(dying.declare(ann, request)).rejects.toThrow();
    clock.now += 5_000;
    const { id } = await declare(ben, { alert });
    expect([(await declare(ann, request)).id, await listed(ann)]).toEqual([id, [id]]);
    const channels = await allPages(async (pageToken) =>
      chat.conversations.list(ann, { ...firstPage, pageToken, kinds: ['group'] }),
    );
    expect(channels).toHaveLength(2);
    clock.now += 120_000;
    await chat.incidentJob.round();
    expect(await auditIncidents(store)).toEqual([]);
  },
);

it('declares anew once the incident is resolved, or the alert is detached', async () => {
  const { chat, ann, alert, declare, change, listed } = await startIncidents();
  const first = await declare(ann, { alert });
  await change(ann, first.id, { status: 'resolved' });
  const second = await declare(ann, { alert });
  await chat.incidentChanges.attach(ann, second.id, alert, true);
  const third = await declare(ann, { alert });
  expect(await listed(ann, { alert })).toEqual([third.id, first.id]);
});

it('lets only its creator turn an encrypted channel into an incident', async () => {
  const { chat, ann, ben, alert, declare } = await startIncidents();
  for (const caller of [ann, ben]) await setUpEncryption(chat, caller);
  const request = {
    alert,
    visibility: 'encrypted',
    conversationId: await createEncrypted(chat, ann, ['ben']),
  } as const;
  expect(await reasonOf(declare(ben, request))).toBe('INCIDENT_CHANNEL_INVALID');
  const first = await declare(ann, request);
  expect(first).toMatchObject({ id: request.conversationId, title: 'Breach', visibility: 'encrypted' });
  expect([await declare(ann, request), await declare(ben, { alert })]).toEqual([
    first,
    { ...first, existing: true },
  ]);
});

it('hides a private incident from everybody else', async () => {
  const { chat, ann, ben, cat, alert, declare, change, listed, timeline } = await startIncidents();
  const [member, outsider] = [ben, cat].map(
    (caller) => new Subscriber(chat, caller, { personal: true, kinds: ['group'] }),
  );
  for (const device of [member, outsider]) await device?.caughtUp();
  const { id, handle } = await declare(ann, { alert, visibility: 'private', usernames: ['ben'] });
  const refusals = async (target: string) =>
    Promise.all(
      [
        chat.incidents.get(cat, target),
        timeline(cat, target),
        change(cat, target, { status: 'resolved' }),
        chat.incidentChanges.attach(cat, target, alert),
        chat.incidentChanges.mark(cat, target, 1, 'timeline'),
      ].map(reasonOf),
    );
  for (const target of [id, `g${'a'.repeat(22)}`])
    expect(await refusals(target)).toEqual(Array(5).fill('CONVERSATION_NOT_FOUND'));
  expect([handle, await listed(cat), await listed(cat, { alert }), await listed(ben, { alert })]).toEqual([
    '',
    [],
    [],
    [id],
  ]);
  await member?.until(({ body }) => body.type === 'feature' && body.conversationId === id);
  const own = await declare(cat, { alert, visibility: 'private' });
  expect(own.existing).toBe(false);
  await outsider?.until(({ body }) => body.type === 'feature' && body.conversationId === own.id);
  expect(JSON.stringify(outsider?.events)).not.toContain(id);
});

it('pages through the list without a trace of hidden incidents', async () => {
  const { chat, clock, ann, eve, declare, change, listed } = await startIncidents();
  const shown: string[] = [];
  for (let i = 0; i < 130; i += 1) {
    clock.now += i % 2;
    const isPublic = i < 4 || i > 126;
    const { id } = await declare(ann, { visibility: isPublic ? 'public' : 'private' });
    if (i !== 1) await change(ann, id, { status: 'resolved' });
    if (isPublic) shown.push(id);
  }
  const all = await listed(eve);
  expect([all[0], all.toSorted(), await listed(eve, { unresolved: true })]).toEqual([
    shown[1],
    shown.toSorted(),
    [shown[1]],
  ]);
  expect(all).toEqual((await listed(ann, { pageSize: 7 })).filter((id) => shown.includes(id)));
  const { items, nextPageToken } = await chat.incidentList.page(eve, { pageSize: 7, pageToken: '' });
  expect([items.length, nextPageToken]).toEqual([7, '']);
});

it('shows a public incident neither to guests nor to banned people', async () => {
  const { chat, ann, dan, declare, listed } = await startIncidents();
  const [own, other] = [await declare(ann, { usernames: ['eve'] }), await declare(ann)];
  await chat.groups.removeMember(ann, { conversationId: other.id, username: 'dan', ban: true });
  await chat.administration.setRole(operator, { username: 'eve', role: 'guest' });
  for (const caller of [await login(chat, 'eve'), dan])
    expect([await listed(caller), await reasonOf(chat.incidents.get(caller, other.id))]).toEqual([
      [own.id],
      'CONVERSATION_NOT_FOUND',
    ]);
});
