import type { ChangeBatch, Key, Revision } from '../../storage/kv/store.js';
import { partitions } from '../tables/partitions.js';
import { tables } from '../tables/tables.js';

/** Number of changed conversations and entries after which a new segment begins, and the one before last is dropped. */
const defaultSegmentSize = 25_000;
/**
 * Milliseconds to wait for the feed. It follows the member closely, but never brings a revision that changed only the
 * supervisor's keys.
 */
const feedTimeout = 20;

/** The revision of the last change, by conversation id. */
type Revisions = Map<string, Revision>;

/** The changes after revision `since`, up to the next segment. */
class Segment {
  readonly conversations: Revisions = new Map();
  /** By account id. */
  private readonly entries = new Map<string, Revisions>();
  private entryCount = 0;

  constructor(readonly since: Revision) {}

  get size(): number {
    return this.conversations.size + this.entries.size + this.entryCount;
  }

  entriesOf(accountId: string): Iterable<[string, Revision]> {
    return this.entries.get(accountId) ?? [];
  }

  add(key: Key, revision: Revision): void {
    const conversationId = partitions.conversation.idOf(key);
    if (conversationId !== undefined) this.conversations.set(conversationId, revision);
    else if (tables.entry.has(key)) this.addEntry(tables.entry.partsOf(key), revision);
    else if (tables.groupEntry.has(key)) this.addEntry(tables.groupEntry.partsOf(key), revision);
  }

  private addEntry([accountId, id]: readonly [string, string], revision: Revision): void {
    const own = this.entries.get(accountId) ?? new Map<string, Revision>();
    if (!own.has(id)) this.entryCount += 1;
    this.entries.set(accountId, own.set(id, revision));
  }
}

/**
 * Remembers from the feed when conversations, and people's entries for them, last changed. A commit costs the same
 * however many people list its conversation.
 */
export class RecentChanges {
  /** At most two, newest first. */
  private segments: Segment[] = [];
  private revision: Revision = 0;
  private readonly waiting = new Map<() => void, Revision>();

  constructor(private readonly segmentSize: number = defaultSegmentSize) {}

  /** Undefined: the feed has missed commits. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) {
      this.segments = [];
      return;
    }
    let [segment] = this.segments;
    if (!segment || segment.size >= this.segmentSize) {
      segment = new Segment(batch.revision - 1);
      this.segments = [segment, ...this.segments.slice(0, 1)];
    }
    for (const { key } of batch.changes) segment.add(key, batch.revision);
    this.revision = batch.revision;
    for (const [wake, wanted] of this.waiting) if (wanted <= this.revision) wake();
  }

  /**
   * What has changed after `since`, at least up to `until`: the ids among `known` whose conversation has, and all ids
   * whose entry of the account has. Undefined if the feed cannot tell.
   */
  async between(
    since: Revision,
    until: Revision,
    accountId: string,
    known: readonly { readonly id: string }[],
  ): Promise<string[] | undefined> {
    if (since >= until) return [];
    if (this.revision < until) await this.reach(until);
    if (this.revision < until) return undefined;
    const changed = new Set<string>();
    for (const segment of this.segments) {
      for (const { id } of known) if ((segment.conversations.get(id) ?? 0) > since) changed.add(id);
      for (const [id, revision] of segment.entriesOf(accountId)) if (revision > since) changed.add(id);
      if (segment.since <= since) return [...changed];
    }
    return undefined;
  }

  private async reach(revision: Revision): Promise<void> {
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.waiting.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, feedTimeout);
      this.waiting.set(wake, revision);
    });
  }
}
