import { readFile } from 'node:fs/promises';
import { Option, type Command } from 'commander';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { allPages } from '../../../client/rpc/all-pages.js';
import {
  InvitationClient,
  invitationLimits,
  inviteeStates,
  isInvited,
  type InviteOutcome,
  type Invitee,
  type InviteeQuery,
  type SkippedEntry,
} from '../../../client/mail/invitation-client.js';
import type { AddressList } from '../../../model/content/invitees.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { noteIgnoredColumns } from '../import/ignored-columns.js';
import {
  decideStatuses,
  statusAdvice,
  statusOption,
  type StatusOptions,
} from '../import/unknown-statuses.js';
import { groupReference } from './admin-setup.js';

type InviteOptions = StatusOptions & {
  readonly file?: string;
  readonly waiting?: boolean;
  readonly account?: string;
  readonly guest?: boolean;
  readonly channel?: readonly string[];
  readonly language?: string;
  readonly resend?: boolean;
  readonly addressOnly?: boolean;
  readonly dryRun?: boolean;
};

const outcomeTexts: Readonly<Record<InviteOutcome, string>> = {
  new: 'gets a new account',
  claim: 'claims the account',
  invited: 'skipped: already invited (use --resend)',
  member: 'skipped: already has an account',
  duplicate: 'skipped: listed twice',
  ambiguous: 'skipped: the address belongs to another account, or to several (use --account)',
  ownersOnly: 'skipped: only owners can invite an admin',
  disabled: 'skipped: the account is disabled',
  invalid: 'skipped: not a valid address',
  noAccount: 'skipped: no account matches',
};
/** Skipping these leaves nobody out. */
const harmless = new Set<InviteOutcome>(['new', 'claim', 'invited', 'member', 'duplicate', 'disabled']);

const skipTexts: Readonly<Record<SkippedEntry['reason'], string>> = {
  noAddress: 'no address',
  invalidAddress: 'not a valid address',
  inactive: 'deactivated, or a bot',
  unknownStatus: 'unknown status',
};

/** Adds the commands for email invitations to `admin`. */
export function addInviteeCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'invite-email',
    'invite people by email',
    'invite-email ann@example.org ben@example.org',
    'invite-email --file members.csv --dry-run',
    'invite-email --account ann ann@example.org',
    'invite-email --waiting',
  )
    .argument('[addresses...]', 'email addresses')
    .option('--file <file>', 'a CSV file, or a text file with addresses')
    .option('--waiting', 'invite every unused account that has an address, such as imported people')
    .option('--account <username>', 'the unused account that the address can claim')
    .option('--guest', 'new accounts are guests')
    .option('--channel <channels...>', "the channels that the people join, each given as '#handle' or an ID")
    .addOption(new Option('--language <code>', "the email's language (default: en)").choices(['en', 'de']))
    .option('--resend', 'also send to people who already have an invitation')
    .option('--address-only', 'store the addresses of unused accounts for single sign-on, and send nothing')
    .addOption(statusOption('include'))
    .addOption(statusOption('guest'))
    .addOption(statusOption('skip'))
    .option('--dry-run', 'show what would happen, and change nothing')
    .action(
      administrate<InviteOptions>(async ({ client, session }, args, options) => {
        const { file, waiting = false, account, dryRun = false } = options;
        const typed = args.flat().join('\n');
        if ([typed !== '', file !== undefined, waiting].filter(Boolean).length !== 1)
          throw new CliError(exitStatus.usage, 'Specify either addresses, --file or --waiting.');
        const calls = InvitationClient.of(client);
        const list = await (file === undefined ? calls.readList(Buffer.from(typed)) : readList(calls, file));
        noteIgnoredColumns(session.output, list.ignoredColumns);
        const unknown = list.skipped.flatMap(({ person, status = '' }) => (person ? { person, status } : []));
        const decisions = await decideStatuses(session, unknown, options);
        const isIncluded = (status = '') => (decisions.get(status) ?? 'skip') !== 'skip';
        const included = unknown
          .filter(({ status }) => isIncluded(status))
          .map(({ person, status }) =>
            decisions.get(status) === 'guest' ? { ...person, guest: true } : person,
          );
        const people = [...list.people, ...included];
        if (account !== undefined && people.length !== 1)
          throw new CliError(exitStatus.usage, '--account needs exactly one valid address.');
        const username = account === undefined ? undefined : (await unusedAccount(calls, account)).username;
        const results = await calls.invite({
          guest: options.guest === true,
          resend: options.resend === true,
          language: options.language ?? '',
          allWaiting: waiting,
          addressOnly: options.addressOnly === true,
          validateOnly: dryRun,
          people: people.map((one) => ({ ...one, username: username ?? one.username })),
          groups: options.channel?.map(groupReference) ?? [],
        });
        for (const one of results) {
          const who = one.username === '' ? one.address : `${one.address} (${one.username})`;
          const role = one.outcome === 'new' && (one.guest ?? options.guest) ? ' as a guest' : '';
          session.output.print(`${printable(who)}: ${outcomeTexts[one.outcome]}${role}`, {
            ...one,
            outcome: snake(one.outcome),
          });
        }
        const skipped = list.skipped.filter(({ person, status }) => !person || !isIncluded(status));
        const open = new Set(
          skipped.filter(({ reason, status = '' }) => reason !== 'inactive' && !decisions.has(status)),
        );
        for (const one of skipped) {
          const { line, text, reason, status } = one;
          const why = status === undefined ? skipTexts[reason] : `${skipTexts[reason]}; "${status}"`;
          const advice = one.person && open.has(one) ? `. ${statusAdvice}` : '';
          session.output.print(printable(`Line ${line} skipped (${why}): ${text}${advice}`), {
            line,
            text,
            skipped: snake(reason),
            status,
          });
        }
        const count = results.filter(isInvited).length;
        if (dryRun) session.output.note('Nothing was sent or changed.');
        else if (options.addressOnly) session.output.note(`Addresses stored: ${count}.`);
        else
          session.output.note(
            `Emails queued: ${count}. To follow them, run: ${session.output.commandLine('admin invitees')}`,
          );
        const problems = results.filter(({ outcome }) => !harmless.has(outcome)).length + open.size;
        if (problems > 0)
          throw new CliError(exitStatus.refused, `Entries that need a correction: ${problems}.`);
      }),
    );

  command('invitees', "list the people who haven't arrived yet", 'invitees', 'invitees --state failed')
    .addOption(
      new Option('--state <state>', 'list only people in this state').choices(inviteeStates.map(snake)),
    )
    .action(
      administrate<{ readonly state?: string }>(async ({ client, session }, _, options) => {
        const state = inviteeStates.find((one) => snake(one) === options.state);
        const invitees = await listAll(InvitationClient.of(client), { state });
        if (session.options.json) for (const one of invitees) session.output.print('', inviteeJson(one));
        else if (invitees.length > 0) session.output.print(table(invitees.map(row)), {});
        else session.output.note(state ? 'No one is in this state.' : 'Everyone has arrived.');
      }),
    );

  command('uninvite', 'revoke an email invitation and forget its address', 'uninvite ann@example.org')
    .argument('<person>', 'an email address or a username')
    .action(
      administrate(async ({ client, session }, [person = '']) => {
        const calls = InvitationClient.of(client);
        const found = (await listAll(calls, {})).filter(
          ({ address, username }) => address !== '' && [address, username].some((one) => isSame(one, person)),
        );
        if (found.length === 0)
          throw new CliError(exitStatus.refused, `${printable(person)} has no invitation.`);
        for (const { id, address } of found) {
          await calls.revoke(id);
          session.output.print(`Revoked the invitation to ${printable(address)}.`, { revoked: address });
        }
      }),
    );
}

async function readList(calls: InvitationClient, file: string): Promise<AddressList> {
  const bytes = await readFile(file).catch((cause: unknown) => {
    throw new CliError(exitStatus.usage, `Can't read ${printable(file)}: ${(cause as Error).message}`, {
      cause,
    });
  });
  if (bytes.length > invitationLimits.bytes)
    throw new CliError(
      exitStatus.usage,
      `${printable(file)} is larger than 1 MB. Split it, or remove unused columns.`,
    );
  return calls.readList(bytes).catch((cause: unknown) => {
    if (!(cause instanceof ClientError && cause.reason === 'ADDRESS_LIST_UNREADABLE')) throw cause;
    const { message, reason } = cause;
    throw new CliError(exitStatus.refused, `${printable(file)}: ${message} (${reason})`, { cause, reason });
  });
}

async function unusedAccount(calls: InvitationClient, username: string): Promise<Invitee> {
  const found = (await listAll(calls, { text: username })).find((one) => isSame(one.username, username));
  if (found) return found;
  throw new CliError(exitStatus.refused, `There is no unused account named ${printable(username)}.`);
}

async function listAll(calls: InvitationClient, query: InviteeQuery): Promise<readonly Invitee[]> {
  return allPages(async ({ pageToken }) => calls.list({ ...query, pageSize: 200, pageToken }));
}

function isSame(one: string, other: string): boolean {
  return one !== '' && one.toLowerCase() === other.toLowerCase();
}

function snake(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

function row({ username, address, name, state, failure }: Invitee): readonly string[] {
  return [snake(state).replace('_', ' '), username, address, name, failure].map((text) => printable(text));
}

function inviteeJson({ username, address, name, role, state, failure, updateTime }: Invitee) {
  const time = updateTime === 0 ? null : iso(updateTime);
  return { username, address, name, role, state: snake(state), failure, update_time: time };
}
