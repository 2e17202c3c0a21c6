import { StickerService } from '../../api/holdfast/v1/sticker_pb.js';
import type { ChatClient } from '../chat-client.js';
import { decodeFile } from '../codec/decode.js';
import { isUnsupported, unless } from '../rpc/older-servers.js';
import { ServiceClient } from '../rpc/service-client.js';
import type { Failover, RequestOptions } from '../transport/failover.js';
import type { FilePlace } from './file-transfer.js';
import { NoteStickers } from './note-stickers.js';
import type { FileLookup } from './note-stickers.js';
import type { PersonalSticker } from './personal-sticker.js';

const rpc = StickerService.method;

/**
 * The user's own stickers. The event `stickersChanged` tells of changes, except while a node of 0.3 is in the cluster.
 * All methods are idempotent, and throw the same errors as those of `ChatClient`.
 */
export class StickerClient extends ServiceClient {
  private constructor(
    failover: Failover,
    private readonly notes: NoteStickers,
  ) {
    super(failover);
  }

  /** `files`: a `FileClient`. `username`: the user's own. */
  static of(client: ChatClient, files: FileLookup, username: string): StickerClient {
    return client.extend(
      (failover) => new StickerClient(failover, new NoteStickers(client, files, username)),
    );
  }

  /** Latest first. */
  async list(options: RequestOptions = {}): Promise<readonly PersonalSticker[]> {
    const response = await unless(isUnsupported, this.repeat(rpc.listStickers, {}, options));
    if (!response) return this.notes.list(options);
    return response.files
      .map(decodeFile)
      .flatMap((file) =>
        file.kind?.type === 'sticker' ? [{ kind: file.kind, file, place: { fileId: file.id } }] : [],
      );
  }

  /** Adds an upload of the kind sticker, or the sticker of a message. False if the user has it already. */
  async add(place: FilePlace, options: RequestOptions = {}): Promise<boolean> {
    const response = await unless(isUnsupported, this.repeat(rpc.addSticker, { place }, options));
    return response ? response.added : this.notes.add(place, options);
  }

  /** `stickerId`: the `id` of its kind. */
  async remove(stickerId: string, options: RequestOptions = {}): Promise<void> {
    const response = await unless(isUnsupported, this.repeat(rpc.removeSticker, { stickerId }, options));
    if (!response) await this.notes.remove(stickerId, options);
  }
}
