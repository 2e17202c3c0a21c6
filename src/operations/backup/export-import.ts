import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { hasType, previousFormatVersion, type Line, type Trailer } from '../../export-format/export-line.js';
import { importStore, type ImportOutcome } from '../../data/export/read/import-store.js';
import { checkExport } from '../../data/export/read/read-export.js';
import { estimateLines, estimatePacked, exportStore } from '../../data/export/write/export-store.js';
import { writeExport } from '../../data/export/write/write-export.js';
import { RepositoryError } from '../../data/repository/repository-error.js';
import { TransferError } from '../../data/store-io/transfer-error.js';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { withBlobs } from '../../node/blobs/with-blobs.js';
import { readConfig } from '../../config/config.js';
import { readLocalConfig } from '../../config/local-config.js';
import { withDataSource, type Behind } from '../operator/data-source.js';
import { openStore } from '../operator/open-store.js';
import { serveExitStatus } from '../../process/exit-status.js';
import { awaitSchema } from './await-schema.js';

export type TransferOptions = {
  /** The server's configuration file; undefined: the defaults. */
  readonly configPath: string | undefined;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Id of the node on this machine, for a cluster. */
  readonly nodeId: string | undefined;
  /** For a backup or an export: a stopped copy of a node's folder, which is read instead of the node. */
  readonly folder?: string;
  /** Aborting it ends the work soon, with the signal's reason as the error. */
  readonly signal: AbortSignal;
  /** Called if the folder has other data, which a backup or an export leaves out. */
  readonly onWarning?: (warning: string) => void;
  /** Called if a backup or an export reads a node that has no majority. */
  readonly onBehind?: (behind: Behind) => void;
};

export const wait = async (milliseconds: number) => {
  await delay(milliseconds);
};

/**
 * Exports a server's data as text, whether or not the server runs. `onProgress` is called with the approximate
 * progress, from 0 to 1, and `onUnreadable` for each file whose content is left out.
 */
export async function exportData(
  options: TransferOptions & {
    readonly write: (text: string) => Promise<void>;
    readonly onProgress: (part: number) => void;
    readonly onUnreadable?: () => void;
  },
): Promise<Trailer> {
  const config = readLocalConfig(options);
  return withDataSource(config, options, async ({ moment, contents, now }) => {
    const total = (await estimateLines(moment)) + (await estimatePacked(moment));
    const lines = exportStore(moment, { now, wait, contents });
    return writeExport(counted(lines, total, options), options.write);
  });
}

/**
 * Checks a file, then imports it into a server's data. `open` reads it from its start and is called twice; `onChecked`
 * is called before the second time.
 */
export async function importData(
  options: TransferOptions & {
    readonly open: () => AsyncIterable<Uint8Array>;
    readonly onChecked: () => void;
  },
): Promise<ImportOutcome & { readonly trailer: Trailer }> {
  const config = readConfig(options.configPath, options.env, options.nodeId);
  const { open, signal } = options;
  const checked = await checkExport(open());
  signal.throwIfAborted();
  options.onChecked();
  const store = await openStore(config);
  try {
    const schema = Math.max(checked.version, previousFormatVersion);
    const prepare = async () => awaitSchema(store, { alone: !config.cluster, schema, signal });
    const random = (count: number) => randomBytes(count);
    const settings = { open, checked, random, wait, prepare, signal };
    const outcome = await withBlobs(config, store, async (contents) =>
      importStore(store, { ...settings, contents }),
    );
    return { trailer: checked.trailer, ...outcome };
  } finally {
    await store.close();
  }
}

/** The exit status for an expected error of these functions; undefined for a bug. */
export function exitStatusOf(error: unknown): 1 | 2 | undefined {
  const refused = [TransferError, RepositoryError, StoreError, BlobError].some(
    (kind) => error instanceof kind,
  );
  return refused ? 1 : serveExitStatus(error);
}

async function* counted(
  lines: AsyncIterable<Line>,
  total: number,
  { signal, onProgress, onUnreadable }: Parameters<typeof exportData>[0],
): AsyncGenerator<Line> {
  let count = 0;
  for await (const line of lines) {
    signal.throwIfAborted();
    if (hasType(line, 'content') && line.data === null) onUnreadable?.();
    count += 1;
    onProgress(Math.min(count / total, 1));
    yield line;
  }
}
