import type { ChatClient } from '../../../client/chat-client.js';
import { findEmoji, namedEmoji, type NamedEmoji } from '../../../client/input/emoji-search.js';
import { textOfPattern } from '../../../client/input/wildcard.js';
import { EmojiClient, shortcodeOf } from '../../../client/rpc/emoji-client.js';
import type { PanelHost } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';

/** Offered first, most frequent first. */
export const usualEmoji = ['👍', '❤️', '😂', '🎉', '😮', '😢'];

/** Maximum number of results. */
const most = 160;
/** Milliseconds to wait for the custom emoji. The standard ones also work offline. */
const customTimeout = 3_000;

/** Loaded when it is needed, as it is large. */
async function allEmoji(client: ChatClient): Promise<readonly NamedEmoji[]> {
  const { default: words } = await import('emojilib/dist/emoji-en-US.json', { with: { type: 'json' } });
  const custom = await EmojiClient.of(client)
    .list({ signal: AbortSignal.timeout(customTimeout) })
    .catch(() => []);
  return [
    ...namedEmoji(words),
    ...custom.map(({ name }) => ({
      emoji: shortcodeOf(name),
      words: [name, ...name.split('_'), ...name.split(/[_-]/)],
    })),
  ];
}

/** Finds an emoji by a word. */
export class EmojiPanel extends SearchPanel<NamedEmoji> {
  constructor(host: PanelHost, client: ChatClient, choose: (emoji: string) => Promise<void>) {
    let all: ReturnType<typeof allEmoji> | undefined;
    super(host, {
      title: 'React',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'react'],
        ['Esc', 'back'],
      ],
      label: 'Emoji',
      help: 'Type a name, such as heart, or paste an emoji.',
      nothing: 'No emoji found.',
      load: async ({ pattern }) => {
        all ??= allEmoji(client);
        const found = findEmoji(await all, textOfPattern(pattern), usualEmoji);
        return { items: found.slice(0, most), nextPageToken: '' };
      },
      nameOf: ({ emoji }) => emoji,
      matches: (one, text) => findEmoji([one], text, []).length > 0,
      textOf: ({ emoji, words }) => `${emoji}  ${words[0] ?? ''}`,
      choose: ({ emoji }) => choose(emoji),
      whole: {
        is: (text) => /\p{Extended_Pictographic}|\p{Regional_Indicator}|\u20e3/u.test(text),
        says: 'Press Enter to add this reaction.',
        choose,
      },
    });
  }
}
