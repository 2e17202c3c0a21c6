import { EmojiService } from '../../api/holdfast/v1/emoji_pb.js';
import type { CustomEmoji } from '../../model/custom-emoji.js';
import { pick } from '../codec/pick.js';
import { allPages } from './all-pages.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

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

const rpc = EmojiService.method;

/** The service's own emoji. The event `emojiChanged` tells of changes. Methods throw as those of `ChatClient`. */
export class EmojiClient extends ServiceClient {
  static of(client: ExtensibleClient): EmojiClient {
    return client.extend((failover) => new EmojiClient(failover));
  }

  /** `fileId`: the user's own upload. */
  async add(name: string, fileId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.addEmoji, { name, fileId }, options);
  }

  /** All of them, by name. */
  async list(options: RequestOptions = {}): Promise<readonly CustomEmoji[]> {
    return allPages(async ({ pageToken }) => {
      const { emoji, nextPageToken } = await this.repeat(rpc.listEmoji, { pageToken }, options);
      return { items: emoji.map((one) => pick(one, 'name', 'fileId', 'own')), nextPageToken };
    });
  }

  /** False if there is no such emoji. */
  async remove(name: string, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.removeEmoji, { name }, options)).removed;
  }
}
