import { fromMarkdown, withProse } from '../../../model/markup/from-markdown.js';
import { withEscapes } from '../../../model/markup/literal-text.js';
import { beforeName } from '../../../model/markup/mentions.js';
import { withEmoji } from '../../../model/slack/emoji-names.js';
import type { EmojiNames } from '../../../model/slack/emoji-names.js';

export type MattermostNames = {
  readonly person: (name: string) => string | undefined;
  readonly group: (name: string) => string | undefined;
  readonly emoji: EmojiNames;
};

const mention = new RegExp(`${beforeName}@(?![\\w.-]+/\\w)([\\w.-]*\\w)`, 'g');
const channel = /(?<![\w~/])~([a-z\d][\w-]*)(?!~)/g;

/** Turns Mattermost's Markdown into Holdfast's markup where the two differ (docs/user/formatting.md). Code stays as it is. */
export function fromMattermostMarkup(text: string, names: MattermostNames): string {
  const rename = (words: string): string =>
    withEmoji(words, names.emoji)
      .replace(
        mention,
        (_, name: string) => `@${name === 'channel' ? 'all' : (names.person(name.toLowerCase()) ?? name)}`,
      )
      .replace(channel, (all, name: string) => {
        const handle = names.group(name);
        return handle === undefined ? all : `#${handle}`;
      });
  return withEscapes(fromMarkdown(/[@~:]/.test(text) ? withProse(text, rename) : text));
}
