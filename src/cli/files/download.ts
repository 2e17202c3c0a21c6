import { requireFree, saveFile } from '../../client-node/save-file.js';
import { savePaths } from '../../client-node/save-paths.js';
import type { ChatClient } from '../../client/chat-client.js';
import type { FileClient } from '../../client/files/file-client.js';
import type { ReadableContent } from '../../client/files/grpc-file-transfer.js';
import { plainFileName } from '../../client/files/plain-file-name.js';
import type { FileInfo } from '../../client/types.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { asCliError } from '../errors/report-error.js';
import type { CliSession } from '../session/session.js';
import { TransferProgress } from '../session/transfer-progress.js';

export type MessageName = { readonly conversationId: string; readonly seq: number };
type Named = Pick<FileInfo, 'id' | 'name' | 'size'>;
/** Reads a file of a message. */
export type Read = (file: Named, message: MessageName) => AsyncIterable<Uint8Array>;

/** The files of one message. */
export type Source = { readonly calls: FileClient<ReadableContent>; readonly message: MessageName };

/** `folder`: each file is saved there under its own name. */
export type SaveTarget = { readonly folder: string } | { readonly path: string };

export type SavedFile = { readonly file: FileInfo; readonly path: string };

/** The files of a message, or those with a name. Throws CliError if there are none. */
export async function filesToSave(
  client: ChatClient,
  { conversationId, seq }: MessageName,
  name: string | undefined,
): Promise<readonly FileInfo[]> {
  const [message] = await client.changes.get({ conversationId, seqs: [seq] });
  const all = message?.files ?? [];
  if (all.length === 0) {
    const why = message
      ? `Message ${seq} has no files.`
      : `Message ${seq} does not exist, or you can't read it.`;
    throw new CliError(exitStatus.refused, why, { reason: 'FILE_NOT_FOUND' });
  }
  // Keyboards and disks write the same letters in different forms.
  const found =
    name === undefined
      ? all
      : all.filter((file) => [file.name, plainFileName(file)].includes(name.normalize('NFC')));
  if (found.length > 0) return found;
  const names = all.map(plainFileName);
  throw new CliError(exitStatus.refused, `Message ${seq} has no file named ${name ?? ''}.`, {
    reason: 'FILE_NOT_FOUND',
    hint: `Files in this message: ${names.join(', ')}`,
    details: { suggestions: names },
  });
}

/** Saves files one after the other. Checks first that none of them exists, unless `force`. */
export async function saveAll(
  session: CliSession,
  source: Source,
  files: readonly FileInfo[],
  { force, ...target }: SaveTarget & { readonly force: boolean },
): Promise<readonly SavedFile[]> {
  if ('path' in target && files.length > 1) {
    const message = `The message has ${files.length} files. Specify a file name to download one, or use --to with an existing folder to download them all.`;
    throw new CliError(exitStatus.usage, message);
  }
  const paths =
    'path' in target
      ? [target.path]
      : savePaths(
          target.folder,
          files.map((file) => ({ name: plainFileName(file) })),
        );
  if (!force) for (const path of paths) await checkFree(path);
  const saved = files.map((file, i) => ({ file, path: paths[i] ?? '' }));
  await untilInterrupted(session, source.calls, async (read) => {
    for (const { file, path } of saved) {
      await saveFile(path, read(file, source.message), { size: file.size, replace: force });
    }
  });
  return saved;
}

async function checkFree(path: string): Promise<void> {
  try {
    await requireFree(path);
  } catch (error) {
    const { message = '', reason, status = exitStatus.refused } = asCliError(error) ?? {};
    const hint = 'To replace it, add --force. To save under another name, add --to PATH.';
    throw new CliError(status, message, { cause: error, reason, hint });
  }
}

/** Writes a file to standard output. */
export async function printFile(
  session: CliSession,
  source: Source,
  files: readonly FileInfo[],
): Promise<void> {
  const [file] = files;
  if (!file || files.length > 1) {
    throw new CliError(
      exitStatus.usage,
      `The message has ${files.length} files. Specify the name of the file to download.`,
    );
  }
  await untilInterrupted(session, source.calls, async (read) => {
    for await (const chunk of read(file, source.message)) await session.output.write(chunk);
  });
}

/** Runs the action with a function that reads files, shows their progress, and ends at Ctrl-C. */
export async function untilInterrupted(
  session: CliSession,
  calls: Source['calls'],
  act: (read: Read) => Promise<void>,
): Promise<void> {
  const stop = new AbortController();
  const interrupt = () => stop.abort(new CliError(exitStatus.interrupted, 'Interrupted. Nothing was saved.'));
  const progress = new TransferProgress(session);
  async function* read({ id, name, size }: Named, message: MessageName) {
    let bytes = 0;
    const place = { fileId: id, ...message };
    for await (const chunk of calls.download({ place }, { signal: stop.signal })) {
      yield chunk;
      bytes += chunk.length;
      progress.update(name, bytes, size);
    }
  }
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    await act(read);
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    progress.clear();
  }
}
