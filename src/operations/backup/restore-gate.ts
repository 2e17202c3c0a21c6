import { readImport } from '../../chat/packs/packable-import.js';
import { tables } from '../../chat/tables/tables.js';
import { saysUnfinished } from '../../chat/store-access/import-state.js';
import type { Rewind } from '../../model/rewind.js';
import { mapChanges } from '../../storage/kv/map-changes.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type {
  ChangeBatch,
  Commit,
  CommitResult,
  KeyRange,
  ReadOptions,
  ReadRequest,
  RequestOptions,
  Revision,
  Snapshot,
  Store,
} from '../../storage/kv/store.js';
import { readDataState, type DataState } from './data-state.js';

/**
 * The store of a server that has started without accounts. Its real data may be on a missing volume, and in a cluster a
 * restore or an import can begin at any time. Reads of partial data fail as they do without a majority, which every request
 * and job handles. Once the data is whole, the gate only passes calls on.
 */
export class RestoreGate implements Store {
  /** A read can open the gate long before the feed has caught up with the restore. */
  rewind: Rewind | undefined;
  state: DataState = 'empty';
  /** At which `state` was true. */
  private revision: Revision = 0;
  /** Also one that was deleted before any read saw it. */
  private hasHadAccount = false;

  constructor(private readonly store: Store) {}

  /** Whether a token that the store does not know may still arrive, with a restore or with its volume. */
  get mayLackData(): boolean {
    return this.state === 'partial' || (this.state === 'empty' && !this.hasHadAccount);
  }

  /** The same store, except that it shows a large import, which fits only if it is packed while it runs. */
  forPacker(): Store {
    let isPackable = false;
    const source = async (): Promise<Store> => {
      isPackable ||= this.state === 'partial' && (await readImport(this.store)) === 'packable';
      return isPackable ? this.store : this;
    };
    return {
      read: async (requests, options) => (await source()).read(requests, options),
      count: async (range, options) => (await source()).count(range, options),
      commit: (commit, options) => this.commit(commit, options),
      changes: (after, options) => this.changes(after, options),
      close: () => this.close(),
    };
  }

  read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    return this.state === 'whole' ? this.store.read(requests, options) : this.readChecked(requests, options);
  }

  async count(range: KeyRange, options?: ReadOptions): Promise<number> {
    if (this.state !== 'whole') await this.readChecked([{ ...range, limit: 1 }], options);
    return this.store.count(range, options);
  }

  /** Never refused: a registration that has raced with the restore has to undo itself. */
  commit(commit: Commit, options?: RequestOptions): Promise<CommitResult> {
    return this.store.commit(commit, options);
  }

  changes(after: Revision, options?: RequestOptions): AsyncIterable<ChangeBatch> {
    return mapChanges(this.store.changes(after, options), (batch) => {
      if (this.state !== 'whole') this.follow(batch);
      return batch;
    });
  }

  close(): Promise<void> {
    return this.store.close();
  }

  private async readChecked(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const snapshot = await this.store.read(requests, options);
    if (requests.length === 0) return snapshot;
    const { state, revision, markerRevision, rewind } = await readDataState(this.store, {
      ...options,
      atLeast: snapshot.revision,
    });
    this.rewind ??= rewind;
    this.note(state, revision);
    // A caller that reads the marker has its own response to it.
    if (requests.some((request) => 'key' in request && tables.importMarker.has(request.key))) return snapshot;
    if (state === 'partial' || markerRevision > snapshot.revision)
      throw new StoreError('UNAVAILABLE', 'a restore or import has not finished');
    return snapshot;
  }

  private follow({ changes, revision }: ChangeBatch): void {
    for (const change of changes) {
      const { key } = change;
      if (change.type === 'delete') {
        if (tables.importMarker.has(key)) this.note('empty', revision);
      } else if (tables.importMarker.has(key)) {
        this.note(saysUnfinished({ ...change, revision }) ? 'partial' : 'whole', revision);
      } else if (tables.account.has(key)) {
        this.hasHadAccount = true;
      }
    }
  }

  private note(state: DataState, revision: Revision): void {
    if (this.state === 'whole' || revision < this.revision) return;
    this.state = state;
    this.revision = revision;
  }
}
