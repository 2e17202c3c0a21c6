// Every schema that a release has written, oldest first. Append to this list, and never change an entry.
// Most schemas need no step, because records have defaults for the fields that they lack. Two migrations follow the data
// instead of its schema, and run where they find it: `StickerNotes` and `TlsMove`.
import { deleteKey, type TxnOperation } from '../../cluster/etcd-client/txn-operations.js';
import { nothingDeletedKey } from '../../storage/etcd/txn-codec.js';

type Migration = {
  readonly schema: number;
  /** The release that introduced it. Undefined until there is one. */
  readonly release?: string;
  /** Commits together with a cluster's new schema. `from`: the schema that the data had. */
  readonly inCluster?: (from: number) => TxnOperation[];
};

const migrations: readonly Migration[] = [
  { schema: 1, release: '0.1.0' },
  { schema: 5, release: '0.3.0' },
  { schema: 6, release: '0.4.0' },
  // Earlier deletions have left no notice, so every node has to erase. On schema 1, no node has a ledger, which has
  // the same effect (erasure/member-erasure.ts).
  { schema: 7, release: '0.5.0', inCluster: (from) => (from > 1 ? [deleteKey(nothingDeletedKey)] : []) },
  { schema: 8, release: '0.6.0' },
  { schema: 9 },
];

/** The oldest release that opens data with this schema. */
export function releaseFor(schema: number): string {
  return migrations.find((one) => one.schema >= schema)?.release ?? 'the previous version';
}

/** The operations that take a cluster's data from one schema to a later one. */
export function clusterSteps(from: number, to: number): TxnOperation[] {
  return migrations.flatMap(({ schema, inCluster }) =>
    inCluster && from < schema && schema <= to ? inCluster(from) : [],
  );
}
