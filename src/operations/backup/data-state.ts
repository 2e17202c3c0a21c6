import { tables } from '../../chat/tables/tables.js';
import { saysUnfinished } from '../../chat/store-access/import-state.js';
import { readSnapshot } from '../../chat/store-access/read-rows.js';
import type { Rewind } from '../../model/rewind.js';
import type { ReadOptions, Revision, Store } from '../../storage/kv/store.js';

/** `empty`: no account, and no restore or import. `partial`: one of these has begun. */
export type DataState = 'empty' | 'partial' | 'whole';

export type DataStatus = {
  readonly state: DataState;
  /** Of this read. */
  readonly revision: Revision;
  /** Of the last step of a restore or import; 0 without one. */
  readonly markerRevision: Revision;
  readonly rewind: Rewind | undefined;
};

export async function readDataState(store: Pick<Store, 'read'>, options?: ReadOptions): Promise<DataStatus> {
  const queries = [tables.importMarker.at(), tables.account.range().first(1), tables.rewind.at()] as const;
  const { rows, revision } = await readSnapshot(store, queries, options);
  const [marker, [account], rewind] = rows;
  const settled = (marker ?? account) ? 'whole' : 'empty';
  return {
    state: saysUnfinished(marker) ? 'partial' : settled,
    revision,
    markerRevision: marker?.revision ?? 0,
    rewind: rewind?.record,
  };
}
