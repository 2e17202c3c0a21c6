import { stat } from 'node:fs/promises';
import { FileCopies } from '../../../client-node/file-copies.js';
import { maxFiles } from '../../../client/files/file-name.js';
import type { WaitingFile } from '../../../client/outbox/outbox-files.js';
import type { SavedSession } from '../../../client/types.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { CliSession } from '../../session/session.js';

export type FileOptions = {
  readonly file?: readonly string[];
  readonly name?: string;
  readonly keepDetails?: boolean;
};

/** Checks the options of `send` for files. `words`: its text. */
export async function checkFiles(
  { file: paths = [], name, keepDetails }: FileOptions,
  words: readonly string[],
) {
  const refuse = (message: string, hint?: string): never => {
    throw new CliError(exitStatus.usage, message, { hint });
  };
  const inputs = paths.filter((path) => path === '-').length;
  if (paths.length === 0 && keepDetails) refuse('--keep-details needs --file');
  if (paths.length !== 1 && name !== undefined) refuse('--name needs exactly one --file');
  if (inputs > 0 && name === undefined)
    refuse('To attach standard input, give it a file name, such as --name report.pdf.');
  if (inputs + (words.join() === '-' ? 1 : 0) > 1)
    refuse('only one "-" is allowed, because standard input can only be used once');
  if (paths.length > maxFiles)
    refuse(`A message can have up to ${maxFiles} files. Send the rest in another message.`);
  // A shell replaces --file *.jpg by --file a.jpg b.jpg.
  if (paths.length > 0 && words.length > 0 && (await areFiles(words)))
    refuse(
      `${words[0] ?? ''} looks like a file name, not message text. Nothing was sent.`,
      'To send several files, put --file before each one.',
    );
}

/** Copies the files, so that the outbox can send them whatever happens to the originals. */
export async function copyFiles(
  session: CliSession,
  { accountId }: SavedSession,
  { file: paths = [], name, keepDetails }: FileOptions,
): Promise<readonly WaitingFile[]> {
  const copies = new FileCopies(session.stateFolder, accountId);
  const details = { ...(name !== undefined && { name }), ...(keepDetails && { keepDetails }) };
  const files: WaitingFile[] = [];
  try {
    for (const path of paths) {
      const copied =
        path === '-' ? copies.receive(process.stdin, { name: '', ...details }) : copies.add(path, details);
      files.push(await copied);
    }
  } catch (error) {
    for (const { clientFileId } of files) await copies.remove(clientFileId);
    throw error;
  }
  if (keepDetails && process.stderr.isTTY)
    session.output.note('With --keep-details, recipients can see where and when your photos were taken.');
  return files;
}

async function areFiles(words: readonly string[]): Promise<boolean> {
  const found = await Promise.all(words.map(async (word) => stat(word).catch(() => undefined)));
  return found.every((one) => one?.isFile() === true);
}
