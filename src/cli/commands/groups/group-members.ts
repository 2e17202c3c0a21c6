import { Argument, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { roleTexts } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { listOwnGroups } from '../../../client/lookup/find-group.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import { isSameName, parseGroupName } from '../../../client/rules/conversation-names.js';
import { addedAtOnce, namePattern } from '../../../client/rules/limits.js';
import type { Conversation, JoinTarget, MemberRole } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { groupFrom, groupHelp, nameOf } from '../../arguments/group-argument.js';
import { requirePurpose } from '../../arguments/link-purpose.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { conversationJson } from '../../json/chat-json.js';
import { memberJson } from '../../json/group-json.js';
import { table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';

type MemberOptions = ListOptions & { readonly banned?: boolean };

/** Adds the commands for joining, leaving and members to `group`. */
export function addMemberCommands(group: Command): void {
  group
    .command('join')
    .argument('<channel>', "a public channel such as '#ops', or an invite link")
    .description('join a public channel, or use an invite link')
    .addHelpText('after', examples("holdfast channel join '#ops'"))
    .action(
      act(async (session, [argument = '']) => {
        requirePurpose('join', argument);
        const { client } = await session.loggedIn();
        const joined = await client.groups.join(await joinTarget(client, argument));
        const name = nameOf(joined);
        session.output.print(`You joined ${printable(name)}.`, conversationJson(joined));
        session.output.note(`To read it: ${session.output.commandLine(`read ${shellWord(name)}`)}`);
      }),
    );

  group
    .command('leave')
    .argument('<channel>', groupHelp)
    .option('--yes', 'if you are the last member, delete the channel without asking')
    .description('leave a channel')
    .addHelpText('after', examples("holdfast channel leave '#ops'"))
    .action(
      act<{ yes?: boolean }>(async (session, [argument = ''], { yes }) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        const name = printable(nameOf(found));
        try {
          const owner = await client.groups.leave(found.id);
          const heir = owner === undefined ? '' : ` ${printable(owner)} is the new owner.`;
          session.output.print(`You left ${name}.${heir}`, {
            left: found.id,
            ...(owner !== undefined && { new_owner: owner }),
          });
        } catch (error) {
          if (!(error instanceof ClientError) || error.reason !== 'LAST_MEMBER') throw error;
          const effect = `You are the last member of ${name}, so leaving deletes it and all its messages`;
          const question = `You are the last member of ${name}. Delete it and all its messages?`;
          await confirm(session, { question, effect, yes });
          await client.groups.delete(found.id);
          session.output.print(`Deleted ${name}.`, { left: found.id, deleted: found.id });
        }
      }),
    );

  withListOptions(
    group
      .command('members')
      .argument('<channel>', groupHelp)
      .argument('[pattern]', 'a username pattern: * matches any text, ? matches one character', '*')
      .option('--banned', 'list banned people instead'),
    1_000,
  )
    .description("list a channel's members")
    .addHelpText('after', examples("holdfast channel members '#ops'", "holdfast channel members '#ops' 'b*'"))
    .action(
      act<MemberOptions>(async (session, [argument = '', pattern = '*'], options) => {
        const { banned = false } = options;
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        const { items, nextPageToken } = await collect(partOf(options), (request) =>
          client.groups.listMembers({ conversationId: found.id, pattern, banned, ...request }),
        );
        if (session.options.json) for (const one of items) session.output.print('', memberJson(one));
        else if (items.length > 0) {
          const rows = items.map(({ username, role }) => [printable(username), roleText(role)]);
          session.output.print(table(rows), {});
        } else session.output.note(banned ? 'No one is banned.' : 'No members match that pattern.');
        const words = `channel members ${shellWord(argument)} ${shellWord(pattern)}`;
        session.output.more(`${words}${banned ? ' --banned' : ''} --limit ${options.limit}`, nextPageToken);
      }),
    );

  group
    .command('add')
    .argument('<channel>', groupHelp)
    .argument('<people...>', 'usernames, or teams such as @oncall')
    .option('--with-history', 'let the new members read all the earlier messages that you can')
    .description('add people to a channel')
    .addHelpText('after', examples("holdfast channel add '#ops' ben cleo"))
    .action(
      act<{ withHistory?: boolean }>(async (session, [argument = '', ...names], options) => {
        const { withHistory: allHistory = false } = options;
        const { client } = await session.loggedIn();
        let changed: Conversation = await groupFrom(client, argument);
        const { id: conversationId } = changed;
        const teams = TeamClient.of(client);
        const teamNames = new Set((await teams.list()).map(({ name }) => name));
        const usernames = names.filter((name) => !teamNames.has(name.toLowerCase()));
        const known = await membersAmong(client, conversationId, usernames);
        for (let at = 0; at < usernames.length; at += addedAtOnce) {
          const some = usernames.slice(at, at + addedAtOnce);
          changed = await client.groups
            .addMembers({ conversationId, usernames: some, allHistory })
            .catch((error: unknown) => {
              if (at > 0)
                session.output.note(
                  `The first ${at} people were added. Run the same command again to add the rest.`,
                );
              throw error;
            });
        }
        const added = usernames.filter((name) => !known.includes(name));
        for (const name of names.filter((one) => !usernames.includes(one))) {
          added.push(...(await teams.addToGroup({ name, conversationId, allHistory })));
          changed = await client.getConversation({ conversationId });
        }
        const who = printable(added.join(', '));
        const count = changed.group?.memberCount ?? 0;
        session.output.print(
          `Added ${who || 'nobody'}. ${printable(nameOf(changed))} has ${count} members.`,
          conversationJson(changed),
        );
        if (known.length === 0) return;
        const advice = allHistory
          ? ' To give an existing member access to earlier messages, remove them and add them again.'
          : '';
        session.output.note(`Already in the channel: ${printable(known.join(', '))}.${advice}`);
      }),
    );

  group
    .command('remove')
    .argument('<channel>', groupHelp)
    .argument('<member>', 'a username')
    .option('--ban', 'also stop them from rejoining until a moderator adds them')
    .description('remove someone from a channel')
    .addHelpText(
      'after',
      examples("holdfast channel remove '#ops' ben", "holdfast channel remove '#ops' ben --ban"),
    )
    .action(
      act<{ ban?: boolean }>(async (session, [argument = '', username = ''], { ban = false }) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        await client.groups.removeMember({ conversationId: found.id, username, ban });
        const done = ban ? 'banned' : 'removed';
        session.output.print(`${printable(username)} was ${done} from ${printable(nameOf(found))}.`, {
          conversation_id: found.id,
          removed: username,
          banned: ban,
        });
      }),
    );

  group
    .command('role')
    .argument('<channel>', groupHelp)
    .argument('<member>', 'a username')
    .addArgument(new Argument('<role>', 'the new role').choices(['owner', 'moderator', 'member']))
    .description("change a member's role in a channel")
    .addHelpText('after', examples("holdfast channel role '#ops' ben moderator"))
    .action(
      act(async (session, [argument = '', username = '', role = 'member']) => {
        const { client } = await session.loggedIn();
        const { id: conversationId } = await groupFrom(client, argument);
        const changed = await client.groups.setRole({ conversationId, username, role: role as MemberRole });
        const name = printable(nameOf(changed));
        session.output.print(`${printable(username)} is now ${roleTexts[role as MemberRole]} of ${name}.`, {
          conversation_id: conversationId,
          username,
          role,
        });
      }),
    );
}

/** Codes and links of invitations contain a period after the id of the group. Throws CliError for a title. */
async function joinTarget(client: ChatClient, argument: string): Promise<JoinTarget> {
  if (argument.startsWith('id:')) return { conversationId: argument.slice(3) };
  const named = parseGroupName(argument);
  if ('title' in named && argument.startsWith('#')) {
    const own = await listOwnGroups(client);
    const known = own.find(({ title }) => isSameName(title.trim(), named.title.trim()));
    if (known) return { conversationId: known.id };
    const message = `A channel without a handle can only be joined by invitation. Ask a member of "${named.title}" to invite you. (GROUP_NOT_FOUND)`;
    throw new CliError(exitStatus.refused, message, { reason: 'GROUP_NOT_FOUND' });
  }
  if (/[:/]|^g[\w-]{22}\./.test(argument)) return { invitation: argument };
  return { handle: argument.replace(/^#/, '') };
}

function roleText(role: MemberRole | undefined): string {
  return role === undefined || role === 'member' ? '' : role;
}

async function membersAmong(
  client: ChatClient,
  conversationId: string,
  usernames: readonly string[],
): Promise<readonly string[]> {
  const members: string[] = [];
  for (const pattern of usernames.filter((name) => namePattern.test(name))) {
    const { items } = await client.groups.listMembers({ conversationId, pattern });
    if (items.length > 0) members.push(pattern);
  }
  return members;
}
