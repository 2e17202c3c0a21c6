// Packing with an interruption after every step, and with everything else happening between two steps.
import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PackFiles } from '../../src/chat/packs/pack-files.js';
import { PackedReader } from '../../src/chat/packs/packed-reader.js';
import { Packer } from '../../src/chat/packs/packer.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { pushTables } from '../../src/features/messaging/notifications/push/push-tables.js';
import { BlobError } from '../../src/storage/blobs/blob-store.js';
import { keyAfter } from '../../src/storage/kv/key-codec.js';
import type { ReadRequest, Store } from '../../src/storage/kv/store.js';
import {
  MemoryContents,
  historyOf,
  inStore,
  leftOver,
  packedText,
  newGroup,
  packing,
  sendMany,
} from '../testkit/domain/packs.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const day = 86_400_000;

/** A group with a pack that has to be rewritten and extended, or with none yet. */
async function start(hasPack: boolean) {
  const [store, contents] = [new MemoryStore(), new MemoryContents()];
  await raiseSchema(store);
  const { chat, join, clock } = await startChat({ store, ...packing(contents) });
  const ann = await join('ann');
  const id = await newGroup(chat, ann, []);
  const remove = async (seq: number) =>
    chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  await sendMany(chat, [ann], id, 20, (i) => `secret${i + 2}.`);
  if (hasPack) await chat.packer.survey();
  await remove(3);
  await sendMany(chat, [ann], id, 24);
  const packerOn = (own: Store, files = contents) => {
    const context = { store: own, now: () => clock.now, random: randomBytes, logger: silentLogger };
    return new Packer(context, files, new PackFiles(files), packing(files).packs);
  };
  /** As a node sees the rows that has cached nothing. */
  const rows = async (own: Store = store) => {
    const senders = { start: tables.senders.key(id, 0), end: tables.senders.key(id, 99) };
    const { results } = await new PackedReader(own, new PackFiles(contents)).read([
      tables.message.range(id),
      senders,
    ]);
    return results.flat().map(({ key, value, revision }) => `${hex(key)} ${hex(value)} ${revision}`);
  };
  /** Lets another node complete the work, and checks that nothing is left of it. */
  const finish = async () => {
    const before = await rows();
    for (let i = 0; i < 2; i += 1) {
      await packerOn(store).survey();
      clock.now += day;
    }
    expect(await rows()).toEqual(before);
    expect(await inStore(store, id)).toBeLessThan(8);
    expect(await leftOver(store, contents)).toEqual([]);
    expect(await packedText(store, contents, id)).not.toContain('secret3.');
  };
  return { store, contents, chat, clock, ann, id, remove, packerOn, rows, finish };
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}

const fates: readonly Fate[] = ['killedBefore', 'killedAfter', 'lost', 'applied', 'late', 'unavailable'];

it.each([false, true])(
  'loses nothing, whichever commit fails in whichever way (has a pack: %s)',
  async (hasPack) => {
    for (const fate of fates) {
      for (let step = 0; ; step += 1) {
        const { store, packerOn, rows, finish, remove, clock } = await start(hasPack);
        const before = await rows();
        const faulty = new FaultyStore(store, (number) => (number === step ? fate : 'done'));
        await packerOn(faulty)
          .survey()
          .catch(() => undefined);
        expect([fate, step, await rows()]).toEqual([fate, step, before]);
        await remove(4);
        await finish();
        // The commit that is late arrives now, when others have long finished its work.
        const after = await rows();
        clock.now += day;
        await faulty
          .commit({ checks: [], writes: [{ type: 'delete', key: pushTables.position.key() }] })
          .catch(() => undefined);
        expect([fate, step, await rows()]).toEqual([fate, step, after]);
        if (faulty.commits > step + Number(!fate.startsWith('killed'))) continue;
        expect(step).toBeGreaterThanOrEqual(5);
        break;
      }
    }
  },
);

it('keeps the messages in the store while no majority has their pack', async () => {
  const { store, contents, id, packerOn, finish } = await start(false);
  const alone = new MemoryContents(contents.pieces);
  alone.beforePut = () => {
    throw new BlobError('UNAVAILABLE', 'too few nodes are available to store the file');
  };
  const packer = packerOn(store, alone);
  await expect(packer.survey()).rejects.toThrow('too few nodes');
  await expect(packer.follow()).rejects.toThrow('too few nodes');
  expect(await inStore(store, id)).toBe(45);
  // It tries again soon, not only in its next round through all conversations.
  alone.beforePut = () => undefined;
  await packer.follow();
  expect(await inStore(store, id)).toBe(5);
  await finish();
});

type World = Awaited<ReturnType<typeof start>>;

/** Does `act` in a new world before each read and commit of a packer in turn, and `check` after the packer. */
async function betweenSteps(
  hasPack: boolean,
  act: (world: World) => Promise<void>,
  check: (world: World) => Promise<void>,
) {
  for (let step = 0; ; step += 1) {
    const world = await start(hasPack);
    const { store, id } = world;
    let calls = 0;
    const next = async () => {
      calls += 1;
      if (calls === step + 1) await act(world);
    };
    const isOwn = (request: ReadRequest) =>
      Buffer.from('key' in request ? request.key : request.start).includes(id);
    const interrupted = storeOver(store, {
      read: async (requests, options) => {
        if (requests.length < 8 && requests.some(isOwn)) await next();
        return store.read(requests, options);
      },
      commit: async (commit) => next().then(async () => store.commit(commit)),
    });
    await world.packerOn(interrupted).survey();
    if (calls <= step) return expect(step).toBeGreaterThan(8);
    await check(world);
  }
}

it.each([false, true])(
  'keeps a deletion that happens between any two steps (has a pack: %s)',
  async (hasPack) => {
    const isKept = async ({ chat, ann, id, finish, store, contents }: World) => {
      const history = await historyOf(chat, ann, id);
      expect([history.length, history.filter(({ deleted }) => deleted).map(({ seq }) => seq)]).toEqual([
        45,
        [3, 5, 30],
      ]);
      await finish();
      expect(await packedText(store, contents, id)).not.toContain('secret5.');
    };
    const remove = async (world: World) => {
      for (const seq of [5, 30]) await world.remove(seq);
    };
    await betweenSteps(hasPack, remove, isKept);
    // Another node also packs the deletion, so that the store has no trace of it any more.
    await betweenSteps(
      hasPack,
      async (world) => remove(world).then(async () => world.packerOn(world.store).survey()),
      isKept,
    );
  },
);

it('does not replace a pack that another node has rewritten meanwhile', async () => {
  await betweenSteps(
    true,
    async ({ store, contents, clock, remove }) => {
      await remove(5);
      // It leaves the newer messages in the store, so that only the pack itself has changed.
      const context = { store, now: () => clock.now, random: randomBytes, logger: silentLogger };
      await new Packer(context, contents, new PackFiles(contents), { enabled: false }).survey();
    },
    async ({ chat, ann, id }) => expect((await historyOf(chat, ann, id))[4]?.deleted).toBe(true),
  );
});

it('never uses a file that was deleted while its packer stood still', async () => {
  await betweenSteps(
    false,
    async ({ store, contents, clock }) => {
      const context = { store, now: () => clock.now + day, random: randomBytes, logger: silentLogger };
      await new Packer(context, contents, new PackFiles(contents), { enabled: false }).survey();
    },
    async ({ rows, finish }) => {
      expect(await rows()).toHaveLength(46);
      await finish();
    },
  );
});

it.each([false, true])(
  'leaves no pack in a group that is deleted between any two steps (has a pack: %s)',
  async (hasPack) => {
    await betweenSteps(
      hasPack,
      async ({ chat, store, ann, id }) => {
        await chat.groups.delete(ann, id);
        await eventually(
          'the group is gone',
          async () => (await store.count(partitions.conversation.of(id))) === 1,
        );
      },
      async ({ store, id }) => expect(await store.count(partitions.conversation.of(id))).toBe(1),
    );
  },
);

it('answers from one snapshot, although a pack is rewritten in the middle of the read', async () => {
  const { store, contents, id, remove, packerOn } = await start(true);
  const requests = [{ key: tables.message.key(id, 5) }, { key: tables.groupHead.key(id) }];
  let isFirst = true;
  const racing = storeOver(store, {
    read: async (some, options) => {
      const snapshot = await store.read(some, options);
      if (isFirst) await remove(5).then(async () => packerOn(store).survey());
      isFirst = false;
      return snapshot;
    },
  });
  const { revision, results } = await new PackedReader(racing, new PackFiles(contents)).read(requests);
  const [message, head] = results.flat();
  expect([message?.revision, (message?.revision ?? Infinity) <= revision]).toEqual([head?.revision, true]);
});

it('answers every form of request as the store did', async () => {
  const { store, contents, chat, ann, id, remove } = await start(false);
  await sendMany(chat, [ann], id, 2_100);
  const { start: first, end } = tables.message.range(id);
  const requests: ReadRequest[] = [0, 1, 255, 256, 257, 2_040, 2_048, 2_049, 2_140, 2_146].flatMap((seq) => [
    { key: tables.message.key(id, seq) },
    tables.message.between([id, seq], [id, seq + 20]),
    tables.message.between([id, seq], [id, seq]),
    { start: keyAfter(tables.message.key(id, seq)), end, limit: 3 },
    { start: first, end: tables.message.key(id, seq), limit: 300 },
    { start: tables.senders.key(id, seq >> 5), end: tables.senders.key(id, 99) },
  ]);
  // More than fit into one read with the rows of their packs.
  while (requests.length < 512) requests.push(tables.message.between([id, 2_047], [id, 2_050]));
  const answer = async () => {
    const { results } = await new PackedReader(store, new PackFiles(contents)).read(requests);
    return results.map((rows) =>
      rows.map(({ key, value, revision }) => `${hex(key)} ${hex(value)} ${revision}`).join(),
    );
  };
  for (let i = 0; i < 2; i += 1) {
    const before = await answer();
    await chat.packer.survey();
    expect(await answer()).toEqual(before);
    for (const seq of [2, 257, 2_049]) await remove(seq);
  }
});
