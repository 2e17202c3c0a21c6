// A commit about an incident is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import { incidentTables } from '../../../src/features/paging/incidents/tables.js';
import { noticeTables } from '../../../src/features/paging/notices/tables.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { operator } from '../../testkit/domain/admin.js';
import { minute } from '../../testkit/domain/bots.js';
import { createEncrypted, setUpEncryption } from '../../testkit/domain/encryption.js';
import { incidentCalls } from '../../testkit/domain/incidents.js';
import { startRaces } from '../../testkit/domain/races.js';
import { startChat } from '../../testkit/domain/test-chat.js';
import { any, isMyTurn } from '../../testkit/domain/urgent-group.js';
import { FaultyStore, hangingAt } from '../../testkit/store/faulty-store.js';

const { incident, active, past } = incidentTables;

/** Ann leads the incident `id`, and Ben is in it. An update is due every 30 minutes. */
async function start() {
  const world = await startRaces();
  const { chat, slow, clock, ann } = world;
  const calls = incidentCalls(chat);
  const { id } = await calls.declare(ann, { usernames: ['ben'] });
  return {
    ...world,
    ...calls,
    id,
    changeSlowly: incidentCalls(slow).change,
    shown: async () => chat.incidents.get(ann, id),
    notices: async (caller: Caller) => (await chat.notices.list(caller)).map(({ kind }) => kind),
    addNode: async (store: Store) => (await startChat({ store, clock, isMyTurn })).chat,
  };
}

type World = Awaited<ReturnType<typeof start>>;

it.each<[string, (world: World) => Promise<unknown>]>([
  [
    'by somebody who has been removed',
    async ({ chat, ann, id }) =>
      chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: true }),
  ],
  [
    'once its channel is archived',
    async ({ chat, id }) => chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true),
  ],
])("an incident isn't resolved %s", async (_, rival) => {
  const world = await start();
  const { ben, id, race, changeSlowly, shown } = world;
  await race(
    incident,
    async () => changeSlowly(ben, id, { status: 'resolved' }),
    async () => rival(world),
  );
  expect(await shown()).toMatchObject({ status: 'investigating' });
});

it.each([
  ['begins', incident, [undefined]],
  ['ends', past, []],
])('an incident stays open if it is reopened as its retirement %s', async (_, table, earlier) => {
  const { ann, ben, id, race, change, changeSlowly, listed } = await start();
  await race(
    table,
    async () => changeSlowly(ann, id, { status: 'resolved' }),
    ...earlier,
    async () => change(ben, id, { status: 'monitoring' }),
  );
  expect(await listed(ann, { unresolved: true })).toEqual([id]);
});

it("noting the time of the first page doesn't undo a change", async () => {
  const { slow, ann, id, race, say, change, shown } = await start();
  await say(ann, id, 'Help @ben', { content: any });
  await race(
    incident,
    async () => slow.incidentJob.round(),
    async () => change(ann, id, { severity: 'critical' }),
  );
  expect(await shown()).toMatchObject({ severity: 'critical' });
});

it('an incident is listed if its declaration is repeated while the job gives up the first attempt', async () => {
  const { chat, slow, store, clock, ann, race, addNode, declare, listed } = await start();
  await setUpEncryption(chat, ann);
  const request = { visibility: 'encrypted', conversationId: await createEncrypted(chat, ann, []) } as const;
  const failing = await addNode(hangingAt(store, incident, () => Promise.reject(new Error('no store'))));
  await expect(incidentCalls(failing).declare(ann, request)).rejects.toThrow();
  clock.now += 2 * minute;
  await race(
    active,
    async () => slow.incidentJob.round(),
    async () => declare(ann, request),
  );
  expect(await listed(ann)).toContain(request.conversationId);
});

describe('the reminder of an overdue update is withdrawn', () => {
  it('from a lead who took over while the job reminded the previous one', async () => {
    const { slow, clock, ann, ben, id, race, change, notices } = await start();
    clock.now += 30 * minute;
    await race(
      active,
      async () => slow.incidentJob.round(),
      undefined,
      async () => change(ann, id, { lead: 'ben' }),
    );
    expect(await notices(ben)).toEqual(['update-overdue']);
    await change(ben, id, { status: 'resolved' });
    expect(await notices(ben)).toEqual([]);
  });

  it('from a lead whom a late second reopening replaces', async () => {
    const { chat, clock, ann, ben, id, race, change, changeSlowly, notices } = await start();
    await change(ann, id, { status: 'resolved' });
    await race(
      active,
      async () => changeSlowly(ben, id, { status: 'monitoring', lead: 'ben' }),
      async () => {
        await change(ann, id, { status: 'monitoring' });
        clock.now += 30 * minute;
        await chat.incidentJob.round();
      },
    );
    expect([await notices(ann), await notices(ben)]).toEqual([[], ['update-overdue']]);
  });

  it('if a node gives it while the channel is being deleted, and then dies', async () => {
    const { chat, slow, store, clock, ann, id, race, whenHeld, addNode, notices } = await start();
    clock.now += 30 * minute;
    const faulty = new FaultyStore(store, (_, { writes }) =>
      writes.some((write) => 'key' in write && noticeTables.notice.has(write.key)) ? 'killedAfter' : 'done',
    );
    let deletion: Promise<unknown> | undefined;
    const dying = await addNode(
      hangingAt(faulty, active, async () => {
        deletion = race(
          past,
          async () => slow.groups.delete(ann, id),
          async () => round,
        );
        await whenHeld();
      }),
    );
    const round: Promise<unknown> = dying.incidentJob.round().catch(() => undefined);
    await round;
    await deletion;
    expect(await notices(ann)).toEqual(['update-overdue']);
    await chat.incidentJob.round();
    expect(await notices(ann)).toEqual([]);
  });
});
