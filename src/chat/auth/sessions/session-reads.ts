import { limits } from '../../../storage/kv/limits.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import type { Entry, Key, Revision, Store } from '../../../storage/kv/store.js';
import { tables } from '../../tables/tables.js';
import { requireFinished, saysUnfinished } from '../../store-access/import-state.js';
import type { RowOf } from '../../tables/table.js';

/**
 * Milliseconds to wait before reading a session that no call waits for, so that several reads can be
 * combined.
 */
const gathered = 100;

export type SessionRow = RowOf<typeof tables.session>;

/** `began`: when the read began, on the monotonic clock. */
type FoundSession = { readonly session: SessionRow | undefined; readonly began: number };

type PendingRead = {
  readonly key: Key;
  readonly resolve: (found: FoundSession) => void;
  readonly reject: (error: unknown) => void;
};

/**
 * Combines the reads of many sessions. In a cluster, each read involves other nodes, and sessions in use are
 * read every second.
 */
export class SessionReads {
  private waiting: PendingRead[] = [];
  private timer: NodeJS.Timeout | undefined;
  /** When the timer fires. */
  private due = 0;
  /** Of the newest read that a majority has confirmed. */
  private revision: Revision = 0;

  constructor(
    private readonly store: Store,
    private readonly elapsed = () => performance.now(),
  ) {}

  /** Returns the session as it is now or later. `spare`: milliseconds that the read can wait, if more than usual. */
  async later(key: Key, spare = 0): Promise<FoundSession> {
    const look = this.add(key);
    // Reserve one request for the import marker.
    if (this.waiting.length >= limits.readRequests - 1) this.now();
    else this.soon(spare);
    return look;
  }

  /** Reads the collected sessions after the usual wait at the latest, or after `spare` milliseconds if that is longer. */
  private soon(spare: number): void {
    const wait = Math.max(spare, gathered);
    const due = this.elapsed() + wait;
    if (this.waiting.length === 0 || (this.timer && this.due <= due)) return;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.now(), wait);
    this.due = due;
  }

  /** Returns the session as of the last finished read or later, without a quorum. Undefined during an import. */
  async local(key: Key): Promise<SessionRow | undefined> {
    const requests = [{ key }, { key: tables.importMarker.key() }];
    const [sessions, markers] = (await this.store.read(requests, { atLeast: this.revision })).results;
    return saysUnfinished(markers?.[0]) ? undefined : rowOf(sessions?.[0]);
  }

  /** Reads the collected sessions. */
  now(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const reads = this.waiting;
    this.waiting = [];
    // The current call's barrier may be older than the other calls. This read becomes the barrier of them all.
    if (reads.length > 0) void outsideRequest(() => this.read(reads));
  }

  private async add(key: Key): Promise<FoundSession> {
    return new Promise((resolve, reject) => this.waiting.push({ key, resolve, reject }));
  }

  private async read(reads: readonly PendingRead[]): Promise<void> {
    const began = this.elapsed();
    try {
      const requests = [...reads.map(({ key }) => ({ key })), { key: tables.importMarker.key() }];
      const { results, revision } = await this.store.read(requests);
      this.revision = Math.max(this.revision, revision);
      requireFinished(results.at(-1)?.[0]);
      reads.forEach(({ resolve }, i) => resolve({ session: rowOf(results[i]?.[0]), began }));
    } catch (error) {
      for (const { reject } of reads) reject(error);
    }
  }
}

function rowOf(entry: Entry | undefined): SessionRow | undefined {
  return entry && tables.session.row(entry);
}
