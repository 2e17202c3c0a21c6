// Finds people in what an admin has pasted or uploaded: a table with or without titles, or any text with addresses.
import { ChatError } from '../../../chat/errors/chat-error.js';
import {
  invitationLimits,
  type AddressList,
  type AddressedPerson,
  type SkippedEntry,
} from '../../../model/content/invitees.js';
import { TableError, listText, tidy } from '../../../platform/people-list/list-text.js';
import { columnsOf } from '../../../platform/people-list/people-columns.js';
import { roleNamed } from '../../../platform/people-list/people-roles.js';
import {
  isStateWord,
  maxStatuses,
  saysGuest,
  stateColumnNamed,
  warns,
} from '../../../platform/people-list/people-states.js';
import { readPeopleTable, type Head, type PersonRow } from '../../../platform/people-list/people-table.js';
import { isName, readUntitledTables, type Line } from '../../../platform/people-list/untitled-tables.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { invitationReasons } from './reasons.js';

type Entry = AddressedPerson | SkippedEntry;
type Found = { readonly entries: readonly Entry[]; readonly ignored: AddressList['ignoredColumns'] };

/** Lines, or words outside a table. More are refused before they are parsed, which would block the server for seconds. */
const maxLines = 3 * invitationLimits.people;
const maxWords = 8 * invitationLimits.people;
const maxCellLength = 1_000;
const maxShownLength = 120;

/** Throws ADDRESS_LIST_UNREADABLE, ADDRESS_LIST_MALFORMED or ADDRESS_LIST_TOO_LONG. */
export function readAddressList(bytes: Buffer): AddressList {
  if (bytes.length > invitationLimits.bytes) throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
  const text = orRefuse(invitationReasons.ADDRESS_LIST_UNREADABLE, () => tidy(listText(bytes)))
    // Copying from a web page or a mail program adds invisible characters.
    .replaceAll(/[\p{Bidi_Control}\u200b\u2060\ufeff]/gu, '');
  requireFewer(text.trimEnd(), /\n/, maxLines);
  const lines = text.split('\n').map((one, i) => ({ line: i + 1, text: one }));
  const { entries, ignored } = readTable(text, lines) ?? readText(lines);
  if (entries.length > invitationLimits.people) throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
  return {
    people: entries.filter((one) => 'address' in one),
    skipped: entries.filter((one) => 'reason' in one),
    ignoredColumns: ignored,
  };
}

function requireFewer(text: string, separator: RegExp, most: number): void {
  if (text.split(separator, most + 1).length > most)
    throw new ChatError(invitationReasons.ADDRESS_LIST_TOO_LONG);
}

function orRefuse<T>(reason: (typeof invitationReasons)[keyof typeof invitationReasons], read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof TableError ? new ChatError(reason) : error;
  }
}

function readText(lines: readonly Line[]): Found {
  requireFewer(lines.map(({ text }) => text).join('\n'), /[\s,;@]+/, maxWords);
  const { tables, rest } = readUntitledTables(lines);
  const listed = rest.flatMap(({ line, text }) =>
    readLine(text, line).map((entry) => withDoubt(entry, line)),
  );
  const rows = tables.flatMap(({ people }) => people.map((row) => ({ line: row.line, entry: entryOf(row) })));
  // A row without an address doesn't show where its columns belong.
  const ignored = tables.flatMap((table) => (table.columns.address.length > 0 ? table.ignored : []));
  return {
    entries: [...listed, ...rows].sort((a, b) => a.line - b.line).map(({ entry }) => entry),
    ignored: [...new Map(ignored.map((one) => [one.number, one])).values()],
  };
}

/** Leaves `Bob Ray (deactivated) <b@x>` to the admin. */
function withDoubt(entry: Entry, line: number): { readonly line: number; readonly entry: Entry } {
  if (!('address' in entry) || !warns(entry.name)) return { line, entry };
  const { name, address } = entry;
  return {
    line,
    entry: {
      ...skipped(line, `${name}, ${address}`, 'unknownStatus'),
      status: name.toWellFormed(),
      person: entry,
    },
  };
}

/** Undefined unless a row has titles. */
function readTable(text: string, lines: readonly Line[]): Found | undefined {
  const firstAddress = lines.find((one) => one.text.includes('@'))?.line ?? Infinity;
  // Below an address, a single word such as "email" is no title.
  const isTop = ({ line, known, cells }: Head) =>
    line < firstAddress || (known > 1 && !cells.join('').includes('@'));
  const isDirectory = ({ columns, cells }: Head) =>
    cells.length > 1 && (columns.username.length > 0 || cells.some((title) => stateColumnNamed(title)));
  // Read as plain text, a broken table would lose its usernames and invite those who have left.
  const table = orRefuse(
    invitationReasons.ADDRESS_LIST_MALFORMED,
    () =>
      readPeopleTable(text, (row) => isTop(row) && row.columns.address.length > 0) ??
      readPeopleTable(text, (row) => isTop(row) && isDirectory(row)),
  );
  if (!table) return undefined;
  const { head, people, columns, ignored } = table;
  const [address = -1] = columns.address;
  // The first row of a table without titles can have a mistyped address, and a status such as "Guest".
  const isTitled = columnsOf(head.cells).address.length > 0 || columns.username.includes(address);
  if (!isTitled && address >= 0 && !/^[\p{L} _-]+$/u.test(head.cells[address] ?? '')) return undefined;
  const above = lines.filter((one) => one.line < head.line && one.text.includes('@'));
  if (head.cells.length === 1)
    return readText([
      ...above,
      ...lines.slice(head.line).filter((one) => one.text !== lines[head.line - 1]?.text),
    ]);
  const before = readText(above);
  const passwords = columns.password.map((i) => ({ number: i + 1, title: head.cells[i] ?? '', example: '' }));
  const roles = new Set(people.map(({ role }) => role).filter(isUnknownRole));
  const withRole = (row: PersonRow): PersonRow =>
    row.standing === 'present' && roles.has(row.role) && (roles.size <= maxStatuses || warns(row.role))
      ? {
          ...row,
          standing: 'unknown',
          status: `${head.cells[columns.role[0] ?? 0]}: ${cleanName(row.role).toWellFormed()}`,
        }
      : row;
  return {
    entries: [...before.entries, ...people.map((row) => entryOf(withRole(row)))],
    ignored: [...before.ignored, ...ignored, ...passwords],
  };
}

function isUnknownRole(role: string): boolean {
  return (
    role !== '' && roleNamed(role) === undefined && !saysGuest(role) && (warns(role) || !isStateWord(role))
  );
}

function entryOf({ line, cells, displayName, standing, status, guest, ...row }: PersonRow): Entry {
  // Google separates a contact's addresses like this.
  const [cell = ''] = row.address.split(':::');
  const [found] = readLine(cell.slice(0, maxCellLength), line).filter((one) => 'address' in one);
  const name = cleanName(displayName === '' || displayName === cell ? (found?.name ?? '') : displayName);
  const username = /.@/.test(row.username) ? '' : row.username.replace(/^@/, '');
  // The cells of a row without an address may hold a mistyped one.
  const known = [
    name || username,
    cell || (cells.find((one) => one !== row.password && /\w\.\p{L}{2}/u.test(one)) ?? ''),
  ].filter(Boolean);
  const who = (known.length > 0 ? known : cells.filter((one) => one !== '' && one !== row.password)).join(
    ', ',
  );
  if (standing === 'gone') return { ...skipped(line, who, 'inactive'), status };
  if (!found) return skipped(line, who, cell === '' ? 'noAddress' : 'invalidAddress');
  const person = { address: found.address, name, username, ...(guest && { guest }) };
  return standing === 'present' ? person : { ...skipped(line, who, 'unknownStatus'), status, person };
}

/** Reads `a@x, b@x` and `Ann <a@x>; Doe, Jo <b@x>`. */
function readLine(text: string, line: number): Entry[] {
  const items = partsOf(text, /(?:"[^"]{0,300}"|[^;\t；])+/g).map((item) =>
    partsOf(item, /(?:"[^"]{0,300}"|[^,，、])+/g),
  );
  return items
    .flatMap((item) => joinName(item, items.length > 1))
    .flatMap((part) => (part.includes('@') ? readPart(part, line) : skipped(line, part, 'noAddress')));
}

function partsOf(text: string, pattern: RegExp): string[] {
  return (text.match(pattern) ?? []).map((part) => part.trim()).filter(Boolean);
}

/** Outlook writes `Doe, Jo <b@x>; Lee, Eve` without quotes. `isAmongOthers`: semicolons separate the people. */
function joinName(parts: readonly string[], isAmongOthers: boolean): readonly string[] {
  const [family = '', rest = ''] = parts;
  if (parts.length !== 2 || family.includes('@') || !isName(family)) return parts;
  if (!rest.includes('@')) return isAmongOthers ? [`${family}, ${rest}`] : parts;
  const [, given = '', address = ''] = /^([^<@]+)(<.*)$/.exec(rest) ?? [];
  // Without semicolons, `Eve Lee, Fay Ray <f@x>` is two people.
  const isOneName = /^(?:\p{Ll}+ )*\S+$/u.test(family) && !given.trim().includes(' ');
  return given !== '' && (isAmongOthers || isOneName)
    ? [`${cleanName(given)} ${cleanName(family)} ${address}`]
    : parts;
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

function cleanName(text: string): string {
  return text
    .slice(0, maxShownLength)
    .replaceAll(/^[\s"'*•-]+|[\s"':-]+$/g, '')
    .replaceAll(/\s+/g, ' ');
}

function skipped(line: number, text: string, reason: SkippedEntry['reason']): SkippedEntry {
  return { line, text: text.slice(0, maxShownLength).toWellFormed(), reason };
}
