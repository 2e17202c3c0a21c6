import { InvalidArgumentError, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { SignInClient } from '../../../client/login/sign-in-client.js';
import { ownAccountFile } from '../../../client/rpc/account-file.js';
import { maxNameLength, namePattern } from '../../../client/rules/limits.js';
import type { Account, Privacy } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { requirePurpose } from '../../arguments/link-purpose.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { sendTimeOf } from '../../arguments/send-time.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { writeAccountFile } from '../../files/account-export.js';
import { AccountFiles } from '../../files/account-files.js';
import { accountJson, profileDetailsJson } from '../../json/chat-json.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { addSecurityCommands } from './security.js';

/** Throws the server's error before a password is asked for. */
function checkUsername(username: string): void {
  if (namePattern.test(username) && username.length <= maxNameLength) return;
  const message =
    "Usernames have 1 to 32 characters: letters a to z, digits, '.', '_' and '-'. (USERNAME_INVALID)";
  throw new CliError(exitStatus.refused, message, { reason: 'USERNAME_INVALID' });
}

/** Shows people whose username begins with what was typed, or else those who have it in their display name. */
async function tellSimilar(session: CliSession, client: ChatClient, typed: string): Promise<void> {
  // Programs need no hint for an empty list.
  if (session.options.json) return;
  const { items } = /^[\w.-]{1,32}$/.test(typed)
    ? await client.listAccounts({ pattern: `${typed}*`, pageSize: 5 })
    : { items: [] };
  if (items.length > 0) {
    const names = items.map(({ username }) => printable(username)).join(', ');
    session.output.note(
      `Similar usernames: ${names}. To list them all: ${session.output.commandLine(`account list '${typed}*'`)}`,
    );
    return;
  }
  const text = typed.replace(/[*?]/g, ' ').trim();
  if (text === '') return;
  // Only a hint, so its failure doesn't matter.
  const found = await client.people.find({ text, pageSize: 5 }).catch(() => undefined);
  const people =
    found?.items.map(({ username, displayName }) =>
      displayName ? `${username} (${displayName})` : username,
    ) ?? [];
  if (people.length > 0)
    session.output.note(`People with a matching display name: ${printable(people.join(', '))}.`);
}

const privacyFields = {
  presence: 'hidePresence',
  typing: 'hideTyping',
  reading: 'hideReading',
} as const;
type PrivacyName = keyof typeof privacyFields;
type PrivacyOptions = { readonly hide?: readonly PrivacyName[]; readonly show?: readonly PrivacyName[] };

const privacyHelp = '"presence", "typing" or "reading", separated by commas';

function privacyNames(text: string): readonly PrivacyName[] {
  const names = text.split(',').map((name) => name.trim());
  const wrong = names.find((name) => !(name in privacyFields));
  if (wrong !== undefined) throw new InvalidArgumentError(`Use ${privacyHelp}.`);
  return names as PrivacyName[];
}

type ProfileOptions = {
  readonly name?: string;
  readonly status?: string;
  readonly until?: string;
  readonly title?: string;
  readonly timeZone?: string;
};

function statusText({ status = '', statusExpireTime }: Pick<Account, 'status' | 'statusExpireTime'>): string {
  return statusExpireTime === undefined ? status : `${status} (until ${localTime(statusExpireTime)})`;
}

export function addAccountCommands(program: Command): void {
  const account = program.command('account').description('create and manage your account, and find people');

  account
    .command('create')
    .argument('<username>', "1 to 32 characters: letters, digits, '.', '_' and '-'")
    .option('--invitation <link>', 'an invitation link from an admin')
    .description('create an account and sign in')
    .addHelpText(
      'after',
      examples('holdfast account create alice', 'echo "$PASSWORD" | holdfast account create alice'),
    )
    .action(
      act<{ readonly invitation?: string }>(async (session, [username = ''], { invitation }) => {
        checkUsername(username);
        requirePurpose('signup', invitation ?? '');
        await session.file.requireWritable(username);
        await session.followLink(invitation ?? '', username);
        const created = await session.passwords.readNew(
          'Password (8 characters or more): ',
          async (password) => session.signUp(username, password, invitation),
        );
        session.output.print(
          `Welcome, ${printable(created.username)}. You are signed in.`,
          accountJson(created),
        );
      }),
    );

  withListOptions(
    account
      .command('list')
      .argument('[pattern]', 'a username pattern: * matches any text, ? matches one character', '*'),
    1_000,
  )
    .description('list people by username')
    .addHelpText('after', examples('holdfast account list', "holdfast account list 'al*' --limit 20"))
    .action(
      act<ListOptions>(async (session, [pattern = '*'], options) => {
        const { client } = await session.loggedIn();
        let count = 0;
        const next = await eachOf(
          partOf(options),
          (request) => client.listAccounts({ pattern, ...request }),
          (one) => {
            count += 1;
            session.output.print(printable(one.username), accountJson(one));
          },
        );
        if (count === 0 && next === '') {
          session.output.note(`No username matches ${printable(pattern)}.`);
          await tellSimilar(session, client, pattern);
        }
        session.output.more(`account list ${shellWord(pattern)} --limit ${options.limit}`, next);
      }),
    );

  account
    .command('show')
    .argument('<username>', 'the person to look up')
    .description("show a person's profile")
    .addHelpText('after', examples('holdfast account show bob'))
    .action(
      act(async (session, [username = '']) => {
        const { client } = await session.loggedIn();
        const found = await client.getAccount(username);
        const rows = [
          ['username', printable(found.username)],
          ...(found.displayName ? [['name', printable(found.displayName)]] : []),
          ...(found.title ? [['title', printable(found.title)]] : []),
          ...(found.status ? [['status', printable(statusText(found))]] : []),
          ...(found.timeZone ? [['time zone', printable(found.timeZone)]] : []),
          ['since', localTime(found.createTime)],
          ['id', printable(found.id)],
        ];
        session.output.print(table(rows), accountJson(found));
      }),
    );

  account
    .command('profile')
    .description('set your display name, title, time zone and status')
    .option('--name <name>', "your display name; '' removes it")
    .option('--status <text>', "your status, such as 'on call'; '' removes it")
    .option('--until <time>', 'when that status expires, such as 2h, 17:00 or "friday 9:00"')
    .option('--title <title>', "your job title; '' removes it")
    .option('--time-zone <zone>', "your time zone, such as Europe/Berlin; '' hides it", zoneArgument)
    .addHelpText(
      'after',
      examples(
        "holdfast account profile --name 'Ann Baker' --title Designer",
        "holdfast account profile --status 'on call' --until 8h",
      ),
    )
    .action(
      act<ProfileOptions>(async (session, _, { name, status, until, title, timeZone }) => {
        if (until !== undefined && !status) throw new CliError(exitStatus.usage, '--until needs --status.');
        const end = until === undefined ? undefined : sendTimeOf(until, Date.now());
        const { client } = await session.loggedIn();
        const changes = {
          ...(name !== undefined && { displayName: name }),
          ...(status !== undefined && { status }),
          ...(end !== undefined && { statusExpireTime: end }),
          ...(title !== undefined && { title }),
          ...(timeZone !== undefined && { timeZone }),
        };
        const profile = await client.people.setProfile(changes);
        const { username, displayName } = profile;
        const shown = displayName === '' ? username : `${displayName} (@${username})`;
        const after = [profile.title, statusText(profile)].map((text) => (text ? ` · ${text}` : '')).join('');
        session.output.print(`Others see you as ${printable(shown + after)}.`, {
          username,
          display_name: displayName,
          status: profile.status,
          ...profileDetailsJson(profile),
        });
      }),
    );

  account
    .command('privacy')
    .description('show or change your privacy settings')
    .option(
      '--hide <what>',
      'hide your "presence" (online status), "typing" or "reading" (read receipts); separate values with commas',
      privacyNames,
    )
    .option('--show <what>', 'undo "--hide"; takes the same values', privacyNames)
    .addHelpText(
      'after',
      `${examples('holdfast account privacy --hide reading', 'holdfast account privacy --show presence,typing')}

If you hide your read receipts, you can't see other people's either. A channel
can require read receipts from all members, and tells you if it does.`,
    )
    .action(
      act<PrivacyOptions>(async (session, _, { hide = [], show = [] }) => {
        const { client } = await session.loggedIn();
        const change = Object.fromEntries([
          ...show.map((name) => [privacyFields[name], false]),
          ...hide.map((name) => [privacyFields[name], true]),
        ]) as Partial<Privacy>;
        const isChanged = hide.length + show.length > 0;
        const privacy = await (isChanged ? client.people.setPrivacy(change) : client.people.getPrivacy());
        const rows = [
          ['online status', privacy.hidePresence],
          ['typing indicator', privacy.hideTyping],
          ['read receipts', privacy.hideReading],
        ].map(([what, isHidden]) => [String(what), isHidden ? 'hidden' : 'shown']);
        session.output.print(table(rows), {
          hide_presence: privacy.hidePresence,
          hide_typing: privacy.hideTyping,
          hide_reading: privacy.hideReading,
        });
      }),
    );

  account
    .command('password')
    .description('change your password and sign out all other devices')
    .addHelpText(
      'after',
      examples('holdfast account password', `printf '%s\\n' "$OLD" "$NEW" | holdfast account password`),
    )
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const oldPassword = await session.passwords.read('Current password: ');
        await session.passwords.readNew('New password (8 characters or more): ', async (newPassword) =>
          client.changePassword({ oldPassword, newPassword }),
        );
        session.output.print('Password changed. All your other devices are signed out.', { changed: true });
      }),
    );

  account
    .command('connect')
    .argument(
      '[username]',
      "your username in your organization's directory (default: your Holdfast username)",
    )
    .description(
      "link your account to your organization's directory, so you can also sign in with your directory password",
    )
    .addHelpText('after', examples('holdfast account connect', 'holdfast account connect ann.baker'))
    .action(
      act(async (session, [name]) => {
        const { client, saved } = await session.loggedIn();
        const username = name ?? saved.username;
        const password = await session.passwords.read('Directory password: ');
        await client.connectDirectory({ username, password });
        session.output.print('Your account is now linked to the directory.', { connected: username });
      }),
    );

  account
    .command('reset')
    .argument('<link>', 'a password reset link from an admin')
    .description('set a new password with a reset link, and sign in')
    .addHelpText('after', examples('holdfast account reset https://alpha.example/#/reset/…'))
    .action(
      act(async (session, [link = '']) => {
        requirePurpose('reset', link);
        await session.followLink(link);
        const account = await session.resetPassword(link);
        session.output.print(
          `Password changed. You are signed in as ${printable(account.username)}, and all your other devices are signed out.`,
          accountJson(account),
        );
      }),
    );

  account
    .command('export')
    .argument('<file>', 'the file to create, or - for standard output')
    .option('--files <folder>', 'also download all attachments into this new folder')
    .description('export all your data to a file')
    .addHelpText(
      'after',
      `
The export contains your profile, sessions, channels and settings, and every
conversation you can read.
${examples('holdfast account export me.jsonl', 'holdfast account export me.jsonl --files my-files')}`,
    )
    .action(
      act<{ readonly files?: string }>(async (session, [file = ''], { files }) => {
        const { client, saved } = await session.loggedIn();
        const found = files === undefined ? undefined : await AccountFiles.into(files);
        await writeAccountFile(session, file, saved.username, async function* parts(signal) {
          for await (const text of ownAccountFile(client, { signal })) {
            found?.add(text);
            yield text;
          }
        });
        await found?.save(session, client);
      }),
    );

  addSecurityCommands(account);

  account
    .command('delete')
    .description('delete your account permanently')
    .option('--yes', 'skip the confirmation; if you have a password, you must still enter it')
    .addHelpText(
      'after',
      `
Your username becomes available to others. Your messages stay, and are shown as
coming from a deleted account.
` + examples('holdfast account delete', 'echo "$PASSWORD" | holdfast --as alice account delete'),
    )
    .action(
      act<{ readonly yes?: boolean }>(async (session, _, { yes }) => {
        const { client, saved } = await session.loggedIn();
        const effect = `This permanently deletes the account ${saved.username}`;
        session.output.note(
          `This permanently deletes the account ${saved.username}. Others can still read the messages you sent.`,
        );
        if ((await SignInClient.of(client).links()).hasPassword) {
          await session.passwords.readKnown('Password: ', async (password) => client.deleteAccount(password));
        } else {
          await confirm(session, { question: `Delete the account ${saved.username}?`, effect, yes });
          await client.deleteAccount('');
        }
        await session.forget(saved);
        session.output.print(`Deleted the account ${saved.username}.`, { deleted: saved.username });
      }),
    );
}
