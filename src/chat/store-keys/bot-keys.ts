import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** `audience`: a hash of the people whom the storm's alerts mention; '': nobody. */
export type StormId = readonly [groupId: string, botId: string, audience: string];

const merged = (id: StormId, seq: number): Key => encodeKey(['b', 'bots', 'm', ...id, seq]);

/** Keys of the partition of bots, and of what bots keep in their own partitions. Their tokens are sessions. */
export const botKeys = {
  all: (): KeyRange => rangeOf(['b']),
  bot: (groupId: string, folded: string): Key => encodeKey(['b', 'bots', 'b', groupId, folded]),
  botsOf: (groupId: string): KeyRange => rangeOf(['b', 'bots', 'b', groupId]),
  bots: (): KeyRange => rangeOf(['b', 'bots', 'b']),
  hook: (groupId: string, id: string): Key => encodeKey(['b', 'bots', 'h', groupId, id]),
  hooksOf: (groupId: string): KeyRange => rangeOf(['b', 'bots', 'h', groupId]),
  hooks: (): KeyRange => rangeOf(['b', 'bots', 'h']),
  storm: (id: StormId): Key => encodeKey(['b', 'bots', 's', ...id]),
  stormsOf: (groupId: string, botId: string): KeyRange => rangeOf(['b', 'bots', 's', groupId, botId]),
  storms: (): KeyRange => rangeOf(['b', 'bots', 's']),
  merged,
  /** The alerts with after < seq <= last. */
  mergedBetween: (id: StormId, after = 0, last = Number.MAX_SAFE_INTEGER - 1): KeyRange => ({
    start: merged(id, after + 1),
    end: merged(id, last + 1),
  }),
  allMerged: (): KeyRange => rangeOf(['b', 'bots', 'm']),
  maker: (botId: string, id: string, createTime: number): Key =>
    encodeKey(['u', botId, 'bmk', id, String(createTime)]),
  makers: (botId: string): KeyRange => rangeOf(['u', botId, 'bmk']),
  use: (botId: string): Key => encodeKey(['u', botId, 'bus']),
  /** `groupId`: '' for all the bot's groups. */
  read: (botId: string, groupId: string): Key => encodeKey(['u', botId, 'brd', groupId]),
  /** `subject`, `id`: hashes (src/chat/bots/incoming-webhooks/tracked-posts.ts). */
  post: (accountId: string, subject: string, id: string): Key =>
    encodeKey(['u', accountId, 'wa', subject, id]),
  postsAbout: (accountId: string, subject: string): KeyRange => rangeOf(['u', accountId, 'wa', subject]),
  posts: (accountId: string): KeyRange => rangeOf(['u', accountId, 'wa']),
};
