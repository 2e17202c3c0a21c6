// A connected person: one WebSocket with a subscription like the web app's. Events are decoded only as far as needed.
import { setTimeout as sleep } from 'node:timers/promises';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import {
  ConversationKind,
  MessageSchema,
  ListConversationsRequestSchema,
  MarkReadRequestSchema,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import {
  ListMessagesRequestSchema,
  SendMessageRequestSchema,
  SignalTypingRequestSchema,
  SubscribeRequestSchema,
  SubscribeResponseSchema,
} from '../../src/api/holdfast/v1/message_pb.js';
import { GetPresenceRequestSchema } from '../../src/api/holdfast/v1/people_pb.js';
import { encode } from '../testbed/api.js';
import { ExchangeClient, Refused } from '../testbed/exchange-client.js';
import { pageSize } from './mix.js';
import type { Conversation, Member } from './organisation.js';

const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
const features = { kinds, changes: true, live: true, personal: true, readers: true, threads: true };
const list = encode(ListConversationsRequestSchema, { kinds, pageSize });
const eventFields = SubscribeResponseSchema.field;

/** A person's view of a conversation. */
export type Seat = { readonly conversation: Conversation; received: number; read: number };

export class Person {
  readonly seats: readonly Seat[];
  private connection: Promise<ExchangeClient> | undefined;
  private resumeToken = '';
  private inFlight = 0;
  private subscribed = false;

  constructor(
    private readonly member: Member,
    private readonly webAddress: string,
    /** Called once for each message that arrives in order. */
    private readonly onMessage: (person: Person, clientMessageId: string) => void,
  ) {
    this.seats = member.conversations.map((conversation) => ({
      conversation,
      received: conversation.lastSeq,
      read: 0,
    }));
  }

  get idle(): boolean {
    return this.subscribed && this.inFlight === 0;
  }

  /** Resolves when the subscription has caught up. Whenever it is refused or ends, it is resumed. */
  connect(): Promise<void> {
    return new Promise((resolve) => void this.follow(resolve));
  }

  /** The next connection begins with the present. */
  leave(): void {
    this.disconnect();
    this.resumeToken = '';
  }

  async reconnect(): Promise<unknown> {
    this.disconnect();
    return Promise.all([this.connect(), this.call('ConversationService/ListConversations', list)]);
  }

  send({ conversation, received }: Seat, clientMessageId: string, text: string): Promise<unknown> {
    const target = { case: 'conversationId', value: conversation.id } as const;
    const request = { target, text, clientMessageId, knownSeq: BigInt(received) };
    return this.call('MessageService/SendMessage', encode(SendMessageRequestSchema, request));
  }

  typing({ conversation }: Seat): Promise<unknown> {
    const request = { conversationId: conversation.id };
    return this.call('MessageService/SignalTyping', encode(SignalTypingRequestSchema, request));
  }

  markRead(seat: Seat): Promise<unknown> {
    seat.read = seat.received;
    const request = { conversationId: seat.conversation.id, seq: BigInt(seat.read), threads: true };
    return this.call('ConversationService/MarkRead', encode(MarkReadRequestSchema, request));
  }

  page({ conversation }: Seat): Promise<unknown> {
    const request = {
      target: { case: 'conversationId', value: conversation.id },
      pageSize,
      threads: true,
    } as const;
    return this.call('MessageService/ListMessages', encode(ListMessagesRequestSchema, request));
  }

  presence(): Promise<unknown> {
    const request = { accountIds: [...this.member.colleagues], active: true };
    return this.call('PeopleService/GetPresence', encode(GetPresenceRequestSchema, request));
  }

  private async call(method: string, body: Uint8Array): Promise<unknown> {
    if (!this.connection) throw new Error('the person is not connected');
    this.inFlight += 1;
    try {
      return await (await this.connection).call(`holdfast.v1.${method}`, body);
    } finally {
      this.inFlight -= 1;
    }
  }

  private disconnect(): void {
    this.connection?.then((client) => client.close()).catch(() => undefined);
    this.connection = undefined;
    this.subscribed = false;
  }

  private async follow(onCaughtUp: () => void): Promise<void> {
    for (;;) {
      this.connection ??= ExchangeClient.overWebSocket(this.webAddress, `Bearer ${this.member.token}`);
      const { connection } = this;
      const request = encode(SubscribeRequestSchema, { ...features, resumeToken: this.resumeToken });
      let heartbeats = 0;
      const onEvent = (event: Uint8Array) => {
        // The second heartbeat ends the catching up.
        if (this.connection !== connection || !this.receive(event) || ++heartbeats !== 2) return;
        this.subscribed = true;
        onCaughtUp();
      };
      const end = await connection
        .then((client) => client.call('holdfast.v1.MessageService/Subscribe', request, onEvent))
        .catch((error: unknown) => error);
      if (this.connection !== connection) return;
      this.subscribed = false;
      const asked =
        end instanceof Refused && end.reason === 'SERVER_OVERLOADED' ? end.retryDelayMs : undefined;
      await sleep((asked ?? 500) * (1 + Math.random() / 2));
      if (this.connection !== connection) return;
      if (asked === undefined) this.disconnect();
    }
  }

  /** Returns whether the event is a heartbeat. */
  private receive(event: Uint8Array): boolean {
    let isHeartbeat = false;
    for (const reader = new BinaryReader(event); reader.pos < reader.len;) {
      const [field, type] = reader.tag();
      isHeartbeat ||= field === eventFields.heartbeat.number;
      if (field === eventFields.message.number) this.receiveMessage(reader.bytes());
      else if (field === eventFields.resumeToken.number) this.resumeToken = reader.string();
      else reader.skip(type);
    }
    return isHeartbeat;
  }

  private receiveMessage(message: Uint8Array): void {
    let [conversationId, seq, id] = ['', 0, ''];
    for (const reader = new BinaryReader(message); reader.pos < reader.len && id === '';) {
      const [field, type] = reader.tag();
      if (field === MessageSchema.field.conversationId.number) conversationId = reader.string();
      else if (field === MessageSchema.field.seq.number) seq = reader.uint32();
      else if (field === MessageSchema.field.clientMessageId.number) id = reader.string();
      else reader.skip(type);
    }
    const seat = this.seats.find(({ conversation }) => conversation.id === conversationId);
    if (!seat || seq <= seat.received) return;
    seat.received = seq;
    this.onMessage(this, id);
  }
}
