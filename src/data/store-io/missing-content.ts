import { UnreadablePack } from '../../chat/errors/unreadable-pack.js';
import { firstIn, messageSeries } from '../../chat/packs/pack-keys.js';
import { packTables } from '../../chat/packs/pack-tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Key } from '../../storage/kv/store.js';
import { packBlocks } from './pack-content.js';
import type { Wait } from './retry.js';

/** The messages from `first` to `last`, both included. */
export type LostPack = { readonly conversationId: string; readonly first: number; readonly last: number };

type Row = { readonly key: Key; readonly value: Uint8Array };

/** The packs and uploaded files whose rows are in a backup, but whose content was lost. */
export class MissingContent {
  /** In the order in which they were added. */
  readonly packs: LostPack[] = [];
  private readonly fileIds = new Set<string>();

  /** One for each pack and file. They have IDs instead of names, because they also go into the log. */
  get lines(): string[] {
    return [
      ...this.packs.map(
        ({ conversationId, first, last }) => `messages ${first} to ${last} of conversation ${conversationId}`,
      ),
      ...[...this.fileIds].map((id) => `uploaded file ${id}`),
    ];
  }

  /** `row`: of a pack, or of a chunk of an uploaded file. */
  add({ key, value }: Row): void {
    if (tables.piece.has(key)) {
      this.fileIds.add(tables.piece.partsOf(key)[0]);
      return;
    }
    const [conversationId, number] = packTables.pack.partsOf(key);
    const { last } = packTables.pack.decode(value);
    this.packs.push({ conversationId, first: firstIn(messageSeries, number), last });
  }

  /** Like `packBlocks`, but adds a lost pack and returns undefined. Throws FILES_UNREACHABLE. */
  async packBlocks(
    contents: Pick<BlobStore, 'read'> | undefined,
    row: Row,
    wait: Wait,
  ): Promise<readonly Uint8Array[] | undefined> {
    // The wait for the first lost pack has given all others the time to arrive.
    const pause: Wait = async (milliseconds) => (this.packs.length === 0 ? wait(milliseconds) : undefined);
    try {
      return await packBlocks(contents, row.value, pause);
    } catch (error) {
      if (!(error instanceof UnreadablePack)) throw error;
      this.add(row);
      return undefined;
    }
  }
}
