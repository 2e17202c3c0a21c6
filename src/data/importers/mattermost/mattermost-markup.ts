import { fromMarkdown, withProse } from '../../../model/markup/from-markdown.js';
import { withEscapes } from '../../../model/markup/literal-text.js';
import { locatedNodes } from '../../../model/markup/markup-node.js';
import { beforeName } from '../../../model/markup/mentions.js';
import { parseMarkup } from '../../../model/markup/parse-markup.js';
import { withEmoji, type EmojiNames } from '../../../model/slack/emoji-names.js';

export type MattermostNames = {
  readonly person: (name: string) => string | undefined;
  readonly group: (name: string) => string | undefined;
  readonly emoji: EmojiNames;
};

const mention = new RegExp(`${beforeName}@(?![\\w.-]+/\\w)([\\w.-]*\\w)`, 'g');
const channel = /(?<![\w~/])~([a-z\d][\w-]*)(?!~)/g;
/** `=200x100`, `=200`, `=200x` or `=x100` behind the address of a picture, or of a definition, and perhaps its title. */
const size =
  /((?:\]\( ?|^ {0,3}\[[^\]\n]{1,200}\]: *)(?:<[^<>\n]{1,2000}>|\S{1,2000})(?: "[^"\n]{0,500}")?) {1,9}=(?:\d{1,5}(?:%|px)?(?:x(?:\d{1,5}(?:%|px)?)?)?|x\d{1,5}(?:%|px)?)(?= *(?:["'()]|$))/gm;

/** Turns Mattermost's Markdown into Holdfast's markup where the two differ (docs/user/formatting.md). Code stays as it is. */
export function fromMattermostMarkup(source: string, names: MattermostNames): string {
  const text = withoutSizes(source);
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

/** A picture becomes a link, which has no size. */
function withoutSizes(text: string): string {
  if (!/ =x?\d/.test(text)) return text;
  const isCode = new Uint8Array(text.length);
  for (const { node, from, to } of locatedNodes(parseMarkup(text)))
    if (node.kind === 'code' || node.kind === 'block') isCode.fill(1, from, to);
  return text.replace(size, (all, kept: string, at: number) => (isCode[at] ? all : kept));
}
