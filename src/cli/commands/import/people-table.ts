import { CsvError, parse } from 'csv-parse/sync';
import { EncodingError, decodeText } from '../../../platform/text/decode-text.js';
import { readWindowsText } from '../../../platform/text/windows-text.js';
import { columnNamed, usernameTitles } from './people-columns.js';
import type { PeopleColumn } from './people-columns.js';
import { saysGone, saysGuest, stateColumnNamed } from './people-states.js';

/** One row of a table of people, as it was typed. */
export type ListedPerson = {
  readonly line: number;
  readonly username: string;
  readonly displayName: string;
  readonly role: string;
  readonly password: string;
};

export type PeopleTable = {
  readonly people: readonly ListedPerson[];
  /** The usernames of those who have left, by a column such as Enabled. They are not among `people`. */
  readonly gone: readonly string[];
  /** Titles of columns that say nothing here. */
  readonly ignored: readonly string[];
  /** A word of the file, if its encoding was guessed from such words: whoever has the file can see if that is right. */
  readonly guessed?: string | undefined;
};

/** A table that can't be understood. The message is for the person who has it. */
export class TableError extends Error {
  override readonly name = 'TableError';
}

type Row = { readonly line: number; readonly cells: readonly string[] };

/** What spreadsheets put between columns, by language and format. */
const separators = [',', ';', '\t'];
/** Rows that can be above the titles of the columns. */
const headRows = 10;
/** The first bytes of a zip file, such as .xlsx and .ods, and of the older .xls. */
const workbookStarts = ['504b0304', 'd0cf11e0'];

/**
 * Reads a table of people as spreadsheets save it: with any separator, rows above the titles, empty rows and other columns. A
 * file with nothing but one username on each line is one, too. Throws TableError.
 */
export function readPeople(bytes: Buffer): PeopleTable {
  if (workbookStarts.includes(bytes.toString('hex', 0, 4)))
    throw new TableError('this is a spreadsheet workbook. Save it as "CSV UTF-8" and import that file.');
  // A file that was changed on another system can mix line ends, but the parser takes those of the first line.
  const { text: typed, guessed } = decode(bytes);
  const text = typed.replaceAll(/\r\n?/g, '\n');
  const tables = separators.map((separator) => withTitles(text, separator));
  const best = tables.reduce((one, other) => (other.known > one.known ? other : one));
  if (best.known === 0) return { people: plainList(text), gone: [], ignored: [], guessed };
  if (best.problem) throw best.problem;
  const { head, columns, rows } = best;
  const hasLeft = leaverTest(head, rows);
  const kinds = head.flatMap((title, i) =>
    ['status', 'type'].includes(stateColumnNamed(title) ?? '') ? [i] : [],
  );
  // Further empty cells are harmless if every row has them, or if they cannot have cut a password.
  const width = columns.includes('password')
    ? rows.reduce((least, { cells }) => Math.min(least, Math.max(cells.length, head.length)), Infinity)
    : Infinity;
  const gone: string[] = [];
  const people = rows.flatMap(({ line, cells }) => {
    const of = (column: PeopleColumn) => cells[columns.indexOf(column)]?.trim() ?? '';
    if (cells.every((cell) => cell.trim() === '')) return [];
    // A separator in a name or a password would move the other cells to the wrong columns.
    if (cells.length > width || cells.slice(head.length).some((cell) => cell.trim() !== ''))
      throw new TableError(
        `line ${line}: there are more cells than columns. Put quotes around any cell that contains the separator.`,
      );
    if (hasLeft({ line, cells })) {
      gone.push(of('username'));
      return [];
    }
    return [
      {
        line,
        username: of('username'),
        displayName: displayNameOf(of),
        role: of('role') || (kinds.some((i) => saysGuest(cells[i] ?? '')) ? 'guest' : ''),
        // Google's list has stars in the place of each password.
        password: of('password').replace(/^\*+$/, ''),
      },
    ];
  });
  return { people, gone, ignored: best.ignored, guessed };
}

/** The result tells whether the person of a row has left, and throws TableError if that is not clear. */
function leaverTest(head: readonly string[], rows: readonly Row[]): (row: Row) => boolean {
  const states = head.flatMap((title, i) => {
    const state = stateColumnNamed(title);
    return state && rows.some(({ cells }) => cells[i]?.trim()) ? [{ title, i, state }] : [];
  });
  return ({ line, cells }) =>
    states.some(({ title, i, state }) => {
      const isGone = saysGone(state, cells[i] ?? '');
      if (isGone !== undefined) return isGone;
      const words = state === 'status' ? 'active or disabled' : 'yes or no';
      throw new TableError(
        `line ${line}: the value in the ${title} column must be ${words}. Fix the cell or remove the column.`,
      );
    });
}

function displayNameOf(of: (column: PeopleColumn) => string): string {
  const [given, family] = [of('givenName'), of('familyName')];
  // Beside only one of the two, the column called "name" has the other.
  const name = given !== '' && family !== '' ? '' : of('name');
  return of('displayName') || [given, name, family].filter(Boolean).join(' ');
}

function decode(bytes: Buffer): { readonly text: string; readonly guessed?: string | undefined } {
  try {
    return { text: decodeText(bytes) };
  } catch (cause) {
    if (!(cause instanceof EncodingError)) throw cause;
    const text = readWindowsText(bytes);
    if (text !== undefined) return { text, guessed: /[\w.-]*[^\0-\x7f][^\s,;"]*/.exec(text)?.[0] ?? '' };
    throw new TableError(`${cause.message} In a spreadsheet, choose "CSV UTF-8".`, { cause });
  }
}

/** The table with this separator. `known`: how many columns have a title that is understood; 0 without usernames. */
function withTitles(text: string, separator: string) {
  const { rows, problem } = split(text, separator);
  const at = rows
    .slice(0, headRows)
    .findIndex(({ cells }) => cells.some((cell) => columnNamed(cell) === 'username'));
  const head = rows[at]?.cells ?? [];
  const columns = head.map(columnNamed);
  return {
    head,
    columns,
    known: columns.filter(Boolean).length,
    ignored: head.filter(
      (title, i) => columns[i] === undefined && !stateColumnNamed(title) && title.trim() !== '',
    ),
    rows: rows.slice(at + 1),
    problem,
  };
}

/** `problem`: why the rest of the rows is missing. */
function split(
  text: string,
  separator: string,
): { readonly rows: readonly Row[]; readonly problem?: TableError } {
  const rows: Row[] = [];
  try {
    parse(text, {
      delimiter: separator,
      record_delimiter: '\n',
      bom: true,
      // A space after a separator would make the quote behind it a mistake.
      trim: true,
      relax_column_count: true,
      skip_empty_lines: true,
      on_record: (cells: string[], { lines }: { readonly lines: number }) => {
        rows.push({ line: lines, cells });
        return null;
      },
    });
  } catch (cause) {
    if (!(cause instanceof CsvError)) throw cause;
    const { lines = rows.length + 1 } = cause as { lines?: number };
    return {
      rows,
      problem: new TableError(`line ${lines}: a quotation mark is misplaced or missing`, { cause }),
    };
  }
  return { rows };
}

/** One username on each line. */
function plainList(text: string): readonly ListedPerson[] {
  const lines = text.replace(/^\ufeff/, '').split('\n');
  const people = lines.flatMap((one, i) => {
    const username = one.trim();
    return username === '' ? [] : [{ line: i + 1, username, displayName: '', role: '', password: '' }];
  });
  if (people.some(({ username }) => /[\s,;"]/.test(username))) {
    throw new TableError(
      'there is no username column. The first row must name the columns, such as username, name, role. ' +
        `The username column can also be named: ${usernameTitles.slice(1).join(', ')}`,
    );
  }
  return people;
}
