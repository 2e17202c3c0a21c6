// The library stores its state only in IndexedDB, which Node.js lacks. So it gets one in memory, and that is written to a
// file, whole and atomically, before anything that depends on it leaves the device.
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { deleteKeys, type DeviceStore } from '../client/encryption/device-store.js';
import { FolderError } from '../platform/folder/folder-error.js';
import { FolderLock } from '../platform/folder/folder-lock.js';
import { makeFolder } from '../platform/folder/make-folder.js';
import { namesIn, readPrivateFile, removePrivateFile, writePrivateFile } from './private-file.js';
import { StateError } from './state-error.js';
import { accountPath } from './state-folder.js';

const databaseFile = 'database';
/** Milliseconds between two attempts to take the lock. */
const lockInterval = 15;

/** One account's encryption keys, in files that only their owner can read. Throws StateError. */
export class KeyFolder implements DeviceStore {
  private readonly folder: string;
  /** Several of these can exist in one process, and share the global IndexedDB. */
  private readonly databaseName = randomUUID();

  constructor(stateFolder: string, accountId: string) {
    this.folder = accountPath(stateFolder, 'keys', accountId);
  }

  async lock(signal: AbortSignal): Promise<() => Promise<void>> {
    await makeFolder(this.folder);
    for (;;) {
      try {
        return (await FolderLock.acquire(this.folder)).release;
      } catch (error) {
        if (!(error instanceof FolderError) || error.code !== 'IN_USE') throw error;
      }
      await sleep(lockInterval, undefined, { signal }).catch(() => signal.throwIfAborted());
    }
  }

  async get(name: string): Promise<string | undefined> {
    return readPrivateFile(this.pathOf(name));
  }

  async set(name: string, value: string | undefined, { mayBeLost = false } = {}): Promise<void> {
    if (value === undefined) await removePrivateFile(this.pathOf(name));
    else await writePrivateFile(this.pathOf(name), value, { sync: !mayBeLost });
  }

  async loadDatabase(): Promise<string> {
    const { loadDatabases } = await import('./memory-databases.js');
    const saved = await this.get(databaseFile);
    // Without its database, the device gets new keys, and finds the keys of messages in the backup.
    await loadDatabases(this.databaseName, saved).catch(async () =>
      loadDatabases(this.databaseName, undefined),
    );
    return this.databaseName;
  }

  async saveDatabase(): Promise<void> {
    const { dumpDatabases } = await import('./memory-databases.js');
    await this.set(databaseFile, await dumpDatabases(this.databaseName));
  }

  async deleteDatabase(): Promise<void> {
    await this.set(databaseFile, undefined);
  }

  /** After a sign-out. `keepTrust`: the session has ended without the user's doing, so only the secrets are removed. */
  async clear({ keepTrust = false } = {}): Promise<void> {
    if ((await namesIn(this.folder)).length === 0) return;
    const release = await this.lock(AbortSignal.timeout(10_000)).catch(() => undefined);
    try {
      await deleteKeys(this);
      // The folder stays, because other processes may be waiting for its lock. A crash can leave temporary files.
      const names = (await namesIn(this.folder)).filter((name) => !keepTrust || name.endsWith('.new'));
      for (const name of names) await rm(join(this.folder, name), { force: true });
    } finally {
      await release?.();
    }
  }

  private pathOf(name: string): string {
    // Names include IDs from servers.
    if (!/^[\w-]+$/.test(name)) throw new StateError(`${JSON.stringify(name)} is not the name of a key file`);
    return join(this.folder, name);
  }
}
