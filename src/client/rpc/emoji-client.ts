import { createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { EmojiService } from '../../api/holdfast/v1/emoji_pb.js';
import type { CustomEmoji } from '../../model/custom-emoji.js';
import { allPages } from './all-pages.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export {
  emojiMediaTypes,
  isEmojiName,
  maxEmojiBytes,
  nameInShortcode,
  shortcodeOf,
  splitShortcodes,
  typedEmojiName,
} from '../../model/custom-emoji.js';
export type { CustomEmoji } from '../../model/custom-emoji.js';

/** The service's own emoji. The event `emojiChanged` tells of changes. Methods throw as those of `ChatClient`. */
export class EmojiClient {
  /** Private at run time too, because it contains the token. */
  readonly #failover: Failover;

  private constructor(failover: Failover) {
    this.#failover = failover;
  }

  static of(client: ExtensibleClient): EmojiClient {
    return client.extend((failover) => new EmojiClient(failover));
  }

  /** `fileId`: the user's own upload. */
  async add(name: string, fileId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.addEmoji({ name, fileId }, call), options);
  }

  /** All of them, by name. */
  async list(options: RequestOptions = {}): Promise<readonly CustomEmoji[]> {
    return allPages(async ({ pageToken }) => {
      const { emoji, nextPageToken } = await this.repeat(
        (service, call) => service.listEmoji({ pageToken }, call),
        options,
      );
      return { items: emoji.map(({ name, fileId, own }) => ({ name, fileId, own })), nextPageToken };
    });
  }

  /** False if there is no such emoji. */
  async remove(name: string, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat((service, call) => service.removeEmoji({ name }, call), options)).removed;
  }

  private async repeat<T>(
    request: (service: Client<typeof EmojiService>, call: CallOptions) => Promise<T>,
    options: RequestOptions,
  ): Promise<T> {
    return this.#failover.repeat(
      ({ transport }, call) => request(createClient(EmojiService, transport), call),
      options,
    );
  }
}
