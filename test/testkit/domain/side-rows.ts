import { randomBytes } from 'node:crypto';
import { pack } from 'msgpackr';
import { ConversationPacker } from '../../../src/chat/packs/conversation-packer.js';
import { readPacks } from '../../../src/chat/packs/conversation-packs.js';
import { PackFiles } from '../../../src/chat/packs/pack-files.js';
import { PackWriter } from '../../../src/chat/packs/pack-writer.js';
import { PackedStore } from '../../../src/chat/packs/packed-store.js';
import { sideKinds } from '../../../src/chat/packs/side-keys.js';
import type { SideUpdate } from '../../../src/chat/packs/side-update.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import { rangeOf } from '../../../src/storage/kv/key-codec.js';
import type { Key, Store, Write } from '../../../src/storage/kv/store.js';
import { MemoryStore } from '../store/memory-store.js';
import { MemoryContents } from './packs.js';

export const groupId = `g${'A'.repeat(22)}`;

export function put(key: Key, value: Uint8Array = pack([1, 0])): Write {
  return { type: 'put', key, value };
}

export function times<T>(count: number, make: (number: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i + 1));
}

export async function writeAll(store: Store, writes: readonly Write[]): Promise<void> {
  for (let at = 0; at < writes.length; at += 500)
    await store.commit({ checks: [], writes: writes.slice(at, at + 500) });
}

/** Number of side rows and tombstones that the store itself has of a conversation. */
export async function sideRowsInStore(store: Store, id = groupId): Promise<number> {
  const kinds = [...sideKinds.map(({ name }) => name), 'lv'];
  const counts = await Promise.all(kinds.map(async (kind) => store.count(rangeOf(['c', id, kind]))));
  return counts.reduce((sum, count) => sum + count);
}

/** A group with just the rows that packing needs, for tests that write side rows themselves. */
export async function bareGroup(messages: number) {
  const [store, contents] = [new MemoryStore(), new MemoryContents()];
  await raiseSchema(store);
  await writeAll(store, [
    put(tables.group.key(groupId)),
    ...times(messages, (seq) => put(tables.message.key(groupId, seq))),
  ]);
  const visit = async (wanted = messages, own: Store = store): Promise<boolean> => {
    const shared = { store: own, files: new PackFiles(contents), rest: async () => Promise.resolve() };
    const writer = new PackWriter({ ...shared, contents, now: () => 0, random: randomBytes });
    const packed = (await readPacks(own, groupId)).packs.at(-1)?.last ?? 0;
    const upTo = Math.max(packed, wanted);
    const write = async (number: number, side: SideUpdate | undefined) =>
      (await writer.write(groupId, number, upTo, side)) !== undefined;
    const packer = new ConversationPacker({ ...shared, write }, groupId, packed, upTo);
    return !(await packer.isDue()) || packer.run();
  };
  /** The store as a node sees it that has cached nothing. */
  const node = (own: Store = store) => new PackedStore(own, new PackFiles(contents));
  return { store, contents, visit, node };
}
