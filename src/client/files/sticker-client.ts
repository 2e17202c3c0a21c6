import { StickerService } from '../../api/holdfast/v1/sticker_pb.js';
import { decodeFile } from '../codec/decode.js';
import { ServiceClient } from '../rpc/service-client.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { FilePlace } from './file-transfer.js';
import type { PersonalSticker } from './personal-sticker.js';

const rpc = StickerService.method;

/**
 * The user's own stickers. The event `stickersChanged` tells of changes.
 * All methods are idempotent, and throw the same errors as those of `ChatClient`.
 */
export class StickerClient extends ServiceClient {
  static of(client: ExtensibleClient): StickerClient {
    return client.extend((failover) => new StickerClient(failover));
  }

  /** Latest first. */
  async list(options: RequestOptions = {}): Promise<readonly PersonalSticker[]> {
    const { files } = await this.repeat(rpc.listStickers, {}, options);
    return files
      .map(decodeFile)
      .flatMap((file) =>
        file.kind?.type === 'sticker' ? [{ kind: file.kind, file, place: { fileId: file.id } }] : [],
      );
  }

  /** Adds an upload of the kind sticker, or the sticker of a message. False if the user has it already. */
  async add(place: FilePlace, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.addSticker, { place }, options)).added;
  }

  /** `stickerId`: the `id` of its kind. */
  async remove(stickerId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeSticker, { stickerId }, options);
  }
}
