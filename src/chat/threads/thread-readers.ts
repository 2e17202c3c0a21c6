import { reaches } from '../context/reach.js';
import type { Store } from '../../storage/kv/store.js';
import { decodeBlocked, readBlocked, type Blocked } from '../blocking/ignored-senders.js';
import { checkConversationId } from '../context/ids.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { decodeDirectAccess, type Accesses, type AccessOptions } from '../membership/access.js';
import { entryAt } from '../membership/conversation-entries.js';
import { noGroupEntry } from '../membership/group-entries.js';
import type { GroupPeople } from '../membership/group-people.js';
import { readOwnDirects, type OwnDirect } from '../membership/own-directs.js';
import { readOwnGroups } from '../membership/own-groups.js';
import { tables } from '../tables/tables.js';
import { ThreadReader, type ThreadScope } from './thread-reader.js';

/** Number of groups whose threads are read at the same time. */
const together = 50;
const nobody: Blocked = new Set();

/** Makes ThreadReaders for members, and checks that they still are members after they have read (G11). */
export class ThreadReaders {
  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    private readonly people: GroupPeople,
  ) {}

  of(own: ThreadScope, blocked = nobody): ThreadReader {
    return new ThreadReader(this.store, this.people, own, own.access.kind === 'group' ? blocked : nobody);
  }

  /** Undefined if the conversation has never had a thread. */
  ofDirect(accountId: string, own: Omit<OwnDirect, 'readable' | 'last'>): ThreadReader | undefined {
    const { id, state, entry, revision } = own;
    if (state.head.record.threadTurn === 0) return undefined;
    const access = decodeDirectAccess(accountId, id, state.info, state.head);
    return access && this.of({ id, access, entry, revision });
  }

  /** Throws CONVERSATION_NOT_FOUND. */
  async open(caller: Caller, id: string, options?: AccessOptions): Promise<ThreadReader> {
    const { accountId } = caller;
    checkConversationId(id);
    const queries = [entryAt(accountId, id), tables.block.range(accountId)] as const;
    const { access, rows } = await this.accesses.read(caller, id, queries, options);
    const entry =
      access.kind === 'group' && access.isPreview ? { record: noGroupEntry, revision: 0 } : rows[0];
    if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
    return this.of({ id, access, entry: entry.record, revision: entry.revision }, decodeBlocked(rows[1]));
  }

  /** Calls `read`, and again if the caller has left and joined meanwhile. Throws like `open`. */
  async using<T>(
    caller: Caller,
    id: string,
    read: (reader: ThreadReader) => Promise<T>,
    options?: AccessOptions,
  ): Promise<T> {
    for (;;) {
      const reader = await this.open(caller, id, options);
      const found = await read(reader);
      if (await this.isStillIn(reader)) return found;
    }
  }

  /** Readers for those of the caller's groups that have threads. */
  async ofAll(caller: Caller): Promise<ThreadReader[]> {
    const { accountId } = caller;
    const [{ groups }, blocked] = await Promise.all([
      readOwnGroups(this.store, this.accesses, accountId),
      readBlocked(this.store, accountId),
    ]);
    return groups
      .filter(({ id, access }) => access.head.threadTurn > 0 && reaches(caller, id))
      .map((own) => this.of(own, blocked));
  }

  /** Readers for those of the caller's direct conversations that have threads. */
  async ofAllDirects(caller: Caller): Promise<ThreadReader[]> {
    const { conversations } = await readOwnDirects(this.store, caller.accountId);
    return conversations
      .filter(({ id }) => reaches(caller, id))
      .flatMap((own) => this.ofDirect(caller.accountId, own) ?? []);
  }

  /** Whether the member may see all that the reader has read. */
  async isStillIn({ own, accountId, isDoubtful }: ThreadReader): Promise<boolean> {
    if (!isDoubtful) return true;
    if (own.access.kind === 'direct') {
      const { access } = await this.accesses.find(accountId, own.id);
      return access?.readable.join() === own.access.readable.join();
    }
    const { since } = own.access.member;
    const options = { preview: own.access.isPreview };
    const { access } = await this.accesses.find(accountId, own.id, [], options);
    // A preview also narrows when the group's history becomes private.
    if (options.preview && access?.readable.join() !== own.access.readable.join()) return false;
    return access?.kind === 'group' && access.member.since === since;
  }
}

/** Like `Promise.all` of `map`, for any number of groups. */
export async function forGroups<G, T>(groups: readonly G[], read: (group: G) => Promise<T>): Promise<T[]> {
  const found: T[] = [];
  for (let at = 0; at < groups.length; at += together)
    found.push(...(await Promise.all(groups.slice(at, at + together).map(read))));
  return found;
}
