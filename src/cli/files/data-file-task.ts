import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { addAbortSignal } from 'node:stream';
import { TransferError } from '../../data/store-io/transfer-error.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import { whyUnreadable } from '../../platform/text/why-unreadable.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { ProgressLine } from '../output/progress-line.js';
import type { CliSession } from '../session/session.js';
import { wrongFileHint } from './wrong-file-hint.js';

/** A module that works on a server's data. */
type KnowsStatuses = {
  /** The exit status for an expected error of these functions; undefined for a bug. */
  readonly exitStatusOf: (error: unknown) => number | undefined;
};

/** Runs the work with a progress line until it is done or interrupted, and converts expected errors to CliError. */
export async function runOnFile<T, Server extends KnowsStatuses>(
  session: CliSession,
  path: string,
  load: () => Promise<Server>,
  work: (server: Server, signal: AbortSignal, progress: ProgressLine) => Promise<T>,
): Promise<T> {
  const server = await load();
  const shown = process.stderr.isTTY && session.options.json !== true;
  const progress = new ProgressLine(process.stderr, shown, () => performance.now());
  const stop = new AbortController();
  const onSignal = () => stop.abort();
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  try {
    return await work(server, stop.signal, progress);
  } catch (error) {
    progress.clear();
    if (error instanceof CliError) throw error;
    if (stop.signal.aborted) {
      throw new CliError(exitStatus.interrupted, 'Interrupted. Run the same command again.', {
        cause: error,
      });
    }
    const status = server.exitStatusOf(error);
    if (status === undefined || !(error instanceof Error)) throw error;
    const isForeign = error instanceof TransferError && error.code === 'FOREIGN';
    const message = (isForeign ? await wrongFileHint(path) : undefined) ?? withConfigHint(error);
    const name = path === '-' ? 'the backup' : path;
    throw new CliError(status, `${isOfFile(error) ? `${name} ` : ''}${message}`, { cause: error });
  } finally {
    progress.clear();
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
  }
}

/** Without a configuration, a command looks for data in the default folder. */
function withConfigHint({ message, cause }: Error): string {
  if (!(cause instanceof FolderError) || cause.code !== 'MISSING') return message;
  return `${message}. If the data is elsewhere, add the server's configuration file as the last argument.`;
}

/** Whether the message has to follow the name of the file. */
function isOfFile(error: Error): boolean {
  return error instanceof TransferError && ['FOREIGN', 'NEWER', 'TRUNCATED', 'DAMAGED'].includes(error.code);
}

/** Reads a file, or - for standard input. `onRead` gets the bytes read so far. Throws CliError, or the signal's reason. */
export async function* readFile(
  path: string,
  signal: AbortSignal,
  onRead: (bytes: number) => void,
): AsyncGenerator<Uint8Array> {
  let read = 0;
  try {
    const stream = path === '-' ? addAbortSignal(signal, process.stdin) : createReadStream(path, { signal });
    for await (const chunk of stream) {
      const bytes = chunk as Uint8Array;
      read += bytes.length;
      onRead(read);
      yield bytes;
    }
  } catch (cause) {
    if (signal.aborted) throw cause;
    throw unreadable(path, cause);
  }
}

/** The size of a file. Throws CliError for anything that cannot be read twice. */
export async function sizeOf(path: string): Promise<number> {
  if (path === '-') {
    throw new CliError(
      exitStatus.usage,
      'this command reads its input twice, so it needs a file instead of standard input',
    );
  }
  const found = await stat(path).catch((cause: unknown) => {
    throw unreadable(path, cause);
  });
  if (!found.isFile()) {
    throw new CliError(
      exitStatus.refused,
      `${path} is not a regular file. This command reads its input twice, so it needs a regular file.`,
    );
  }
  return found.size;
}

export function unreadable(path: string, cause: unknown): CliError {
  return new CliError(exitStatus.refused, `${path} cannot be read: ${whyUnreadable(cause)}`, { cause });
}

/** For a backup or an export that was written, and is kept, but lacks the content of files. `what`: how many. */
export function incomplete(what: string): CliError {
  return new CliError(
    exitStatus.incomplete,
    `${what} could not be read, so the affected files or old messages will be missing on a server restored from this copy. ` +
      'Check the bucket, or the "files" folder in the data folder. In a cluster, also make sure that this node is running, and wait until "holdfast status" shows no files left to copy. Then run this command again.',
  );
}
