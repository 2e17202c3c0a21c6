import { chmod } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Transaction } from 'lmdb';
import type { FolderLock } from '../../platform/folder/folder-lock.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import type { Moment } from '../kv/moment.js';
import type { KeyRange, ReadRequest, Revision, Snapshot } from '../kv/store.js';
import { validateRange, validateRead } from '../kv/validate.js';
import { verifySnapshot, type VerifyOptions } from '../kv/value-checksum.js';
import { DataFolder } from './data-folder.js';
import { orDamaged, toStoreError } from './lmdb-errors.js';
import { openToRead, readRevision, type Databases } from './lmdb-files.js';
import { readFrom, countFrom } from './lmdb-read.js';
import { lockToRead } from './reading-lock.js';
import { whileWritesPause } from './write-pause.js';

/**
 * The state of a store at one moment. Can be read while another process has the store open. Meanwhile, the
 * database is not replaced by a copy.
 */
export class LmdbMoment implements Moment {
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly files: Databases,
    private readonly snapshot: Transaction,
    private readonly revision: Revision,
    private readonly lock: FolderLock | undefined,
    private readonly options: VerifyOptions | undefined,
  ) {}

  /** Throws FolderError. Does not change the folder. */
  static async open(folder: string, options?: VerifyOptions): Promise<LmdbMoment> {
    const database = await DataFolder.find(folder);
    const lock = await lockToRead(folder);
    try {
      const files = await whileWritesPause(folder, async () => openDatabase(database));
      return await LmdbMoment.of(files, database, lock, options);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** For the process that has locked the folder. Throws FolderError DAMAGED. */
  static async ofDatabase(database: string): Promise<LmdbMoment> {
    return LmdbMoment.of(await openDatabase(database), database);
  }

  /** `lock`: released by `close`. */
  private static async of(
    files: Databases,
    database: string,
    lock?: FolderLock,
    options?: VerifyOptions,
  ): Promise<LmdbMoment> {
    await giveToOwner(dirname(database));
    const snapshot = files.root.useReadTransaction();
    return new LmdbMoment(files, snapshot, readRevision(files, snapshot), lock, options);
  }

  // oxlint-disable-next-line typescript/require-await -- the port is asynchronous, LMDB is not
  async read(requests: readonly ReadRequest[]): Promise<Snapshot> {
    validateRead(requests);
    const { data } = this.files;
    try {
      const results = requests.map((request) => readFrom(data, request, this.snapshot));
      return verifySnapshot(requests, { revision: this.revision, results }, this.options);
    } catch (cause) {
      throw toStoreError(cause, 'UNAVAILABLE');
    }
  }

  // oxlint-disable-next-line typescript/require-await -- as above
  async count(range: KeyRange): Promise<number> {
    validateRange(range);
    return countFrom(this.files.data, range, this.snapshot);
  }

  async close(): Promise<void> {
    this.closing ??= this.release();
    await this.closing;
  }

  private async release(): Promise<void> {
    this.snapshot.done();
    await this.files.root.close();
    await this.lock?.release();
  }
}

async function openDatabase(database: string): Promise<Databases> {
  return orDamaged(database, async () => {
    const opened = openToRead(database);
    await chmod(`${database}-lock`, 0o600);
    return opened;
  });
}
