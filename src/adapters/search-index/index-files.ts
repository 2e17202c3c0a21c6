import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Removes the indexes in a folder, and leaves other files alone, because the folder may be a link to a shared volume.
 * `except`: the name of a database that stays. Throws errors of the file system.
 */
export function removeIndexes(folder: string, except?: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    const stays = except !== undefined && name.startsWith(except);
    if (/\.db(-\w+)?$/.test(name) && !stays) rmSync(join(folder, name), { force: true });
  }
}
