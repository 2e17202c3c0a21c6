import { Option } from 'commander';
import type { Command } from 'commander';
import { membersText, roleTexts } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { retentionText } from '../../../client/display-text/retention-text.js';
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
import { shellWord } from '../../../platform/text/shell-word.js';
import { groupFrom, groupHelp, nameOf } from '../../arguments/group-argument.js';
import { partOf, withListOptions } from '../../arguments/list-options.js';
import type { ListOptions } from '../../arguments/list-options.js';
import { eachOf } from '../../arguments/pages.js';
import { shownName } from '../../arguments/target.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { conversationJson } from '../../json/chat-json.js';
import { summaryJson } from '../../json/group-json.js';
import { localTime, shortened, table } from '../../output/lines.js';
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
type CreateOptions = SettingOptions & { readonly with?: string };
type SetOptions = SettingOptions & {
  readonly title?: string;
  readonly invited?: boolean;
  readonly readReceipts?: ReadReceipts;
  readonly keepDays?: number;
};

const texts = {
  all: 'everyone',
  moderators: 'moderators and owners',
  sinceJoining: 'messages since they joined',
};

const receipts = {
  off: '',
  optional: 'everyone, but not of people who hide it',
  required: 'everyone, without exception',
};

export function addGroupCommands(program: Command): void {
  const group = program.command('group').description('create, find, change and leave groups');

  withSettings(
    group
      .command('create')
      .argument('<title>', "the title, in quotes if it has several words; '#ops' is also the handle")
      .argument('[people...]', 'usernames of the first members')
      .option('--with <usernames>', 'the first members, separated by commas'),
  )
    .description('create a group, of which you are the owner')
    .addHelpText(
      'after',
      examples("holdfast group create 'Night shift' ben cleo", "holdfast group create '#ops' --open"),
    )
    .action(
      act<CreateOptions>(async (session, [title = '', ...people], options) => {
        const { client } = await session.loggedIn();
        const usernames = [...people, ...usernamesIn([options.with ?? ''])];
        const named = title.startsWith('#') ? parseGroupName(title) : { title };
        const settings = { title: 'title' in named ? named.title : named.handle, ...named };
        const created = await client.groups
          .create({
            ...settings,
            ...settingsIn(options),
            usernames: await TeamClient.of(client).expand(usernames),
          })
          .catch((error: unknown) => {
            throw people.length > 0 ? withQuotesHint(error) : error;
          });
        const name = nameOf(created);
        const count = membersText(created.group?.memberCount ?? 1);
        session.output.print(`Created ${printable(name)} with ${count}.`, conversationJson(created));
        session.output.note(`Write to it: ${session.output.commandLine(`send ${shellWord(name)} TEXT`)}`);
      }),
    );

  group
    .command('with')
    .argument('<people...>', 'usernames of the other members')
    .description('find or create the unnamed group of you and exactly these people')
    .addHelpText('after', examples('holdfast group with ben cleo'))
    .action(
      act(async (session, usernames) => {
        const { client } = await session.loggedIn();
        // Nodes of 0.3 refuse the empty title, and so create no second group.
        const found = await client.groups.create({ title: '', usernames, unnamed: true });
        session.output.print(printable(nameOf(found)), conversationJson(found));
        session.output.note(`Write to it: ${session.output.commandLine(`send id:${found.id} TEXT`)}`);
      }),
    );

  withListOptions(
    group
      .command('list')
      .argument(
        '[name]',
        "words of the name, or a pattern for the handle: '*' matches any characters, '?' one character",
        '*',
      ),
    1_000,
    'at most this many open groups',
  )
    .description('list your groups, and open groups that you can join')
    .addHelpText(
      'after',
      examples('holdfast group list', 'holdfast group list night', "holdfast group list 'op*'"),
    )
    .action(
      act<ListOptions>(async (session, [typed = '*'], options) => {
        const { client } = await session.loggedIn();
        const name = typed.replace(/^#/, '');
        const isPattern = /[*?]/.test(name);
        const isCalled = nameMatcher(name);
        const own = options.page === undefined ? await listOwnGroups(client) : [];
        const found = own.filter((one) => {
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
            `There are no such groups. Create one: ${session.output.commandLine('group create TITLE')}`,
          );
        }
        session.output.more(`group list ${shellWord(typed)} --limit ${options.limit}`, next);
      }),
    );

  group
    .command('show')
    .argument('<group>', groupHelp)
    .description('show the settings of a group')
    .addHelpText('after', examples("holdfast group show '#ops'"))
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
      .argument('<group>', groupHelp)
      .option('--title <text>', 'the title')
      .addOption(
        new Option('--read-receipts <whose>', 'whether members see who has read a message').choices([
          'off',
          'optional',
          'required',
        ]),
      )
      .addOption(new Option('--invited', 'only people who are added or invited can join').conflicts('open'))
      .option(
        '--keep-days <count>',
        "delete messages after this many days; 0 for the server's own limit",
        wholeNumber,
      ),
  )
    .description('change the settings of a group')
    .addHelpText(
      'after',
      `${examples("holdfast group set '#ops' --topic 'Who is up tonight?'", "holdfast group set '#ops' --posting moderators")}

Moderators can change the title and the description, owners everything. With --read-receipts required, members also see
what people have read who hide it elsewhere. An empty --handle '' removes the handle.`,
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
            throw new CliError(
              exitStatus.usage,
              'give something to change, for example with --title or --topic',
            );
          }
          const { client } = await session.loggedIn();
          const { id: conversationId } = await groupFrom(client, argument);
          const changed = await client.groups.update({ conversationId, ...settings });
          session.output.print(table(settingRows(changed)), conversationJson(changed));
        },
      ),
    );

  addMemberCommands(group);
  addReportsCommands(group);
  addInvitationCommands(group);

  group
    .command('delete')
    .argument('<group>', groupHelp)
    .option('--yes', 'do not ask')
    .description('delete a group and all its messages, for everyone')
    .addHelpText('after', examples("holdfast group delete '#ops'"))
    .action(
      act<{ yes?: boolean }>(async (session, [argument = ''], { yes }) => {
        const { client } = await session.loggedIn();
        const found = await groupFrom(client, argument);
        const name = printable(nameOf(found));
        const count = membersText(found.group.memberCount);
        const effect = `this deletes ${name} and all its messages, for ${count}`;
        await confirm(session, {
          question: `Delete ${name} and all its messages, for ${count}?`,
          effect,
          yes,
        });
        await client.groups.delete(found.id);
        session.output.print(`${name} is deleted.`, { deleted: found.id });
      }),
    );
}

/** The words after the title are taken for usernames. */
function withQuotesHint(error: unknown): unknown {
  const known = asCliError(error);
  if (known?.reason !== 'ACCOUNT_NOT_FOUND') return error;
  const { status, message, reason } = known;
  const hint = 'Nothing was created. A title of several words needs quotes.';
  return new CliError(status, message, { cause: error, reason, hint });
}

/** Adds the options for settings that `create` and `set` share. */
function withSettings(command: Command): Command {
  return command
    .option('--handle <name>', "a unique name, such as 'ops', by which people write and find the group")
    .option('--topic <text>', 'the description: what the group is about')
    .option('--open', 'everybody can find the group by its handle and join it')
    .addOption(
      new Option('--history <messages>', 'what new members can read').choices(['all', 'since-joining']),
    )
    .addOption(
      new Option('--preview <state>', 'whether people can read an open group before joining').choices([
        'on',
        'off',
      ]),
    )
    .addOption(new Option('--posting <who>', 'who can send messages').choices(['all', 'moderators']))
    .addOption(new Option('--adding <who>', 'who can add and invite people').choices(['all', 'moderators']))
    .addOption(
      new Option('--titles <rule>', 'whether every new message has a title and begins a topic').choices([
        'required',
        'optional',
      ]),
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
  const seen = summary.readReceipts === 'required' ? ', shows who has read what' : '';
  const place = (joined ? `, you are ${roleTexts[role ?? 'member']}` : '') + seen;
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
    ['members', String(group.memberCount)],
    ['owners', members.map(({ username }) => username).join(', ')],
    ['you are', group.role],
    ['join', group.join === 'open' ? 'open to everybody' : 'by invitation'],
    ['new members read', group.history === 'all' ? 'all messages' : texts.sinceJoining],
    ['before joining', group.preview ? 'members of the service can read it' : ''],
    [
      'send messages',
      group.readOnly ? 'nobody: an administrator has made the group read-only' : texts[group.posting],
    ],
    ['add people', texts[group.adding]],
    ['titles', group.topics ? 'required: every new message begins a topic' : ''],
    ['see who has read', receipts[group.readReceipts ?? 'off']],
    ['messages are kept', retentionText(group)],
    ['since', localTime(group.createTime)],
    ['id', id],
  ];
  return rows.filter(([, value]) => value !== '').map((row) => row.map((cell) => printable(cell)));
}
