import { literal } from '../../../model/markup/literal-text.js';
import {
  bold,
  codeBlock,
  joined,
  labelledLink,
  outside,
  quoted,
} from '../../../model/markup/markup-writer.js';
import { bodyText } from '../../../model/slack/card.js';
import { normalized, plainText } from '../../../model/slack/mrkdwn.js';
import { PayloadPart } from '../../../model/slack/payload-part.js';
import { unknownParts } from '../../../model/slack/unknown-parts.js';
import { forwardedFiles, isPreview, unknownInCards, withCards } from '../source/cards.js';
import {
  flagIn,
  isFields,
  keysIn,
  listIn,
  numberIn,
  objectIn,
  objects,
  objectsIn,
  textIn,
  word,
  type Fields,
} from '../source/json-values.js';
import { SourceError } from '../source/source-error.js';
import type { SourceFile, SourceMessage, SourceReaction } from '../source/source.js';
import { withPlainSigns } from './typed-text.js';

/** Until 2018, Slack wrote this around a file's title and what its sender said. */
const uploadLine = /^<@[^<>]+> (?:uploaded|shared) a file: <[^|<>]*\|?([^<>]*)>(?: and commented: ([^]*))?$/;
const control = /^(?:button|icon_button|select|\w+_select|\w+picker)$/;
const maxDepth = 12;

export type SlackSurroundings = {
  /** The key of the author, of whom the message may say more than the list of people. */
  readonly authorOf: (message: Fields) => string;
  /** The path of a file's content in the export. */
  readonly uploadOf: (id: string) => string | undefined;
  /** Times of the channel's pinned messages. */
  readonly pins: ReadonlySet<number>;
};

/** Whether the message has blocks or cards, of which nothing is left. */
export function isUnsupported(
  { blocks, attachments }: Fields,
  { text, files, deleted }: SourceMessage,
): boolean {
  const ofApp = [...objects(blocks).filter(({ type }) => type !== 'rich_text'), ...objects(attachments)];
  return text === '' && !files && !deleted && ofApp.length > 0;
}

/** What `readSlackMessage` leaves out of a message, an entry for each thing. */
export function omittedParts({ text, blocks, attachments }: Fields): readonly ('previews' | 'controls')[] {
  const previews = word(text) === '' ? [] : objects(attachments).filter(isPreview);
  const ofApp = [
    objects(blocks).filter(({ type }) => type !== 'rich_text'),
    objects(attachments).filter((card) => !previews.includes(card)),
  ];
  return [...previews.map(() => 'previews' as const), ...controlsIn(ofApp, 0)];
}

/** The types of the blocks, elements and cards that `readSlackMessage` can't convert. */
export function unknownInMessage({ text, blocks, attachments }: Fields): readonly string[] {
  const parts = unknownParts(new PayloadPart({ blocks }).parts('blocks'));
  return [...parts.map((part) => part.text('type') || 'block'), ...unknownInCards(word(text), attachments)];
}

function controlsIn(value: unknown, depth: number): readonly 'controls'[] {
  if (typeof value !== 'object' || value === null || depth > maxDepth) return [];
  if (isFields(value) && control.test(word(value.type))) return value.url ? [] : ['controls'];
  return Object.values(value).flatMap((part) => controlsIn(part, depth + 1));
}

/** Throws SourceError. */
export function readSlackMessage(
  message: Fields,
  { authorOf, uploadOf, pins }: SlackSurroundings,
): SourceMessage {
  const time = timeIn(message, 'ts');
  if (time === 0) throw new SourceError('"ts" is missing');
  const subtype = textIn(message, 'subtype');
  const root = timeIn(message, 'thread_ts');
  const sent = [
    ...objectsIn(message, 'files'),
    ...(isFields(message.file) && subtype !== 'file_comment' ? [message.file] : []),
  ];
  const files = [...sent, ...forwardedFiles(message.attachments)].flatMap(filesOfMail);
  const isOutside = (file: Fields) => flagIn(file, 'is_external') || file.mode === 'external';
  const links = files
    .filter(isOutside)
    .map((file) => labelledLink(plainText(nameOf(file)), textIn(file, 'url_private')));
  const own = files
    .filter((file) => !isOutside(file))
    .map((file, i) => readFile(file, `${time} ${i}`, uploadOf));
  // Old exports have the reactions on the file or the comment.
  const old = subtype === 'file_comment' ? message.comment : message.file;
  const reactions = objectsIn(message.reactions || !isFields(old) ? message : old, 'reactions').map(
    readReaction,
  );
  const deleted = subtype === 'tombstone';
  const editTime = Math.floor(timeIn(objectIn(message, 'edited'), 'ts') / 1_000);
  return {
    key: String(time),
    author: authorOf(message),
    time,
    text: deleted
      ? ''
      : joined([
          withCards(textOf(message, subtype), message.attachments, 'mrkdwn'),
          ...sent.map(textOfMail),
          ...links,
        ]),
    editTime: editTime || undefined,
    root: root > 0 && root !== time ? String(root) : undefined,
    alsoToGroup: subtype === 'thread_broadcast' || undefined,
    pinned: pins.has(time) || listIn(message, 'pinned_to').length > 0 || undefined,
    deleted: deleted || undefined,
    reactions: reactions.length > 0 ? reactions : undefined,
    files: own.length > 0 ? own : undefined,
  };
}

/** Microseconds since 1970; 0 if it is missing. The digits are kept exactly, because they identify a message. */
export function timeIn(fields: Fields, name: string): number {
  const value = fields[name];
  const text = typeof value === 'number' ? value.toFixed(6) : textIn(fields, name).trim();
  if (text === '') return 0;
  const [, seconds, fraction = ''] = /^(\d{1,10})(?:\.(\d{1,6}))?$/.exec(text) ?? [];
  const time = Number(seconds) * 1e6 + Number(fraction.padEnd(6, '0'));
  if (!Number.isSafeInteger(time)) throw new SourceError(`"${name}" is not a Slack timestamp`);
  return time;
}

function textOf(message: Fields, subtype: string): string {
  const text = withPlainSigns(textIn(message, 'text'));
  const [, title, comment = ''] = (subtype === 'file_share' ? uploadLine.exec(text) : null) ?? [];
  if (title !== undefined && isFields(message.file))
    return normalized(joined([title === message.file.name ? '' : literal(title), comment]));
  if (subtype === 'me_message' && text !== '')
    return outside(normalized(text), codeBlock, (words) => words.replace(/.+/g, italic));
  if (subtype === 'file_comment')
    return normalized(withPlainSigns(textIn(objectIn(message, 'comment'), 'comment')) || text);
  if (subtype === 'huddle_thread' && text === '') return '_started a call_';
  return bodyText(new PayloadPart({ ...message, text }));
}

/** Italics end with their line, and have no space beside their signs. */
function italic(line: string): string {
  return line.trim() === '' ? line : `_${line.trim()}_`;
}

function readReaction(reaction: Fields): SourceReaction {
  const people = keysIn(reaction, 'users');
  const { count } = reaction;
  const unnamed = typeof count === 'number' && Number.isSafeInteger(count) ? count - people.length : 0;
  return { name: textIn(reaction, 'name'), people, unnamed: unnamed > 0 ? unnamed : undefined };
}

function nameOf(file: Fields): string {
  return textIn(file, 'name') || textIn(file, 'title');
}

function readFile(file: Fields, otherKey: string, uploadOf: SlackSurroundings['uploadOf']): SourceFile {
  const key = textIn(file, 'id').slice(0, 200) || otherKey;
  const path = uploadOf(key);
  const name = nameOf(file) || (path?.split('/').at(-1) ?? '');
  if (path !== undefined) return { key, name, path };
  const isGone =
    ['tombstone', 'hidden_by_limit'].includes(textIn(file, 'mode')) ||
    ['access_denied', 'file_not_found'].includes(textIn(file, 'file_access'));
  if (isGone) return { key, name, gone: true };
  const address = textIn(file, 'url_private_download') || textIn(file, 'url_private');
  return { key, name, address: address || undefined, size: numberIn(file, 'size') };
}

// A mail that was sent into Slack is a message without text. Its only file has the mode `email`.

/** The subject, the sender and the body as a quote in Slack's markup; '' for any other file. */
function textOfMail(file: Fields): string {
  if (file.mode !== 'email') return '';
  const subject = word(file.subject).trim();
  const senders = objects(file.from).map(({ name, address }) => `${word(name)} ${word(address)}`.trim());
  const body = joined([...senders, word(file.plain_text).trim()]).replace(/\r\n?/g, '\n');
  return quoted(joined([bold(plainText(subject)), plainText(body)]));
}

/** The mail as a page, and what was attached to it. Any other file stays as it is. */
function filesOfMail(file: Fields): readonly Fields[] {
  if (file.mode !== 'email') return [file];
  const attached = objects(file.attachments).map(({ filename, url, size }, i) => ({
    id: word(file.id) && `${word(file.id)} ${i}`,
    name: word(filename),
    url_private: word(url),
    ...(typeof size === 'number' && { size }),
  }));
  const name = word(file.name) || 'mail';
  return [file.mimetype === 'text/html' ? { ...file, name: `${name}.html` } : file, ...attached];
}
