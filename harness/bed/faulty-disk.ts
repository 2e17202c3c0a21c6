import { existsSync, mkdirSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Host } from './host.js';

export type DiskRule = {
  /** A file, or a folder with all its contents. Absolute, and without symbolic links. */
  readonly path: string;
  /** `read`: opening to read, and reading at an offset. `write`: opening to write, creating, resizing, renaming and deleting. */
  readonly operations: readonly ('sync' | 'read' | 'write')[];
  /** Milliseconds. Healing ends the wait. */
  readonly delay?: number;
  readonly error?: 'EROFS' | 'EIO';
};

const rules = '/etc/disk-rules';

/** Returns a wrapper to put after the host's own. `failDisk` affects the command that follows, and its descendants. */
export function faultyDisk(host: Host): string[] {
  mkdirSync(host.path(rules), { recursive: true });
  return ['python3', '-IS', fileURLToPath(new URL('faulty-disk.py', import.meta.url)), rules];
}

/** Returns a function that ends the fault, and returns the number of affected system calls. */
export async function failDisk(host: Host, rule: DiskRule): Promise<() => Promise<number>> {
  if (!existsSync(host.path(rules))) throw new Error(`${host.name} needs the option faultyDisks`);
  const file = `${rules}/${crypto.randomUUID()}.json`;
  await host.writeFile(file, JSON.stringify(rule));
  return async () => {
    await rm(host.path(file), { force: true });
    return statSync(host.path(`${file}.hits`), { throwIfNoEntry: false })?.size ?? 0;
  };
}
