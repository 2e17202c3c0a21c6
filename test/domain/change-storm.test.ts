import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Random } from '../../robustness/random.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { encodeKey } from '../../src/storage/kv/key-codec.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MessageCopy, readAll } from '../testkit/models/message-copy.js';
import { eachStorm } from '../testkit/runner/storms.js';
import { auditChanges } from '../testkit/store/change-audit.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { LaggingReplica, withBarriers } from '../testkit/store/lagging-replica.js';
import { MemoryStore, unevenly } from '../testkit/store/memory-store.js';

const fates: readonly Fate[] = ['lost', 'applied', 'late', 'unavailable'];
const emojis = ['👍', '❤️', '🎉'];
const messages = 4;

/** Whether it was done; undefined: nobody knows. */
async function outcomeOf(call: Promise<unknown>): Promise<boolean | undefined> {
  try {
    await call;
    return true;
  } catch (error) {
    if (error instanceof ChatError) return error.reason === 'OUTCOME_UNKNOWN' ? undefined : false;
    if (error instanceof StoreError) return error.code === 'UNKNOWN_OUTCOME' ? undefined : false;
    throw error;
  }
}

async function storm(seed: number): Promise<void> {
  const chance = new Random(seed);
  const store = new MemoryStore();
  await raiseSchema(store);
  let storming = false;
  // In every other storm, some commits go wrong.
  const fate = (): Fate => (storming && seed % 2 === 0 && chance.chance(0.05) ? chance.pick(fates) : 'done');
  const stores = [new FaultyStore(store, fate), new FaultyStore(store, fate)] as const;
  const random = () => chance.next();
  const first = await startChat({ store: unevenly(stores[0], random) });
  const { clock } = first;
  const lagging = new BarrierStore(unevenly(new LaggingReplica(stores[1]), random));
  const second = await startChat({ store: lagging, clock });
  const nodes = [first.chat, withBarriers(second.chat)];
  const people = [await first.join('ann'), await first.join('ben'), await first.join('cleo')];
  const [ann] = people;
  if (!ann) throw new Error('nobody');
  const { id } = await first.chat.groups.create(ann, groupOf({ usernames: ['ben', 'cleo'] }));
  // Message 1 tells of the creation.
  for (let i = 0; i < messages; i += 1) await write(first.chat, ann, id, 'first');
  const copies = people.map((caller) => new MessageCopy(caller, [id], true));
  for (const copy of copies) copy.follow(chance.pick(nodes));
  storming = true;
  const edits = new Map<string, { readonly seq: number; done: boolean | undefined }>();
  /** From both of her devices, each edit twice at once. */
  const editing = [0, 1].map(async (device) => {
    for (let i = 0; i < 10; i += 1) {
      clock.now += 1;
      const seq = chance.int(2, messages + 2);
      const text = `text ${device}-${i}`;
      const edit = { conversationId: id, seq, text, clientEditId: `${device}-${i}` };
      const tries = await Promise.all(nodes.map(async (chat) => outcomeOf(chat.changes.edit(ann, edit))));
      const unsure = tries.includes(undefined) ? undefined : false;
      edits.set(text, { seq, done: tries.includes(true) ? true : unsure });
    }
  });
  const reacting = people.map(async (caller) => {
    for (let i = 0; i < 20; i += 1) {
      const reaction = { conversationId: id, seq: chance.int(2, messages + 2), emoji: chance.pick(emojis) };
      await outcomeOf(chance.pick(nodes).changes.react(caller, { ...reaction, remove: chance.chance(0.4) }));
    }
  });
  const moving = copies.map(async (copy) => {
    for (let i = 0; i < 3; i += 1) {
      for (let turns = chance.int(10, 200); turns > 0; turns -= 1) await setImmediate();
      await copy.cut();
      copy.follow(chance.pick(nodes));
    }
  });
  const remove = async () =>
    outcomeOf(second.chat.messages.delete(ann, { conversationId: id, seqs: [2], forEveryone: true }));
  const deletes = seed % 3 === 0;
  const deleting = async () => {
    for (let turns = chance.int(50, 400); turns > 0; turns -= 1) await setImmediate();
    await remove();
  };
  await Promise.all([...editing, ...reacting, ...moving, ...(deletes ? [deleting()] : [])]);
  storming = false;
  // With this, a late commit is there as well.
  const last = { type: 'put' as const, key: encodeKey(['z', 'the end']), value: Buffer.from('') };
  for (const one of stores) await one.commit({ checks: [], writes: [last] });
  // Whoever does not know whether it was done does it again, which also takes up what a failure has left.
  if (deletes) await remove();
  await write(first.chat, ann, id, 'the end');
  expect(await auditChanges(store)).toEqual([]);
  const now = await readAll(first.chat, ann, id);
  for (const { seq, deleted, text } of now.slice(1, messages + 1)) {
    if (deleted) continue;
    const versions = await second.chat.changes.listVersions(ann, { conversationId: id, seq });
    const texts = versions.map((version) => version.text);
    expect(texts.at(-1)).toBe(text);
    expect(new Set(texts).size).toBe(texts.length);
    const here = [...edits].filter(([, edit]) => edit.seq === seq);
    const [done, refused] = [true, false].map((as) =>
      here.filter((one) => one[1].done === as).map(([one]) => one),
    );
    expect(texts).toEqual(expect.arrayContaining(done ?? []));
    expect(texts.filter((one) => refused?.includes(one))).toEqual([]);
  }
  for (const [i, copy] of copies.entries()) {
    await copy.until('the end');
    await copy.cut();
    const caller = people[i] ?? ann;
    for (const chat of nodes) expect(copy.all(id)).toEqual(await readAll(chat, caller, id));
  }
  await Promise.all(nodes.map((chat) => chat.close()));
}

it(
  'keeps messages whole while everybody changes them at once, on two nodes',
  { timeout: 600_000 },
  async () => eachStorm(storm),
);
