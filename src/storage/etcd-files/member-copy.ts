import { setImmediate as nextTurn } from 'node:timers/promises';
import { dataPrefix } from '../etcd/etcd-store.js';
import { Keyspace } from '../etcd/keyspace.js';
import { keyAfter } from '../kv/key-codec.js';
import { limits } from '../kv/limits.js';
import type { Moment } from '../kv/moment.js';
import type { Entry, KeyRange, ReadRequest, Snapshot } from '../kv/store.js';
import { validateRange, validateRead } from '../kv/validate.js';
import { isDamaged, verifySnapshot } from '../kv/value-checksum.js';
import { LogReplay } from './log-replay.js';
import { readMemberFiles, type MemberFiles } from './member-files.js';
import type { RaftLog } from './raft-log.js';
import { ScratchTable } from './scratch-table.js';

const keyspace = new Keyspace(dataPrefix);

/**
 * Everything that one member has: its database with its whole log applied (docs/development/design/recovery.md#reading-a-survivor). Once
 * open, it does not depend on the member's folder.
 */
export class MemberCopy implements Moment {
  /** As in `VerifyOptions`. */
  salvage = false;

  private constructor(
    /** All of etcd's keys, also those outside the store. */
    readonly table: ScratchTable,
    readonly revision: number,
    readonly members: MemberFiles['members'],
    readonly log: Pick<RaftLog, 'clusterId' | 'end' | 'lastWriteTime'>,
  ) {}

  /** Throws like `readMemberFiles` and `ScratchTable`. */
  static async open(dataFolder: string, signal?: AbortSignal): Promise<MemberCopy> {
    return MemberCopy.of(async (table) => readMemberFiles(dataFolder, table, signal));
  }

  /** `read` fills the table with the keys of a database, and returns the log that continues it. */
  static async of(
    read: (table: ScratchTable) => Promise<Omit<MemberFiles, 'sizeBytes'>>,
  ): Promise<MemberCopy> {
    const table = ScratchTable.open();
    try {
      const { log, appliedIndex, revision, alarms, members } = await read(table);
      const replay = new LogReplay(table, revision, alarms);
      for (const request of log.requestsAfter(appliedIndex)) replay.apply(request);
      const { clusterId, end, lastWriteTime } = log;
      return new MemberCopy(table, replay.revision, members, { clusterId, end, lastWriteTime });
    } catch (error) {
      table.close();
      throw error;
    }
  }

  async read(requests: readonly ReadRequest[]): Promise<Snapshot> {
    validateRead(requests);
    // SQLite blocks, and a long row of reads must not keep signals waiting.
    await nextTurn();
    const results = requests.map((request) => this.entries(request));
    return verifySnapshot(requests, { revision: this.revision, results }, { salvage: this.salvage });
  }

  /** Whether any value differs from its checksum. */
  async hasDamagedValue(): Promise<boolean> {
    for (let from: Uint8Array = keyspace.all.key; ; await nextTurn()) {
      const page = this.table.range({ ...keyspace.all, key: from }, { limit: limits.readEntries });
      if (page.some(({ key, value }) => isDamaged(keyspace.fromEtcd(key), value))) return true;
      const last = page.at(-1);
      if (!last) return false;
      from = keyAfter(last.key);
    }
  }

  async count(range: KeyRange): Promise<number> {
    validateRange(range);
    return Promise.resolve(this.table.count(keyspace.rangeToEtcd(range)));
  }

  async close(): Promise<void> {
    this.table.close();
    return Promise.resolve();
  }

  private entries(request: ReadRequest): Entry[] {
    const found =
      'key' in request
        ? this.table.range({ key: keyspace.toEtcd(request.key) })
        : this.table.range(keyspace.rangeToEtcd(request), {
            ...request,
            limit: request.limit ?? limits.readEntries,
          });
    return found.map(({ key, value, modRevision }) => ({
      key: keyspace.fromEtcd(key),
      value,
      revision: Number(modRevision),
    }));
  }
}
