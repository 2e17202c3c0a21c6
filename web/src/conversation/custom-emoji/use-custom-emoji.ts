import { EmojiClient, typedEmojiName, type CustomEmoji } from '../../../../src/client/rpc/emoji-client.js';
import { useLiveList, type ListSource, type ShownList } from '../../session/use-live-list.js';

const emoji: ListSource<CustomEmoji> = {
  load: async (client) => EmojiClient.of(client).list(),
  changed: 'emojiChanged',
  isShared: true,
};

export function useCustomEmoji(): ShownList<CustomEmoji> {
  return useLiveList(emoji);
}

/** The emoji whose names contain the query. Those that begin with it come first. */
export function matchingEmoji(all: readonly CustomEmoji[], query: string): readonly CustomEmoji[] {
  const wanted = typedEmojiName(query);
  return all
    .filter(({ name }) => name.includes(wanted))
    .sort((a, b) => a.name.indexOf(wanted) - b.name.indexOf(wanted));
}
