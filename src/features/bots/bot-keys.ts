import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** `audience`: a hash of the people whom the storm's alerts mention; '': nobody. */
export type StormId = readonly [groupId: string, botId: string, audience: string];

const merged = (id: StormId, seq: number): Key => encodeKey(['b', 'bots', 'm', ...id, seq]);

/** Keys of the partition of bots, and of what bots keep in their own partitions. Their tokens are sessions. */
export const botKeys = {
  storm: (id: StormId): Key => encodeKey(['b', 'bots', 's', ...id]),
  merged,
  /** The alerts with after < seq <= last. */
  mergedBetween: (id: StormId, after = 0, last = Number.MAX_SAFE_INTEGER - 1): KeyRange => ({
    start: merged(id, after + 1),
    end: merged(id, last + 1),
  }),
  maker: (botId: string, id: string, createTime: number): Key =>
    encodeKey(['u', botId, 'bmk', id, String(createTime)]),
};
