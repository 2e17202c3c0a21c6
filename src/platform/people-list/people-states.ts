import { tidy } from './list-text.js';
import { maxColumns, plain, plainTitle, type Columns } from './people-columns.js';
import { roleNamed } from './people-roles.js';

/** Whether a person still has an account in the program that the table comes from, and of what kind. */
export type PersonState = {
  readonly standing: 'present' | 'gone' | 'unknown';
  /** Unless the person is present: the column and the cell that decide, such as `Status: Suspended`. Without a title, only the cell. */
  readonly status: string;
  readonly guest: boolean;
};

/** `state` is a status in JumpCloud and OneLogin, but a part of the postal address in Entra and Active Directory. */
type StateColumn =
  | 'enabled'
  | 'disabled'
  | 'status'
  | 'state'
  | 'approval'
  | 'type'
  | 'guest'
  | 'deactivationDate'
  | 'accountControl';

/**
 * For the other columns, whose cells decide nothing, but can raise a question. `unclear` may be a status or a role, so
 * every unknown value does. In `other`, only a word such as "deactivated" or "guest" does. `name` is like `other`, but a
 * name can be "Guest".
 */
type Doubt = 'unclear' | 'other' | 'name';

type Said = Pick<PersonState, 'guest'> & { readonly isGone: boolean | undefined };

const maxShownLength = 60;
/** No real list has more columns. Examining every cell of one huge row would block the server for seconds. */
const maxWidth = 1_000;
/** A column with more unknown values than this holds something else, such as departments or notes. */
export const maxStatuses = 6;

const setOf = (...words: string[]) => new Set(words.map(plain));

const yes = setOf(
  'true',
  'yes',
  'y',
  '1',
  'x',
  'wahr',
  'ja',
  'vrai',
  'oui',
  'verdadero',
  'sí',
  'sim',
  'tak',
  'да',
  '是',
  'はい',
);
const no = setOf(
  'false',
  'no',
  'n',
  '0',
  'falsch',
  'nein',
  'faux',
  'non',
  'falso',
  'não',
  'nee',
  'nie',
  'нет',
  '否',
  'いいえ',
);
const active = setOf(
  'enabled',
  'active',
  'aktiv',
  'aktiviert',
  'actif',
  'activo',
  'ativo',
  'attivo',
  'actief',
  'aktywny',
  'активен',
  '启用',
  '有効',
);
const gone = setOf(
  ...[
    'disabled',
    'deactivated',
    'inactive',
    'suspended',
    'deleted',
    'archived',
    'terminated',
    'deprovisioned',
  ],
  ...['deaktiviert', 'inaktiv', 'gesperrt', 'désactivé', 'inactif', 'desactivado', 'inactivo', 'desativado'],
  ...['inativo', 'disattivato', 'inactief', 'nieaktywny', 'отключен', '禁用', '停用', '無効'],
);

/** Only in cells: a column with such a title has dates. */
const departed = setOf(
  ...[
    'left',
    'leaver',
    'resigned',
    'retired',
    'departed',
    'separated',
    'offboarded',
    'former',
    'former employee',
  ],
  ...[
    'ex-employee',
    'alumni',
    'ausgeschieden',
    'ausgetreten',
    'ehemalig',
    'parti',
    'baja',
    'uit dienst',
    'уволен',
    '离职',
    '退職',
  ],
);

/** Also only in cells. */
const refused = setOf('bot', 'blocked', 'banned', 'removed', 'rejected');

/** Words that decide nothing by themselves, but are a reason to ask. */
const doubtful = setOf(
  ...['external', 'extern', 'externe', 'externo', 'guests', 'visitor', 'restricted', 'locked', 'expired'],
  ...['ended', 'leaving', 'dismissed', 'gekündigt'],
);
/** Statuses that are left to the admin, and are never a name. */
const undecided = setOf('staged', 'pending', 'away', 'sabbatical', 'not active', 'unknown');

/**
 * Statuses of people who belong. Okta's and JumpCloud's "Staged" is left to the admin, because such a person may not have
 * started yet. So is "Locked", with which some programs mean a mistyped password and others a dismissal.
 */
const present = setOf(
  // Slack
  ...['full member', 'primary owner', 'workspace owner', 'workspace admin', 'org owner', 'org admin'],
  ...['primary org owner', 'primary workspace owner', 'workspace primary owner', 'org primary owner'],
  ...['regular member', 'invited', 'invited member', 'invite pending'],
  // Okta
  ...['provisioned', 'pending user action', 'recovery', 'password reset', 'password expired', 'locked out'],
  // JumpCloud and OneLogin
  ...['activated', 'approved', 'unactivated', 'awaiting password reset', 'password pending'],
  'security questions required',
  // Staff lists
  ...['user', 'employee', 'full-time', 'part-time', 'on leave', 'Elternzeit'],
  ...['employed', 'current', 'permanent', 'temporary', 'contractor', 'freelancer', 'intern', 'probation'],
  ...['on holiday', 'on vacation', 'parental leave', 'maternity leave', 'paternity leave'],
);

const titles = new Map<string, StateColumn>(
  (
    [
      ['status', ['status', 'member status', 'employee status', 'employment status', 'statut', 'статус']],
      ['status', ['状态', 'ステータス']],
      ['state', ['state', 'estado', 'stato']],
      // Mattermost has `system_guest` among a person's roles.
      ['type', ['user type', 'account type', 'roles']],
      ['guest', ['guest', 'restricted', 'ultra restricted']],
      // Microsoft 365, and Entra's template for new users.
      ['disabled', ['bot', 'block credential', 'block sign in (yes/no)']],
      // Mattermost.
      ['deactivationDate', ['deleted at', 'delete at']],
      ['accountControl', ['userAccountControl']],
    ] as const
  ).flatMap(([column, words]) => words.map((word) => [plain(word), column] as const)),
);

/** What a column with this title says, if that is a state. */
export function stateColumnNamed(title: string): StateColumn | undefined {
  const whole = plainTitle(title);
  const word = whole.replace(/^(account|user|is)/, '');
  if (active.has(word)) return 'enabled';
  // Of Slack's analytics.
  if (word.startsWith('deactivateddate')) return 'deactivationDate';
  return gone.has(word) ? 'disabled' : (titles.get(whole) ?? titles.get(word));
}

/**
 * `columns`: the positions of the columns that are read as a status. `read` takes the cells of one row. `head` is empty for a
 * table without titles.
 */
export function stateReader(
  head: readonly string[],
  rows: readonly { readonly cells: readonly string[] }[],
  known: Columns,
): { readonly columns: readonly number[]; readonly read: (cells: readonly string[]) => PersonState } {
  const isStatus = (cell = '') => cell !== '' && saysGone('status', cell) !== undefined;
  const allFit = (i: number, form: RegExp) => rows.every(({ cells }) => form.test(cells[i] ?? ''));
  // OneLogin's API has a numeric state beside a numeric status.
  const hasNumbers = allFit(head.map(plain).indexOf('status'), /^\d$/);
  const named = head
    .flatMap((title, i) => {
      const column = stateColumnNamed(title);
      return column ? [{ title: titleOf(title), i, column }] : [];
    })
    .slice(0, maxColumns)
    .map((one) =>
      one.column === 'state' && hasNumbers && allFit(one.i, /^[0-3]$/)
        ? { ...one, column: 'approval' as const }
        : one,
    )
    .filter(({ i, column }) => column !== 'state' || rows.some(({ cells }) => isStatus(cells[i])));
  const names = new Set([...known.displayName, ...known.name, ...known.givenName, ...known.familyName]);
  const taken = new Set([...Object.values(known).flat(), ...named.map(({ i }) => i)]);
  const others = [...valuesByColumn(rows)]
    .flatMap(([i, values]) => {
      const title = titleOf(head[i] ?? '');
      if (names.has(i))
        return values.some((cell) => isNoted(title, cell)) ? { title, i, column: 'name' as const } : [];
      const column = taken.has(i) ? undefined : kindOfUnknown(title, values);
      return column ? { title, i, column } : [];
    })
    .slice(0, maxColumns);
  const states = [...named.filter(({ i }) => rows.some(({ cells }) => cells[i])), ...others];
  /** The first spelling of each status, so that the admin is asked about it once. */
  const spellings = new Map<string, string>();
  const read = (cells: readonly string[]): PersonState => {
    const said = states.map(({ title, i, column }) => {
      const cell = tidy((cells[i] ?? '').slice(0, maxShownLength).toWellFormed());
      const isDoubt = column === 'unclear' || column === 'other' || column === 'name';
      const status = title === '' ? cell : `${title}: ${cell || '-'}`;
      return { status, ...(isDoubt ? doubtOf(column, title, cell) : meaningOf(column, cell)) };
    });
    const guest = said.some((one) => one.guest);
    const left = said.find(({ isGone }) => isGone);
    if (left) return { standing: 'gone', status: left.status, guest };
    const unclear = said.flatMap(({ isGone, status }) => (isGone === undefined ? status : [])).join(', ');
    const status = spellings.get(unclear.toLowerCase()) ?? unclear;
    spellings.set(unclear.toLowerCase(), status);
    return { standing: status === '' ? 'present' : 'unknown', status, guest };
  };
  return {
    columns: [...named, ...others.filter(({ column }) => column !== 'other')].map(({ i }) => i),
    read,
  };
}

function titleOf(title: string): string {
  return title.replace(/(?<=.)\[.*/s, '').trim();
}

/** The different values of each column that has any. */
export function valuesByColumn(
  rows: readonly { readonly cells: readonly string[] }[],
): ReadonlyMap<number, readonly string[]> {
  const columns = new Map<number, Set<string>>();
  for (const { cells } of rows)
    for (const [i, cell] of cells.slice(0, maxWidth).entries())
      if (cell !== '')
        columns.set(i, (columns.get(i) ?? new Set<string>()).add(cell.slice(0, maxShownLength)));
  return new Map([...columns].sort(([a], [b]) => a - b).map(([i, values]) => [i, [...values]]));
}

/** How to read a column whose title is missing or unknown. Undefined if nothing suggests a status or a role. */
function kindOfUnknown(title: string, values: readonly string[]): 'status' | Doubt | undefined {
  if (marksPeople(title)) return 'unclear';
  const unknown = values.filter((cell) => saysGone('status', cell) === undefined);
  if (unknown.length <= maxStatuses) {
    const isWord = (cell: string) => isFlag(cell) || /^[^@\d]*$/.test(cell);
    const isStatus = (cell: string) =>
      active.has(plain(cell)) || saysGone('status', cell) === true || isGuestRole(cell);
    if (title === '' && (unknown.every(isWord) || values.some(isStatus))) return 'status';
    const isAboutStatus = /(?:status|statut|roles?|rolle)$|^(?:type|typ|access(?:level)?|membership)$/;
    if (isAboutStatus.test(plain(title)) || values.some(isStatus)) return 'unclear';
  }
  return values.some(warns) ? 'other' : undefined;
}

/** For a title such as "Left on" or "External", under which any entry speaks against inviting somebody as a member. */
function marksPeople(title: string): boolean {
  const marks =
    /^(?:is)?extern(?:al|e|o)?(?:user)?$|^(?:termination|leaving|end|exit|austritts?)(?:date|datum)$/;
  return (
    marks.test(plain(title)) || (wordsOf(title).length <= 3 && (hasLeavingWord(title) || isGuestRole(title)))
  );
}

function meaningOf(column: StateColumn, cell: string): Said {
  const isKind = column === 'status' || column === 'type' || column === 'guest';
  const guest = (column === 'guest' && yes.has(plain(cell))) || (isKind && saysGuest(cell));
  return { isGone: saysGone(column, cell), guest };
}

/** For a name such as "Bob Ray (deactivated)". Without a title, the column may not hold names in every row. */
function isNoted(title: string, name: string): boolean {
  return (title === '' || /[([]/.test(name)) && warns(name);
}

function doubtOf(doubt: Doubt, title: string, cell: string): Said {
  if (doubt === 'name') return { isGone: isNoted(title, cell) ? undefined : false, guest: false };
  const isMarked = marksPeople(title);
  const isBlank = plain(cell) === '' || (isMarked && no.has(plain(cell)));
  const isSuspect = !isBlank && (isMarked || warns(cell) || (doubt === 'unclear' && isFlag(cell)));
  const isOpen = isSuspect || (doubt === 'unclear' && !isBlank && saysGone('status', cell) !== false);
  return { isGone: isOpen ? undefined : false, guest: isGuestRole(cell) };
}

/** Whether a text has a word that speaks against inviting somebody as a member. */
export function warns(cell: string): boolean {
  if (cell.includes('@')) return false;
  const isDoubtful = wordsOf(cell).some((word) => doubtful.has(plain(word)));
  return (
    isDoubtful ||
    refused.has(plain(cell)) ||
    departed.has(plain(cell)) ||
    hasLeavingWord(cell) ||
    saysGuest(cell)
  );
}

/** Whether a whole cell is a status or a role. */
export function isStateWord(cell: string): boolean {
  const word = plain(cell);
  const isKnown = [active, gone, departed, refused, present, doubtful, undecided].some((set) =>
    set.has(word),
  );
  return isKnown || roleNamed(cell) !== undefined || isGuestRole(cell);
}

export function isFlag(cell: string): boolean {
  return yes.has(plain(cell)) || no.has(plain(cell));
}

/** Unlike `saysGuest`, false for "Christopher Guest" and "Guest Relations". */
function isGuestRole(cell: string): boolean {
  return saysGuest(cell) && (roleNamed(cell) === 'guest' || /channel|extern|system|user/i.test(cell));
}

/** Whether a cell says that the person has left; undefined if that is not clear. */
function saysGone(column: StateColumn, cell: string): boolean | undefined {
  if (column === 'guest') return false;
  if (column === 'deactivationDate') return /[1-9]/.test(cell);
  // Active Directory's flag ACCOUNTDISABLE has the value 2.
  if (column === 'accountControl') return /^\d+$/.test(cell) ? Number(cell) % 4 >= 2 : undefined;
  // 0: unapproved, 1: approved, 2: rejected, 3: unlicensed.
  if (column === 'approval') return cell === '1' || cell === '2' ? cell === '2' : undefined;
  const word = plain(cell);
  if (gone.has(word) || departed.has(word) || refused.has(word)) return true;
  if (active.has(word)) return false;
  if (column === 'type') return doubtful.has(word) ? undefined : false;
  if (column === 'status' || column === 'state') {
    // Programs disagree on what numbers mean.
    const isGuest = saysGuest(cell) && !hasLeavingWord(cell);
    const isKnown = cell === '' || present.has(word) || roleNamed(cell) !== undefined || isGuest;
    return isKnown ? false : undefined;
  }
  if (yes.has(word)) return column === 'disabled';
  if (no.has(word)) return column === 'enabled';
  return cell === '' && column === 'disabled' ? false : undefined;
}

/** Such as "Deactivated guest". */
function hasLeavingWord(cell: string): boolean {
  return wordsOf(cell).some((word) => gone.has(plain(word)) || departed.has(plain(word)));
}

/** Whether a status makes somebody a guest, such as "Single-Channel Guest". */
export function saysGuest(cell: string): boolean {
  // Without their accents, the French words are also English ones for somebody who is invited.
  return wordsOf(cell).some((word) => !/^invitee?$/i.test(word) && roleNamed(word) === 'guest');
}

function wordsOf(cell: string): readonly string[] {
  return cell.split(/[\s_-]+/, 20);
}
