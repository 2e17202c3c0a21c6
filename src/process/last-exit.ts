import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { FolderError } from '../platform/folder/folder-error.js';
import { MarkedFolder } from '../platform/folder/marked-folder.js';
import { replaceFile } from '../platform/folder/replace-file.js';
import { errorMessage } from '../platform/text/error-message.js';

const fileName = 'last-exit.json';
const header = { format: 'holdfast-last-exit', version: 1 } as const;
const schema = z.object({ time: z.number(), reason: z.string() });

/** The error with which a server has exited, for `doctor`. `time`: milliseconds since 1970. */
export type LastExit = z.infer<typeof schema>;

/** Never throws: the caller prints the error anyway, and a full disk must not hide it. */
export async function writeLastExit(folder: string, error: unknown): Promise<void> {
  // A folder that the server has refused, or has not created yet, stays as it is.
  if (error instanceof FolderError || (await MarkedFolder.formatOf(folder)) === undefined) return;
  const content = { ...header, time: Date.now(), reason: errorMessage(error) };
  await replaceFile(join(folder, fileName), `${JSON.stringify(content)}\n`).catch(() => undefined);
}

/** Call this once the server holds the folder. Never throws. */
export async function clearLastExit(folder: string): Promise<void> {
  await rm(join(folder, fileName), { force: true }).catch(() => undefined);
}

/** Undefined unless the last run has ended with an error that it could record. */
export async function readLastExit(folder: string): Promise<LastExit | undefined> {
  try {
    return schema.parse(JSON.parse(await readFile(join(folder, fileName), 'utf8')));
  } catch {
    return undefined;
  }
}
