import { limits } from '../../storage/kv/limits.js';
import type { Entry, Key, ReadRequest, Revision, Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { isGroupId } from '../context/ids.js';
import type { Kinds, Time } from '../context/types.js';
import { decodeGroupAccess } from '../membership/access.js';
import type { Accesses } from '../membership/access.js';
import { readEntryPages } from '../membership/conversation-entries.js';
import { decodeDirect } from '../membership/direct-records.js';
import { lastTimes, ownDirect } from '../membership/own-directs.js';
import type { OwnDirect } from '../membership/own-directs.js';
import type { OwnGroup } from '../membership/own-groups.js';
import type { Sectioned } from '../membership/sections.js';
import { tables } from '../tables/tables.js';

export type OwnConversation = OwnDirect | OwnGroup;

export type ListQuery = {
  readonly accountId: string;
  readonly kinds: Kinds;
  readonly pinnedFirst: boolean;
  readonly onlyGroup?: string | undefined;
};

/** The place of a conversation in a person's list. The highest time comes first. */
export type Rank = { readonly id: string; readonly time: number; readonly archived: boolean };

/** The time of a conversation that is not in the list now, such as one without a message. */
export const unlisted = -Infinity;

/** Added to the times of pinned conversations, it sorts them before all others. */
const pinnedLead = 2 ** 52;
/** A conversation has three records. */
const loadSize = Math.floor(limits.readRequests / 3);

/** Reads a person's conversations for one request. */
export class ListReader {
  /** What `load` has read, by id. Undefined: the conversation is not in the list. */
  readonly loaded = new Map<string, OwnConversation | undefined>();
  /** False if a conversation was put last because its time is in an unreadable pack. */
  isExact = true;
  private readonly entries = new Map<string, Entry>();

  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    readonly query: ListQuery,
  ) {}

  /** The ids of the person's entries, as of `revision` or later, without the groups that the person has left. */
  async scan(): Promise<{ readonly revision: Revision; readonly ids: string[] }> {
    const { accountId, kinds } = this.query;
    let revision = Infinity;
    const scanKind = async (kind: Kinds[number]): Promise<void> => {
      const range = kind === 'group' ? tables.groupEntry.range(accountId) : tables.entry.range(accountId);
      for await (const page of readEntryPages(this.store, range)) {
        revision = Math.min(revision, page.revision);
        page.entries.forEach((entry, i) => {
          if (kind === 'direct' || tables.groupEntry.decode(entry.value).joined)
            this.entries.set(page.ids[i] ?? '', entry);
        });
      }
    };
    await Promise.all([...new Set(kinds)].map(scanKind));
    return { revision, ids: [...this.entries.keys()] };
  }

  /** Ranks scanned conversations by their heads alone. A rank is right if its conversation is in the list at all. */
  async rankByHeads(ids: readonly string[]): Promise<Rank[]> {
    const ranks: Rank[] = [];
    const blocked: string[] = [];
    for await (const part of inParts(ids, limits.readRequests)) {
      const { results } = await this.store.read(
        part.map((id) => ({ key: isGroupId(id) ? tables.groupHead.key(id) : tables.head.key(id) })),
      );
      part.forEach((id, i) => {
        const [head, entry] = [results[i]?.[0], this.entries.get(id)];
        if (!head || !entry) ranks.push(unlistedRank(id));
        else if (isGroupId(id)) {
          const { lastTime } = tables.groupHead.decode(head.value);
          ranks.push(this.rank(id, tables.groupEntry.decode(entry.value), lastTime));
        } else {
          const { seq, lastTime, blockers } = tables.head.decode(head.value);
          // A block can hide the last message, and with it the head's time.
          if (blockers.length > 0) blocked.push(id);
          else if (seq === 0) ranks.push(unlistedRank(id));
          else ranks.push(this.rank(id, tables.entry.decode(entry.value), lastTime));
        }
      });
    }
    return ranks.concat(await this.load(blocked));
  }

  /** Reads conversations with the proof of membership (G11) into `loaded`, and returns their ranks. */
  async load(ids: readonly string[]): Promise<Rank[]> {
    const ranks: Rank[] = [];
    for await (const part of inParts(ids, loadSize)) {
      const found = await this.read(part);
      const directs = found.filter((own) => own !== undefined && 'state' in own);
      const times = await lastTimes(this.store, directs);
      if (times.size < directs.length) this.isExact = false;
      part.forEach((id, i) => {
        const own = found[i];
        this.loaded.set(id, own);
        const time = own && 'access' in own ? own.access.head.lastTime : (times.get(id) ?? 0);
        ranks.push(own ? this.rank(id, own.entry, time) : unlistedRank(id));
      });
    }
    return ranks;
  }

  private async read(ids: readonly string[]): Promise<(OwnConversation | undefined)[]> {
    const { accountId } = this.query;
    const entryKey = (id: string): Key =>
      (isGroupId(id) ? tables.groupEntry : tables.entry).key(accountId, id);
    const unscanned = ids.filter((id) => !this.entries.has(id));
    const requests: ReadRequest[] = [];
    for (const id of ids) requests.push(...(await this.accesses.requests(accountId, id)));
    const { results } = await this.store.read([
      ...requests,
      ...unscanned.map((id) => ({ key: entryKey(id) })),
    ]);
    unscanned.forEach((id, i) => {
      const entry = results[requests.length + i]?.[0];
      if (entry) this.entries.set(id, entry);
    });
    return ids.map((id, i) => this.decode(id, results[2 * i]?.[0], results[2 * i + 1]?.[0]));
  }

  private decode(id: string, about: Entry | undefined, head: Entry | undefined): OwnConversation | undefined {
    const { accountId } = this.query;
    const stored = this.entries.get(id);
    if (!stored || (this.query.onlyGroup ?? id) !== id) return undefined;
    const { value, revision } = stored;
    if (!isGroupId(id)) {
      const state = decodeDirect(about, head);
      return state && ownDirect(accountId, { id, state, entry: tables.entry.decode(value), revision });
    }
    const entry = tables.groupEntry.decode(value);
    const access = entry.joined ? decodeGroupAccess(accountId, id, about, head) : undefined;
    return access && { id, access, entry, revision };
  }

  private rank(id: string, { section }: Sectioned, time: Time): Rank {
    const lead = this.query.pinnedFirst && section === 'pinned' ? pinnedLead : 0;
    return { id, time: lead + time, archived: section === 'archive' };
  }
}

function unlistedRank(id: string): Rank {
  return { id, time: unlisted, archived: false };
}

async function* inParts(ids: readonly string[], size: number): AsyncGenerator<readonly string[]> {
  for (let at = 0; at < ids.length; at += size) {
    if (at > 0) await yieldToEventLoop();
    yield ids.slice(at, at + size);
  }
}
