import { usernamesFrom } from '../../../features/identity/single-sign-on/identities/usernames-from.js';
import { TableError, listText } from '../../../platform/people-list/list-text.js';
import { usernameTitles } from '../../../platform/people-list/people-columns.js';
import {
  readPeopleTable,
  type PeopleTable,
  type PersonRow,
} from '../../../platform/people-list/people-table.js';

/** An account to create. */
export type ListedPerson = Pick<PersonRow, 'line' | 'username' | 'displayName' | 'role' | 'password'> &
  Partial<Pick<PersonRow, 'address'>>;

export type AccountList = {
  readonly people: readonly (ListedPerson & Pick<PersonRow, 'standing' | 'status'>)[];
  readonly ignored: PeopleTable['ignored'];
  /** Whether usernames were made from addresses. */
  readonly hasMadeNames: boolean;
};

/** Reads a table of people, or a file with nothing but one username on each line. Throws TableError. */
export function readPeople(bytes: Buffer): AccountList {
  const text = listText(bytes);
  const table =
    // In a row with an address, "User" is a role.
    readPeopleTable(
      text,
      ({ columns, cells }) => columns.username.length > 0 && !cells.join('').includes('@'),
    ) ?? readPeopleTable(text, ({ columns }) => columns.address.length > 0 && text.includes('@'));
  if (!table) return { people: plainList(text), ignored: [], hasMadeNames: false };
  requireAligned(table);
  const hasUsernames = table.columns.username.length > 0;
  const people = table.people.map(({ line, displayName, password, standing, status, ...row }) => {
    const login = hasUsernames ? row.username : row.address;
    const [username = login] = /.@/.test(login) ? usernamesFrom([login]) : [];
    const role = row.role || (row.guest ? 'guest' : '');
    const address = row.address || (/.@/.test(login) ? login : '');
    return { line, username, address, displayName, role, password, standing, status };
  });
  const hasMadeNames = people.some(({ username }, i) => username !== table.people[i]?.username);
  return { people, ignored: table.ignored, hasMadeNames };
}

/** A separator in a name or a password would move the other cells to the wrong columns. */
function requireAligned({ head, columns, people }: PeopleTable): void {
  const count = head.cells.length;
  // Further empty cells are harmless if every row has them, or if they cannot have cut a password.
  const width =
    columns.password.length > 0
      ? people.reduce((least, { cells }) => Math.min(least, Math.max(cells.length, count)), Infinity)
      : Infinity;
  const moved = people.find(({ cells }) => cells.length > width || cells.slice(count).some(Boolean));
  if (moved)
    throw new TableError(
      `line ${moved.line}: there are more cells than columns. Put quotes around any cell that contains the separator.`,
    );
}

/** One username on each line. */
function plainList(text: string): AccountList['people'] {
  const rest = {
    displayName: '',
    role: '',
    password: '',
    standing: 'present',
    status: '',
  } as const;
  const people = text.split('\n').flatMap((one, i) => {
    const username = one.trim();
    return username === '' ? [] : [{ line: i + 1, username, ...rest }];
  });
  if (people.some(({ username }) => /[\s,;|"]/.test(username))) {
    throw new TableError(
      'there is no username column. The first row must name the columns, such as username, name, role. ' +
        `The username column can also be named: ${usernameTitles.slice(1).join(', ')}`,
    );
  }
  return people;
}
