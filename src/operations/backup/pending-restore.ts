// A node that needs others for a majority cannot be filled before its first start. `restore` leaves a mark and a copy
// of the backup in `server_data`, in this order, and the node does the rest (finish-restore.ts).
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import { StartError } from '../../process/start-error.js';

const schema = z.object({
  /** The node that restores. Others with the same `server_data` wait for it. */
  nodeId: z.string(),
  /** From the backup's last line. */
  sha256: z.string(),
  withoutSessions: z.boolean(),
});

export type PendingRestore = z.infer<typeof schema>;

export function pendingPaths(serverData: string): Record<'mark' | 'backup', string> {
  return {
    mark: join(serverData, 'pending-restore.json'),
    backup: join(serverData, 'pending-restore.backup'),
  };
}

/** Replaces an earlier pending restore. Throws errors of the file system and of `chunks`. */
export async function writePendingRestore(
  serverData: string,
  pending: PendingRestore,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const { mark, backup } = pendingPaths(serverData);
  await rm(backup, { force: true });
  await replaceFile(mark, `${JSON.stringify(pending)}\n`);
  await replaceFile(backup, async (file) => {
    for await (const chunk of chunks) await file.writeFile(chunk);
  });
}

/** Throws StartError. */
export async function readPendingRestore(serverData: string): Promise<PendingRestore | undefined> {
  const { mark } = pendingPaths(serverData);
  try {
    return schema.parse(JSON.parse(await readFile(mark, 'utf8')));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new StartError(
      `${mark} cannot be read. Run "holdfast restore" again as the user who runs the server.`,
      {
        cause,
      },
    );
  }
}

export async function removePendingRestore(serverData: string): Promise<void> {
  const { mark, backup } = pendingPaths(serverData);
  for (const path of [`${backup}.part`, backup, mark]) await rm(path, { force: true });
  await syncFolder(serverData);
}
