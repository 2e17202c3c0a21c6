import { Option, type Command } from 'commander';
import { createEncryptedChannel } from '../../../client-node/node-encryption.js';
import { membersText, roleTexts } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { wildcard } from '../../../client/input/wildcard.js';
import { listOwnGroups, namedAlike } from '../../../client/lookup/find-group.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import { groupName, parseGroupName } from '../../../client/rules/conversation-names.js';
import { nameMatcher } from '../../../client/rules/name-match.js';
import type {
  Conversation,
  GroupSettings,
  GroupSummary,
  MemberRole,
  ReadReceipts,
} from '../../../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../model/content/encryption.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { groupFrom, groupHelp, nameOf } from '../../arguments/group-argument.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { shownName } from '../../arguments/target.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { conversationJson } from '../../json/chat-json.js';
import { summaryJson } from '../../json/group-json.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { retentionText } from '../../../client/display-text/retention-text.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import { addInvitationCommands } from './group-invitations.js';
import { addMemberCommands } from './group-members.js';
import { addReportsCommands } from './report.js';

type SettingOptions = {
  readonly topic?: string;
  readonly handle?: string;
  readonly open?: boolean;
  readonly history?: 'all' | 'since-joining';
  readonly posting?: 'all' | 'moderators';
  readonly adding?: 'all' | 'moderators';
  readonly preview?: 'on' | 'off';
  readonly titles?: 'required' | 'optional';
};
type CreateOptions = SettingOptions & { readonly with?: string; readonly encrypted?: boolean };
type SetOptions = SettingOptions & {
  readonly title?: string;
  readonly invited?: boolean;
  readonly readReceipts?: ReadReceipts;
  readonly keepDays?: number;
};

const texts = {
  all: 'everyone',
  moderators: 'moderators and owners',
  sinceJoining: 'messages sent after they join',
};

const receipts = {
  off: '',
  optional: 'optional: members can hide theirs',
  required: 'required for all members',
};

export function addGroupCommands(program: Command): void {
  const group = program.command('channel').description('create, find, join and manage channels');

  withSettings(
    group
      .command('create')
      .argument('<title>', "the title, in quotes if it has spaces; a title like '#ops' also sets the handle")
      .argument('[people...]', 'the usernames of people to add')
      .option('--with <usernames>', 'people to add, separated by commas')
      .addOption(
        new Option(
          '--encrypted',
          "encrypt its messages and files end to end; this and --history can't be changed later",
        ).conflicts(['open', 'preview', 'titles']),
      ),
  )
    .description('create a channel, with you as its owner')
    .addHelpText(
      'after',
      examples(
        "holdfast channel create 'Night shift' ben cleo",
        "holdfast channel create '#ops' --open",
        "holdfast channel create '#breach' ben --encrypted",
      ),
    )
    .action(
      act<CreateOptions>(async (session, [title = '', ...people], options) => {
        const { client } = await session.loggedIn();
        const usernames = [...people, ...usernamesIn([options.with ?? ''])];
        const named = title.startsWith('#') ? parseGroupName(title) : { title };
        const settings = { title: 'title' in named ? named.title : named.handle, ...named };
        const request = {
          ...settings,
          ...settingsIn(options),
          usernames: await TeamClient.of(client).expand(usernames),
        };
        const previewByDefault = options.open === true && options.preview === undefined;
        const creating = options.encrypted
          ? createEncryptedChannel(client, request)
          : client.groups.create({ ...request, ...(previewByDefault && { preview: true }) });
        const created = await creating.catch((error: unknown) => {
          throw people.length > 0 ? withQuotesHint(error) : error;
        });
        const name = nameOf(created);
        const count = membersText(created.group?.memberCount ?? 1);
        session.output.print(`Created ${printable(name)} with ${count}.`, conversationJson(created));
        if (options.encrypted)
          session.output.note(
            "Messages and files are end-to-end encrypted. The channel's name, description and members are not.",
          );
        session.output.note(`To post in it: ${session.output.commandLine(`send ${shellWord(name)} TEXT`)}`);
      }),
    );

  group
    .command('with')
    .argument('<people...>', 'the usernames of the other members')
    .description('find or create an unnamed channel for just you and these people')
    .addHelpText('after', examples('holdfast channel with ben cleo'))
    .action(
      act(async (session, usernames) => {
        const { client } = await session.loggedIn();
        const found = await client.groups.create({ title: '', usernames, unnamed: true });
        session.output.print(printable(nameOf(found)), conversationJson(found));
        session.output.note(`To post in it: ${session.output.commandLine(`send id:${found.id} TEXT`)}`);
      }),
    );

  withListOptions(
    group
      .command('list')
      .argument(
        '[name]',
        "words in the channel's name, or a pattern for its handle (* matches any text, ? matches one character)",
        '*',
      ),
    1_000,
    'maximum number of public channels',
  )
    .description('list your channels, and public channels you can join')
    .addHelpText(
      'after',
      examples('holdfast channel list', 'holdfast channel list night', "holdfast channel list 'op*'"),
    )
    .action(
      act<ListOptions>(async (session, [typed = '*'], options) => {
        const { client } = await session.loggedIn();
        const name = typed.replace(/^#/, '');
        const isPattern = /[*?]/.test(name);
        const isCalled = nameMatcher(name);
        const own = options.page === undefined ? await listOwnGroups(client) : [];
        const found = own.filter((one) => {
          if (isEncryptedDirect(one.id)) return false;
          const { handle, title } = summaryOf(one);
          if (isPattern) return wildcard(name, handle || title);
          return isCalled({ username: handle, displayName: title });
        });
        const alike = namedAlike(own);
        for (const one of found) {
          const summary = summaryOf(one);
          const line = summaryLine(summary, one.group?.role, alike.has(one) ? one.id : undefined);
          session.output.print(line, summaryJson(summary));
        }
        let others = 0;
        const next = await eachOf(
          partOf(options),
          (request) => client.groups.list({ pattern: name, ...request, ...(!isPattern && { text: name }) }),
          (one) => {
            if (one.joined) return;
            others += 1;
            session.output.print(summaryLine(one), summaryJson(one));
          },
        );
        if (found.length + others === 0 && next === '') {
          session.output.note(
            `No channels found. To create one: ${session.output.commandLine('channel create TITLE')}`,
          );
        }
        session.output.more(`channel list ${shellWord(typed)} --limit ${options.limit}`, next);
      }),
    );

  group
    .command('show')
    .argument('<channel>', groupHelp)
    .description("show a channel's settings")
    .addHelpText('after', examples("holdfast channel show '#ops'"))
    .action(
      act(async (session, [argument = '']) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        session.output.print(table(settingRows(found)), conversationJson(found));
      }),
    );

  withSettings(
    group
      .command('set')
      .argument('<channel>', groupHelp)
      .option('--title <text>', "the channel's title")
      .addOption(
        new Option('--read-receipts <whose>', 'whether members can see who has read a message').choices([
          'off',
          'optional',
          'required',
        ]),
      )
      .addOption(
        new Option('--invited', 'make the channel private: people must be added or invited').conflicts(
          'open',
        ),
      )
      .option(
        '--keep-days <count>',
        "delete messages after this many days; 0 uses the server's limit",
        wholeNumber,
      ),
  )
    .description("change a channel's settings")
    .addHelpText(
      'after',
      `${examples("holdfast channel set '#ops' --topic 'Who is up tonight?'", "holdfast channel set '#ops' --posting moderators")}

Moderators can change the title and description. Owners can change everything.

With "--read-receipts required", the channel also shows read receipts for people
who hide them elsewhere. To remove the handle, use "--handle ''".`,
    )
    .action(
      act<SetOptions>(
        async (session, [argument = ''], { title, invited, readReceipts, keepDays, ...options }) => {
          const settings: Partial<GroupSettings> = {
            ...settingsIn(options),
            ...(title !== undefined && { title }),
            ...(invited && { join: 'invited' }),
            ...(readReceipts && { readReceipts }),
            ...(keepDays !== undefined && { retentionDays: keepDays }),
          };
          if (Object.keys(settings).length === 0) {
            throw new CliError(exitStatus.usage, 'specify a setting to change, such as --title or --topic');
          }
          const { client } = await session.loggedIn();
          const { id: conversationId } = await groupFrom(client, argument);
          const changed = await client.groups.update({ conversationId, ...settings });
          session.output.print(table(settingRows(changed)), conversationJson(changed));
          // Its members wrote in private, so outsiders get to read along only if an owner says so.
          if (options.open && options.preview === undefined && !changed.group?.preview) {
            const command = session.output.commandLine(
              `channel set ${shellWord(nameOf(changed))} --preview on`,
            );
            session.output.note(`To let people read and search it before joining: ${command}`);
          }
        },
      ),
    );

  addMemberCommands(group);
  addReportsCommands(group);
  addInvitationCommands(group);

  group
    .command('delete')
    .argument('<channel>', groupHelp)
    .option('--yes', 'skip the confirmation')
    .description('delete a channel and all its messages for everyone')
    .addHelpText('after', examples("holdfast channel delete '#ops'"))
    .action(
      act<{ yes?: boolean }>(async (session, [argument = ''], { yes }) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        const name = printable(nameOf(found));
        const count = membersText(found.group.memberCount);
        const effect = `${name} has ${count}. This deletes the channel and all its messages for everyone`;
        await confirm(session, {
          question: `${name} has ${count}. Delete the channel and all its messages for everyone?`,
          effect,
          yes,
        });
        await client.groups.delete(found.id);
        session.output.print(`Deleted ${name}.`, { deleted: found.id });
      }),
    );
}

/** The words after the title are taken for usernames. */
function withQuotesHint(error: unknown): unknown {
  const known = asCliError(error);
  if (known?.reason !== 'ACCOUNT_NOT_FOUND') return error;
  const { status, message, reason } = known;
  const hint = 'The channel was not created. If its title has spaces, put it in quotes.';
  return new CliError(status, message, { cause: error, reason, hint });
}

/** Adds the options for settings that `create` and `set` share. */
function withSettings(command: Command): Command {
  return command
    .option('--handle <name>', "a unique short name such as 'ops', used to find and refer to the channel")
    .option('--topic <text>', "the channel's description")
    .option('--open', 'make the channel public: anyone can find it by its handle and join')
    .addOption(
      new Option('--history <messages>', 'which messages new members can read').choices([
        'all',
        'since-joining',
      ]),
    )
    .addOption(
      new Option(
        '--preview <state>',
        'whether people can read a public channel before joining (on for new channels)',
      ).choices(['on', 'off']),
    )
    .addOption(new Option('--posting <who>', 'who can post').choices(['all', 'moderators']))
    .addOption(new Option('--adding <who>', 'who can add and invite people').choices(['all', 'moderators']))
    .addOption(
      new Option('--titles <rule>', 'whether every new message must have a title and start a thread').choices(
        ['required', 'optional'],
      ),
    );
}

function settingsIn(options: SettingOptions): Partial<GroupSettings> {
  const { topic, handle, open, history, posting, adding, titles } = options;
  return {
    ...(topic !== undefined && { topic }),
    ...(handle !== undefined && { handle: handle.trim().replace(/^#/, '') }),
    ...(open && { join: 'open' }),
    ...(history && { history: history === 'all' ? 'all' : 'sinceJoining' }),
    ...(posting && { posting }),
    ...(options.preview && { preview: options.preview === 'on' }),
    ...(adding && { adding }),
    ...(titles && { topics: titles === 'required' }),
  };
}

function summaryOf({ id, title, group }: Conversation): GroupSummary {
  const { handle = '', topic = '', memberCount = 0, readReceipts = 'off' } = group ?? {};
  return { id, handle, title, topic, memberCount, joined: true, readReceipts };
}

function summaryLine(summary: GroupSummary, role?: MemberRole, id?: string): string {
  const { handle, title, topic, memberCount, joined } = summary;
  const about = [handle === '' || handle === title ? '' : title, topic].filter(Boolean).join(': ');
  const seen = summary.readReceipts === 'required' ? ', read receipts required' : '';
  const place =
    (isEncrypted(summary.id) ? ', encrypted' : '') +
    (joined ? `, you are ${roleTexts[role ?? 'member']}` : '') +
    seen;
  const text = about === '' ? '' : `  ${shortened(printable(about), 60)}`;
  const name = [shownName(groupName(summary)), id === undefined ? [] : `id:${id}`].flat().join('  ');
  return `${name}  (${membersText(memberCount)}${place})${text}`;
}

function settingRows(conversation: Conversation): readonly (readonly string[])[] {
  const { id, title, members, group } = conversation;
  if (!group) return [];
  const rows = [
    ['name', shellWord(nameOf(conversation))],
    ['title', title],
    ['description', group.topic],
    ['encryption', isEncrypted(id) ? 'end-to-end, for messages and files' : ''],
    ['members', String(group.memberCount)],
    ['owners', members.map(({ username }) => username).join(', ')],
    ['your role', group.role],
    ['visibility', group.join === 'open' ? 'public' : 'private'],
    ['history for new members', group.history === 'all' ? 'all messages' : texts.sinceJoining],
    ['preview before joining', group.preview ? 'on for workspace members' : ''],
    ['who can post', group.readOnly ? 'no one: an admin made the channel read-only' : texts[group.posting]],
    ['who can add people', texts[group.adding]],
    ['titles', group.topics ? 'required: every new message starts a thread' : ''],
    ['read receipts', receipts[group.readReceipts ?? 'off']],
    ['messages kept for', retentionText(group)],
    ['since', localTime(group.createTime)],
    ['id', id],
  ];
  return rows.filter(([, value]) => value !== '').map((row) => row.map((cell) => printable(cell)));
}
