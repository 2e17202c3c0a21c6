// Reads a table of people as directories and spreadsheets save it: with any separator, rows above the titles, empty rows and
// other columns. Email invitations and `admin import` both use it, so they agree on who has left and who is a guest.
import { CsvError, parse } from 'csv-parse/sync';
import { TableError, tidy } from './list-text.js';
import { columnsOf, type Columns } from './people-columns.js';
import { roleNamed } from './people-roles.js';
import {
  saysGuest,
  stateColumnNamed,
  stateReader,
  valuesByColumn,
  type PersonState,
} from './people-states.js';

export type Row = { readonly line: number; readonly cells: readonly string[] };

/** The texts are as they were typed, and can be empty. */
export type PersonRow = Row &
  PersonState & {
    readonly username: string;
    readonly address: string;
    readonly displayName: string;
    readonly role: string;
    readonly password: string;
  };

/** `number` starts at 1. `example`: a cell of a column that has no title. */
export type IgnoredColumn = { readonly number: number; readonly title: string; readonly example: string };

export type PeopleTable = {
  readonly head: Row;
  readonly columns: Columns;
  readonly people: readonly PersonRow[];
  readonly ignored: readonly IgnoredColumn[];
};

/** `known`: the number of columns whose title is understood. */
export type Head = Row & { readonly columns: Columns; readonly known: number };

/** What programs put between columns, by language and format. */
const separators = [',', ';', '\t', '|'];
/** Rows and characters in which the titles of the columns are looked for. */
const top = { rows: 10, length: 20_000 };

/** Undefined unless `isHead` accepts one of the first rows. Throws TableError for a broken table. */
export function readPeopleTable(text: string, isHead: (row: Head) => boolean): PeopleTable | undefined {
  const [best] = separators
    .flatMap((separator) => {
      const head = split(text.slice(0, top.length), separator, top.rows).rows.map(asHead).find(isHead);
      return head ? [{ separator, head }] : [];
    })
    .sort((a, b) => b.head.known - a.head.known || b.head.cells.length - a.head.cells.length);
  if (!best) return undefined;
  const { head, separator } = best;
  const { rows: all, brokenLine } = split(text, separator);
  if (brokenLine !== undefined)
    throw new TableError(`line ${brokenLine}: a quotation mark is misplaced or missing`);
  // Exports that were joined repeat their titles.
  const isTitles = (cells: readonly string[]) =>
    head.cells.length > 1 && head.cells.every((title, i) => cells[i] === title);
  const rows = all.filter(({ line, cells }) => line > head.line && cells.some(Boolean) && !isTitles(cells));
  return tableOf(head, withAddress(head.columns, rows), rows);
}

/** `head` has no cells if the table has no titles. */
export function tableOf(head: Row, columns: Columns, rows: readonly Row[]): PeopleTable {
  const states = stateReader(head.cells, rows, columns);
  const used = new Set([...Object.values(columns).flat(), ...states.columns]);
  const values = valuesByColumn(rows);
  const titled = head.cells.flatMap((title, i) => (title === '' ? [] : i));
  const ignored = [...new Set([...titled, ...values.keys()])]
    .filter((i) => !used.has(i))
    .sort((a, b) => a - b)
    .map((i) => {
      const title = head.cells[i] ?? '';
      return { number: i + 1, title, example: title === '' ? (values.get(i)?.[0] ?? '').toWellFormed() : '' };
    });
  return {
    head,
    columns,
    people: rows.map((row) => personOf(row, columns, states.read(row.cells))),
    ignored,
  };
}

function asHead(row: Row): Head {
  const columns = columnsOf(row.cells);
  const states = row.cells.filter((title) => stateColumnNamed(title));
  return { ...row, columns, known: Object.values(columns).flat().length + states.length };
}

/** If no title announces addresses, they are the usernames, as in Okta, or in the only column that has any. */
function withAddress(columns: Columns, rows: readonly Row[]): Columns {
  if (columns.address.length > 0) return columns;
  const found = new Set(rows.flatMap(({ cells }) => cells.flatMap((cell, i) => (/.@/.test(cell) ? i : []))));
  for (const i of columns.password) found.delete(i);
  const logins = columns.username.filter((i) => found.has(i));
  return { ...columns, address: logins.length === 0 && found.size === 1 ? [...found] : logins };
}

function personOf(row: Row, columns: Columns, state: PersonState): PersonRow {
  const all = (column: keyof Columns) => columns[column].map((i) => row.cells[i] ?? '').filter(Boolean);
  const of = (column: keyof Columns) => all(column)[0] ?? '';
  const [given, family, role] = [of('givenName'), of('familyName'), of('role')];
  // Beside only one of the two, the column called "name" has the other.
  const name = given !== '' && family !== '' ? '' : of('name');
  return {
    ...row,
    ...state,
    guest: saysGuest(role) || roleNamed(role) === 'guest' || (state.guest && !roleNamed(role)),
    username: of('username'),
    // Entra makes up such a name for each outsider. It has no mailbox.
    address: all('address').find((one) => !/#EXT#@/i.test(one)) ?? '',
    displayName: tidy(of('displayName') || [given, name, family].filter(Boolean).join(' ')),
    role,
    // Google's list has stars in the place of each password.
    password: of('password').replace(/^\*+$/, ''),
  };
}

/** `brokenLine`: where a quotation mark is found to be open. */
function split(
  text: string,
  delimiter: string,
  most?: number,
): { readonly rows: readonly Row[]; readonly brokenLine?: number | undefined } {
  const rows: Row[] = [];
  try {
    parse(text, {
      delimiter,
      record_delimiter: '\n',
      // A space after a separator would hide the quote behind it. Trimming tabs would drop empty cells.
      ltrim: delimiter !== '\t',
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      to: most ?? null,
      on_record: (cells: string[], { lines }: { readonly lines: number }) => {
        // The library keeps the quotes if a space follows them.
        rows.push({ line: lines, cells: cells.map((cell) => cell.replace(/^"(.*)"\p{Zs}+$/u, '$1').trim()) });
        return cells;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return { rows, brokenLine: (rows.at(-1)?.line ?? 0) + 1 };
  }
  // At the next quotation mark, the library ends such a cell with all the rows between in it.
  const hasRows = (cell: string) =>
    cell.startsWith('"') && cell.includes('\n') && (cell.includes(delimiter) || cell.includes('@'));
  const at = rows.findIndex(({ cells }) => cells.some(hasRows));
  return { rows, brokenLine: at < 0 ? undefined : (rows[at - 1]?.line ?? 0) + 1 };
}
