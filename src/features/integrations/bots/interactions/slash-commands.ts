import type { Caller, Message } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { Access } from '../../../../chat/membership/access.js';
import { isShortLine, requireBotName } from '../../../../chat/message-log/buttons.js';
import { findProfile, transactAs } from '../../../../chat/people/account-lookup.js';
import { assertNotSilenced } from '../../../../chat/people/restrictions.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { commandPattern, isBot, type Bot } from '../../../../model/bots.js';
import {
  interactionLimits,
  type CommandInput,
  type SlashCommand,
} from '../../../../model/content/interactions.js';
import { groupBots } from '../accounts/group-bots.js';
import { botReasons } from '../reasons.js';
import type { InteractionDependencies } from './interaction-access.js';
import { interactionTables } from './interaction-tables.js';

/** The commands that clients suggest. Using one is an ordinary message. */
export class SlashCommands {
  constructor(private readonly parts: InteractionDependencies) {}

  /** A token of reach `home` changes nothing outside the home group. */
  async set(bot: Caller, given: readonly CommandInput[]): Promise<void> {
    const { store } = this.parts.context;
    const { accountId } = bot;
    requireBotName(await this.parts.usernames.of(accountId));
    assertNotSilenced(bot);
    const commands = given.map(({ name, description }) => ({ name, description: description.trim() }));
    if (!commands.every(({ name }) => commandPattern.test(name)))
      throw new ChatError(botReasons.HOOK_COMMAND_INVALID);
    if (!areValidCommands(commands)) throw new ChatError(botReasons.COMMANDS_INVALID);
    const place = interactionTables.commands.at(accountId);
    await transactAs(store, accountId, async (tx) => {
      const before = await tx.readRow(place);
      const sharedCommands = bot.reach === 'all' ? commands : (before?.record.sharedCommands ?? []);
      tx.put(place, { commands, sharedCommands });
    });
  }

  /** By name. Includes the commands of outgoing hooks. */
  async list(caller: Caller, conversationId: string): Promise<readonly SlashCommand[]> {
    const bots = await this.botsIn(await this.parts.accesses.require(caller, conversationId));
    const rows = await read(
      this.parts.context.store,
      bots.map(({ accountId }) => interactionTables.commands.at(accountId)),
    );
    const all = bots.flatMap(({ accountId: botId, username: bot, commands: ofHooks, external }, i) => {
      const descriptions = new Map(ofHooks.map((name): [string, string] => [name, '']));
      const lists = rows[i]?.record;
      for (const { name, description } of (external ? lists?.sharedCommands : lists?.commands) ?? [])
        descriptions.set(name, description);
      return [...descriptions].map(([name, description]) => ({ name, description, botId, bot }));
    });
    return all.sort((a, b) => a.name.localeCompare(b.name, 'en'));
  }

  private async botsIn(
    access: Access,
  ): Promise<readonly Pick<Bot, 'accountId' | 'username' | 'commands' | 'external'>[]> {
    const { store } = this.parts.context;
    if (access.kind === 'group') return groupBots(store, access.id);
    const members = await Promise.all(
      access.info.memberIds.map(async (accountId) => ({
        accountId,
        username: (await findProfile(store, accountId))?.record.username ?? '',
        commands: [],
        external: true as const,
      })),
    );
    return members.filter(({ username }) => isBot(username));
  }
}

export function areValidCommands(commands: readonly CommandInput[]): boolean {
  return (
    commands.length <= interactionLimits.maxCommands &&
    new Set(commands.map(({ name }) => name)).size === commands.length &&
    commands.every(({ description }) => isShortLine(description, interactionLimits.maxDescriptionLength))
  );
}

/** `name`: in lower case, without the slash. */
export function commandIn(message: Message): { name: string; text: string } | undefined {
  if (message.forwardedFrom !== undefined || message.withoutText) return undefined;
  const [typed, name = ''] = /^\/([\w-]+)(?:\s+|$)/.exec(message.text) ?? [];
  return typed === undefined
    ? undefined
    : { name: name.toLowerCase(), text: message.text.slice(typed.length) };
}
