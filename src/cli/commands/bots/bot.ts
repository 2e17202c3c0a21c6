import { readFile } from 'node:fs/promises';
import { InvalidArgumentError, Option } from 'commander';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { BotClient, botReaches, botScopes, hookEvents, unmarked } from '../../../client/rpc/bot-client.js';
import type {
  BotReach,
  BotScope,
  HookEvent,
  HookSettings,
  CreatedToken,
} from '../../../client/rpc/bot-client.js';
import { InteractionClient } from '../../../client/rpc/interaction-client.js';
import { groupFrom, groupHelp } from '../../arguments/group-argument.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { botJson, botLines, hookJson, shortId, tokenJson } from './bot-lines.js';

type ProfileOptions = {
  readonly available?: boolean;
  readonly displayName?: string;
  readonly picture?: string | false;
};
type TokenOptions = {
  readonly reach: BotReach;
  readonly scope: BotScope;
  readonly label?: string;
  readonly urgent?: boolean;
  readonly urgentAlerts?: boolean;
};

const nameHelp = 'the name of the bot, such as ops-alerts';
const urlHelp = 'the address to call, with https://';
const hookHelp = 'its id, as shown by list; for a slash command, the command with its slash';

/** Adds `bot` and its commands. */
export function addBotCommands(program: Command): void {
  const bot = program
    .command('bot')
    .description('connect programs to a group: webhooks, bots and slash commands');
  const add = (name: string, description: string, ...shown: readonly string[]) =>
    bot
      .command(name)
      .argument('<group>', groupHelp)
      .description(description)
      .addHelpText(
        'after',
        examples(...shown.map((words) => `holdfast bot ${name} '#ops'${words && ' '}${words}`)),
      );

  withTokenOptions(
    add(
      'create',
      'add a bot to a group, and print its webhook address or its token',
      'ops-alerts',
      'helper --scope write',
    ),
  ).action(
    act<TokenOptions>(async (session, [group = '', name = ''], { scope, label, ...options }) => {
      requirePosting(scope, options);
      const bots = await botsOf(session, group);
      const { username } = await bots.create(name);
      printToken(session, username, await bots.createToken(name, scope, label, options));
    }),
  );

  add('list', "list a group's bots and slash commands; for owners, also tokens and hooks", '').action(
    act(async (session, [group = '']) => {
      const all = await (await botsOf(session, group)).list();
      for (const one of all) session.output.print(botLines(one), botJson(one));
      if (all.length === 0) session.output.note('There are no bots.');
    }),
  );

  add('set', "change a bot's display name, picture or availability", 'helper --available')
    .argument('<bot>', nameHelp)
    .option('--available', 'other groups can add it, and people can write to it')
    .option('--no-available', 'no further group can add it')
    .option('--display-name <text>', 'shown beside its username; empty removes it')
    .option('--picture <file>', 'its picture')
    .option('--no-picture', 'remove its picture')
    .action(
      act<ProfileOptions>(async (session, [group = '', name = ''], { available, displayName, picture }) => {
        const change = { available, displayName, picture: await pictureFrom(picture) };
        const changed = await (await botsOf(session, group)).update(name, change);
        session.output.print(botLines(changed), botJson(changed));
      }),
    );

  add('available', 'list the bots of other groups that this one can add', '').action(
    act(async (session, [group = '']) => {
      const all = await (await botsOf(session, group)).listAvailable();
      for (const one of all)
        session.output.print(printable(`${one.username}  ${one.displayName ?? ''}`.trim()), botJson(one));
      if (all.length === 0) session.output.note('No bots are available.');
    }),
  );

  add('add', 'add an available bot of another group', 'helper')
    .argument('<bot>', nameHelp)
    .option('--yes', 'do not ask')
    .action(
      act<{ yes?: boolean }>(async (session, [group = '', name = ''], { yes }) => {
        const bots = await botsOf(session, group);
        const who = `the owners of the home group of ${printable(name)}, and whoever has its tokens,`;
        await confirm(session, {
          question: `Let ${who} read this group?`,
          effect: `this lets ${who} read this group`,
          yes,
        });
        const added = await bots.add(name);
        session.output.print(botLines(added), botJson(added));
      }),
    );

  add('commands', "list a group's slash commands with their descriptions", '').action(
    act(async (session, [group = '']) => {
      const { client } = await session.loggedIn();
      const all = await InteractionClient.of(client).listCommands((await groupFrom(client, group)).id);
      for (const { name, description, bot: username } of all)
        session.output.print(printable(`/${name}  ${username}  ${description}`.trim()), {
          name,
          description,
          bot: username,
        });
      if (all.length === 0) session.output.note('There are no commands.');
    }),
  );

  add('remove', 'remove a bot, and end its tokens and hooks; its messages stay', 'ops-alerts')
    .argument('<bot>', nameHelp)
    .option('--yes', 'do not ask')
    .action(
      act<{ yes?: boolean }>(async (session, [group = '', name = ''], { yes }) => {
        const bots = await botsOf(session, group);
        const { username, external } = await find(bots, name);
        const shown = printable(username);
        const effect = external
          ? `this removes ${shown} from the group`
          : `this ends all tokens and hooks of ${shown}`;
        await confirm(session, {
          question: external
            ? `Remove ${shown} from the group?`
            : `Remove ${shown}, and end all its tokens and hooks?`,
          effect,
          yes,
        });
        await bots.remove(name);
        session.output.print(`${shown} is removed.`, { removed: username });
      }),
    );

  withTokenOptions(
    add(
      'token',
      'print another webhook address or token of a bot',
      'ops-alerts --label Grafana',
      'ops-alerts --urgent',
    ),
  ).action(
    act<TokenOptions>(async (session, [group = '', name = ''], { scope, label, ...options }) => {
      requirePosting(scope, options);
      const bots = await botsOf(session, group);
      const { username } = await find(bots, name);
      printToken(session, username, await bots.createToken(name, scope, label, options));
    }),
  );

  add('revoke', 'end a token, and with it its webhook address', 'ops-alerts q3Zt81Xw')
    .argument('<bot>', nameHelp)
    .argument('<token>', 'its id, as shown by list')
    .action(
      act(async (session, [group = '', name = '', id = '']) => {
        const bots = await botsOf(session, group);
        const token = (await find(bots, name)).tokens.find((one) => id === shortId(one) || id === one.id);
        if (!token) throw new CliError(exitStatus.refused, 'you can see no token of this bot with this id');
        await bots.revokeToken(name, token.id);
        session.output.print(`The token ${shortId(token)} has ended.`, { revoked: token.id });
      }),
    );

  add(
    'hook',
    "send a group's events to an address, and print the secret that signs them",
    'archive https://example.org/in',
  )
    .argument('<bot>', nameHelp)
    .argument('<url>', urlHelp)
    .option('--events <kinds>', `with commas: ${hookEvents.join(', ')}; by default messages`, eventsIn)
    .option('--with-bots', 'also send what other bots write')
    .action(
      act<{ events?: readonly HookEvent[]; withBots?: boolean }>(
        async (session, [group = '', name = '', url = ''], { events = ['messages'], withBots = false }) =>
          createHook(session, group, name, { url, events, command: '', withBots }),
      ),
    );

  add(
    'command',
    'add a slash command that calls an address and posts its answer',
    'helper deploy https://example.org/deploy',
  )
    .argument('<bot>', nameHelp)
    .argument('<word>', 'the command, such as deploy')
    .argument('<url>', urlHelp)
    .action(
      act(async (session, [group = '', name = '', command = '', url = '']) =>
        createHook(session, group, name, { url, events: [], command, withBots: false }),
      ),
    );

  add('unhook', 'delete a hook or a slash command', '/deploy')
    .argument('<hook>', hookHelp)
    .action(
      act(async (session, [group = '', id = '']) => {
        const bots = await botsOf(session, group);
        const hooks = (await bots.list()).flatMap((one) => one.hooks);
        if (!hooks.some((one) => one.id === id))
          throw new CliError(exitStatus.refused, `you can see no hook with the id ${printable(id)}`);
        await bots.deleteHook(id);
        session.output.print(`The hook ${printable(id)} is deleted.`, { deleted: id });
      }),
    );

  add('resume', 'let a hook that fails or has stopped try again now', '5f0c2a9be417')
    .argument('<hook>', hookHelp)
    .action(
      act(async (session, [group = '', id = '']) => {
        await (await botsOf(session, group)).resumeHook(id);
        session.output.print(`The hook ${printable(id)} goes on where it was.`, { resumed: id });
      }),
    );
}

function withTokenOptions(command: Command): Command {
  const help =
    'post: only the webhook; read: only reading; write: what members do; manage: also members and settings';
  return command
    .argument('<bot>', nameHelp)
    .addOption(new Option('--scope <scope>', help).choices(botScopes).default('post'))
    .addOption(
      new Option('--reach <reach>', "home: this group; all: all the bot's groups and direct conversations")
        .choices(botReaches)
        .default('home'),
    )
    .option('--label <text>', 'where the token is used, for the list')
    .option('--urgent', 'every post to the webhook pages, except recognized repeats and resolutions')
    .option('--urgent-alerts', 'only recognized alerts of monitoring tools page; other posts are ordinary');
}

function requirePosting(scope: BotScope, { urgent }: Pick<TokenOptions, 'urgent'>): void {
  if (urgent && scope === 'read')
    throw new CliError(exitStatus.usage, '--urgent needs a token that can post: choose another --scope');
}

async function pictureFrom(path: ProfileOptions['picture']): Promise<Uint8Array | undefined> {
  if (path === undefined) return undefined;
  if (path === false) return new Uint8Array();
  const bytes = await readFile(path).catch((cause: unknown) => {
    throw new CliError(exitStatus.usage, `cannot read ${printable(path)}`, { cause });
  });
  if (bytes.length === 0) throw new CliError(exitStatus.usage, `${printable(path)} is empty`);
  return bytes;
}

function eventsIn(text: string): readonly HookEvent[] {
  return text.split(',').map((word) => {
    const event = hookEvents.find((one) => one === word.trim());
    if (event === undefined) throw new InvalidArgumentError(`Choose from ${hookEvents.join(', ')}.`);
    return event;
  });
}

async function botsOf(session: CliSession, group: string): Promise<BotClient> {
  const { client } = await session.loggedIn();
  return BotClient.of(client, (await groupFrom(client, group)).id);
}

async function find(bots: BotClient, name: string) {
  const wanted = unmarked(name).toLowerCase();
  const found = (await bots.list()).find(({ username }) => unmarked(username).toLowerCase() === wanted);
  if (found) return found;
  const message = `The group has no bot called ${printable(name)}. (BOT_NOT_FOUND)`;
  throw new CliError(exitStatus.refused, message, { reason: 'BOT_NOT_FOUND' });
}

/** Only the secret goes to standard output, so that scripts can take it. */
function printToken({ output }: CliSession, username: string, made: CreatedToken): void {
  const { token, scope, webhookUrls } = made;
  const [url = token, ...others] = webhookUrls;
  const json = { bot: username, ...tokenJson(made), token, webhook_urls: webhookUrls };
  output.print(printable(scope === 'post' ? url : token), json);
  const use =
    scope === 'post'
      ? `Programs post as ${printable(username)} to this address, which works like a webhook of Slack.`
      : `Programs act as ${printable(username)} with the header "authorization: Bearer TOKEN".`;
  output.note(`${use} Keep it secret: it is not shown again.`);
  if (scope === 'post' && made.urgentAlerts)
    output.note(
      `Tools that send to PagerDuty can use ${printable(url.replace(/\/hooks\/[\w-]+$/, '/v2/enqueue'))}, with the part after /hooks/ as the integration key. Their warning and info events don't page.`,
    );
  if (scope === 'post' && others.length > 0) output.note('The same path works on every server.');
}

async function createHook(
  session: CliSession,
  group: string,
  name: string,
  wish: HookSettings,
): Promise<void> {
  const hook = await (await botsOf(session, group)).createHook(name, wish);
  session.output.print(printable(hook.secret), { ...hookJson(hook), secret: hook.secret });
  session.output.note(
    `The requests of the hook ${printable(hook.id)} are signed with this secret. It is not shown again.`,
  );
}
