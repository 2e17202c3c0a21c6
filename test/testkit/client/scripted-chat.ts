import { create } from '@bufbuild/protobuf';
import {
  SubscribeResponseSchema,
  type SubscribeRequest,
  type SubscribeResponse,
} from '../../../src/api/holdfast/v1/message_pb.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import { ChatModel, type ChatModelOptions } from '../../../src/client/chat-model.js';
import { ChatSession } from '../../../src/client/chat-session.js';
import { MemoryOutboxStorage } from '../../../src/client/outbox/outbox-storage.js';
import { FakeClock, quiet } from '../time/fake-clock.js';
import { plainRandom, transports, type ScriptedServer } from './scripted-servers.js';

type Event = SubscribeResponse['event'];

/** A server with one conversation, c, between the user and ben. The test controls its answers. */
export class Script {
  id = 'c';
  /** Numbers of the messages that the reader can see. */
  seqs: number[] = [];
  headSeq = 0;
  readSeq = 0;
  /** Reactions to each message. */
  reactions: { readonly emoji: string; readonly count: number; readonly own: boolean }[] = [];
  /** There are older messages than `seqs`. */
  hasOlder = false;
  /** Ids of the accounts that the user blocks. */
  blocked: string[] = [];
  /** The names of the called methods. */
  readonly asked: string[] = [];
  /** `known_seq` of the last sent message. */
  known: bigint | undefined;
  /** Functions to run before a call is answered, by method. */
  before: Record<string, () => unknown> = {};
  /** Streams begin once it resolves. */
  connecting: Promise<void> = Promise.resolve();
  /** The token with which the last stream began. */
  resumed = '';
  private readonly streams = new Set<(step: Event | Error) => void>();

  /** Sends an event or an error to every open stream. */
  emit(event: Event | Error): void {
    for (const push of this.streams) push(event);
  }

  message(seq: number, text = `text ${seq}`) {
    const senderId = seq % 2 === 0 ? 'me' : 'ben';
    return {
      conversationId: this.id,
      seq: BigInt(seq),
      senderId,
      sender: senderId,
      text,
      clientMessageId: `${seq}`,
      createTime: { seconds: BigInt(seq), nanos: 0 },
      reactions: this.reactions,
    };
  }

  event(seq: number): Event {
    this.seqs.push(seq);
    this.headSeq = seq;
    return create(SubscribeResponseSchema, { event: { case: 'message', value: this.message(seq) } }).event;
  }

  deletion(seq: number): Event {
    this.seqs = this.seqs.filter((one) => one !== seq);
    const value = { conversationId: this.id, seqs: [BigInt(seq)] };
    return create(SubscribeResponseSchema, { event: { case: 'messageDeleted', value } }).event;
  }

  get server(): ScriptedServer {
    const answer = async <T>(method: string, act: () => T): Promise<T> => {
      this.asked.push(method);
      const result = act();
      await this.before[method]?.();
      return result;
    };
    return {
      conversations: {
        listConversations: () =>
          answer('list', () => {
            const last = this.seqs.at(-1);
            if (last === undefined) return {};
            const { headSeq, readSeq } = this;
            const counts = { headSeq: BigInt(headSeq), readSeq: BigInt(readSeq), unreadCount: 0n };
            return {
              conversations: [{ id: this.id, title: 'ben', ...counts, lastMessage: this.message(last) }],
            };
          }),
        markRead: ({ seq }) =>
          answer('mark', () => {
            this.readSeq = Number(seq);
            return { readSeq: seq };
          }),
      },
      people: {
        listBlocked: async () => {
          await this.before.blocked?.();
          return { people: this.blocked.map((accountId) => ({ accountId, username: accountId })) };
        },
      },
      messages: {
        listMessages: () =>
          answer('read', () => ({
            messages: this.seqs.map((seq) => this.message(seq)).reverse(),
            nextPageToken: this.hasOlder ? 'older' : '',
          })),
        react: () => answer('react', () => ({})),
        deleteMessages: () => answer('delete', () => ({})),
        sendMessage: ({ clientMessageId, knownSeq }) =>
          answer('send', () => {
            this.known = knownSeq;
            const seq = this.headSeq + 2 - (this.headSeq % 2);
            return { message: { ...this.message(seq), clientMessageId } };
          }),
        subscribe: (request) => this.stream(request),
      },
    };
  }

  private async *stream({ resumeToken }: SubscribeRequest) {
    this.resumed = resumeToken;
    await this.connecting;
    const steps: (Event | Error)[] = [];
    let wake: () => void = () => undefined;
    const push = (step: Event | Error) => {
      steps.push(step);
      wake();
    };
    this.streams.add(push);
    yield { event: { case: 'heartbeat' as const, value: {} }, resumeToken: 't' };
    for (;;) {
      const step = steps.shift();
      if (step instanceof Error) {
        this.streams.delete(push);
        throw step;
      }
      if (step) yield create(SubscribeResponseSchema, { resumeToken: 't', event: step });
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  }
}

/** A model that is connected to the server, and shows the conversation. */
export async function startModel(script: Script, options: ChatModelOptions = {}) {
  const clock = new FakeClock();
  const { names, createTransport } = transports([script.server]);
  const random = plainRandom();
  const client = ChatClient.create({ servers: names, createTransport, addresses: 'grpc', clock, random });
  const saved = { username: 'me', accountId: 'me', token: 'token', servers: names };
  const session = await ChatSession.open({ client, saved, storage: new MemoryOutboxStorage() });
  const model = new ChatModel(session, options);
  model.start();
  await quiet();
  const timeline = model.open({ conversationId: script.id });
  await quiet();
  const shown = () => timeline.getSnapshot().messages.map(({ seq }) => seq);
  return { clock, session, model, timeline, shown };
}
