import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { readLog } from '../../../chat/message-log/change-log.js';
import { byPlace, type Place } from '../search/search-index.js';
import type { ThreadScope } from '../../../chat/threads/thread-reader.js';
import { forGroups } from '../../../chat/threads/thread-readers.js';
import type { ActivityReader, Candidate, Examined } from './activity-reader.js';
import { IndexCursor, type Suggest } from './index-cursor.js';
import { RowCursors } from './row-cursors.js';

/** With more new messages and changes than this, a new scan is less work. Change logs reach further back. */
const maxBacklog = 500;

/** The state of a group up to which the scan knows of new messages and changes. */
type Checkpoint = {
  readonly membership: number;
  readonly seq: number;
  readonly changes: number;
  readonly turn: number;
};

/**
 * The places of one person's activity, as far back as pages have needed them. Cursors extend it into the past, and the
 * groups' logs into the present. It holds no texts, and may hold places that no longer count. Serves one call at a time,
 * and is unusable after an error.
 */
export class ActivityScan {
  private readonly checkpoints = new Map<string, Checkpoint>();
  private readonly keywords: string;
  private readonly rows = new RowCursors();
  private readonly index: IndexCursor;
  /** Newest first. */
  private places: Place[] = [];

  constructor({ groups, conversations, keywords }: ActivityReader, suggest: Suggest) {
    this.keywords = keywords.words.join('\n');
    this.index = new IndexCursor(suggest);
    for (const own of groups.values()) {
      this.rows.addMentions(own);
      this.rows.addAlerts(own);
    }
    for (const own of conversations.values()) {
      this.checkpoints.set(own.id, checkpointOf(own));
      this.rows.addThreads(own, 0);
    }
  }

  /** Number of small objects that it holds. */
  get size(): number {
    return this.checkpoints.size + this.rows.size + this.places.length;
  }

  get incomplete(): boolean {
    return this.index.incomplete;
  }

  /** Adds what was sent or changed since the last call. False: a new scan is needed. */
  async catchUp(reader: ActivityReader): Promise<boolean> {
    if (reader.keywords.words.join('\n') !== this.keywords) return false;
    const changed: { readonly own: ThreadScope; readonly known: Checkpoint }[] = [];
    let backlog = 0;
    for (const own of reader.conversations.values()) {
      const known = this.checkpoints.get(own.id);
      const { head, memberRevision } = own.access;
      if (known?.membership !== memberRevision) return false;
      if (head.seq < known.seq || head.deletions < known.changes) return false;
      const missed = head.seq - known.seq + head.deletions - known.changes;
      if (missed > 0) changed.push({ own, known });
      backlog += missed;
    }
    if (backlog > maxBacklog) return false;
    const candidates = await forGroups(changed, async ({ own, known }): Promise<Candidate[]> => {
      const { id, head } = own.access;
      const log = head.deletions > known.changes ? await readLog(reader.store, id, known.changes) : [];
      const sent = Array.from({ length: head.seq - known.seq }, (_, i) => known.seq + 1 + i);
      // A reply moves its thread out of the turns that the cursors have yet to read.
      this.rows.addThreads(own, known.turn);
      this.checkpoints.set(id, checkpointOf(own));
      return [...sent, ...log.flatMap((entry) => (entry.changed ? entry.seqs : []))].map((seq) => ({
        id,
        seq,
      }));
    });
    this.add(await reader.examine(candidates.flat()));
    this.index.begin();
    return true;
  }

  /** The next `count` places after one; fewer only at the end. */
  async next(reader: ActivityReader, after: Place | undefined, count: number): Promise<readonly Place[]> {
    const page = (): readonly Place[] => {
      const start = after ? this.places.findIndex((place) => byPlace(after, place) < 0) : 0;
      return start < 0 ? [] : this.places.slice(start, start + count);
    };
    const walk = async (cursor: IndexCursor | RowCursors): Promise<void> => {
      for (;;) {
        const more = await cursor.advance(reader, page()[count - 1]?.time ?? 0);
        if (!more) return;
        this.add(more);
        await yieldToEventLoop();
      }
    };
    // The index works in another process. What one cursor finds can only shorten the way of the other.
    await Promise.all([walk(this.index), walk(this.rows)]);
    return page();
  }

  private add(examined: readonly Examined[]): void {
    const found = examined.flatMap(({ kind, time, id, seq }) => (kind ? [{ time, id, seq }] : []));
    if (found.length === 0) return;
    const all = [...this.places, ...found].sort(byPlace);
    this.places = all.filter(({ id, seq }, i) => all[i + 1]?.seq !== seq || all[i + 1]?.id !== id);
  }
}

function checkpointOf({ access: { head, memberRevision } }: ThreadScope): Checkpoint {
  return { membership: memberRevision, seq: head.seq, changes: head.deletions, turn: head.threadTurn };
}
