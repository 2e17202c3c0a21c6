import { hasPreview } from '../../../chat/membership/access.js';
import type { LogHead } from '../../../chat/message-log/log-ends.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { partitions } from '../../../chat/tables/partitions.js';
import type { Readable } from '../../../chat/tables/readable-ranges.js';
import { RowRange } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import type { ChangeBatch, Revision, Store } from '../../../storage/kv/store.js';

/** Milliseconds to wait for the feed, which never brings a revision that changed only the supervisor's keys. */
const feedTimeout = 100;

/** A group as somebody sees it who was never a member. */
export type PreviewableGroup = {
  readonly id: string;
  readonly handle: string;
  readonly title: string;
  readonly head: LogHead;
  readonly headRevision: Revision;
  readonly readable: Readable;
};

/**
 * Caches the groups that can be read before joining, so that a search reads only those that have changed since the
 * last one. The cache says where to look and permits nothing: `SearchStore` checks each hit against the store.
 */
export class PreviewableGroups implements Background {
  private readonly groups = new Map<string, PreviewableGroup>();
  /** Ids to read again. Undefined before the first search, and after the feed has missed commits. */
  private stale: Set<string> | undefined;
  private isReading = false;
  /** The last revision that the feed has brought, or that a search has waited for in vain. */
  private revision: Revision = 0;
  private wake: (() => void) | undefined;
  /** One refresh at a time, so that an older read never replaces a newer one. */
  private refreshing: Promise<unknown> = Promise.resolve();

  constructor(private readonly store: Pick<Store, 'read'>) {}

  take(batch: ChangeBatch | undefined): void {
    if (!batch) {
      this.stale = undefined;
      return;
    }
    this.revision = Math.max(this.revision, batch.revision);
    this.wake?.();
    const { stale } = this;
    if (!stale) return;
    for (const { key } of batch.changes) {
      if (tables.group.has(key)) stale.add(tables.group.partsOf(key)[0]);
      if (!tables.groupHead.has(key)) continue;
      const [id] = tables.groupHead.partsOf(key);
      if (this.isReading || this.groups.has(id)) stale.add(id);
    }
  }

  /** Includes every commit that was acknowledged before the call, unless the feed lags by more than a moment. */
  async all(): Promise<ReadonlyMap<string, PreviewableGroup>> {
    const { revision } = await this.store.read([]);
    const refreshed = this.refreshing.then(async () => this.refresh(revision));
    this.refreshing = refreshed.catch(() => undefined);
    await refreshed;
    return this.groups;
  }

  private async refresh(revision: Revision): Promise<void> {
    if (this.stale) await this.reach(revision);
    this.revision = Math.max(this.revision, revision);
    const { stale } = this;
    this.stale = new Set();
    this.isReading = true;
    try {
      await this.load([...(stale ?? (await this.everyId()))]);
    } catch (error) {
      this.stale = undefined;
      throw error;
    } finally {
      this.isReading = false;
    }
  }

  /** Every public group has a handle. */
  private async everyId(): Promise<ReadonlySet<string>> {
    const handles = await readRows(this.store, new RowRange(tables.handle, partitions.handle.all()));
    return new Set([...this.groups.keys(), ...handles.flatMap((row) => soundRecord(row)?.groupId ?? [])]);
  }

  private async load(ids: readonly string[]): Promise<void> {
    const queries = ids.map((id) => [tables.group.at(id), tables.groupHead.at(id)] as const);
    const rows = await read(this.store, queries, { atLeast: this.revision });
    for (const [i, id] of ids.entries()) {
      const [groupRow, headRow] = rows[i] ?? [];
      const [group, head] = [soundRecord(groupRow), soundRecord(headRow)];
      if (!group || !head || !headRow || !hasPreview(group, head)) {
        this.groups.delete(id);
        continue;
      }
      const { handle, title, newcomers: readable } = group;
      this.groups.set(id, { id, handle, title, readable, head, headRevision: headRow.revision });
    }
  }

  private async reach(revision: Revision): Promise<void> {
    if (this.revision >= revision) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, feedTimeout);
      this.wake = () => {
        if (this.revision < revision) return;
        clearTimeout(timer);
        resolve();
      };
    });
    this.wake = undefined;
  }
}

/** Undefined for a damaged row, which must not make everybody's searches fail. */
function soundRecord<T>(row: { readonly record: T } | undefined): T | undefined {
  try {
    return row?.record;
  } catch (error) {
    if (error instanceof StoreError && error.code === 'CORRUPT') return undefined;
    throw error;
  }
}
