import { isoTime } from '../../chat/context/iso-time.js';
import type { Time } from '../../chat/context/types.js';
import { packTables } from '../../chat/packs/pack-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { readSchema } from '../../chat/store-access/schema.js';
import type { BlobStore, Chunk } from '../../storage/blobs/blob-store.js';
import type { Moment } from '../../storage/kv/moment.js';
import { orHistoryLost } from '../store-io/history-lost.js';
import type { MissingContent } from '../store-io/missing-content.js';
import { MomentReader, corrupt } from '../store-io/moment-reader.js';
import { orPackMissing, packBlocks } from '../store-io/pack-content.js';
import { requireLost } from '../store-io/require-lost.js';
import type { Wait } from '../store-io/retry.js';
import { TransferError } from '../store-io/transfer-error.js';
import { backupParts, kindOf } from './backup-kind.js';
import {
  backupFormat,
  backupVersion,
  versionWithoutFiles,
  type BackupHeader,
  type BackupTrailer,
} from './backup-line.js';
import { BackupTally } from './backup-tally.js';

/** Number of entries per read. 500 messages have at most 8 MB. */
const defaultPageSize = 500;
/** Number of characters per chunk. */
const chunk = 262_144;

export type BackupOptions = {
  /** Version of this program. */
  readonly program: string;
  readonly now: () => Time;
  readonly wait: Wait;
  readonly write: (text: string) => Promise<void>;
  /** Where files and packs are. Default: the backup has no content of files, and there must be no packs. */
  readonly contents?: Pick<BlobStore, 'read'> | undefined;
  /** Leaves out the content of files, but not packs. Default: false. */
  readonly withoutFiles?: boolean;
  /** Leaves out lost packs, and adds them and lost files to this. Default: a lost pack fails the backup. */
  readonly missing?: MissingContent;
  /** Number of entries per read. Default: 500, maximum: 1,000. */
  readonly pageSize?: number;
  /** Stops between two pages. */
  readonly signal?: AbortSignal;
  /** Called with the number of entries written since the last call. */
  readonly onEntries?: (count: number) => void;
};

/**
 * Writes everything that a store contained at one moment, including sessions, but without data that describes
 * the store itself: its incarnation and the marker of an import. Throws UNFINISHED, HISTORY_LOST,
 * PACK_MISSING, FILES_UNREACHABLE, or StoreError.
 */
export async function writeBackup(moment: Moment, options: BackupOptions): Promise<BackupTrailer> {
  try {
    return await write(moment, options);
  } catch (cause) {
    throw orPackMissing(orHistoryLost(cause));
  }
}

async function write(moment: Moment, options: BackupOptions): Promise<BackupTrailer> {
  const { program, now, wait, pageSize = defaultPageSize, signal, onEntries, contents, missing } = options;
  if (await importUnfinished(moment)) {
    throw new TransferError(
      'UNFINISHED',
      'an earlier import or restore was interrupted. Finish it first by running it again with the same file.',
    );
  }
  const reader = new MomentReader(moment, wait, pageSize);
  const { revision } = await reader.read([]);
  const out = new Output(options.write);
  const withContent = options.withoutFiles ? undefined : contents;
  const header: BackupHeader = {
    format: backupFormat,
    version: withContent ? backupVersion : versionWithoutFiles,
    schema: await readSchema(moment),
    program,
    backup_time: isoTime(now()),
    revision,
  };
  await out.add(JSON.stringify(header));
  for (const part of backupParts) {
    for await (const { entries } of reader.pages(part.range)) {
      signal?.throwIfAborted();
      for (const { key, value } of entries) {
        const kind = kindOf(key);
        if (!kind) throw corrupt('the database contains a key type that this version does not recognize');
        if (kind.part !== part) continue;
        await out.add(JSON.stringify([base64(key), base64(value)]), { key, value, kind });
        if (kind.table === packTables.pack)
          await out.addPack(
            await (missing
              ? missing.packBlocks(contents, { key, value }, wait)
              : packBlocks(contents, value, wait)),
          );
        if (withContent && kind.table === tables.piece) {
          const isWhole = await out.addContent(withContent, tables.piece.decode(value), signal);
          if (!isWhole) missing?.add({ key, value });
        }
      }
      onEntries?.(entries.length);
    }
  }
  return out.seal();
}

/** Collects lines into chunks for the file. */
class Output {
  private readonly tally = new BackupTally();
  private waiting: string[] = [];
  private size = 0;

  constructor(private readonly write: (text: string) => Promise<void>) {}

  async add(line: string, entry?: Parameters<BackupTally['add']>[1]): Promise<void> {
    const text = `${line}\n`;
    this.tally.add(text, entry);
    this.waiting.push(text);
    this.size += text.length;
    if (this.size >= chunk) await this.flush();
  }

  /** `blocks`: undefined if the pack is lost. */
  async addPack(blocks: readonly Uint8Array[] | undefined): Promise<void> {
    if (!blocks) return this.addUnreadable();
    for (const block of blocks) await this.add(JSON.stringify(base64(block)));
  }

  /** Adds the blocks of a piece. Returns false if it is lost. */
  async addContent(
    contents: Pick<BlobStore, 'read'>,
    piece: Chunk,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    try {
      for await (const block of contents.read(piece, 0, piece.size)) {
        signal?.throwIfAborted();
        await this.add(JSON.stringify(base64(block)));
      }
      return true;
    } catch (error) {
      requireLost(error);
      await this.addUnreadable();
      return false;
    }
  }

  async seal(): Promise<BackupTrailer> {
    const trailer = this.tally.trailer();
    this.waiting.push(`${JSON.stringify(trailer)}\n`);
    await this.flush();
    return trailer;
  }

  private async addUnreadable(): Promise<void> {
    await this.add('null');
    this.tally.addUnreadable();
  }

  private async flush(): Promise<void> {
    const text = this.waiting.join('');
    this.waiting = [];
    this.size = 0;
    await this.write(text);
  }
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
}
