import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { readLocalConfig, type LocalConfigRequest } from '../../config/local-config.js';

// A backup of a stopped server can't be reported to it. So the backup command leaves a note in the data
// folder, and the next start reads it.

const fileName = 'last-backup.json';

const content = z.object({
  /** The backup has the data as of this time. */
  time: z.int().min(0),
  /** Name of the person who made the backup, for the audit log. */
  by: z.string().regex(/^[\w.@-]{0,32}$/),
});

export type BackupNote = z.infer<typeof content>;

/**
 * Leaves a note for a single server. Does nothing for a cluster, where the backup of a stopped node may be
 * behind. Throws errors of the file system.
 */
export async function leaveBackupNote(request: LocalConfigRequest, { time, by }: BackupNote): Promise<void> {
  const { serverData, cluster } = readLocalConfig(request);
  if (cluster) return;
  const path = join(serverData, fileName);
  const note: BackupNote = { time, by: by.replace(/[^\w.@-]/g, '').slice(0, 32) };
  // Readable for everybody, because the server may run as another user. The folder's permissions keep others
  // out.
  await writeFile(`${path}.new`, `${JSON.stringify(note)}\n`, { mode: 0o644 });
  await rename(`${path}.new`, path);
}

/** Undefined if there is none. */
export async function readBackupNote(folder: string): Promise<BackupNote | undefined> {
  return readFile(join(folder, fileName), 'utf8').then(parse, () => undefined);
}

/** Passes the note to `tell` and then removes it. Does nothing if there is none. */
export async function takeBackupNote(
  folder: string,
  tell: (note: BackupNote) => Promise<void>,
): Promise<void> {
  const path = join(folder, fileName);
  const text = await readFile(path, 'utf8').catch(() => undefined);
  if (text === undefined) return;
  const note = parse(text);
  if (note) await tell(note);
  await rm(path, { force: true });
}

function parse(text: string): BackupNote | undefined {
  try {
    return content.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
