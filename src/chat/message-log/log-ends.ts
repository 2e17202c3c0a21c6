import type { Entry } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import type { Time } from '../context/types.js';
import { tables } from '../tables/tables.js';

// How far the log of a conversation goes, for code that is no member of it, such as retention.

/** The fields that the heads of all kinds of conversations have. */
export type LogHead = {
  readonly seq: number;
  readonly lastTime: Time;
  readonly closed: boolean;
  readonly deletions: number;
  readonly epoch: number;
};

/** The two rows that `decodeLogEnd` needs. */
export function logEndRows(id: string) {
  return isGroupId(id)
    ? ([tables.group.at(id), tables.groupHead.at(id)] as const)
    : ([tables.info.at(id), tables.head.at(id)] as const);
}

/**
 * The head of a conversation; undefined if there is none. `over`: all members have gone, and the messages are
 * or will be deleted.
 */
export function decodeLogEnd(
  id: string,
  about: Entry | undefined,
  stored: Entry | undefined,
): { readonly head: LogHead; readonly over: boolean } | undefined {
  if (!stored) return undefined;
  if (isGroupId(id)) {
    const head = tables.groupHead.decode(stored.value);
    return { head, over: head.closed };
  }
  if (!about) return undefined;
  const over = tables.info.decode(about.value).memberDeleted.every(Boolean);
  return { head: tables.head.decode(stored.value), over };
}
