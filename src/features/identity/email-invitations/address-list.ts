// Finds people in what an admin has pasted or uploaded: a table with a title for its email column, or any text with addresses.
import { CsvError, parse } from 'csv-parse/sync';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { invitationLimits } from '../../../model/content/invitees.js';
import type { AddressList, AddressedPerson, SkippedEntry } from '../../../model/content/invitees.js';
import { EncodingError, decodeText } from '../../../platform/text/decode-text.js';
import { readWindowsText } from '../../../platform/text/windows-text.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { invitationReasons } from './reasons.js';

type Entry = AddressedPerson | SkippedEntry;
type Row = { readonly line: number; readonly cells: readonly string[] };

/** Rows that can be above the titles of the columns. */
const headRows = 10;
const headLength = 20_000;
/** Lines, or words outside a table. More are refused before they are parsed, which would block the server for seconds. */
const maxLines = 3 * invitationLimits.people;
const maxWords = 8 * invitationLimits.people;
/** Columns of one kind, such as a contact's addresses, that are looked at in each row. */
const maxColumns = 20;
const maxCellLength = 1_000;
const maxShownLength = 120;
/** The first bytes of a zip file, such as .xlsx and .ods, and of the older .xls. */
const workbookStarts = ['504b0304', 'd0cf11e0'];

/** Titles as `titleOf` writes them, the best first. */
const titles = {
  address: [
    /^(?:primary|primare|work|business|user|member)?(?:e?mail|courriel|correo(?:electronico)?)\d?(?:ad+res+e?s?|value)?(?:required)?$/,
    /^(?:adresse(?:de)?(?:e?mail|messagerie)|primarysmtpaddress)$/,
    /^userprincipalname$/,
  ],
  username: [/^(?:username|benutzername|login|handle)$/],
  name: [/^(?:fullname|realname|vollstandigername)$/, /^name$/, /^(?:displayname|anzeigename)$/],
  first: [/^(?:firstname|givenname|vorname|prenom)(?:required)?$/],
  last: [/^(?:lastname|familyname|surname|nachname|nom)(?:required)?$/],
  status: [/^(?:status|accounttype|accountstatus)$/],
};
const inactive = /^(?:deactivated|disabled|suspended|inactive|deleted|archived|bot|deaktiviert|gesperrt)$/i;

/** Throws ADDRESS_LIST_UNREADABLE, ADDRESS_LIST_MALFORMED or ADDRESS_LIST_TOO_LONG. */
export function readAddressList(bytes: Buffer): AddressList {
  if (bytes.length > invitationLimits.bytes) throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
  const text = decode(bytes)
    .replaceAll(/\r\n?/g, '\n')
    // Copying from a web page or a mail program adds invisible characters.
    .replaceAll(/[\p{Bidi_Control}\u200b\u2060\ufeff]/gu, '');
  requireFewer(text.trimEnd(), /\n/, maxLines);
  const entries = readTable(text) ?? readText(text);
  if (entries.length > invitationLimits.people) throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
  return {
    people: entries.filter((one) => 'address' in one),
    skipped: entries.filter((one) => 'reason' in one),
  };
}

function requireFewer(text: string, separator: RegExp, most: number): void {
  if (text.split(separator, most + 1).length > most)
    throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
}

function readText(text: string): Entry[] {
  requireFewer(text, /[\s,;@]+/, maxWords);
  return text.split('\n').flatMap((line, i) => readLine(line, i + 1));
}

function decode(bytes: Buffer): string {
  try {
    if (!workbookStarts.includes(bytes.toString('hex', 0, 4))) return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    const text = readWindowsText(bytes);
    if (text !== undefined) return text;
  }
  throw new ChatError(invitationReasons.ADDRESS_LIST_UNREADABLE);
}

function titleOf(cell: string): string {
  return cell
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^a-z0-9@]/g, '');
}

function columnsOf({ cells }: Row, patterns: readonly RegExp[]): number[] {
  return patterns.flatMap((pattern) => cells.flatMap((cell, i) => (pattern.test(titleOf(cell)) ? [i] : [])));
}

/** Undefined unless a row names an email column, and no address stands above it. */
function readTable(text: string): Entry[] | undefined {
  const [best] = [',', ';', '\t', '|']
    .flatMap((separator) => {
      const top = split(text.slice(0, headLength), separator, headRows).rows;
      const head = top.find((row) => columnsOf(row, titles.address).length > 0);
      const hasAddress = ({ line, cells }: Row) => line <= (head?.line ?? 0) && cells.join('').includes('@');
      return head && !top.some(hasAddress) ? [{ separator, head }] : [];
    })
    .sort((a, b) => b.head.cells.length - a.head.cells.length);
  if (!best) return undefined;
  const { rows, isComplete } = split(text, best.separator);
  // Read as plain text, the table would lose its usernames and invite those who have left.
  if (!isComplete) throw new ChatError(invitationReasons.ADDRESS_LIST_MALFORMED);
  const { head } = best;
  const columns = new Map(
    Object.entries(titles).map(([kind, patterns]) => [kind, columnsOf(head, patterns).slice(0, maxColumns)]),
  );
  return rows.flatMap(({ line, cells }): Entry | Entry[] => {
    if (line <= head.line || cells.every((cell) => cell.trim() === '')) return [];
    const whole = cells.filter(Boolean).join(', ');
    if (head.cells.length === 1) return readLine(whole, line);
    const of = (kind: keyof typeof titles) =>
      (columns.get(kind) ?? []).map((i) => cells[i]?.trim() ?? '').find(Boolean) ?? '';
    if (inactive.test(of('status'))) return skipped(line, whole, 'inactive');
    // Google separates a contact's addresses like this.
    const [cell = ''] = of('address').split(':::');
    const [found] = readLine(cell.slice(0, maxCellLength), line).filter((one) => 'address' in one);
    if (!found) return skipped(line, whole, cell === '' ? 'noAddress' : 'invalidAddress');
    const name = of('name') || `${of('first')} ${of('last')}`.trim() || found.name;
    return { address: found.address, name: cleanName(name), username: of('username').replace(/^@/, '') };
  });
}

/** `isComplete`: false if a quotation mark is never closed. */
function split(text: string, delimiter: string, most?: number) {
  const rows: Row[] = [];
  try {
    parse(text, {
      ...{ delimiter, record_delimiter: '\n', ltrim: delimiter !== '\t', skip_empty_lines: true },
      ...{ relax_column_count: true, relax_quotes: true, to: most ?? null },
      on_record: (cells: string[], { lines }: { readonly lines: number }) => {
        rows.push({ line: lines, cells });
        return cells;
      },
    });
  } catch (error) {
    if (error instanceof CsvError) return { rows, isComplete: false };
    throw error;
  }
  // At the next quotation mark, the library would end such a cell with all the rows between in it.
  const hasRows = (cell: string) => cell.startsWith('"') && cell.includes('\n') && cell.includes('@');
  return { rows, isComplete: !rows.some(({ cells }) => cells.some(hasRows)) };
}

/** Reads `a@x, b@x`, `Ann <a@x>; "Doe, Jo" <b@x>`, and the row of a table without titles. */
function readLine(text: string, line: number): Entry[] {
  const parts = (text.match(/(?:"[^"]{0,300}"|[^,;\t，；、])+/g) ?? [])
    .map((part) => part.trim())
    .filter(Boolean);
  const entries: Entry[] = [];
  /** Parts without an address since the last one. */
  let words: string[] = [];
  const isRow = parts.filter((part) => part.includes('@')).length === 1;
  for (const part of parts) {
    if (!part.includes('@')) {
      words.push(part);
      continue;
    }
    const found = readPart(part, line);
    const [first] = found;
    // Outlook writes `Doe, Jo <b@x>` without quotes.
    if (words.length === 1 && first && 'name' in first && first.name !== '' && isName(words[0] ?? ''))
      found[0] = { ...first, name: `${first.name} ${cleanName(words.pop() ?? '')}` };
    if (!isRow) for (const word of words.splice(0)) entries.push(skipped(line, word, 'noAddress'));
    for (const one of found) entries.push(one);
  }
  const [only] = entries;
  if (isRow && only && 'name' in only && only.name === '' && words.length <= 2) {
    entries[0] = { ...only, name: cleanName(words.filter(isName).join(' ')) };
    words = words.filter((word) => !isName(word));
  }
  return words.length > 0 ? [...entries, skipped(line, words.join(', '), 'noAddress')] : entries;
}

function readPart(part: string, line: number): Entry[] {
  // The text before brackets is a name, even if it looks like an address.
  const bracketed = /^([^<>]*)<([^<>]*)>[\s."]*$/.exec(part);
  const words = bracketed ? [(bracketed[2] ?? '').trim()] : part.split(/[\s<>()[\]]+/).filter(Boolean);
  const addresses = bracketed ? words : words.filter((word) => word.includes('@'));
  const others = bracketed?.[1] ?? words.filter((word) => !word.includes('@')).join(' ');
  // In `ann smith@x`, a part of the address may have been cut off.
  const isBroken = !bracketed && addresses.length === 1 && /^[a-z0-9._]+ [^\s<(]*@/.test(part);
  if (isBroken) return [skipped(line, part, 'invalidAddress')];
  const name = addresses.length === 1 && !others.includes('@') ? cleanName(others) : '';
  return [...new Set(addresses.map(bare))].map((word) => {
    const address = mailAddress(word);
    const hasDomain = address !== undefined && /@(?:[a-z0-9-]+\.)+[a-z][a-z0-9-]+$|@localhost$/.test(address);
    return hasDomain ? { address, name, username: '' } : skipped(line, word, 'invalidAddress');
  });
}

function bare(word: string): string {
  return word.slice(0, 400).replaceAll(/^["'“‘]*(?:mailto:)?|["'”’.:]+$/gi, '');
}

/** False for a mistyped address such as `ann.example.org`. */
function isName(text: string): boolean {
  return /\p{L}/u.test(text) && !/\.\p{L}{2}/u.test(text);
}

function cleanName(text: string): string {
  return text
    .slice(0, maxShownLength)
    .replaceAll(/^[\s"'*•-]+|[\s"':-]+$/g, '')
    .replaceAll(/\s+/g, ' ');
}

function skipped(line: number, text: string, reason: SkippedEntry['reason']): SkippedEntry {
  return { line, text: text.slice(0, maxShownLength).toWellFormed(), reason };
}
