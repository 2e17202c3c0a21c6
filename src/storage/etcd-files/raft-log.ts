import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fromBinary } from '@bufbuild/protobuf';
import {
  InternalRaftRequestSchema,
  MetadataSchema,
  RaftEntrySchema,
  RequestEnvelopeSchema,
  WalSnapshotSchema,
  type InternalRaftRequest,
  type RaftEntry,
  type WalRecord,
} from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { batchTime, isBatch } from '../etcd/txn-codec.js';
import { StoreError } from '../kv/store-error.js';
import { IntactRecords } from './intact-records.js';
import { recordTypes, walRecords } from './wal-records.js';

/** The sequence number, and the index of the first entry. */
const segmentName = /^[0-9a-f]{16}-([0-9a-f]{16})\.wal$/;
/** Number of records after which other work gets a turn. */
const recordsPerTurn = 500;

export type LogPosition = { readonly term: number; readonly index: number };

/** What precedes the first gap in a damaged log, and what follows the last. The same object if there is no gap. */
export type LogParts = { readonly first: RaftLog; readonly last: RaftLog };

/** The end of a member's Raft log, with the entries that it does not know to be committed. */
export class RaftLog {
  /** Hexadecimal. */
  clusterId = '';
  snapshot: LogPosition = { term: 0, index: 0 };
  private entries: RaftEntry[] = [];

  /** Begins with the segment that has the index `from`. Throws StoreError CORRUPT, and errors of the file system. */
  static async read(dataFolder: string, from: number): Promise<RaftLog> {
    const folder = join(dataFolder, 'member', 'wal');
    const names = (await readdir(folder)).filter((name) => segmentName.test(name)).sort();
    const first = names.findLastIndex((name) => parseInt(segmentName.exec(name)?.[1] ?? '', 16) <= from);
    const log = new RaftLog();
    let count = 0;
    for (const name of names.slice(Math.max(first, 0))) {
      for (const record of walRecords(await readFile(join(folder, name)), name === names.at(-1))) {
        log.add(record);
        if (++count % recordsPerTurn === 0) await nextTurn();
      }
    }
    if (log.clusterId === '') throw new StoreError('CORRUPT', "etcd's log is empty");
    return log;
  }

  /** Reads all segments that are left, whatever their damage. Throws other errors of the file system. */
  static async readParts(dataFolder: string): Promise<LogParts> {
    const folder = join(dataFolder, 'member', 'wal');
    const names = (await readdir(folder).catch(orIfLost([]))).filter((name) => segmentName.test(name)).sort();
    const records = new IntactRecords();
    const first = new RaftLog();
    let last = first;
    let count = 0;
    for (const name of names) {
      for (const record of records.of(await readFile(join(folder, name)).catch(orIfLost(Buffer.of())))) {
        if (record === 'gap' || !last.tryToAdd(record)) last = new RaftLog();
        if (++count % recordsPerTurn === 0) await nextTurn();
      }
    }
    return { first, last };
  }

  /** A log without entries. */
  static endingAt(position: LogPosition): RaftLog {
    const log = new RaftLog();
    log.snapshot = position;
    return log;
  }

  get end(): LogPosition {
    const last = this.entries.at(-1);
    return last ? { term: Number(last.term), index: Number(last.index) } : this.snapshot;
  }

  /** When the last batch of commits was sent. Undefined if there is none, or if a node up to 0.3.0 has sent it. */
  get lastWriteTime(): number | undefined {
    for (const entry of this.entries.toReversed()) {
      const txn = requestOf(entry)?.txn;
      if (txn && isBatch(txn)) return batchTime(txn);
    }
    return undefined;
  }

  /** Whether it has entries that reach this index, and all those after it. */
  continues(applied: number): boolean {
    const later = this.entries.filter(({ index }) => index > applied);
    return this.entries.length > 0 && applied + later.length === this.end.index;
  }

  /** Throws StoreError CORRUPT if the log does not continue at this index. */
  *requestsAfter(applied: number): Generator<InternalRaftRequest> {
    const entries = this.entries.filter(({ index }) => index > applied);
    if (applied + entries.length < this.end.index)
      throw new StoreError('CORRUPT', "there is a gap between etcd's database and its log");
    for (const entry of entries) {
      const request = requestOf(entry);
      if (request) yield request;
    }
  }

  /** A checksum doesn't cover the type of its record, so a verified record can be unreadable, or an entry can be missing. */
  private tryToAdd(record: WalRecord): boolean {
    try {
      const isEntry = record.type === recordTypes.entry && this.entries.length > 0;
      if (isEntry && fromBinary(RaftEntrySchema, record.data).index > this.end.index + 1) return false;
      this.add(record);
      return true;
    } catch {
      return false;
    }
  }

  private add({ type, data }: WalRecord): void {
    if (type === recordTypes.metadata) {
      this.clusterId = fromBinary(MetadataSchema, data).ClusterID.toString(16);
    } else if (type === recordTypes.entry) {
      const entry = fromBinary(RaftEntrySchema, data);
      // A new leader overwrites what its predecessor has not committed.
      while ((this.entries.at(-1)?.index ?? -1n) >= entry.index) this.entries.pop();
      this.entries.push(entry);
    } else if (type === recordTypes.snapshot) {
      const { term, index } = fromBinary(WalSnapshotSchema, data);
      if (index < this.snapshot.index) return;
      this.snapshot = { term: Number(term), index: Number(index) };
      // The leader's snapshot replaces a log that does not lead to it.
      const before = this.entries.findLast((entry) => entry.index <= index);
      if (before && (before.index !== index || before.term !== term)) this.entries = [];
    }
  }
}

function orIfLost<T>(fallback: T): (error: unknown) => T {
  return (error) => {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' && code !== 'EIO') throw error;
    return fallback;
  };
}

function requestOf({ type, data }: RaftEntry): InternalRaftRequest | undefined {
  if (type !== 0 || fromBinary(RequestEnvelopeSchema, data).header === undefined) return undefined;
  return fromBinary(InternalRaftRequestSchema, data);
}
