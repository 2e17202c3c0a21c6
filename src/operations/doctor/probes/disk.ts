import { randomBytes } from 'node:crypto';
import { open, statfs, unlink } from 'node:fs/promises';
import { join } from 'node:path';

const maxWrites = 21;
/** Milliseconds after which no further write begins. */
const maxDuration = 1_000;

/** Methods throw the errors of the file system. */
export interface Disk {
  freeBytes(): Promise<number>;
  /** Median milliseconds for appending a page and flushing it, as a commit does. */
  syncLatency(): Promise<number>;
}

export function diskOf(folder: string): Disk {
  return {
    freeBytes: async () => statfs(folder).then(({ bavail, bsize }) => bavail * bsize),
    syncLatency: async () => measureSync(folder),
  };
}

async function measureSync(folder: string): Promise<number> {
  const path = join(folder, `doctor-${randomBytes(8).toString('hex')}.new`);
  const file = await open(path, 'wx', 0o600);
  try {
    // Without a name, the file is gone however this process ends.
    await unlink(path);
    const page = randomBytes(4_096);
    const times: number[] = [];
    const end = performance.now() + maxDuration;
    do {
      await file.write(page);
      const begin = performance.now();
      await file.datasync();
      times.push(performance.now() - begin);
    } while (times.length < maxWrites && performance.now() < end);
    return times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
  } finally {
    await file.close();
  }
}
