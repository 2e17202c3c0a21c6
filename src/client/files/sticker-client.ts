import { Code, createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { StickerService } from '../../api/holdfast/v1/sticker_pb.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { decodeFile } from '../codec/decode.js';
import type { Failover, RequestOptions } from '../transport/failover.js';
import { encodePlace } from './file-client.js';
import type { FilePlace } from './file-transfer.js';
import { NoteStickers } from './note-stickers.js';
import type { FileLookup } from './note-stickers.js';
import type { PersonalSticker } from './personal-sticker.js';

/**
 * The user's own stickers. The event `stickersChanged` tells of changes, except while a node of 0.3 is in the cluster.
 * All methods are idempotent, and throw the same errors as those of `ChatClient`.
 */
export class StickerClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(
    calls: Failover,
    private readonly notes: NoteStickers,
  ) {
    this.#calls = calls;
  }

  /** `files`: a `FileClient`. `username`: the user's own. */
  static of(client: ChatClient, files: FileLookup, username: string): StickerClient {
    return client.extend((calls) => new StickerClient(calls, new NoteStickers(client, files, username)));
  }

  /** Latest first. */
  async list(options: RequestOptions = {}): Promise<readonly PersonalSticker[]> {
    const response = await this.request((service, call) => service.listStickers({}, call), options);
    if (!response) return this.notes.list(options);
    return response.files
      .map(decodeFile)
      .flatMap((file) =>
        file.kind?.type === 'sticker' ? [{ kind: file.kind, file, place: { fileId: file.id } }] : [],
      );
  }

  /** Adds an upload of the kind sticker, or the sticker of a message. False if the user has it already. */
  async add(place: FilePlace, options: RequestOptions = {}): Promise<boolean> {
    const query = { place: encodePlace(place) };
    const response = await this.request((service, call) => service.addSticker(query, call), options);
    return response ? response.added : this.notes.add(place, options);
  }

  /** `stickerId`: the `id` of its kind. */
  async remove(stickerId: string, options: RequestOptions = {}): Promise<void> {
    const response = await this.request(
      (service, call) => service.removeSticker({ stickerId }, call),
      options,
    );
    if (!response) await this.notes.remove(stickerId, options);
  }

  /** Undefined if the servers do not have the service yet. */
  private async request<T>(
    call: (service: Client<typeof StickerService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T | undefined> {
    try {
      return await this.#calls.repeat(
        ({ transport }, options) => call(createClient(StickerService, transport), options),
        rules,
      );
    } catch (error) {
      if (
        error instanceof ClientError &&
        (error.code === Code.Unimplemented || error.reason === 'UPGRADE_UNFINISHED')
      )
        return undefined;
      throw error;
    }
  }
}
