import { z } from 'zod';
import { tokenSession, tokensIn } from './accounts/bot-tokens.js';
import { areValidCommands } from './interactions/slash-commands.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { interactionTables } from './interactions/interaction-tables.js';
import { botTables } from './tables.js';
import { botReaches, botScopes, commandPattern, hookEvents } from '../../../model/bots.js';
import { count, groupId, id as idField, time } from '../../../export-format/line-fields.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import type { NewEntry } from '../../../storage/kv/store.js';

const hash = z.string().regex(/^[A-Za-z0-9_-]{43}$/);
const commandList = z
  .array(z.strictObject({ name: z.string().regex(commandPattern), description: z.string() }))
  .refine(areValidCommands);

const botSchema = z.strictObject({
  group_id: groupId,
  resolves: z.boolean(),
  maker_id: idField.optional(),
  use_time: time.optional(),
  available: z.boolean().optional(),
  /** The groups besides its home that have or had the bot. */
  other_group_ids: z.array(groupId).optional(),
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

type BotField = z.infer<typeof botSchema>;

/** What makes an account a bot. Unlike sessions, its tokens are exported: they stand in the settings of other programs. */
export const botField = accountField({
  name: 'bot',
  position: 50,
  schema: botSchema,
  readAll: readBots,
  toRows: botRows,
});

/** By account id. */
async function readBots(reader: RowReader): Promise<ReadonlyMap<string, BotField>> {
  const rows = await readRows(reader, tables.bot.range());
  const elsewhere = rows.filter(({ record }) => record.external);
  const bots = new Map<string, BotField>();
  for (const home of rows.filter(({ record }) => !record.external)) {
    const { accountId } = home.record;
    const others = elsewhere
      .filter(({ record }) => record.accountId === accountId)
      .map(({ parts: [id] }) => id);
    bots.set(accountId, await readBot(reader, home, others));
  }
  return bots;
}

async function readBot(
  reader: RowReader,
  home: RowOf<typeof tables.bot>,
  otherGroupIds: string[],
): Promise<BotField> {
  const [groupId] = home.parts;
  const { accountId, resolves, available } = home.record;
  const [sessions, hooks, lists, use] = await read(reader, [
    tables.session.range(accountId),
    botTables.hook.range(groupId),
    interactionTables.commands.at(accountId),
    botTables.lastUse.at(accountId),
  ]);
  const makers = (await readRows(reader, botTables.maker.range(accountId))).map(({ record }) => record);
  /** The time tells a command's hook from earlier ones with its id. */
  const makerOf = (id: string, createTime?: number): { maker_id?: string } => {
    const maker = makers.find(
      (one) => one.id === id && (createTime === undefined || one.createTime === createTime),
    );
    return maker ? { maker_id: maker.makerId } : {};
  };
  return {
    group_id: groupId,
    resolves,
    ...(available && { available }),
    ...makerOf(accountId),
    ...(use && { use_time: isoTime(use.record.time) }),
    ...(otherGroupIds.length > 0 && { other_group_ids: otherGroupIds }),
    ...(lists && { commands: [...lists.record.commands], shared_commands: [...lists.record.sharedCommands] }),
    tokens: tokensIn(sessions).map(({ createTime, urgentAlerts, ...token }) => ({
      ...token,
      ...makerOf(token.id, createTime),
      create_time: isoTime(createTime),
      ...(urgentAlerts && { urgent_alerts: true }),
    })),
    hooks: hooks
      .filter(({ record }) => record.accountId === accountId)
      .map(({ parts: [, id], record }) => ({
        id,
        url: record.url,
        events: [...record.events],
        command: record.command,
        with_bots: record.withBots,
        ...makerOf(id, record.createTime),
        secret: Buffer.from(record.secret).toString('base64url'),
        create_time: isoTime(record.createTime),
        seq: record.seq,
        change: record.change,
        last_number: record.lastNumber,
        queue: [...record.queue],
        stopped: record.stopped,
        problem: record.problem,
      })),
  };
}

function botRows(bot: BotField, account: AccountRecord): readonly NewEntry[] {
  const { id: accountId, username, createTime, silenced } = account;
  const { group_id: groupId, resolves, available = false, tokens, hooks, commands } = bot;
  const { shared_commands: sharedCommands = [], other_group_ids: otherGroupIds = [] } = bot;
  const rows: NewEntry[] = [];
  const addMaker = (id: string, createTime: number, makerId: string | undefined): void => {
    if (makerId !== undefined)
      rows.push(botTables.maker.at(accountId, id, String(createTime)).with({ id, createTime, makerId }));
  };
  addMaker(accountId, createTime, bot.maker_id);
  for (const one of [...tokens, ...hooks]) addMaker(one.id, Date.parse(one.create_time), one.maker_id);
  if (bot.use_time !== undefined)
    rows.push(botTables.lastUse.at(accountId).with({ time: Date.parse(bot.use_time) }));
  for (const { id, scope, reach, label, create_time, urgent_alerts: urgentAlerts, urgent } of tokens) {
    const token = { scope, reach, label, urgentAlerts, urgent, createTime: Date.parse(create_time) };
    rows.push(tables.session.at(accountId, id).with(tokenSession(token, silenced)));
  }
  const folded = foldUsername(username);
  const about = { accountId, username, createTime };
  rows.push(tables.bot.at(groupId, folded).with({ ...about, resolves, available }));
  for (const id of otherGroupIds.filter((other) => other !== groupId))
    rows.push(tables.bot.at(id, folded).with({ ...about, resolves: false, external: true }));
  if (commands || sharedCommands.length > 0)
    rows.push(interactionTables.commands.at(accountId).with({ commands: commands ?? [], sharedCommands }));
  for (const { id, with_bots: withBots, secret, create_time, last_number: lastNumber, ...hook } of hooks) {
    const record = {
      ...hook,
      accountId,
      withBots,
      lastNumber,
      failTime: 0,
      retryTime: 0,
      botRun: 0,
      botTime: 0,
      secret: Buffer.from(secret, 'base64url'),
      createTime: Date.parse(create_time),
    };
    rows.push(botTables.hook.at(groupId, id).with(record));
  }
  return rows;
}
