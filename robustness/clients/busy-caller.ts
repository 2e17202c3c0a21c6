import { ConversationService, type Message } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { BusyRequest } from '../history/busy-record.js';
import type { Login, Way } from './caller.js';
import type { Ended, Recorder } from './recorder.js';

/** A reaction, a pin or a membership. Its changes have no ids by which a server could recognise a late copy. */
export interface Flag {
  set(way: Way, on: boolean): Promise<Ended<unknown>>;
  read(way: Way): Promise<Ended<unknown>>;
}

/** Makes and records one client's requests in the busy group, as its owner. */
export class BusyCaller {
  constructor(
    private readonly name: string,
    private readonly recorder: Recorder,
    private readonly owner: Login,
    private readonly group: string,
  ) {}

  /** Returns the number of the message; undefined unless it is acknowledged. */
  async send(way: Way, id: string, isRetry: boolean): Promise<bigint | undefined> {
    const { reply } = await this.recorder.call({
      ...this.with(way, { op: 'pipelinedSend', id, isRetry }),
      method: MessageService.method.sendMessage,
      request: { target: { case: 'conversationId', value: this.group }, text: 'busy', clientMessageId: id },
      result: ({ message }) => ({ sentAs: Number(message?.seq) }),
    });
    return reply?.message?.seq;
  }

  reaction(seq: bigint): Flag {
    const flag = `the reaction to ${seq}`;
    return {
      set: async (way, on) =>
        this.recorder.call({
          ...this.with(way, { op: 'setFlag', flag, on }),
          method: MessageService.method.react,
          request: { conversationId: this.group, seq, emoji: '👍', remove: !on },
          result: () => ({}),
        }),
      read: this.messageReader(flag, seq, ({ reactions }) => reactions.length > 0),
    };
  }

  pin(seq: bigint): Flag {
    const flag = `the pin of ${seq}`;
    return {
      set: async (way, on) =>
        this.recorder.call({
          ...this.with(way, { op: 'setFlag', flag, on }),
          method: MessageService.method.pinMessage,
          request: { conversationId: this.group, seq, remove: !on },
          result: () => ({}),
        }),
      read: this.messageReader(flag, seq, ({ pinned }) => pinned),
    };
  }

  membership(username: string, login: Login): Flag {
    const flag = `the membership of ${username}`;
    const { recorder, group: conversationId } = this;
    const { addMembers, removeMember } = ConversationService.method;
    return {
      set: async (way, on) => {
        const recorded = { ...this.with(way, { op: 'setFlag', flag, on }), result: () => ({}) };
        return on
          ? recorder.call({
              ...recorded,
              method: addMembers,
              request: { conversationId, usernames: [username] },
            })
          : recorder.call({ ...recorded, method: removeMember, request: { conversationId, username } });
      },
      read: async (way) =>
        recorder.call({
          ...this.with(way, { op: 'readFlag', flag }, login),
          method: MessageService.method.listMessages,
          request: { target: { case: 'conversationId', value: conversationId }, pageSize: 1 },
          result: () => ({ on: true }),
        }),
    };
  }

  private messageReader(flag: string, seq: bigint, isOn: (message: Message) => boolean): Flag['read'] {
    return async (way) =>
      this.recorder.call({
        ...this.with(way, { op: 'readFlag', flag }),
        method: MessageService.method.getMessages,
        request: { conversationId: this.group, seqs: [seq] },
        result: ({ messages }) => ({ on: messages.some(isOn) }),
      });
  }

  private with(way: Way, request: BusyRequest, { token, account, session }: Login = this.owner) {
    return { ...way, client: this.name, token, call: { ...request, account, session } };
  }
}
