import { limits } from '../../storage/kv/limits.js';
import type { Revision, Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { isGroupId } from '../context/ids.js';
import type { Kinds, Time } from '../context/types.js';
import { decodeGroupAccess, type AccessQueries, type Accesses } from '../membership/access.js';
import { entryAt, readEntryPages, type EntryRow } from '../membership/conversation-entries.js';
import { lastTimes, ownDirect, type OwnDirect } from '../membership/own-directs.js';
import type { OwnGroup } from '../membership/own-groups.js';
import type { Sectioned } from '../membership/sections.js';
import { read, type Results } from '../store-access/read-rows.js';
import type { RowRange } from '../tables/table.js';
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
  private readonly entries = new Map<string, EntryRow>();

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
      const range: RowRange<[string, string], EntryRow['record']> = (
        kind === 'group' ? tables.groupEntry : tables.entry
      ).range(accountId);
      for await (const page of readEntryPages(this.store, range)) {
        revision = Math.min(revision, page.revision);
        page.entries.forEach((entry, i) => {
          if (!('joined' in entry.record) || entry.record.joined) this.entries.set(page.ids[i] ?? '', entry);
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
      const heads = await read(
        this.store,
        part.map((id) => (isGroupId(id) ? tables.groupHead.at(id) : tables.head.at(id))),
      );
      part.forEach((id, i) => {
        const [head, entry] = [heads[i]?.record, this.entries.get(id)?.record];
        if (!head || !entry) ranks.push(unlistedRank(id));
        // A block can hide the last message, and with it the head's time.
        else if ('blockers' in head && head.blockers.length > 0) blocked.push(id);
        else if (!isGroupId(id) && head.seq === 0) ranks.push(unlistedRank(id));
        else ranks.push(this.rank(id, entry, head.lastTime));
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
    const unscanned = ids.filter((id) => !this.entries.has(id));
    const queries: AccessQueries[] = [];
    for (const id of ids) queries.push(await this.accesses.queries(accountId, id));
    const [abouts, entries] = await read(this.store, [
      queries,
      unscanned.map((id) => entryAt(accountId, id)),
    ]);
    for (const entry of entries) if (entry) this.entries.set(entry.parts[1], entry);
    return abouts.map((about, i) => this.toOwn(ids[i] ?? '', about));
  }

  private toOwn(
    id: string,
    [info, head, member, groupHead]: Results<AccessQueries>,
  ): OwnConversation | undefined {
    const { accountId } = this.query;
    const stored = this.entries.get(id);
    if (!stored || (this.query.onlyGroup ?? id) !== id) return undefined;
    const { record: entry, revision } = stored;
    if (!('joined' in entry))
      return info && head && ownDirect(accountId, { id, state: { info, head }, entry, revision });
    const access = entry.joined ? decodeGroupAccess(accountId, id, member, groupHead) : undefined;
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
