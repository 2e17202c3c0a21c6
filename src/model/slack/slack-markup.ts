import { literal, restored, withEscapes } from '../markup/literal-text.js';
import { anyCode, labelledLink, linkable, splitAt } from '../markup/markup-writer.js';
import { withEmoji, type EmojiNames } from './emoji-names.js';
import { dateText, unescaped, unescapedWords } from './mrkdwn.js';

/** What the ids and names in Slack's markup stand for. Without an answer, the label or the id is shown. */
export type SlackNames = {
  /** The username for an id such as U024BE7LH. */
  readonly person?: (id: string) => string | undefined;
  /** The handle for an id such as C024BE7LR. */
  readonly group?: (id: string) => string | undefined;
  /** Default: `:wave:` stays as it is. */
  readonly emoji?: EmojiNames;
};

const reference =
  /<(!date\^[^<>|\n]+|(?:[@#!]|[a-z][a-z\d+.-]*:\/\/|mailto:|tel:)[^<>|\s]+)(?: ?\|([^<>]*))?>/gi;
/** Whichever begins first contains the other. */
const referenceOrCode = new RegExp(`${reference.source}|${anyCode.source}`, 'gi');
const calls = new Map([
  ['here', '@here'],
  ['channel', '@all'],
  ['everyone', '@all'],
  ['group', '@all'],
]);

/**
 * Turns Slack's markup into Holdfast's (docs/user/formatting.md). Bold, italic, struck text, code and quotes have the same
 * signs in both. A link with a label becomes `[label](address)`. `<!channel>` becomes
 * `@all`: whoever stores the text decides whether that mentions anybody. Angle brackets that are no markup stay.
 */
export function fromSlackMarkup(text: string, names: SlackNames = {}): string {
  return withEscapes(withSlackNames(text, names));
}

/** The same with `literal` parts, for a caller that changes the text before `withEscapes`. */
export function withSlackNames(text: string, names: SlackNames): string {
  const parts = splitAt(text, referenceOrCode);
  let before = '';
  const texts = parts.map((part, i) => {
    const after = (parts[i + 1] ?? '') + (parts[i + 2]?.startsWith('<') ? 'a' : '');
    let shown: string;
    // An exclamation mark would make a picture of a link behind it.
    if (i % 2 === 0) shown = wordsText(part, names).replace(/!$/, literal);
    else if (part.startsWith('`')) shown = codeText(part, names);
    else shown = referenceText(part, names, before, restored(unescaped(after.slice(0, 20))));
    before = shown.at(-1) ?? before;
    return shown;
  });
  return texts.join('');
}

/** `words`: what Slack shows. `isTyped`: the words are the address as somebody typed it. */
type Resolved = { readonly words: string; readonly address?: string; readonly isTyped?: boolean };

function wordsText(text: string, { emoji }: SlackNames): string {
  return unescapedWords(emoji ? withEmoji(text, emoji) : text);
}

/** Code can't contain links, so it becomes the label of its only link, or the addresses follow it. */
function codeText(code: string, names: SlackNames): string {
  const addresses: string[] = [];
  const parts = splitAt(code, reference).map((part, i) => {
    if (i % 2 === 0) return unescaped(part);
    const { words, address, isTyped } = resolved(part, names);
    if (address !== undefined && !isTyped) addresses.push(address);
    return words;
  });
  const [text, [first]] = [restored(parts.join('')), addresses];
  if (first !== undefined && addresses.length === 1 && !code.startsWith('```'))
    return labelledLink(text, first);
  return text + addresses.map((address) => ` (${linkable(address)})`).join('');
}

/** Keeps a name or an address apart from the texts before and after it, which would become a part of it. */
function referenceText(source: string, names: SlackNames, before: string, after: string): string {
  const { words, address, isTyped } = resolved(source, names);
  const isShort = isTyped && /^https?:/i.test(address ?? '') && restored(words.trim()) !== address;
  if (address !== undefined && (!isTyped || isShort)) {
    const start = words.startsWith(' ') && /[\p{L}\p{N}.,:]/u.test(before) ? ' ' : '';
    const end = words.endsWith(' ') && /^[\p{L}\p{N}]/u.test(after) ? ' ' : '';
    return start + labelledLink(words.trim(), /^[^:]+@/.test(address) ? `mailto:${address}` : address) + end;
  }
  const gap = (neighbour: string): string => (/^[a-z\d]/i.test(neighbour) ? ' ' : '');
  if (address === undefined) return /^[@#]/.test(words) ? gap(before) + words + gap(after) : words;
  if (!/^https?:/i.test(address)) return gap(before) + address + gap(after);
  const isApart = gap(before) === '' && /^[.,:;!?'*_~]*(?:$|[\s)\]">、。，）」”])/.test(after);
  return isApart ? linkable(address) : `<${linkable(address)}>`;
}

function resolved(source: string, names: SlackNames): Resolved {
  const [first = '', ...rest] = source.slice(1, -1).split('|');
  const [target, words] = [restored(unescaped(first.trim())), wordsText(rest.join('|'), names)];
  const [id, label] = [target.slice(1), restored(words.trim())];
  if (target.startsWith('@')) return { words: `@${names.person?.(id) ?? (label.replace(/^@/, '') || id)}` };
  if (target.startsWith('#')) return { words: `#${names.group?.(id) ?? (label.replace(/^#/, '') || id)}` };
  if (target.startsWith('!')) return command(id, label, names);
  // Slack takes many numbers for phone numbers, and adds a country's code.
  if (/^tel:/i.test(target) && /\d/.test(label) && !/\p{L}/u.test(label)) return { words };
  const address = target.replace(/^(?:mailto|tel):/i, '');
  // Slack adds the scheme to what people type, and shortens long addresses.
  const forms = [
    target,
    address,
    target.replace(/^https?:\/\//i, ''),
    target.replace(/^https?:\/\/www\./i, ''),
  ];
  const [, start] = /^([^\s…/]*\/[^\s…[]*)\[?…\S*$/.exec(label) ?? [];
  if (label === '' || (start !== undefined && forms.some((form) => form.startsWith(start))))
    return { words: address, address, isTyped: true };
  return { words, address, isTyped: forms.includes(label) || isSamePage(`http://${label}`, target) };
}

/** Slack can add a slash, and encode the letters of other scripts. */
function isSamePage(one: string, other: string): boolean {
  return URL.canParse(one) && URL.canParse(other) && new URL(one).href === new URL(other).href;
}

function command(id: string, label: string, names: SlackNames): Resolved {
  const [name = '', value = '', , address] = id.split('^');
  if (name === 'emoji') return { words: names.emoji?.(value) ?? `:${value}:` };
  if (name === 'subteam') return { words: label || `@${value}` };
  if (name === 'date') return { words: label || dateText(Number(value)), ...(address && { address }) };
  return { words: calls.get(id) ?? (label || `<!${id}>`) };
}
