import { readdir, rm, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import { databasePath, readCompactedRevision } from '../../storage/etcd-files/member-files.js';

/**
 * Files that etcd never reads again, and never removes: the copy of a log file with a torn end, and a database whose
 * receipt was cut off.
 */
const abandoned = { wal: /\.wal\.broken$/, snap: /^tmp\d+$/ };
/** Milliseconds without a write after which such a file is removed. */
const abandonedAfter = 12 * 3_600_000;

/** What erasure needs to know about the files of a running member. Throws errors of the file system. */
export class MemberFolder {
  private readonly path: string;

  constructor(nodeFolder: string) {
    this.path = join(nodeFolder, etcdFolder);
  }

  /** The sequence numbers of the log files. */
  async logFiles(): Promise<{ readonly oldest: number; readonly newest: number }> {
    const names = await readdir(join(this.path, 'member', 'wal'));
    const numbers = names.filter((name) => name.endsWith('.wal')).map((name) => parseInt(name, 16));
    if (numbers.length === 0) throw new Error("etcd's log is gone");
    return { oldest: Math.min(...numbers), newest: Math.max(...numbers) };
  }

  /** Changes when a defragmentation or the leader's copy replaces the database. */
  async databaseId(): Promise<string> {
    return String((await stat(databasePath(this.path, 'db'), { bigint: true })).ino);
  }

  /** Also throws StoreError UNAVAILABLE if etcd writes at that moment. */
  async compactedRevision(): Promise<number> {
    return readCompactedRevision(this.path);
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.path);
    return bavail * bsize;
  }

  async removeAbandoned(now: number): Promise<void> {
    for (const [name, pattern] of Object.entries(abandoned)) {
      const folder = join(this.path, 'member', name);
      for (const file of (await readdir(folder)).filter((one) => pattern.test(one))) {
        const path = join(folder, file);
        // By the machine's clock too: etcd may be receiving this file while the service's time is ahead.
        if (Math.min(now, Date.now()) - (await stat(path)).mtimeMs >= abandonedAfter)
          await rm(path, { force: true });
      }
    }
  }
}
