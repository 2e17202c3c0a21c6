import { stat } from 'node:fs/promises';
import { decryptStream, isAgeFile } from '../../data/repository/age-file.js';
import { parseIdentities } from '../../data/repository/age-keys.js';
import { TransferError } from '../../data/store-io/transfer-error.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { readFile } from './data-file-task.js';
import { Spool } from './spool.js';
import { hintBytes, hintFor } from './wrong-file-hint.js';

const maxKeyFileBytes = 65_536;

export type BackupFileOptions = {
  readonly identities: readonly string[];
  readonly signal: AbortSignal;
  /** From 0 to 1, for each read. */
  readonly onProgress: (part: number) => void;
  /** A pipe then needs no copy. */
  readonly readsOnce: boolean;
};

export type BackupFile = {
  /** Reads the plain text from its start. */
  readonly open: () => AsyncIterable<Uint8Array>;
  readonly close: () => Promise<void>;
};

/** Opens a plain or encrypted backup in a file or a pipe; - is standard input. Throws CliError. */
export async function openBackupFile(path: string, options: BackupFileOptions): Promise<BackupFile> {
  const { identities, onProgress, readsOnce } = options;
  // Ends a read that waits for a pipe.
  const closed = new AbortController();
  const signal = AbortSignal.any([options.signal, closed.signal]);
  if (path === '-' && process.stdin.isTTY)
    throw new CliError(
      exitStatus.usage,
      "A backup can't be read from a terminal. Pipe it in, or specify a file.",
    );
  const found = path === '-' ? undefined : await stat(path);
  const size = found?.isFile() ? found.size : undefined;
  const read = (): AsyncIterable<Uint8Array> =>
    readFile(path, signal, (bytes) => {
      if (size) onProgress(Math.min(bytes / size, 1));
    });
  const spool = size === undefined && !readsOnce ? new Spool(read()) : undefined;
  return {
    open: () => decode(spool?.read(onProgress) ?? read(), identities),
    close: async () => {
      closed.abort();
      await spool?.close();
    },
  };
}

/** Reads private keys into memory; - is standard input. Throws CliError or RepositoryError. */
export async function readIdentities(paths: readonly string[], signal: AbortSignal): Promise<string[]> {
  const identities: string[] = [];
  for (const path of paths) {
    if (/AGE-SECRET-KEY-(PQ-)?1/i.test(path))
      throw new CliError(
        exitStatus.usage,
        '--identity takes the path of a key file (or - for standard input), not the key itself',
      );
    const chunks: Uint8Array[] = [];
    let size = 0;
    for await (const chunk of readFile(path, signal, (read) => (size = read))) {
      if (size > maxKeyFileBytes)
        throw new CliError(exitStatus.refused, `--identity ${path} is too large to be a key file`);
      chunks.push(chunk);
    }
    identities.push(...parseIdentities(Buffer.concat(chunks)));
  }
  return identities;
}

export function requireKey(identities: readonly string[]): void {
  if (identities.length === 0)
    throw new CliError(
      exitStatus.refused,
      'The backup is encrypted. Pass its private key with --identity FILE.',
    );
}

function decode(raw: AsyncIterable<Uint8Array>, identities: readonly string[]): AsyncIterable<Uint8Array> {
  return byStart(raw, (start, chunks) => {
    if (!isAgeFile(start)) return requireBackup(start, chunks, '');
    requireKey(identities);
    return byStart(decryptStream(chunks, identities), (inner, plain) =>
      requireBackup(
        inner,
        plain,
        ' The file is also encrypted, so you need to run "age --decrypt" on it before anything else.',
      ),
    );
  });
}

function requireBackup(
  start: Buffer,
  chunks: AsyncIterable<Uint8Array>,
  suffix: string,
): AsyncIterable<Uint8Array> {
  if (start.length === 0) throw new TransferError('TRUNCATED', 'is empty');
  const hint = hintFor(start, 'backup');
  if (hint !== undefined) throw new TransferError('FOREIGN', `${hint}${suffix}`);
  return chunks;
}

/** Yields what `choose` makes of a stream once it has seen the first bytes. */
async function* byStart(
  chunks: AsyncIterable<Uint8Array>,
  choose: (start: Buffer, whole: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  const rest = chunks[Symbol.asyncIterator]();
  let start = Buffer.alloc(0);
  async function* whole(): AsyncGenerator<Uint8Array> {
    yield start;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  try {
    while (start.length < hintBytes) {
      const next = await rest.next();
      if (next.done) break;
      start = Buffer.concat([start, next.value]);
    }
    yield* choose(start, whole());
  } finally {
    await rest.return?.();
  }
}
