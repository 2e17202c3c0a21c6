import { EmojiClient, typedEmojiName } from '../../../../src/client/rpc/emoji-client.js';
import type { CustomEmoji } from '../../../../src/client/rpc/emoji-client.js';
import { sessionList } from '../../session/session-list.js';

export const useCustomEmoji = sessionList('emojiChanged', async (client) => EmojiClient.of(client).list());

/** The emoji whose names contain the query. Those that begin with it come first. */
export function matchingEmoji(all: readonly CustomEmoji[], query: string): readonly CustomEmoji[] {
  const wanted = typedEmojiName(query);
  return all
    .filter(({ name }) => name.includes(wanted))
    .sort((a, b) => a.name.indexOf(wanted) - b.name.indexOf(wanted));
}
