import type { Command } from 'commander';
import { membersText } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { TeamClient, type Team } from '../../../client/rpc/team-client.js';
import { withoutAt } from '../../arguments/typed-people.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { table } from '../../output/lines.js';
import { asAdministrator, withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';

type TeamOptions = ServerOptions & { readonly yes?: boolean };
type TeamRequest = { readonly name: string; readonly people: readonly string[]; readonly yes: boolean };

const nameHelp = "the team's name, such as oncall";
const changes = [
  ['add', 'add people to a team'],
  ['remove', 'remove people from a team'],
  ['set', 'replace all members of a team in one step'],
] as const;

export function addTeamCommands(program: Command): void {
  const team = program
    .command('team')
    .description('manage teams such as @oncall, which you can mention or add to channels')
    .addHelpText('after', examples('holdfast team create oncall ann ben', 'holdfast team list'));
  const command = (name: string, description: string, example = ''): Command =>
    withServerOptions(team.command(name))
      .description(description)
      .addHelpText('after', examples(`holdfast team ${name} ${example}`.trim()));

  command('create', 'create a team', 'oncall ann ben')
    .argument('<name>', nameHelp)
    .argument('[people...]', 'usernames')
    .action(
      withTeams(async (teams, session, { name, people }) => print(session, await teams.create(name, people))),
    );

  command('list', 'list all teams').action(
    withTeams(async (teams, { output, options }) => {
      const all = await teams.list();
      if (options.json)
        for (const { name, memberCount, isSchedule } of all)
          output.print('', { name, member_count: memberCount, ...(isSchedule && { schedule: true }) });
      else if (all.length === 0) output.note('There are no teams.');
      else
        output.print(
          table(
            all.map((one) => [
              `@${printable(one.name)}`,
              one.isSchedule ? 'on-call schedule' : membersText(one.memberCount),
            ]),
          ),
          {},
        );
    }),
  );

  command('show', "show a team's members", 'oncall')
    .argument('<name>', nameHelp)
    .action(withTeams(async (teams, session, { name }) => print(session, await teams.get(name))));

  for (const [change, description] of changes) {
    command(change, description, 'oncall cleo')
      .argument('<name>', nameHelp)
      .argument('<people...>', 'usernames')
      .action(
        withTeams(async (teams, session, { name, people }) => {
          // An empty variable in a rota script must not empty the team.
          if (people.length === 0) throw new CliError(exitStatus.usage, 'Specify at least one username.');
          print(session, await teams.update(name, change, people));
        }),
      );
  }

  command('delete', 'delete a team', 'oncall')
    .argument('<name>', nameHelp)
    .option('--yes', 'skip the confirmation')
    .action(
      withTeams(async (teams, session, { name, yes }) => {
        const shown = `@${printable(name)}`;
        await confirm(session, { question: `Delete ${shown}?`, effect: `This deletes ${shown}`, yes });
        await teams.delete(name);
        session.output.print(`Deleted ${shown}.`, { deleted: name.toLowerCase() });
      }),
    );
}

/** Acts as the person who is logged in, or as the operator if the options name a server on this machine. */
function withTeams(work: (teams: TeamClient, session: CliSession, request: TeamRequest) => Promise<void>) {
  return act<TeamOptions>(async (session, args, options) => {
    const [name = '', ...people] = args;
    const request = { name: withoutAt(name), people, yes: options.yes ?? false };
    if (options.config === undefined && options.nodeId === undefined)
      await work(TeamClient.of((await session.loggedIn()).client), session, request);
    else
      await asAdministrator<TeamOptions>(async ({ client }) => work(TeamClient.of(client), session, request))(
        session,
        args,
        options,
      );
  });
}

function print({ output }: CliSession, { name, members, isSchedule }: Team): void {
  if (isSchedule)
    output.note(
      `This is an on-call schedule. To see its shifts, run: ${output.commandLine(`oncall show ${name}`)}`,
    );
  const names = members.map(
    ({ username, synced, disabled }) => username + (disabled ? ' (disabled)' : synced ? ' (synced)' : ''),
  );
  output.print(printable(`@${name}: ${names.join(', ') || 'nobody'}`), {
    name,
    ...(isSchedule && { schedule: true }),
    members: members.map(({ accountId, ...rest }) => ({ account_id: accountId, ...rest })),
  });
}
