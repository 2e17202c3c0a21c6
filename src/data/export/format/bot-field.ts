import { z } from 'zod';
import { encodeToken, tokensIn } from '../../../features/bots/accounts/bot-tokens.js';
import { storedHook } from '../../../features/bots/accounts/group-bots.js';
import { areValidCommands } from '../../../features/bots/interactions/slash-commands.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { interactionTables } from '../../../features/bots/interactions/interaction-tables.js';
import { botTables, storedBot } from '../../../features/bots/tables.js';
import type { BotMakerRecord } from '../../../features/bots/tables.js';
import { botReaches, botScopes, commandPattern, hookEvents } from '../../../model/bots.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { count, id as idField, time } from './line-fields.js';

const hash = z.string().regex(/^[A-Za-z0-9_-]{43}$/);
const commandList = z
  .array(z.strictObject({ name: z.string().regex(commandPattern), description: z.string() }))
  .refine(areValidCommands);

/** What makes an account a bot. Unlike sessions, its tokens are exported: they stand in the settings of other programs. */
export const botField = z.strictObject({
  group_id: z.string().refine(isGroupId),
  resolves: z.boolean(),
  maker_id: idField.optional(),
  use_time: time.optional(),
  available: z.boolean().optional(),
  /** The groups besides its home that have or had the bot. */
  other_group_ids: z.array(z.string().refine(isGroupId)).optional(),
  commands: commandList.optional(),
  shared_commands: commandList.optional(),
  /** `id`: the hash of the secret. */
  tokens: z.array(
    z.strictObject({
      id: hash,
      scope: z.enum(botScopes),
      reach: z.enum(botReaches).optional(),
      label: z.string().max(128),
      create_time: time,
      maker_id: idField.optional(),
      urgent_alerts: z.boolean().optional(),
      urgent: z.boolean().optional(),
    }),
  ),
  hooks: z.array(
    z.strictObject({
      id: z.string().regex(/^\/?[\w-]{1,32}$/),
      url: z.string().refine((text) => text.length <= 2_048 && URL.canParse(text)),
      events: z.array(z.enum(hookEvents)),
      command: z.string().regex(commandPattern).or(z.literal('')),
      with_bots: z.boolean(),
      secret: hash,
      create_time: time,
      maker_id: idField.optional(),
      seq: count,
      change: count,
      last_number: count,
      queue: z.array(z.int()).max(1_000),
      stopped: z.boolean(),
      problem: z.string().max(200),
    }),
  ),
});

export type BotField = z.infer<typeof botField>;

/** Whether the bot has anything that exists only since version 7. */
export function botNeedsVersion7(bot: BotField | undefined): boolean {
  return bot?.tokens.some(({ urgent }) => urgent !== undefined) ?? false;
}

/** Whether the bot has anything that exists only since version 6. */
export function botNeedsVersion6(bot: BotField | undefined): boolean {
  if (!bot) return false;
  return (
    [bot, ...bot.tokens, ...bot.hooks].some((one) => one.maker_id !== undefined) ||
    bot.use_time !== undefined ||
    bot.available !== undefined ||
    bot.other_group_ids !== undefined ||
    bot.tokens.some(({ reach }) => reach !== undefined) ||
    (bot.commands ?? bot.shared_commands) !== undefined ||
    bot.hooks.some(({ events }) => events.includes('buttons')) ||
    bot.tokens.some((token) => token.urgent_alerts) ||
    bot.hooks.some(({ events }) => events.includes('escalations'))
  );
}

/**
 * Returns a function that finds the field of an account, or undefined if it is no bot of a group. `withUse`: adds the
 * last use, which alone is no reason for a newer version of the format.
 */
export async function readBots(reader: MomentReader, withUse = false) {
  const bots = new Map<string, Pick<BotField, 'group_id' | 'resolves' | 'available'>>();
  const otherGroups = new Map<string, string[]>();
  for await (const { key, value } of reader.entries(tables.bot.range())) {
    const { accountId, resolves, available, external } = tables.bot.decode(value);
    const groupId = String(decodeKey(key)[3]);
    if (external) otherGroups.set(accountId, [...(otherGroups.get(accountId) ?? []), groupId]);
    else bots.set(accountId, { group_id: groupId, resolves, ...(available && { available }) });
  }
  return async (accountId: string): Promise<BotField | undefined> => {
    const bot = bots.get(accountId);
    if (!bot) return undefined;
    const [sessions, rows = []] = (
      await reader.read([tables.session.range(accountId), botTables.hook.range(bot.group_id)])
    ).results;
    const [[stored] = []] = (await reader.read([{ key: interactionTables.commands.key(accountId) }])).results;
    const lists = stored && interactionTables.commands.decode(stored.value);
    const commands = lists && { commands: [...lists.commands], shared_commands: [...lists.sharedCommands] };
    const makerOf = await readMakers(reader, accountId);
    const [use] = withUse
      ? (await reader.read([{ key: botTables.lastUse.key(accountId) }])).results.flat()
      : [];
    const tokens = tokensIn(sessions).map(({ createTime, urgentAlerts, ...token }) => ({
      ...token,
      ...makerOf(token.id, createTime),
      create_time: isoTime(createTime),
      ...(urgentAlerts && { urgent_alerts: true }),
    }));
    const hooks = rows.map(storedHook).flatMap(({ id, record }) => {
      const { url, events, command, withBots, secret, createTime, seq, change, lastNumber, queue } = record;
      const hook = {
        ...{ id, url, events: [...events], command, with_bots: withBots },
        ...makerOf(id, createTime),
        ...{ secret: Buffer.from(secret).toString('base64url'), create_time: isoTime(createTime) },
        ...{
          seq,
          change,
          last_number: lastNumber,
          queue: [...queue],
          stopped: record.stopped,
          problem: record.problem,
        },
      };
      return record.accountId === accountId ? [hook] : [];
    });
    const others = otherGroups.get(accountId);
    return {
      ...bot,
      ...makerOf(accountId),
      ...(use && { use_time: isoTime(botTables.lastUse.decode(use.value).time) }),
      ...(others && { other_group_ids: others }),
      ...commands,
      tokens,
      hooks,
    };
  };
}

/** Returns a function that finds a maker. The time tells a command's hook from earlier ones with its id. */
async function readMakers(reader: MomentReader, botId: string) {
  const rows: BotMakerRecord[] = [];
  for await (const { value } of reader.entries(botTables.maker.range(botId)))
    rows.push(botTables.maker.decode(value));
  return (id: string, createTime?: number): { maker_id?: string } => {
    const row = rows.find(
      (one) => one.id === id && (createTime === undefined || one.createTime === createTime),
    );
    return row ? { maker_id: row.makerId } : {};
  };
}

function makerRows(botId: string, id: string, createTime: number, makerId: string | undefined): NewEntry[] {
  if (makerId === undefined) return [];
  return [
    {
      key: botTables.maker.key(botId, id, String(createTime)),
      value: botTables.maker.encode({ id, createTime, makerId }),
    },
  ];
}

export function botRows(
  account: {
    readonly id: string;
    readonly username: string;
    readonly createTime: number;
    readonly silenced: boolean;
  },
  {
    group_id: groupId,
    resolves,
    tokens,
    hooks,
    commands,
    shared_commands: sharedCommands = [],
    available = false,
    maker_id: makerId,
    use_time: useTime,
    other_group_ids: others = [],
  }: BotField,
): readonly NewEntry[] {
  const { id: accountId, username, createTime, silenced } = account;
  return [
    ...makerRows(accountId, accountId, createTime, makerId),
    ...[...tokens, ...hooks].flatMap((one) =>
      makerRows(accountId, one.id, Date.parse(one.create_time), one.maker_id),
    ),
    ...(useTime === undefined
      ? []
      : [
          {
            key: botTables.lastUse.key(accountId),
            value: botTables.lastUse.encode({ time: Date.parse(useTime) }),
          },
        ]),
    ...tokens.map(({ id, scope, reach, label, create_time, urgent_alerts: urgentAlerts, urgent }) => ({
      key: tables.session.key(accountId, id),
      value: encodeToken(
        { scope, reach, label, urgentAlerts, urgent, createTime: Date.parse(create_time) },
        silenced,
      ),
    })),
    {
      key: tables.bot.key(groupId, foldUsername(username)),
      value: tables.bot.encode(storedBot({ accountId, username, createTime, resolves, available })),
    },
    ...others
      .filter((id) => id !== groupId)
      .map((id) => ({
        key: tables.bot.key(id, foldUsername(username)),
        value: tables.bot.encode(
          storedBot({ accountId, username, createTime, resolves: false, external: true }),
        ),
      })),
    ...(commands || sharedCommands.length > 0
      ? [
          {
            key: interactionTables.commands.key(accountId),
            value: interactionTables.commands.encode({ commands: commands ?? [], sharedCommands }),
          },
        ]
      : []),
    ...hooks.map(({ id, with_bots: withBots, secret, create_time, last_number: lastNumber, ...hook }) => ({
      key: botTables.hook.key(groupId, id),
      value: botTables.hook.encode({
        ...{ ...hook, accountId, withBots, lastNumber, failTime: 0, retryTime: 0, botRun: 0, botTime: 0 },
        ...{ secret: Buffer.from(secret, 'base64url'), createTime: Date.parse(create_time) },
      }),
    })),
  ];
}
