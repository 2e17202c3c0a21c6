import type { Store } from '../../../storage/kv/store.js';
import type { MemberLookup } from '../../message-log/member-lookup.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables } from '../../tables/tables.js';
import { readAll } from '../../store-access/read-all.js';

/** A member mentions others, which may make them follow a thread. */
export type MemberMention = Pick<MessageRecord, 'sender' | 'mentions'>;

export function blockName(blocker: number, blocked: number): string {
  return `${blocker} ${blocked}`;
}

/** Which of the mentioned people block the sender, by `blockName`. Its mention does not make them follow. */
export async function readBlockedMentions(
  store: Pick<Store, 'read'>,
  peopleOf: (numbers: readonly number[]) => Promise<MemberLookup>,
  mentioning: readonly MemberMention[],
): Promise<ReadonlySet<string>> {
  const pairs = new Map<string, readonly [number, number]>();
  for (const { sender, mentions } of mentioning) {
    // 0 stands for everybody.
    for (const number of mentions.filter((one) => one !== 0 && one !== sender))
      pairs.set(blockName(number, sender), [number, sender]);
  }
  if (pairs.size === 0) return new Set();
  const people = await peopleOf([...pairs.values()].flat());
  const rows = await readAll(
    store,
    [...pairs.values()].map(([blocker, blocked]) => ({
      key: tables.block.key(people(blocker).accountId, people(blocked).accountId),
    })),
  );
  return new Set([...pairs.keys()].filter((_, i) => rows[i]?.[0]));
}
