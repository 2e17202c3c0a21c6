import { readFile, stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { Code } from '@connectrpc/connect';
import type { Command } from 'commander';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { InvitationClient } from '../../../client/mail/invitation-client.js';
import type { AdminClient } from '../../../client/rpc/admin-client.js';
import { TableError } from '../../../platform/people-list/list-text.js';
import { roleNamed } from '../../../platform/people-list/people-roles.js';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import type { Output } from '../../output/output.js';
import { ProgressLine } from '../../output/progress-line.js';
import { administrate, commandsOf, type Administrator } from '../../session/admin-session.js';
import { noteIgnoredColumns } from './ignored-columns.js';
import { renewLinks, withoutPassword } from './password-links.js';
import type { AccountList, ListedPerson } from './people-table.js';
import { serviceRoles } from './service-roles.js';
import { storeAddresses } from './store-addresses.js';
import { decideStatuses, statusAdvice, statusOption, type StatusOptions } from './unknown-statuses.js';

/** Far above what one organisation brings at once. */
const most = { bytes: 5_000_000, people: 20_000 };
/** Problems that are shown at once. */
const shown = 20;

type ImportOptions = StatusOptions & { readonly dryRun?: boolean; readonly newLinks?: boolean };
type Progress = Pick<ProgressLine, 'update' | 'clear'>;
type Plan = { readonly add: readonly ListedPerson[]; readonly there: readonly string[] };

/** Adds the command that creates accounts from a table to `admin`. */
export function addImportCommand(admin: Command): void {
  commandsOf(admin)(
    'import',
    'create accounts from a CSV file',
    'import people.csv --dry-run',
    'import people.csv > links.txt',
    'import people.csv --new-links > new-links.txt',
  )
    .argument(
      '<file>',
      'a CSV file, or - for standard input; it needs a "username" or "email" column, and can also have "name", "role" and "password" columns',
    )
    .option('--dry-run', 'check the file without creating accounts')
    .option('--new-links', 'also print new password links for existing accounts that have no password yet')
    .addOption(statusOption('include'))
    .addOption(statusOption('guest'))
    .addOption(statusOption('skip'))
    .action(administrate<ImportOptions>(importTable));
}

/** Creates an account for each person in a table who has none. */
export async function importTable(
  administrator: Administrator,
  [file = '']: readonly string[],
  { dryRun = false, newLinks = false, ...statusOptions }: ImportOptions,
): Promise<void> {
  const { admin: calls, session } = administrator;
  const { output } = session;
  const { people: listed, ignored, hasMadeNames } = await readTable(file);
  noteIgnoredColumns(output, ignored);
  if (hasMadeNames) output.note('Usernames are made from the part of each address before the @.');
  const { people, gone } = await withoutLeavers(administrator, file, listed, statusOptions);
  if (gone.length > 0) {
    output.note('These users were skipped, because the file lists them as bots or inactive:');
    for (const { line, username, displayName, status } of gone)
      output.note(printable(`  line ${line}: ${username || displayName} (${status})`));
    output.note(
      `If any of them already has an account, that account stays active. To disable it, run: ${output.commandLine('admin disable NAME')}`,
    );
  }
  const shows = process.stderr.isTTY && session.options.json !== true;
  const progress = new ProgressLine(process.stderr, shows, () => performance.now());
  // Everything is checked before the first account is created.
  const { add, there } = await planOf(administrator, file, people, progress);
  const renewed = newLinks && there.length > 0 ? await withoutPassword(calls, there) : [];
  if (there.length > 0) output.note(`These accounts already exist: ${some(there)}.`);
  if (there.length > 0 && !newLinks)
    output.note('Add --new-links to get new password links for accounts that have no password yet.');
  for (const role of ['owner', 'administrator']) {
    const staff = add.filter((person) => roleNamed(person.role) === role).map(({ username }) => username);
    if (staff.length > 0) output.note(`The file gives the ${role} role to: ${some(staff)}.`);
  }
  if (session.options.json) {
    for (const { username, status } of gone)
      output.print('', { username, created: false, inactive: true, status });
    const waiting = new Set(dryRun ? [] : renewed.map((username) => username.toLowerCase()));
    for (const username of there)
      if (!waiting.has(username.toLowerCase())) output.print('', { username, created: false, exists: true });
  }
  if (dryRun) {
    for (const { username } of add) output.print(printable(username), { username, created: false });
    output.note(`${countOf(add.length)} would be created.`);
    if (newLinks) output.note(`${countOf(renewed.length)} would get a new link.`);
    return;
  }
  const renewal = await renewLinks(calls, output, renewed, progress);
  const created: ListedPerson[] = [];
  let latest: number;
  try {
    latest = Math.max(renewal, await createAll(calls, output, add, progress, (one) => created.push(one)));
  } finally {
    // Also after a failure, because the next run skips these accounts.
    await storeAddresses(InvitationClient.of(administrator.client), output, created);
  }
  output.note(`${countOf(add.length)} created.`);
  if (latest > 0)
    output.note(
      `Send each person their own link to set a password. Each link works once and expires on ${localTime(latest)}.`,
    );
}

/**
 * Creates the accounts, and prints a link for each one without a password. Returns when the last link expires;
 * 0: there is none. If a call fails, says how to go on.
 */
export async function createAll(
  calls: Pick<AdminClient, 'createAccount' | 'createResetLink'>,
  output: Pick<Output, 'commandLine' | 'note' | 'print'>,
  people: readonly ListedPerson[],
  progress: Progress,
  onCreated?: (person: ListedPerson) => void,
): Promise<number> {
  let latest = 0;
  let created = 0;
  /** Who has an account, but not a link yet. */
  let waiting = '';
  try {
    for (const person of people) {
      const { username, displayName, password, role } = person;
      progress.update('creating accounts', created / people.length);
      await calls.createAccount({ username, displayName, password, role: roleNamed(role) });
      created += 1;
      onCreated?.(person);
      waiting = password === '' ? username : '';
      const link = password === '' ? await calls.createResetLink(username) : undefined;
      waiting = '';
      const { expireTime } = link ?? {};
      latest = expireTime ?? latest;
      // Standard output can be the same terminal.
      progress.clear();
      output.print([printable(username), link && printable(link.link)].filter(Boolean).join('  '), {
        username,
        created: true,
        ...(link && expireTime !== undefined && { link: link.link, expire_time: iso(expireTime) }),
      });
    }
  } catch (error) {
    progress.clear();
    output.note(
      `${created} of ${countOf(people.length)} created. Run the same command again to create the rest.`,
    );
    // It prints links only for the accounts that it creates.
    if (latest > 0)
      output.note(
        "Keep the links printed so far. They won't be printed again. If you lose them, use --new-links to create new ones.",
      );
    if (waiting !== '')
      output.note(`To get a link for ${printable(waiting)}: ${output.commandLine(`admin reset ${waiting}`)}`);
    throw error;
  }
  return latest;
}

async function readTable(file: string): Promise<AccountList> {
  // Loaded on demand, because no other command reads tables.
  const { readPeople } = await import('./people-table.js');
  const bytes = await readBytes(file);
  try {
    return readPeople(bytes);
  } catch (cause) {
    if (!(cause instanceof TableError)) throw cause;
    throw new CliError(exitStatus.usage, `${file}: ${cause.message}`, { cause });
  }
}

/** Throws CliError if nobody decides on an unknown status. */
async function withoutLeavers(
  { session }: Administrator,
  file: string,
  listed: AccountList['people'],
  options: StatusOptions,
): Promise<Record<'people' | 'gone', AccountList['people']>> {
  const unknown = listed.filter(({ standing }) => standing === 'unknown');
  const decisions = await decideStatuses(session, unknown, options);
  const problems = unknown
    .filter(({ status }) => !decisions.has(status))
    .map(
      ({ line, username, status }) =>
        `line ${line}: ${username}: Holdfast doesn't know "${status}". ${statusAdvice}`,
    );
  if (problems.length > 0) refuse(session.output, file, problems);
  const stays = ({ standing, status }: (typeof listed)[number]) =>
    standing === 'present' || (standing === 'unknown' && decisions.get(status) !== 'skip');
  const people = listed
    .filter(stays)
    .map((one) => (decisions.get(one.status) === 'guest' ? { ...one, role: 'guest' } : one));
  return { people, gone: listed.filter((one) => !stays(one)) };
}

async function readBytes(file: string): Promise<Buffer> {
  if (file === '-') return buffer(process.stdin);
  try {
    if ((await stat(file)).size <= most.bytes) return await readFile(file);
  } catch (cause) {
    throw new CliError(exitStatus.usage, `${file}: ${whyUnreadable(cause)}`, { cause });
  }
  throw new CliError(exitStatus.usage, `${file} is too large. Split it into smaller files.`);
}

/** Tells everything that is wrong in the table, and then throws CliError. */
async function planOf(
  { admin: calls, session: { output } }: Administrator,
  file: string,
  people: readonly ListedPerson[],
  progress: Progress,
): Promise<Plan> {
  if (people.length === 0) throw new CliError(exitStatus.usage, `${file} does not list any people.`);
  if (people.length > most.people)
    throw new CliError(
      exitStatus.usage,
      `${file} lists more than ${most.people} people. Split it into smaller files.`,
    );
  const problems: string[] = [];
  const lines = new Map<string, number>();
  const add: ListedPerson[] = [];
  const there: string[] = [];
  for (const [at, person] of people.entries()) {
    progress.update('checking', at / people.length);
    const { line, username, displayName, password, role } = person;
    const name = username.toLowerCase();
    const before = lines.get(name);
    lines.set(name, before ?? line);
    const wrong = (why: string) =>
      problems.push(`line ${line}: ${[username, why].filter(Boolean).join(': ')}`);
    if (before !== undefined && name !== '') wrong(`this username is already on line ${before}`);
    else if (role !== '' && roleNamed(role) === undefined)
      wrong(`${role} is not a valid role. Choose one of: ${serviceRoles.join(', ')}`);
    else {
      try {
        await calls.checkNewAccount({ username, displayName, password, role: roleNamed(role) });
        add.push(person);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        if (error.reason === 'USERNAME_TAKEN') there.push(username);
        else if (error.code === Code.InvalidArgument || error.reason === 'SERVICE_OWNERS_ONLY')
          wrong(error.message);
        else {
          progress.clear();
          throw error;
        }
      }
    }
  }
  progress.clear();
  return problems.length === 0 ? { add, there } : refuse(output, file, problems);
}

function refuse(output: Output, file: string, problems: readonly string[]): never {
  for (const problem of problems.slice(0, shown)) output.note(printable(problem));
  if (problems.length > shown) output.note(`and ${problems.length - shown} more`);
  throw new CliError(exitStatus.usage, `${file} has errors, so no accounts were created.`, {
    details: { problems },
  });
}

function some(usernames: readonly string[]): string {
  const more = usernames.length > shown ? ` and ${usernames.length - shown} more` : '';
  return `${printable(usernames.slice(0, shown).join(', '))}${more}`;
}

function countOf(accounts: number): string {
  return accounts === 1 ? '1 account' : `${accounts} accounts`;
}
