import { createHash } from 'node:crypto';
import type { Core } from '../../../../chat/chat-host.js';
import { reaches } from '../../../../chat/context/reach.js';
import type { Caller, Message } from '../../../../chat/context/types.js';
import type { Access } from '../../../../chat/membership/access.js';
import { readEntryPages } from '../../../../chat/membership/conversation-entries.js';
import { isLogged, oldestLogged, readWholeLog } from '../../../../chat/message-log/change-log.js';
import { isVoteKey } from '../../../../chat/message-log/votes.js';
import { readRow, readRows } from '../../../../chat/store-access/read-rows.js';
import { isImported } from '../../../../chat/tables/imported-id.js';
import type { RefOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import { isBot } from '../../../../model/bots.js';
import { ifMember } from '../accounts/if-member.js';
import { commandIn, type SlashCommands } from '../interactions/slash-commands.js';
import { botEventTables, type BotEventRecord, type EventCursorRecord } from './bot-event-tables.js';

export type FinderDependencies = Pick<Core, 'context' | 'changes' | 'accesses'> & {
  readonly commands: SlashCommands;
};

/** A row of seen changes to write, or without `seen` to delete, and the event that reports it. */
type Difference = {
  readonly place: RefOf<typeof botEventTables.seenChange>;
  readonly seen: BotEventRecord | undefined;
  readonly event: BotEventRecord | undefined;
};

/** To be committed together. */
type Found = {
  readonly events: readonly BotEventRecord[];
  readonly differences?: readonly Difference[];
  readonly cursor: EventCursorRecord;
  /** The cursor passes entries that the change log no longer has. */
  readonly hasGap?: boolean;
};

export function sinceOf(access: Access): number {
  return access.kind === 'group' ? access.member.since : 0;
}

/** Derives a bot's events from a conversation's messages and change log, so it needs no history of the store. */
export class EventFinder {
  constructor(
    private readonly parts: FinderDependencies,
    private readonly bot: Caller,
  ) {}

  async conversationIds(): Promise<readonly string[]> {
    const all: string[] = [];
    for (const range of [tables.groupEntry.range(this.bot.accountId), tables.entry.range(this.bot.accountId)])
      for await (const { ids } of readEntryPages<unknown>(this.parts.context.store, range)) all.push(...ids);
    return all.filter((id) => reaches(this.bot, id));
  }

  /** For the token's first connection. */
  async cursorsAtPresent(): Promise<(readonly [id: string, cursor: EventCursorRecord])[]> {
    const startTime = this.parts.context.now();
    const cursors: (readonly [id: string, cursor: EventCursorRecord])[] = [];
    for (const id of await this.conversationIds()) {
      const access = await ifMember(this.parts.accesses.require(this.bot, id));
      if (!access) continue;
      const { seq, deletions: change } = access.head;
      cursors.push([
        id,
        { seq, change, since: sinceOf(access), startRevision: access.headRevision, startTime },
      ]);
    }
    return cursors;
  }

  /** For a conversation that the bot has entered after the token's first connection. */
  async cursorAtJoining(access: Access): Promise<EventCursorRecord> {
    const { id, head, memberRevision } = access;
    const since = sinceOf(access);
    if (since === 0) return { seq: 0, change: 0, since, startRevision: 0, startTime: 0 };
    const { store } = this.parts.context;
    // The member's own row changes with its role.
    const joining = await readRow(store, tables.message.at(id, since));
    const startRevision = joining ? (joining.record.appended ?? joining.revision) : memberRevision;
    const log = await readWholeLog(store, id, head.deletions);
    const first = log.find(({ revision }) => revision > startRevision);
    // Only so many commits can have pushed entries from after the joining out of the log.
    const mayHaveGap =
      first === log[0] && !isLogged(0, head.deletions) && !isLogged(startRevision, access.headRevision);
    const change = mayHaveGap ? 0 : (first?.number ?? head.deletions + 1) - 1;
    return {
      seq: since - 1,
      change,
      since,
      startRevision,
      startTime: joining?.record.createTime ?? head.lastTime,
    };
  }

  /** At most `room` events, except that those of one new message stay together. Undefined: there is nothing new. */
  async next(access: Access, cursor: EventCursorRecord, room: number): Promise<Found | undefined> {
    if (access.head.seq > cursor.seq) return this.nextMessages(access, cursor, room);
    return access.head.deletions > cursor.change ? this.nextChanges(access, cursor, room) : undefined;
  }

  private async nextMessages({ id, head }: Access, cursor: EventCursorRecord, room: number): Promise<Found> {
    const seqs = Array.from({ length: Math.min(room, head.seq - cursor.seq) }, (_, i) => cursor.seq + 1 + i);
    const messages = await this.parts.changes.get(this.bot, { conversationId: id, seqs });
    const events: BotEventRecord[] = [];
    for (const message of messages) {
      events.push(...(await this.eventsOf(message)));
      if (events.length >= room) return { events, cursor: { ...cursor, seq: message.seq } };
    }
    return { events, cursor: { ...cursor, seq: cursor.seq + seqs.length } };
  }

  private async eventsOf(message: Message): Promise<BotEventRecord[]> {
    const { event, senderId, mentions = [] } = message;
    const botId = this.bot.accountId;
    if (message.deleted || isImported(message)) return [];
    if (event?.kind === 'joined') return [eventOf('joined', message)];
    if (event?.kind === 'added')
      return event.members.map(({ accountId }) => eventOf('joined', message, { accountId }));
    if (event || senderId === botId) return [];
    if (await this.isCommandForBot(message)) return [eventOf('command', message)];
    const isMentioned = mentions.some((one) => 'accountId' in one && one.accountId === botId);
    return [eventOf('message', message), ...(isMentioned ? [eventOf('mention', message)] : [])];
  }

  /** A command that no bot has registered is for all of them. */
  private async isCommandForBot(message: Message): Promise<boolean> {
    const command = commandIn(message);
    if (!command || isBot(message.sender) || message.editTime !== undefined) return false;
    const registered = await this.parts.commands.list(this.bot, message.conversationId);
    const named = registered.filter(({ name }) => name === command.name);
    return named.length === 0 || named.some(({ botId }) => botId === this.bot.accountId);
  }

  private async nextChanges({ id, head }: Access, cursor: EventCursorRecord, room: number): Promise<Found> {
    const after = Math.max(cursor.change, oldestLogged(head.deletions) - 1);
    const { messages, next } = await this.parts.changes.list(this.bot, { conversationId: id, after });
    // A message that has come meanwhile goes before its changes.
    const known = messages.filter(({ seq }) => seq <= cursor.seq);
    const all = (await Promise.all(known.map(async (message) => this.differences(message, cursor)))).flat();
    const taken = all.slice(0, room);
    const isComplete = known.length === messages.length && taken.length === all.length;
    return {
      events: taken.flatMap(({ event }) => event ?? []),
      differences: taken,
      cursor: { ...cursor, change: isComplete ? next : after },
      hasGap: after > cursor.change,
    };
  }

  /** The log does not say how a message has changed, so this compares it with the changes seen before. */
  private async differences(message: Message, cursor: EventCursorRecord): Promise<Difference[]> {
    const { store, now } = this.parts.context;
    const { seenChange } = botEventTables;
    const prefix = [
      this.bot.accountId,
      this.bot.sessionId,
      message.conversationId,
      cursor.since,
      message.seq,
    ] as const;
    const rows = await readRows(store, seenChange.range(...prefix));
    const gone = new Map(rows.map(({ record }) => [record.id, record]));
    const added: Difference[] = [];
    for (const { event, isNews } of await this.changesOf(message, cursor)) {
      if (gone.delete(event.id) || event.accountId === this.bot.accountId) continue;
      added.push({
        place: seenChange.at(...prefix, event.id),
        seen: event,
        event: isNews ? event : undefined,
      });
    }
    const removed = [...gone.values()].map(({ id, type, accountId, emoji }): Difference => ({
      place: seenChange.at(...prefix, id),
      seen: undefined,
      event:
        type === 'reacted' && !message.deleted
          ? eventOf('unreacted', message, { accountId, emoji, time: now() }, id)
          : undefined,
    }));
    return [...removed, ...added];
  }

  /** All by which a message differs from a new one. */
  private async changesOf(
    message: Message,
    { startRevision, startTime }: EventCursorRecord,
  ): Promise<{ event: BotEventRecord; isNews: boolean }[]> {
    const { store, now } = this.parts.context;
    const { conversationId, seq, editTime, content } = message;
    if (message.deleted) return [{ event: eventOf('deleted', message, { time: now() }), isNews: true }];
    const rows = await readRows(store, tables.reaction.range(conversationId, seq));
    const reactions = rows.flatMap(({ parts: [, , emoji, order, accountId], revision }) => {
      if (content?.type === 'poll' && isVoteKey(emoji)) return [];
      const event = eventOf('reacted', message, { accountId, emoji, time: now() }, String(order));
      return [{ event, isNews: revision > startRevision }];
    });
    if (editTime === undefined || editTime < startTime || isImported(message)) return reactions;
    return [{ event: eventOf('edited', message, { time: editTime }, editTime), isNews: true }, ...reactions];
  }
}

/** `version` tells equal events of one message apart. The id covers the message's time, because a restore reuses numbers. */
function eventOf(
  type: BotEventRecord['type'],
  { conversationId, seq, senderId, createTime }: Message,
  { accountId = senderId, emoji = '', time = createTime }: Partial<BotEventRecord> = {},
  version: string | number = '',
): BotEventRecord {
  const identity = JSON.stringify([type, conversationId, seq, createTime, accountId, emoji, version]);
  const id = createHash('sha256').update(identity).digest().toString('base64url', 0, 16);
  return { id, type, conversationId, seq, accountId, emoji, time };
}
