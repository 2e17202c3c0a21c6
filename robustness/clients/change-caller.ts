import type { Message } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { ChangeRequest, SeenState } from '../history/change-record.js';
import { targetOf, type Login, type Way } from './caller.js';
import type { Recorder } from './recorder.js';

export type Place = { readonly conversation: string; readonly seq: number };

/** Makes and records one client's calls for messages that change. */
export class ChangeCaller {
  constructor(
    readonly name: string,
    private readonly recorder: Recorder,
  ) {}

  async post(way: Way, login: Login, message: Omit<Extract<ChangeRequest, { op: 'post' }>, 'op'>) {
    const { to, text, clientMessageId, replyTo } = message;
    return this.recorder.call({
      ...this.with(way, login, { op: 'post', ...message }),
      method: MessageService.method.sendMessage,
      request: {
        target: targetOf(to),
        text,
        clientMessageId,
        replyToSeq: BigInt(replyTo),
      },
      result: ({ message: seen }) => ({ states: seen ? [seenState(seen)] : [] }),
    });
  }

  /** `editId`: the same for all attempts. */
  async edit(way: Way, login: Login, edit: Place & { readonly text: string; readonly editId: string }) {
    const { conversation, seq, text, editId } = edit;
    return this.recorder.call({
      ...this.with(way, login, { op: 'edit', conversation, seq, text, editId }),
      method: MessageService.method.editMessage,
      request: { ...placeOf(edit), text, clientEditId: editId },
      result: ({ message }) => ({ states: message ? [seenState(message)] : [] }),
    });
  }

  async react(way: Way, login: Login, place: Place, emoji: string, remove: boolean) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'react', ...place, emoji, remove }),
      method: MessageService.method.react,
      request: { ...placeOf(place), emoji, remove },
      result: () => ({}),
    });
  }

  async pin(way: Way, login: Login, place: Place, remove: boolean) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'pin', ...place, remove }),
      method: MessageService.method.pinMessage,
      request: { ...placeOf(place), remove },
      result: () => ({}),
    });
  }

  /** Deletes the message for everyone. */
  async erase(way: Way, login: Login, place: Place) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'erase', ...place }),
      method: MessageService.method.deleteMessages,
      request: { conversationId: place.conversation, seqs: [BigInt(place.seq)], forEveryone: true },
      result: () => ({}),
    });
  }

  async read(way: Way, login: Login, conversation: string, after: number, size: number) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'readStates', conversation, after, size }),
      method: MessageService.method.listMessages,
      request: {
        target: { case: 'conversationId', value: conversation },
        pageSize: size,
        afterSeq: BigInt(after),
      },
      result: ({ messages, nextPageToken }) => ({
        states: messages.map(seenState),
        more: nextPageToken !== '',
      }),
    });
  }

  async get(way: Way, login: Login, conversation: string, seqs: readonly number[]) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'getMessages', conversation, seqs }),
      method: MessageService.method.getMessages,
      request: { conversationId: conversation, seqs: seqs.map(BigInt) },
      result: ({ messages }) => ({ states: messages.map(seenState) }),
    });
  }

  async versions(way: Way, login: Login, place: Place) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'listVersions', ...place }),
      method: MessageService.method.listVersions,
      request: placeOf(place),
      result: ({ versions }) => ({ texts: versions.map(({ text }) => text) }),
    });
  }

  /** One page contains all reactions, because there are few people. */
  async reactions(way: Way, login: Login, place: Place, emoji: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'listReactions', ...place, emoji }),
      method: MessageService.method.listReactions,
      request: { ...placeOf(place), emoji, pageSize: 200 },
      result: ({ members }) => ({ people: members.map(({ accountId }) => accountId) }),
    });
  }

  async pinned(way: Way, login: Login, conversation: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'listPinned', conversation }),
      method: MessageService.method.listPinned,
      request: { conversationId: conversation },
      result: ({ messages }) => ({ states: messages.map(seenState) }),
    });
  }

  /** Without `after`, it returns only the number from which to ask for later changes. */
  async changes(way: Way, login: Login, conversation: string, after?: number) {
    const since = after !== undefined && { after };
    return this.recorder.call({
      ...this.with(way, login, { op: 'listChanges', conversation, ...since }),
      method: MessageService.method.listChanges,
      request: { conversationId: conversation, ...(after !== undefined && { after: BigInt(after) }) },
      result: ({ messages, next, more }) => ({ states: messages.map(seenState), next: Number(next), more }),
    });
  }

  private with({ node, deadline }: Way, { token, account, session }: Login, request: ChangeRequest) {
    return { client: this.name, node, deadline, token, call: { ...request, account, session } };
  }
}

function placeOf({ conversation, seq }: Place) {
  return { conversationId: conversation, seq: BigInt(seq) };
}

export function seenState(message: Message): SeenState {
  const { conversationId, seq, senderId, clientMessageId, text, deleted, replyToSeq, pinned } = message;
  return {
    conversation: conversationId,
    seq: Number(seq),
    senderId,
    clientMessageId,
    text,
    deleted,
    replyTo: Number(replyToSeq),
    pinned,
    reactions: message.reactions.map(({ emoji, count, own }) => ({ emoji, count, own })),
  };
}
