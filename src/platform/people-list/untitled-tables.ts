// Finds the rows of tables without titles among lines of text, and works out from their cells which columns hold the
// address and the name. No other cell becomes a part of the name: each is read as a status, asked about, or named as ignored.
import { maxColumns, plain, type Columns } from './people-columns.js';
import { isFlag, isStateWord, maxStatuses } from './people-states.js';
import { tableOf, type PeopleTable, type Row } from './people-table.js';

export type Line = { readonly line: number; readonly text: string };

/** `address`: the position of the first cell with an @, or -1. */
type Split = { readonly separator: string; readonly cells: readonly string[]; readonly address: number };

/** A comma is last, because names contain it. */
const separators = ['\t', ';', '；', '|', ',', '，'];
const cellPatterns = new Map(
  separators.map((one) => [one, new RegExp(`((?:"[^"]{0,300}"|[^${one}])*)[${one}]`, 'g')]),
);
const maxRowLength = 5_000;
const maxCellLines = 20;

/** Rows with the same separator and the address in the same place form one table. `rest`: the lines that are no rows. */
export function readUntitledTables(lines: readonly Line[]): {
  readonly tables: readonly PeopleTable[];
  readonly rest: readonly Line[];
} {
  const all = joinQuoted(lines).map((one) => ({ ...one, splits: splitsOf(one.text) }));
  const shapes = new Map<string, number>();
  for (const split of all.flatMap(({ splits }) => splits))
    shapes.set(shapeOf(split), (shapes.get(shapeOf(split)) ?? 0) + 1);
  const groups = new Map<string, { readonly address: number; readonly rows: Row[] }>();
  const rest: Line[] = [];
  for (const { line, text, splits } of all) {
    const found =
      splits.find((split) => isRow(split, text, (shapes.get(shapeOf(split)) ?? 0) > 1)) ??
      aroundAddress(text);
    if (!found) {
      rest.push({ line, text });
      continue;
    }
    const key = `${found.separator}${found.address}`;
    const group = groups.get(key) ?? { address: found.address, rows: [] };
    groups.set(key, group);
    group.rows.push({ line, cells: found.cells });
  }
  const tables = [...groups.values()].map(({ address, rows }) =>
    tableOf({ line: 0, cells: [] }, columnsIn(rows, address), rows),
  );
  return { tables, rest };
}

/** False for a mistyped address such as `ann.example.org`. */
export function isName(text: string): boolean {
  return /\p{L}/u.test(text) && !/\.\p{L}{2}/u.test(text);
}

/** A quoted cell, such as a note, can have line breaks. They must not cut a row off from its status. */
function joinQuoted(lines: readonly Line[]): Line[] {
  const joined: Line[] = [];
  let next = 0;
  for (const [i, { line, text }] of lines.entries()) {
    if (i < next) continue;
    const isOpen =
      text.split('"').length % 2 === 0 &&
      /(?:^|[\t;|,])$/.test(text.slice(0, text.lastIndexOf('"')).slice(-1));
    const after = isOpen ? lines.slice(i + 1, i + maxCellLines).map((one) => one.text) : [];
    const end = after.findIndex((one) => /["@]/.test(one));
    const more = /^[^"@]*"(?:$|[\t;|,])/.test(after[end] ?? '') ? after.slice(0, end + 1) : [];
    joined.push({ line, text: [text, ...more].join(' ') });
    next = i + 1 + more.length;
  }
  return joined;
}

function splitsOf(text: string): Split[] {
  if (text.length > maxRowLength) return [];
  return [...cellPatterns].flatMap(([separator, pattern]) => {
    if (!text.includes(separator)) return [];
    const cells = [...`${text}${separator}`.matchAll(pattern)].map(([, cell = '']) =>
      cell.trim().replace(/^"([^"]*)"$/, '$1'),
    );
    return { separator, cells, address: cells.findIndex((cell) => cell.includes('@')) };
  });
}

function shapeOf({ separator, cells, address }: Split): string {
  return `${separator}${address}/${cells.filter((cell) => cell.includes('@')).length}`;
}

/** Tells one person's row from a list of several people. `isRepeated`: another line has the same shape. */
function isRow({ separator, cells, address }: Split, text: string, isRepeated: boolean): boolean {
  const words = cells.filter((cell) => cell !== '' && !cell.includes('@'));
  const addresses = cells.filter((cell) => cell.includes('@'));
  const cell = cells[address] ?? '';
  // Then the cell has several people, or the cells of a row with another separator.
  const isMixed = /@.*@|[\t;|,]/.test(cell.replace(/^[^@]*</, '<'));
  if (words.length === 0 || cells.length < 2 || isMixed) return false;
  if (separator === '\t' || words.some(isStateWord)) return true;
  // Mail programs write `Doe, Jo <b@x>; Lee, Eve`.
  if (address < 0 || addresses.some((one) => one.includes('<'))) return false;
  if (isRepeated) return cells.length > 2 || words.every(isName);
  if (addresses.length > 1) return false;
  // Programs put no space between cells. In a typed list, a name can be somebody else who lacks an address.
  return words.some((word) => isName(word) && (!/[,;] |[，；]/.test(text) || resembles(word, cell)));
}

/** For `Bob Ray bob@x Deactivated` and `bob@x (guest)`. */
function aroundAddress(text: string): Split | undefined {
  if (text.length > maxRowLength || text.split('@').length !== 2) return undefined;
  const words = text.trim().split(' ');
  const at = words.findIndex((word) => word.includes('@'));
  const [before, after] = [words.slice(0, at).join(' '), words.slice(at + 1).join(' ')];
  const note = after.replaceAll(/^[\s([–-]+|[)\].,;]$/g, '');
  const isSplit = /[,;]$/.test(words[at] ?? '') || /^[a-z0-9._]+$|[,;]$/.test(before);
  const isNote = isStateWord(note) || (isName(before) && isName(note));
  return isNote && !isSplit
    ? { separator: ' ', cells: [before, words[at] ?? '', note], address: 1 }
    : undefined;
}

function columnsIn(rows: readonly Row[], address: number): Columns {
  const valuesOf = (i: number) => rows.map(({ cells }) => cells[i] ?? '').filter(Boolean);
  const mostly = (i: number, test: (cell: string) => boolean) =>
    2 * valuesOf(i).filter(test).length > valuesOf(i).length;
  const isText = (cell: string) => isName(cell) && !/[@\d]/.test(cell) && !isStateWord(cell) && !isFlag(cell);
  const texts = Array.from({ length: maxColumns }, (_, i) => i).filter(
    (i) => i !== address && mostly(i, isText),
  );
  const isFull = (i: number) => mostly(i, (cell) => cell.includes(' '));
  const fitsAddress = (i: number) =>
    rows.some(({ cells }) => resembles(cells[i] ?? '', cells[address] ?? ''));
  // After the address, a single word is as likely to be a status.
  const names = texts.filter(
    (i) =>
      address < 0 || i < address || fitsAddress(i) || isFull(i) || new Set(valuesOf(i)).size > maxStatuses,
  );
  // A username is in lower case.
  const capitalized = names.filter((i) => mostly(i, (cell) => cell !== cell.toLowerCase()));
  const first = capitalized.find(fitsAddress) ?? capitalized[0] ?? names[0];
  // A name without spaces goes on in the column beside it.
  const beside = first === undefined || isFull(first) ? [] : [first - 1, first + 1];
  const other = beside.find((i, n) => (n === 0 ? capitalized : texts).includes(i));
  const [given, family] = [first, other].filter((i) => i !== undefined).sort((a, b) => a - b);
  return {
    username: [],
    address: address < 0 ? [] : [address],
    displayName: [],
    name: [],
    givenName: given === undefined ? [] : [given],
    familyName: family === undefined ? [] : [family],
    role: [],
    password: [],
  };
}

function resembles(name: string, address: string): boolean {
  const local = plain(address.slice(0, address.lastIndexOf('@')));
  return name.split(' ', 10).some((word) => plain(word).length > 1 && local.includes(plain(word)));
}
