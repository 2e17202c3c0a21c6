import { readFile } from 'node:fs/promises';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import {
  BotClient,
  botReaches,
  botScopes,
  hookEvents,
  unmarked,
  type BotReach,
  type BotScope,
  type HookEvent,
  type HookSettings,
  type CreatedToken,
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

const nameHelp = "the bot's name, such as ops-alerts";
const urlHelp = 'the request URL, starting with https://';
const hookHelp = 'the ID shown by "bot list", or a slash command such as /deploy';

/** Adds `bot` and its commands. */
export function addBotCommands(program: Command): void {
  const bot = program.command('bot').description('connect webhooks, bots and slash commands to a channel');
  const add = (name: string, description: string, ...shown: readonly string[]) =>
    bot
      .command(name)
      .argument('<channel>', groupHelp)
      .description(description)
      .addHelpText(
        'after',
        examples(...shown.map((words) => `holdfast bot ${name} '#ops'${words && ' '}${words}`)),
      );

  withTokenOptions(
    add(
      'create',
      'create a bot in a channel, and print its webhook URL or token',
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

  add(
    'list',
    "list a channel's bots and slash commands; owners also see tokens and outgoing webhooks",
    '',
  ).action(
    act(async (session, [group = '']) => {
      const all = await (await botsOf(session, group)).list();
      for (const one of all) session.output.print(botLines(one), botJson(one));
      if (all.length === 0) session.output.note('This channel has no bots.');
    }),
  );

  add('set', "change a bot's display name, profile photo or availability", 'helper --available')
    .argument('<bot>', nameHelp)
    .option('--available', 'let other channels add the bot, and let people message it')
    .option('--no-available', "don't let any more channels add the bot")
    .option('--display-name <text>', "the bot's display name; '' removes it")
    .option('--picture <file>', 'an image to use as its profile photo')
    .option('--no-picture', 'remove its profile photo')
    .action(
      act<ProfileOptions>(async (session, [group = '', name = ''], { available, displayName, picture }) => {
        const change = { available, displayName, picture: await pictureFrom(picture) };
        const changed = await (await botsOf(session, group)).update(name, change);
        session.output.print(botLines(changed), botJson(changed));
      }),
    );

  add('available', "list other channels' bots that are available to this channel", '').action(
    act(async (session, [group = '']) => {
      const all = await (await botsOf(session, group)).listAvailable();
      for (const one of all)
        session.output.print(printable(`${one.username}  ${one.displayName ?? ''}`.trim()), botJson(one));
      if (all.length === 0) session.output.note('No bots are available.');
    }),
  );

  add('add', 'add a bot from another channel', 'helper')
    .argument('<bot>', nameHelp)
    .option('--yes', 'skip the confirmation')
    .action(
      act<{ yes?: boolean }>(async (session, [group = '', name = ''], { yes }) => {
        const bots = await botsOf(session, group);
        const effect = `${printable(name)} is managed by another channel. If you add the bot, the other channel's owners can read the messages here. So can anyone who has one of the bot's tokens`;
        await confirm(session, {
          question: `${effect}. Add the bot?`,
          effect,
          yes,
        });
        const added = await bots.add(name);
        session.output.print(botLines(added), botJson(added));
      }),
    );

  add('commands', "list a channel's slash commands and their descriptions", '').action(
    act(async (session, [group = '']) => {
      const { client } = await session.loggedIn();
      const all = await InteractionClient.of(client).listCommands((await groupFrom(client, group)).id);
      for (const { name, description, bot: username } of all)
        session.output.print(printable(`/${name}  ${username}  ${description}`.trim()), {
          name,
          description,
          bot: username,
        });
      if (all.length === 0) session.output.note('This channel has no slash commands.');
    }),
  );

  add(
    'remove',
    'remove a bot and revoke its tokens and outgoing webhooks; its messages are kept',
    'ops-alerts',
  )
    .argument('<bot>', nameHelp)
    .option('--yes', 'skip the confirmation')
    .action(
      act<{ yes?: boolean }>(async (session, [group = '', name = ''], { yes }) => {
        const bots = await botsOf(session, group);
        const { username, external } = await find(bots, name);
        const shown = printable(username);
        const effect = external
          ? `This removes ${shown} from the channel`
          : `This revokes all of ${shown}'s tokens and outgoing webhooks`;
        await confirm(session, {
          question: external
            ? `Remove ${shown} from the channel?`
            : `Remove ${shown} and revoke all its tokens and outgoing webhooks?`,
          effect,
          yes,
        });
        await bots.remove(name);
        session.output.print(`Removed ${shown}.`, { removed: username });
      }),
    );

  withTokenOptions(
    add(
      'token',
      'create another webhook URL or token for a bot',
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

  add('revoke', 'revoke a token and its webhook URL', 'ops-alerts q3Zt81Xw')
    .argument('<bot>', nameHelp)
    .argument('<token>', 'the token ID, as shown by "bot list"')
    .action(
      act(async (session, [group = '', name = '', id = '']) => {
        const bots = await botsOf(session, group);
        const token = (await find(bots, name)).tokens.find((one) => id === shortId(one) || id === one.id);
        if (!token)
          throw new CliError(
            exitStatus.refused,
            'This bot has no token with that ID, or you are not allowed to see it.',
          );
        await bots.revokeToken(name, token.id);
        session.output.print(`Revoked the token ${shortId(token)}.`, { revoked: token.id });
      }),
    );

  add(
    'hook',
    "add an outgoing webhook that sends a channel's events to a URL; prints the signing secret",
    'archive https://example.org/in',
  )
    .argument('<bot>', nameHelp)
    .argument('<url>', urlHelp)
    .option(
      '--events <kinds>',
      `the events to send, separated by commas: ${hookEvents.join(', ')}; "group" means changes to the channel and its members (default: messages)`,
      eventsIn,
    )
    .option('--with-bots', 'also send messages from other bots')
    .action(
      act<{ events?: readonly HookEvent[]; withBots?: boolean }>(
        async (session, [group = '', name = '', url = ''], { events = ['messages'], withBots = false }) =>
          createHook(session, group, name, { url, events, command: '', withBots }),
      ),
    );

  add(
    'command',
    'add a slash command that calls a URL and posts the response',
    'helper deploy https://example.org/deploy',
  )
    .argument('<bot>', nameHelp)
    .argument('<word>', 'the command name, such as deploy')
    .argument('<url>', urlHelp)
    .action(
      act(async (session, [group = '', name = '', command = '', url = '']) =>
        createHook(session, group, name, { url, events: [], command, withBots: false }),
      ),
    );

  add('unhook', 'delete an outgoing webhook or a slash command', '/deploy')
    .argument('<hook>', hookHelp)
    .action(
      act(async (session, [group = '', id = '']) => {
        const bots = await botsOf(session, group);
        const hooks = (await bots.list()).flatMap((one) => one.hooks);
        if (!hooks.some((one) => one.id === id))
          throw new CliError(
            exitStatus.refused,
            `There is no outgoing webhook or slash command ${printable(id)}, or you are not allowed to see it.`,
          );
        await bots.deleteHook(id);
        session.output.print(`Deleted ${printable(id)}.`, { deleted: id });
      }),
    );

  add('resume', 'retry a failing or stopped outgoing webhook now', '5f0c2a9be417')
    .argument('<hook>', hookHelp)
    .action(
      act(async (session, [group = '', id = '']) => {
        await (await botsOf(session, group)).resumeHook(id);
        session.output.print(`The outgoing webhook ${printable(id)} continues from where it stopped.`, {
          resumed: id,
        });
      }),
    );
}

function withTokenOptions(command: Command): Command {
  const help =
    'what the token can do: "post" (use the webhook URL), "read" (read only), "write" (act like a member) or "manage" (also change members and settings)';
  return command
    .argument('<bot>', nameHelp)
    .addOption(new Option('--scope <scope>', help).choices(botScopes).default('post'))
    .addOption(
      new Option(
        '--reach <reach>',
        'where the token works: "home" (this channel) or "all" (all the bot\'s channels and direct messages)',
      )
        .choices(botReaches)
        .default('home'),
    )
    .option('--label <text>', 'a note about where the token is used, shown by "bot list"')
    .option('--urgent', 'mark every post to the webhook as urgent, except for repeated or resolved alerts')
    .option('--urgent-alerts', 'mark only recognized alerts from monitoring tools as urgent');
}

function requirePosting(scope: BotScope, { urgent }: Pick<TokenOptions, 'urgent'>): void {
  if (urgent && scope === 'read')
    throw new CliError(exitStatus.usage, '--urgent needs a token that can post. Choose a different --scope.');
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
  const message = `This channel has no bot named ${printable(name)}. (BOT_NOT_FOUND)`;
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
      ? `Send Slack-style webhook requests to this URL to post as ${printable(username)}.`
      : `To act as ${printable(username)}, send this token in the header "authorization: Bearer TOKEN".`;
  output.note(`${use} Keep it secret. It won't be shown again.`);
  if (scope === 'post' && made.urgentAlerts)
    output.note(
      `Tools with a PagerDuty integration can send events to ${printable(url.replace(/\/hooks\/[\w-]+$/, '/v2/enqueue'))} instead. The integration key is the part of the webhook URL after /hooks/. Warning and info events are not marked as urgent.`,
    );
  if (scope === 'post' && others.length > 0)
    output.note(
      'You can replace the host in the webhook URL with the address of any other server in the cluster.',
    );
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
    `Created ${printable(hook.id)}. Its requests are signed with this secret, which won't be shown again.`,
  );
}
