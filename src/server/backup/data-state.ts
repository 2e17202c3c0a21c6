import { tables } from '../../chat/tables/tables.js';
import { saysUnfinished } from '../../chat/store-access/import-state.js';
import { storedRecord } from '../../chat/store-access/optimistic.js';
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
  const requests = [
    { key: tables.importMarker.key() },
    { ...tables.account.range(), limit: 1 },
    { key: tables.rewind.key() },
  ];
  const { results, revision } = await store.read(requests, options);
  const [marker, account, rewind] = results.map(([entry]) => entry);
  const settled = (marker ?? account) ? 'whole' : 'empty';
  return {
    state: saysUnfinished(marker) ? 'partial' : settled,
    revision,
    markerRevision: marker?.revision ?? 0,
    rewind: storedRecord(rewind, tables.rewind)?.record,
  };
}
