// The operator's hold on an upgrade is a file in `server_data`. A file can be written while the server is stopped or still
// runs the previous version, and that version leaves it alone.
import { readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { newestSchema } from '../../chat/store-access/schema.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import type { Hold } from '../peers/node-directory.js';

export const holdFileName = 'upgrade-hold.json';

/** The manual lets operators write the file by hand, without the time. */
const fileSchema = z.object({ schema: z.int().min(1), time: z.int().min(0).max(8.64e15).optional() });

/** An unreadable file counts as a hold, because raising the schema cannot be undone. Throws errors of the file system. */
export async function readHold(serverData: string): Promise<Hold | undefined> {
  const path = join(serverData, holdFileName);
  const found = await stat(path).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  });
  if (!found) return undefined;
  const written = await readFile(path, 'utf8')
    .then((text) => fileSchema.parse(JSON.parse(text)))
    .catch(() => undefined);
  return { schema: written?.schema ?? newestSchema - 1, time: written?.time ?? Math.floor(found.mtimeMs) };
}

/** Throws errors of the file system. */
export async function writeHold(serverData: string, hold: Hold): Promise<void> {
  await replaceFile(join(serverData, holdFileName), `${JSON.stringify(hold)}\n`);
  await giveToOwner(serverData, holdFileName);
}

/** Throws errors of the file system. */
export async function removeHold(serverData: string): Promise<void> {
  await rm(join(serverData, holdFileName), { force: true });
}

/** Whether the hold keeps this program from upgrading data that has `schema`. */
export function isInForce(hold: Hold | undefined, schema: number): boolean {
  return hold !== undefined && schema <= hold.schema && hold.schema < newestSchema;
}
