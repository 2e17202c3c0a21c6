import { Argument, Option, type Command } from 'commander';
import { isBot } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { BotAdminClient } from '../../../client/rpc/bot-admin-client.js';
import type { ManagedAccount, ServiceRole } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { managedAccountJson } from '../../json/admin-json.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';
import { addImportCommand } from '../import/import-people.js';
import { serviceRoles } from '../import/service-roles.js';
import { addAccessCommands } from './admin-access.js';
import { addAlertsCommand } from './admin-alerts.js';
import { addAuditCommand } from './admin-audit.js';
import { addLastBackupCommand } from './admin-backup.js';
import { addBotAdminCommands } from './admin-bots.js';
import { addBreakGlassCommand } from './admin-break-glass.js';
import { addClockCommand } from './admin-clock.js';
import { addComplianceCommands } from './admin-compliance.js';
import { addDrillCommands } from './admin-drill.js';
import { addEncryptionPolicyCommand } from './admin-encryption.js';
import { addGroupsCommand } from './admin-groups.js';
import { addInviteeCommands } from './admin-invitees.js';
import { addMailCommand } from './admin-mail.js';
import { addModerationCommands } from './admin-moderation.js';
import { addOverviewCommand } from './admin-overview.js';
import { addPagingCommand } from './admin-paging.js';
import { addServiceReportsCommands } from './admin-reports.js';
import { addRotateSecretsCommand } from './admin-secrets.js';
import { addScimCommands } from './admin-scim.js';
import { addSetupCommands } from './admin-setup.js';
import { noteBotsOf } from './leaver-bots.js';

const whose = "the account's username";

type CreateOptions = { readonly role?: ServiceRole; readonly password?: boolean };
type DeleteOptions = {
  readonly yes?: boolean;
  readonly freeName?: boolean;
  readonly eraseMessages?: boolean;
};

export function addAdminCommand(program: Command): void {
  const admin = program
    .command('admin')
    .description("manage the workspace's accounts, roles and settings")
    .addHelpText(
      'after',
      '\nRun these commands on the machine that runs the server. To run them as a\nsigned-in admin instead, add "--as USERNAME".',
    );
  const command = commandsOf(admin);

  command('role', "change a person's workspace role", 'role ann owner', 'role ben member')
    .argument('<username>', whose)
    .addArgument(new Argument('<role>', 'the new role').choices(serviceRoles))
    .action(
      administrate(async ({ admin: calls, session }, [username = '', role = '']) => {
        const account = await calls.setRole({ username, role: role as ServiceRole });
        const name = printable(account.username);
        session.output.print(`${name} is now ${articleOf(account.role)}.`, managedAccountJson(account));
      }),
    );

  withListOptions(
    command(
      'accounts',
      'list all accounts, including disabled ones, with their roles',
      'accounts',
      'accounts müller',
      "accounts 'al*'",
    ).argument('[name]', 'part of a name, or a pattern: * matches any text, ? matches one character', '*'),
    1_000,
  ).action(
    administrate<ListOptions>(async ({ admin: calls, session }, [name = '*'], options) => {
      const wanted = /[*?]/.test(name) ? { pattern: name } : { text: name };
      const { items, nextPageToken } = await collect(partOf(options), (request) =>
        calls.listAccounts({ ...wanted, ...request }),
      );
      if (session.options.json) for (const one of items) session.output.print('', managedAccountJson(one));
      else if (items.length > 0) session.output.print(table(items.map(row)), {});
      else if (nextPageToken === '') session.output.note(`No accounts match ${printable(name)}.`);
      session.output.more(`admin accounts ${shellWord(name)} --limit ${options.limit}`, nextPageToken);
    }),
  );

  command(
    'create',
    'create an account for someone else',
    'create ben',
    'echo "$PASSWORD" | holdfast admin create ben',
  )
    .argument('<username>', "1 to 32 characters: letters, digits, '.', '_' and '-'")
    .addOption(new Option('--role <role>', "the account's role (default: member)").choices(serviceRoles))
    .option(
      '--no-password',
      'create the account without a password; no one can sign in to it until a password is set',
    )
    .action(
      administrate<CreateOptions>(async ({ admin: calls, session }, [username = ''], { role, password }) => {
        const create = async (chosen: string) => calls.createAccount({ username, password: chosen, role });
        const account = await (password === false
          ? create('')
          : session.passwords.readNew('Password (8 characters or more): ', create));
        session.output.print(
          `Created the account ${printable(account.username)}.`,
          managedAccountJson(account),
        );
      }),
    );

  command('disable', 'disable an account and sign it out everywhere; its data is kept', 'disable ben')
    .argument('<username>', whose)
    .action(
      administrate(async ({ admin: calls, client, session }, [username = '']) => {
        const account = await calls.disable(username);
        const line = `Disabled ${printable(account.username)} and signed them out everywhere.`;
        session.output.print(line, managedAccountJson(account));
        await noteBotsOf(calls, BotAdminClient.of(client), session.output, account.username);
      }),
    );

  command('enable', 'enable a disabled or suspended account', 'enable ben')
    .argument('<username>', whose)
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        const account = await calls.enable(username);
        session.output.print(
          `${printable(account.username)} can sign in again.`,
          managedAccountJson(account),
        );
      }),
    );

  command('end-sessions', 'sign someone out on all devices', 'end-sessions ben')
    .argument('<username>', whose)
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        const account = await calls.endSessions(username);
        const line = `Signed ${printable(account.username)} out everywhere.`;
        session.output.print(line, managedAccountJson(account));
      }),
    );

  command(
    'reset-second-factor',
    'reset two-factor authentication for someone who has lost their phone and recovery codes',
    'reset-second-factor ben',
  )
    .argument('<username>', whose)
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        const account = await calls.resetSecondFactor(username);
        const line = `${printable(account.username)} can now sign in with only a password, and will be told about the reset.`;
        session.output.print(line, managedAccountJson(account));
      }),
    );

  command('delete', 'delete an account permanently; its username stays reserved', 'delete ben')
    .argument('<username>', whose)
    .option('--free-name', 'make the username available right away')
    .option('--erase-messages', "also delete the account's messages for everyone")
    .option('--yes', 'skip the confirmation')
    .action(
      administrate<DeleteOptions>(async ({ admin: calls, client, session }, [username = ''], options) => {
        const { yes, freeName, eraseMessages } = options;
        const messages = eraseMessages
          ? 'Its messages will be deleted for everyone.'
          : 'Others can still read its messages.';
        const question = `Permanently delete the account ${username}? ${messages}`;
        await confirm(session, { question, effect: `This permanently deletes the account ${username}`, yes });
        await calls.deleteAccount({ username, freeName, eraseMessages });
        session.output.print(`Deleted the account ${username}.`, { deleted: username });
        await noteBotsOf(calls, BotAdminClient.of(client), session.output, username);
      }),
    );

  command('release', "make a deleted account's username available again", 'release ben')
    .argument('<username>', 'the reserved username')
    .action(
      administrate(async ({ admin: calls, session }, [username = '']) => {
        await calls.releaseName(username);
        session.output.print(`The username ${username} is available again.`, { released: username });
      }),
    );
  addImportCommand(admin);
  addServiceReportsCommands(admin);
  addGroupsCommand(admin);
  addComplianceCommands(admin);
  addModerationCommands(admin);
  addClockCommand(admin);
  addAccessCommands(admin);
  addInviteeCommands(admin);
  addSetupCommands(admin);
  addAuditCommand(admin);
  addOverviewCommand(admin);
  addLastBackupCommand(admin);
  addMailCommand(admin);
  addAlertsCommand(admin);
  addBreakGlassCommand(admin);
  addScimCommands(admin);
  addDrillCommands(admin);
  addPagingCommand(admin);
  addEncryptionPolicyCommand(admin);
  addBotAdminCommands(admin);
  addRotateSecretsCommand(admin);
}

function articleOf(role: ServiceRole): string {
  return role === 'owner' || role === 'administrator' ? `an ${role}` : `a ${role}`;
}

function row(account: ManagedAccount): readonly string[] {
  const { username, displayName = '', role, state, silenced, withoutPassword } = account;
  const notes = [
    state === 'active' ? '' : state,
    account.suspension ? `suspended by ${printable(account.suspension.provider)}` : '',
    silenced ? 'silenced' : '',
    withoutPassword ? 'no password' : '',
    isBot(username) && role !== 'guest' && state !== 'reserved' ? 'a bot needs no role: make it a guest' : '',
  ];
  return [
    ...[printable(username), state === 'reserved' ? '' : role],
    ...[notes.filter(Boolean).join(', '), printable(displayName)],
  ];
}
