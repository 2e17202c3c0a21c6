import { literal, restored, withEscapes } from '../../../model/markup/literal-text.js';
import { locatedNodes, signsOf } from '../../../model/markup/markup-node.js';
import { outside } from '../../../model/markup/markup-writer.js';
import { parseMarkup } from '../../../model/markup/parse-markup.js';
import { withSlackNames, type SlackNames } from '../../../model/slack/slack-markup.js';

// People have seen their messages in Slack, which knows little of Markdown. An import shows them as Slack did.

/** Headings, rules, doubled signs, links and tables. */
const markdownSigns =
  /(?<!\S)(?:#{1,6}(?= )|[-=_*~]{3,}(?!\S))|\*{2,}|_{2,}|~{2,}|[[|]|(?=[-=])(?<=^ *)[-=]+ *$/gm;
const autoLinked = /<http:\/\/([^\s<>|/:]+)\/?\|([^\s<>]+)>/g;
/** Endings that are rarely those of a file or of a name in code. */
const site =
  /^www\.|\.(?:com|org|net|edu|gov|io|dev|app|ai|eu|uk|de|fr|nl|ch|es|se|ru|jp|cn|kr|br|ca|au|nz)$/;
const [opening, closing, hash] = [literal('['), literal(']'), literal('#')];
/** The lines `[1]: a` and `#` are shown as typed, but end their paragraph, so that an indented line below is code. */
const endsParagraph = new RegExp(
  String.raw`[${opening}${hash}](?<=^[ >]{0,9}.)(?=(?:.{1,999}?[\]${closing}]:.*|[${hash}#]{0,5}[ \t]*)\n[ >]*[ \t])`,
  'gm',
);
/** Lines that were code can turn out to be a table or a list. */
const maxRounds = 3;

/** Protects the signs in a text in mrkdwn that only Markdown reads. */
export function withPlainSigns(text: string): string {
  return outside(text, /<[^<>]*>/g, (words) => words.replace(markdownSigns, literal));
}

/** Turns the mrkdwn of an imported message into Holdfast's markup. */
export function fromTypedText(mrkdwn: string, names: SlackNames = {}): string {
  // Slack makes a link of any word that looks like a host, such as is.na or setup.py.
  const unlinked = mrkdwn.replace(autoLinked, (link, host: string, label: string) =>
    restored(label).toLowerCase() === host.toLowerCase() && !site.test(host) ? label : link,
  );
  let text = withSlackNames(unlinked, names).replace(endsParagraph, (sign) => `\\${restored(sign)}`);
  for (let round = 0, before = ''; round < maxRounds && text !== before; round += 1)
    [before, text] = [text, withPlainLayout(text)];
  return withEscapes(text);
}

/** Keeps indented lines from becoming code, tabs from making a table, and numbers from being counted anew. */
function withPlainLayout(text: string): string {
  if (!/\t| {4}|^[ >]*\d+[.)] /m.test(text)) return text;
  const nodes = locatedNodes(parseMarkup(text));
  const characters = text.split('');
  const keep = (at: number) => (characters[at] = text[at] === '\t' ? '&emsp;' : '&#32;');
  const isRenumbered = nodes.some(({ node }) => node.kind === 'number' && node.shown !== node.text);
  for (const { node, from, to } of nodes) {
    if (node.kind === 'number' && isRenumbered) characters[to - 1] = `\\${text.charAt(to - 1)}`;
    if (node.kind === 'table' && !text.startsWith('|', from))
      for (const { index } of text.slice(from, to).matchAll(/\t/g)) keep(from + index);
    if (node.kind !== 'block' || node.language !== '' || /```|~~~/.test(signsOf(node)[0])) continue;
    const start = text.lastIndexOf('\n', from) + 1;
    // The first line of each paragraph, behind the signs of quotes and items.
    const indents = /(?:^|\n[ \t>]*\n)(?:> ?|(?:[-+*•]|\d{1,9}[.)]) )*[ \t](?=[ \t]*\S)/g;
    for (const { 0: signs, index } of text.slice(start, to).matchAll(indents))
      keep(start + index + signs.length - 1);
  }
  return characters.join('');
}
