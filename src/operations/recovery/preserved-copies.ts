import { existsSync } from 'node:fs';
import { rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { conflictsFolder } from '../../cluster/repair/repair-record.js';
import { tables } from '../../chat/tables/tables.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import { orHistoryLost } from '../../data/store-io/history-lost.js';
import { orPackMissing } from '../../data/store-io/pack-content.js';
import { cleanFileName } from '../../model/file-name.js';
import { isForeign } from '../../platform/folder/folder-error.js';
import { listFolder } from '../../platform/folder/system-entries.js';
import type { BlobStore, Chunk } from '../../storage/blobs/blob-store.js';
import { contentOf } from '../../storage/blobs/read-content.js';
import { readInTurn } from '../../storage/blobs/s3/places.js';
import { wait } from '../backup/export-import.js';
import type { Config } from '../../config/config.js';
import { withDataSource, type DataSourceOptions } from '../operator/data-source.js';
import { StartError } from '../../process/start-error.js';
import { incarnationOf } from '../../node/survivor/survivor.js';
import { lostMessages, type LostMessage } from './lost-messages.js';
import type { Data } from '../backup/lost-packs.js';

const pageSize = 500;

export type LostFile = {
  readonly id: string;
  readonly name: string;
  readonly size: number;
  /** Relative, unique, and without a way out of a folder. */
  readonly path: string;
  /** Throws BlobError. */
  readonly content: () => AsyncIterable<Uint8Array>;
};

export type FoundMessage = Omit<LostMessage, 'files'> & { readonly files: readonly LostFile[] };

/** The data that a node has set aside because the cluster's history had forked from it. Each copy is a node's folder. */
export class PreservedCopies {
  private constructor(
    private readonly config: Config,
    private readonly parent: string,
    /** Oldest first. */
    readonly names: readonly string[],
  ) {}

  /** `only`: the name of one copy. Throws StartError. */
  static async find(config: Config, only?: string): Promise<PreservedCopies> {
    if (!config.cluster)
      throw new StartError(
        'this command only works on a cluster node, and this server is not part of a cluster',
      );
    const node = join(config.serverData, config.cluster.nodeId);
    const parent = join(node, conflictsFolder);
    const names = await listFolder(parent).catch((cause: unknown): string[] => {
      if (isForeign(cause))
        throw new StartError(`${node} belongs to another user. Run this command with sudo.`, { cause });
      if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw cause;
      if (existsSync(node)) return [];
      throw new StartError(
        `${node} contains no node data. Run this command on the machine that has the data.`,
      );
    });
    if (only !== undefined && !names.includes(only))
      throw new StartError(`there is no preserved copy named ${only} in ${parent}`);
    return new PreservedCopies(config, parent, only === undefined ? names.toSorted() : [only]);
  }

  folderOf(name: string): string {
    return join(this.parent, name);
  }

  /** Passes on the messages of a copy that the cluster lacks. Throws StartError, TransferError and StoreError. */
  async compare(
    name: string,
    options: DataSourceOptions,
    onMessage: (message: FoundMessage) => Promise<void>,
  ): Promise<void> {
    const { config } = this;
    const { signal } = options;
    const folder = this.folderOf(name);
    await withDataSource(config, { ...options, folder }, async (old) =>
      withDataSource(config, options, async (now) => {
        if ((await incarnationOf(old)) !== (await incarnationOf(now)))
          throw new StartError(
            `${folder} cannot be compared with the cluster's data, because this node has no copy of the cluster's data. Wait until the node has rejoined, or use --export.`,
          );
        // Chunks are checked by their hashes, so each side can use those of the other.
        const blobs: Pick<BlobStore, 'read'> = {
          read: (...range) => readInTurn([old.contents, now.contents], ...range),
        };
        const preserved = { moment: old.moment, blobs };
        for await (const message of lostMessages(preserved, { moment: now.moment, blobs })) {
          signal.throwIfAborted();
          const files = message.files.map(([id, fileName, , size]) => ({
            id,
            name: fileName,
            size,
            path: join(cleanFileName(id), cleanFileName(fileName)),
            content: () => readFile(preserved, id, size),
          }));
          await onMessage({ ...message, files });
        }
      }),
    ).catch((cause: unknown) => {
      throw orPackMissing(orHistoryLost(cause));
    });
  }

  async discard(): Promise<void> {
    for (const name of this.names) await rm(this.folderOf(name), { recursive: true, force: true });
    // It stays if it has other copies.
    await rmdir(this.parent).catch(() => undefined);
  }
}

async function* readFile({ moment, blobs }: Data, id: string, size: number): AsyncGenerator<Uint8Array> {
  const chunks: Chunk[] = [];
  for await (const { value } of new MomentReader(moment, wait, pageSize).entries(tables.piece.range(id)))
    chunks.push(tables.piece.decode(value));
  yield* contentOf(blobs, chunks)(0, size);
}
