import { peopleInContent } from '../tables/stored-content.js';
import type { Change, Store } from '../../storage/kv/store.js';
import type { EventBody } from '../context/types.js';
import { reactionsOf, withAnnotation } from '../message-log/annotations.js';
import type { MemberLookup } from '../message-log/member-lookup.js';
import { newlyMentioned } from '../message-log/mention-rows.js';
import { toMention, toMessage } from '../message-log/to-message.js';
import {
  emojiOfKey,
  keyOfEmoji,
  optionIdsOf,
  talliesOf,
  voteKey,
  withReactions,
} from '../message-log/votes.js';
import { readRows } from '../store-access/read-rows.js';
import type { AnnotationRecord } from '../tables/change-tables.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables, type HeadRecord } from '../tables/tables.js';
import type { Partition } from '../tables/partition-of.js';

/** A message that a commit has changed, with the details from other rows of the commit. */
export type MessageUpdate = {
  readonly type: 'updated';
  readonly conversationId: string;
  readonly seq: number;
  annotation: AnnotationRecord | undefined;
  /** Set if the text was edited. */
  record: MessageRecord | undefined;
  /** Numbers of the people whom the edited text newly mentions. */
  readonly mentioned: number[];
  /** The commit also pins or unpins messages, possibly this one. */
  pins: boolean;
  /** The message has entered or left a thread, or counts there in another way. */
  moved?: true;
  /** `number`: the person's number in the conversation; undefined if the reaction was removed. */
  readonly reacted: { readonly emoji: string; readonly accountId: string; readonly number?: number }[];
  /** The event for all subscribers; undefined until the usernames in it are known. */
  body?: EventBody | undefined;
  /** Set if one of the two people blocks the other or once did. Tells who may read the message. */
  head?: HeadRecord | undefined;
};

/** Collects the message changes of one commit. The log entry comes first and names the message; later rows have the details. */
export class MessageUpdates {
  private readonly byName = new Map<string, MessageUpdate>();

  /** Adds a message that an entry of the change log names. */
  add(conversationId: string, seq: number): MessageUpdate {
    const update: MessageUpdate = {
      type: 'updated',

      conversationId,
      seq,
      annotation: undefined,
      record: undefined,
      pins: false,
      mentioned: [],
      reacted: [],
    };
    this.byName.set(`${conversationId} ${seq}`, update);
    return update;
  }

  get all(): Iterable<MessageUpdate> {
    return this.byName.values();
  }

  /** Reads the details from a row that follows the log entry. */
  take(change: Change, { id }: Partition): void {
    if (this.byName.size === 0) return;
    const { key } = change;
    const value = change.type === 'put' ? change.value : undefined;
    const updateOf = (seq: number) => this.byName.get(`${id} ${seq}`);
    if (tables.pins.has(key)) {
      for (const update of this.all) update.pins = true;
    } else if (tables.answer.has(key)) {
      const update = updateOf(tables.answer.partsOf(key)[2]);
      if (update) update.moved = true;
    } else if (tables.reaction.has(key)) {
      const [, seq, emoji, , accountId] = tables.reaction.partsOf(key);
      updateOf(seq)?.reacted.push({ emoji, accountId, ...(value && tables.reaction.decode(value)) });
    } else if (value && tables.annotation.has(key)) {
      const update = updateOf(tables.annotation.partsOf(key)[1]);
      if (update) update.annotation = tables.annotation.decode(value);
    } else if (value && tables.message.has(key)) {
      const update = updateOf(tables.message.partsOf(key)[1]);
      const record = update && tables.message.decode(value);
      // Without a text, the same commit has deleted the message, which has its own log entry.
      if (update && record?.text !== null) update.record = record;
    } else if (value && tables.mention.has(key)) {
      const [, number, seq] = tables.mention.partsOf(key);
      updateOf(seq)?.mentioned.push(...newlyMentioned(number, value));
    }
  }
}

/** Numbers of all people who appear in the update. */
export function peopleInUpdate({ record, mentioned, reacted }: MessageUpdate): readonly number[] {
  const written = record ? [record.sender, ...record.mentions, ...peopleInContent(record.content)] : [];
  return [...written, ...mentioned, ...reacted.flatMap(({ number }) => number ?? [])];
}

/** The event for subscribers. For an edited message, it does not mark a subscriber's own reactions (see withOwn). */
export function updateBody(update: MessageUpdate, people: MemberLookup): EventBody {
  const { conversationId, seq, annotation, record, mentioned, reacted } = update;
  if (record) {
    const message = withAnnotation(toMessage(conversationId, seq, record, people), annotation, new Set());
    return {
      type: 'messageChanged',
      message,
      mentioned: mentioned.map((number) => toMention(number, people)),
    };
  }
  const reactions = annotation ? reactionsOf(annotation) : [];
  const { optionIds = [], pinned = false } = annotation ?? {};
  return {
    type: 'messageMarked',
    conversationId,
    seq,
    pinned,
    reactions,
    ...(optionIds.length > 0 && { tallies: talliesOf(optionIds, reactions) }),
    reacted: reacted.map(({ emoji: key, accountId, number }) => {
      const optionId = optionIds.find((id) => voteKey(id) === key);
      return {
        emoji: emojiOfKey(key, optionIds) ?? key,
        accountId,
        username: number === undefined ? '' : people(number).username,
        removed: number === undefined,
        ...(optionId !== undefined && { optionId }),
      };
    }),
  };
}

/** The emoji with which each account has reacted to a message, by account id. */
export async function readReactors(
  store: Pick<Store, 'read'>,
  id: string,
  seq: number,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const reactors = new Map<string, Set<string>>();
  for (const { parts } of await readRows(store, tables.reaction.range(id, seq))) {
    const [, , emoji, , accountId] = parts;
    reactors.set(accountId, (reactors.get(accountId) ?? new Set<string>()).add(emoji));
  }
  return reactors;
}

/** The same event for a person who has reacted to the message: marks their own reactions. */
export function withOwn(body: EventBody, emojis: ReadonlySet<string> | undefined): EventBody {
  if (!emojis || body.type !== 'messageChanged') return body;
  const { message } = body;
  const optionIds = optionIdsOf(message.content);
  const reactions = message.reactions?.map((one) => ({
    ...one,
    own: emojis.has(keyOfEmoji(one.emoji, optionIds)),
  }));
  return reactions ? { ...body, message: withReactions(message, reactions) } : body;
}
