import { isBot } from '../../model/bots.js';
import { textWith } from '../../model/content/fallback.js';
import { nameInShortcode } from '../../model/custom-emoji.js';
import { parseReaction } from '../../model/emoji.js';
import { clientIdPattern } from '../../model/limits.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { AmendmentDetails } from '../commits/messages/amendment.js';
import { comparedText, markOf } from '../commits/messages/edit-marks.js';
import { maxEdits } from '../commits/messages/log-commit-builder.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, isGroupId } from '../context/ids.js';
import type {
  Caller,
  Member,
  Message,
  MessageVersion,
  Page,
  PageRequest,
  MessageRequest,
} from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { previewFor, type Accesses } from '../membership/access.js';
import { isLogged, readLog } from '../message-log/change-log.js';
import { checkContent, pollIn } from '../message-log/message-content.js';
import { checkText } from '../message-log/message-text.js';
import { shownText } from '../message-log/to-message.js';
import { emojiOfKey, isVoteKey, keyOfEmoji, optionIdsOf, voteKey } from '../message-log/votes.js';
import type { MessageViews } from '../message-views/message-views.js';
import { PageBuilder } from '../pagination/page-builder.js';
import { Pagination } from '../pagination/pagination.js';
import { assertNotSilenced } from '../people/restrictions.js';
import type { Usernames, Writer } from '../people/usernames.js';
import { LegalHoldList } from '../service/legal-hold-list.js';
import { readRow } from '../store-access/read-rows.js';
import { isReadable } from '../tables/readable-ranges.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { EditOperation } from '../writer/forwarding/operation.js';
import { botButtons } from './bot-buttons.js';
import { checkEncryption, mentionSource } from './encrypted-text.js';
import type { MentionResolver } from './mention-resolver.js';
import type { EditRequest, ListedChanges, PinnedMessage, ReadablePinned } from './message-changes.js';
import { PinnedList } from './pinned-list.js';

const maxSeqs = 100;
/** Approximate number of messages in one answer. */
const listed = 200;

/** Whether people can react with `:name:`. */
export type ShortcodeCheck = (name: string) => Promise<boolean>;

/** Changes messages after they were sent; for deletions see `MessageStore`. */
export class MessageChangeStore {
  private readonly pins: PinnedList;

  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
    private readonly views: MessageViews,
    private readonly mentioned: MentionResolver,
    private readonly ignored: IgnoredReactions,
    private readonly isShortcode: ShortcodeCheck,
  ) {
    this.pins = new PinnedList(accesses, async (caller, id, seqs) => this.read(caller, id, seqs));
  }

  /**
   * Replaces the text of one of the caller's messages. Repeating a call with the same `clientEditId` changes
   * nothing. Throws EDIT_CONFLICT if `base` is not the current version.
   */
  async edit(caller: Caller, request: EditRequest): Promise<Message> {
    assertNotSilenced(caller);
    const { conversationId: id, seq, clientEditId, base, encrypted } = request;
    checkEncryption(id, request);
    const content =
      request.content?.type === 'buttons'
        ? botButtons(await this.usernames.of(caller.accountId), request.content)
        : request.content;
    if (content?.type === 'urgent') throw new ChatError('CONTENT_INVALID');
    if (content) checkContent(content);
    const text = encrypted?.ciphertext ?? textWith(content, request.text);
    // The files of a message never change, so they can be looked at before the commit.
    if (!encrypted && (text !== '' || !(await this.hasFiles(caller, id, seq)))) checkText(text);
    const ids = [clientEditId, base?.clientEditId ?? clientEditId];
    if (!ids.every((one) => clientIdPattern.test(one))) throw new ChatError('CLIENT_EDIT_ID_INVALID');
    const sender = await this.writerIn(caller, id);
    const mentions = isGroupId(id)
      ? await this.mentioned.in({ ...caller, ...sender }, id, mentionSource(text, encrypted), seq)
      : { mentioned: [] };
    const marked = content?.type === 'buttons' ? JSON.stringify([text, content]) : comparedText(id, text);
    const mark = markOf(clientEditId, marked);
    return this.rewrite(caller, id, {
      type: 'edit',
      sender,
      seq,
      text,
      content,
      mark,
      base,
      membersVersion: encrypted?.membersVersion,
      usesReserve: request.usesReserve,
      ...mentions,
      isHeld: isBot(sender.folded) && (await this.isHeld(id, seq)),
    });
  }

  private async isHeld(id: string, seq: number): Promise<boolean> {
    const { store } = this.context;
    const isHeld = await (await LegalHoldList.read(store)).inConversation(store, id);
    const message = isHeld && (await readRow(store, tables.message.at(id, seq)));
    return Boolean(message && isHeld(message.record.sender));
  }

  /** Ends the voting. For the poll's author, and for a group's moderators. */
  async closePoll(caller: Caller, { conversationId: id, seq }: MessageRequest): Promise<Message> {
    const sender = await this.writerIn(caller, id);
    return this.rewrite(caller, id, { type: 'closePoll', sender, seq });
  }

  /** Changes a message's content as the hook `amendmentRule` decides. For everybody who may post. */
  async amend(
    caller: Caller,
    request: MessageRequest & { readonly details: AmendmentDetails },
  ): Promise<Message> {
    assertNotSilenced(caller);
    const { conversationId: id, seq, details } = request;
    const sender = await this.writerIn(caller, id);
    return this.rewrite(caller, id, { type: 'amend', sender, seq, details });
  }

  private async rewrite(caller: Caller, id: string, operation: EditOperation): Promise<Message> {
    const message = await this.writers.get(id).edit(operation);
    return afterCommit(
      async () => (await this.ignored.without(caller.accountId, id, [message]))[0] ?? message,
    );
  }

  /** Up to `maxEdits` earlier texts of a message, after the first `skip`, and the current one. Only a legal hold keeps more. */
  async listVersions(
    caller: Caller,
    { conversationId: id, seq }: MessageRequest,
    skip = 0,
  ): Promise<MessageVersion[]> {
    checkConversationId(id);
    const { access, rows } = await this.accesses.read(
      caller,
      id,
      [
        tables.message.at(id, seq),
        tables.version
          .range(id, seq)
          .after(tables.version.at(id, seq, skip))
          .first(maxEdits),
      ],
      previewFor(caller),
    );
    const [message, versions] = rows;
    if (!message || !isReadable(access.readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    const { text, createTime, editTime, event } = message.record;
    if (text === null) throw new ChatError('MESSAGE_DELETED');
    if (event !== '') throw new ChatError('EVENT_NOT_CHANGEABLE');
    const earlier = versions.map(({ record }) => ({
      ...shownText(id, record.text),
      createTime: record.time,
    }));
    return [...earlier, { ...shownText(id, text), createTime: editTime || createTime }];
  }

  /** Adds a reaction, or removes it with `remove`. Repeating the call changes nothing. */
  async react(
    caller: Caller,
    request: MessageRequest & { readonly emoji: string; readonly remove: boolean },
  ): Promise<void> {
    const { conversationId: id, seq, remove } = request;
    if (!remove) assertNotSilenced(caller);
    const emoji = parseReaction(request.emoji);
    if (emoji === undefined) throw new ChatError('EMOJI_INVALID');
    const sender = await this.writerIn(caller, id);
    const name = nameInShortcode(emoji);
    // A reaction can be taken back after its emoji was removed.
    if (name !== undefined && !remove && !(await this.isShortcode(name)))
      throw new ChatError('EMOJI_INVALID');
    await this.writers.get(id).toggle({ type: 'react', sender, seq, emoji, remove });
  }

  /** Chooses an option of a poll, or takes that back with `remove`. Repeating the call changes nothing. */
  async vote(
    caller: Caller,
    request: MessageRequest & { readonly optionId: number; readonly remove: boolean },
  ): Promise<void> {
    const { conversationId: id, seq, optionId, remove } = request;
    if (!remove) assertNotSilenced(caller);
    const sender = await this.writerIn(caller, id);
    await this.writers.get(id).toggle({ type: 'vote', sender, seq, optionId, remove });
  }

  /** The people who have reacted with this emoji, earliest first. */
  async listReactions(
    caller: Caller,
    request: MessageRequest & PageRequest & { readonly emoji: string },
  ): Promise<Page<Member>> {
    const { conversationId: id, seq } = request;
    checkConversationId(id);
    const emoji = parseReaction(request.emoji);
    if (emoji === undefined) throw new ChatError('EMOJI_INVALID');
    if (!isVoteKey(emoji)) return this.listByKey(caller, request, emoji);
    const { rows } = await this.accesses.read(
      caller,
      id,
      [tables.annotation.at(id, seq)],
      previewFor(caller),
    );
    const optionIds = rows[0]?.record.optionIds;
    const key = keyOfEmoji(emoji, optionIds);
    const page = await this.listByKey(caller, request, key);
    return emojiOfKey(key, optionIds) === emoji ? page : { items: [], nextPageToken: '' };
  }

  /** The people who have chosen this option, earliest first. */
  async listVoters(
    caller: Caller,
    request: MessageRequest & PageRequest & { readonly optionId: number },
  ): Promise<Page<Member>> {
    const { conversationId, optionId } = request;
    checkConversationId(conversationId);
    return this.listByKey(caller, request, voteKey(optionId), (record) => {
      const poll = pollIn(record);
      if (!poll) throw new ChatError('NOT_A_POLL');
      if (!optionIdsOf(poll).includes(optionId)) throw new ChatError('POLL_OPTION_NOT_FOUND');
    });
  }

  /** `key`: an emoji, or the key of an option. `check` can refuse the message. */
  private async listByKey(
    caller: Caller,
    request: MessageRequest & PageRequest,
    key: string,
    check?: (record: MessageRecord) => void,
  ): Promise<Page<Member>> {
    const { conversationId: id, seq } = request;
    const pagination = new Pagination(['reactions', id, seq, key], request, ['number', 'text']);
    const after = pagination.position && tables.reaction.at(id, seq, key, ...pagination.position);
    const { access, rows } = await this.accesses.read(
      caller,
      id,
      [
        tables.message.at(id, seq),
        tables.reaction
          .range(id, seq, key)
          .after(after)
          .first(pagination.size + 1),
      ],
      previewFor(caller),
    );
    const [message, reactions] = rows;
    if (!message || !isReadable(access.readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    const { record } = message;
    // The reactions of a deleted message may remain for a moment.
    if (record.text === null) return { items: [], nextPageToken: '' };
    check?.(record);
    const page = reactions.slice(0, pagination.size);
    const numbers = page.map((reaction) => reaction.record.number);
    const people = await this.accesses.membersIn(access, [], numbers);
    const last = page.at(-1);
    const blocked = await this.ignored.blocks.by(caller.accountId);
    const items = numbers.map(people).filter((one) => !blocked.has(one.accountId));
    if (!last || reactions.length === page.length) return { items, nextPageToken: '' };
    const [, , , order, accountId] = last.parts;
    return { items, nextPageToken: pagination.tokenAt([order, accountId]) };
  }

  /**
   * Pins a message, or unpins it with `remove`. For both members of a direct conversation, and for a group's
   * moderators.
   */
  async pin(caller: Caller, request: MessageRequest & { readonly remove: boolean }): Promise<void> {
    const { conversationId: id, seq, remove } = request;
    const sender = await this.writerIn(caller, id);
    await this.writers.get(id).toggle({ type: 'pin', sender, seq, remove });
  }

  /** Newest message first, each with the username of the person who pinned it. */
  async listPinned(caller: Caller, id: string): Promise<readonly PinnedMessage[]> {
    return this.pins.all(caller, id);
  }

  /** Like `listPinned`, but only names the messages whose pack cannot be read now. */
  async listReadablePinned(caller: Caller, id: string): Promise<ReadablePinned> {
    return this.pins.readable(caller, id);
  }

  /**
   * The messages that changed after entry `after` of the change log, as they are now. Without `after`,
   * returns no messages and the number to start from as `next`. Throws CHANGES_NOT_KEPT.
   */
  async list(
    caller: Caller,
    request: { readonly conversationId: string; readonly after: number | undefined },
  ): Promise<ListedChanges> {
    const { conversationId: id, after } = request;
    const { head } = await this.accesses.require(caller, id);
    const last = head.deletions;
    if (after === undefined) return { messages: [], next: last, more: false };
    if (after > last || !isLogged(after, last)) throw new ChatError('CHANGES_NOT_KEPT');
    // Without the upper bound `last`: if a message changes again meanwhile, its entry moves to a higher number.
    const entries = await readLog(this.context.store, id, after);
    const end = Math.max(last, entries.at(-1)?.number ?? 0);
    const seen = new Set<number>();
    const parts: { readonly number: number; readonly seqs: readonly number[] }[] = [];
    for (const { number, seqs } of entries) {
      if (seen.size >= listed) break;
      parts.push({ number, seqs: seqs.filter((seq) => !seen.has(seq) && seen.add(seq)) });
    }
    // `next` cannot point into an entry, so an entry's messages are one item.
    const page = new PageBuilder<readonly Message[]>(Infinity);
    await page.fill(parts, async (some) => {
      const messages = await this.read(
        caller,
        id,
        some.flatMap(({ seqs }) => seqs),
      );
      const bySeq = new Map(messages.map((message) => [message.seq, message]));
      return some.map(({ seqs }) => seqs.flatMap((seq) => bySeq.get(seq) ?? []));
    });
    // The log has gaps, also at its end, so the last entry read may have a lower number than `end`.
    const next = page.isFull || seen.size >= listed ? (parts[page.items.length - 1]?.number ?? end) : end;
    return { messages: page.items.flat(), next, more: next < end };
  }

  /** Returns the messages with these numbers, without those that the caller can't see. */
  async get(
    caller: Caller,
    { conversationId: id, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<readonly Message[]> {
    checkConversationId(id);
    if (seqs.length === 0) throw new ChatError('SEQS_MISSING');
    if (seqs.length > maxSeqs) throw new ChatError('SEQS_TOO_MANY');
    return this.read(caller, id, [...new Set(seqs)]);
  }

  private async read(caller: Caller, id: string, seqs: readonly number[]): Promise<readonly Message[]> {
    const messages = await this.views.read(caller.accountId, id, seqs, previewFor(caller));
    // Throws the error that explains why the messages cannot be read.
    if (!messages) await this.accesses.require(caller, id);
    return messages ?? [];
  }

  private async hasFiles(caller: Caller, id: string, seq: number): Promise<boolean> {
    const [message] = await this.get(caller, { conversationId: id, seqs: [seq] });
    return message?.files !== undefined;
  }

  private async writerIn(caller: Caller, id: string): Promise<Writer> {
    checkConversationId(id);
    return isGroupId(id) ? this.usernames.writer(caller) : { accountId: caller.accountId, folded: '' };
  }
}
