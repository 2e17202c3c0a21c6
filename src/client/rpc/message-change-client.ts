import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import type { ContentInput } from '../../model/content/content.js';
import { textWith } from '../../model/content/fallback.js';
import type { EditBase } from '../../model/edit-base.js';
import { encodeContent } from '../../wire/content.js';
import { decodeMember } from '../codec/decode-group.js';
import { decodeMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Member, Message, MessageName, MessageVersion, Page, PageRequest } from '../types.js';
import { ServiceClient } from './service-client.js';

export type ReadablePinned = {
  readonly pinned: readonly { readonly message: Message; readonly pinnedBy: string }[];
  readonly unreadableSeqs: readonly number[];
};

const rpc = MessageService.method;

/**
 * The API's methods for changing messages after they were sent. All are idempotent, so they are repeated on
 * other servers until one answers. They throw the same errors as the methods of `ChatClient`.
 */
export class MessageChangeClient extends ServiceClient {
  /** Some messages of a conversation, at most 100. Those that the user cannot see are missing. */
  async get(
    request: { readonly conversationId: string; readonly seqs: readonly number[] },
    options: RequestOptions = {},
  ): Promise<readonly Message[]> {
    return (await this.repeat(rpc.getMessages, request, options)).messages.map(decodeMessage);
  }

  /**
   * Changes the text of one of the user's messages. Repeating an edit with the same `clientEditId` changes
   * nothing. Default: a new id. With `base`, throws EDIT_CONFLICT if the message has been edited since that version.
   */
  async edit(
    request: MessageName & {
      readonly text: string;
      /** Changes a poll or a call, if `text` is empty or its fallback. Options keep their votes by their ids. */
      readonly content?: ContentInput | undefined;
      readonly clientEditId?: string;
      readonly base?: EditBase | undefined;
    },
    options: RequestOptions = {},
  ): Promise<Message> {
    const { conversationId, seq, text, content, base } = request;
    const { clientEditId = this.failover.parts.random.id() } = request;
    // In `{ ...message, text }`, the content is the outdated one.
    const isCurrent =
      content && content.type !== 'urgent' && (text === '' || text === textWith(content, text));
    const query = {
      conversationId,
      seq,
      text,
      clientEditId,
      ...(isCurrent && { content: encodeContent(content) }),
      base: base && encodeBase(base),
    };
    return decodeMessage(requiredField((await this.repeat(rpc.editMessage, query, options)).message));
  }

  /** All texts of a message, from the oldest to the current one. */
  async listVersions(message: MessageName, options: RequestOptions = {}): Promise<readonly MessageVersion[]> {
    const all: MessageVersion[] = [];
    for (;;) {
      const { versions, more } = await this.repeat(
        rpc.listVersions,
        { ...message, skip: all.length },
        options,
      );
      // Every response ends with the current text.
      all.push(
        ...(more ? versions.slice(0, -1) : versions).map((version) => pick(version, 'text', 'createTime')),
      );
      if (!more) return all;
    }
  }

  /** Adds a reaction, or removes it with `remove`. */
  async react(
    request: MessageName & { readonly emoji: string; readonly remove?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.react, request, options);
  }

  /** The people who have reacted with an emoji, earliest first. */
  async listReactions(
    request: MessageName & PageRequest & { readonly emoji: string },
    options: RequestOptions = {},
  ): Promise<Page<Member>> {
    const { members, nextPageToken } = await this.repeat(rpc.listReactions, request, options);
    return { items: members.map(decodeMember), nextPageToken };
  }

  /** Chooses an option of a poll, or takes that vote back with `remove`. A single choice replaces the earlier one. */
  async vote(
    request: MessageName & { readonly optionId: number; readonly remove?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.vote, request, options);
  }

  /** The people who have chosen an option, earliest first. */
  async listVoters(
    request: MessageName & PageRequest & { readonly optionId: number },
    options: RequestOptions = {},
  ): Promise<Page<Member>> {
    const { members, nextPageToken } = await this.repeat(rpc.listVoters, request, options);
    return { items: members.map(decodeMember), nextPageToken };
  }

  /** Ends the voting for good, and returns the poll with its final counts. For its author and for moderators. */
  async closePoll(poll: MessageName, options: RequestOptions = {}): Promise<Message> {
    return decodeMessage(requiredField((await this.repeat(rpc.closePoll, poll, options)).message));
  }

  /** Pins a message, or unpins it with `remove`. */
  async pin(
    request: MessageName & { readonly remove?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.pinMessage, request, options);
  }

  /** The pinned messages, latest message first. `pinnedBy`: a username; empty if that account was deleted. */
  async listPinned(conversationId: string, options: RequestOptions = {}): Promise<ReadablePinned['pinned']> {
    return (await this.#listPinned({ conversationId }, options)).pinned;
  }

  /** Like `listPinned`, but only names old messages that cannot be read now, as while the bucket is down. */
  async listReadablePinned(conversationId: string, options: RequestOptions = {}): Promise<ReadablePinned> {
    return this.#listPinned({ conversationId, skipUnreadable: true }, options);
  }

  async #listPinned(
    request: { readonly conversationId: string; readonly skipUnreadable?: true },
    options: RequestOptions,
  ): Promise<ReadablePinned> {
    const reply = await this.repeat(rpc.listPinned, request, options);
    const pinned = reply.messages.map((message, i) => ({
      message: decodeMessage(message),
      pinnedBy: reply.pinnedBy[i] ?? '',
    }));
    return { pinned, unreadableSeqs: reply.unreadableSeqs.map(Number) };
  }
}

function encodeBase({ clientEditId, editTime }: EditBase) {
  if (clientEditId !== undefined) return { version: { case: 'clientEditId' as const, value: clientEditId } };
  return editTime ? { version: { case: 'editTime' as const, value: editTime } } : {};
}
