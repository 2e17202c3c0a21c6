import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import type { Message } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService, type SendMessageRequestSchema } from '../../src/api/holdfast/v1/message_pb.js';
import { ChatClient } from '../../src/client/chat-client.js';
import { ClientError } from '../../src/client/client-error.js';
import type { RequestRules } from '../../src/client/transport/failover.js';
import { RouteChannel } from '../cluster/route-channel.js';
import { routeTransport } from '../cluster/route-transport.js';
import type { SimulatedCluster } from '../cluster/simulated-cluster.js';

/** `reason`: of the refusal. Empty if there is a response. */
export type Outcome<T> = { readonly response?: T; readonly reason: string };

type Send = Partial<Omit<MessageShape<typeof SendMessageRequestSchema>, '$typeName' | 'content'>> &
  Pick<MessageInitShape<typeof SendMessageRequestSchema>, 'content'>;

export function targetOf(conversationId: string): { case: 'conversationId'; value: string } {
  return { case: 'conversationId', value: conversationId };
}

/** One device of a person, a bot or an operator. It uses the client library, which moves on to another node by itself. */
export class Person {
  readonly client: ChatClient;

  /** `node`: the index of the node that it tries first. */
  constructor(
    private readonly cluster: SimulatedCluster,
    node: number,
    readonly username: string,
    readonly token = '',
    readonly accountId = '',
  ) {
    const client = ChatClient.create({
      servers: Array.from({ length: cluster.size }, (_, i) => `node:${((node + i) % cluster.size) + 1}`),
      createTransport: (server) =>
        routeTransport(new RouteChannel(cluster, Number(server.slice(5)) - 1, username)),
      addresses: 'grpc',
      exchange: false,
      preferNear: false,
      patience: 300_000,
    });
    this.client = token === '' ? client : client.as(token);
  }

  /** The same session, through another node. */
  through(node: number): Person {
    return new Person(this.cluster, node, this.username, this.token, this.accountId);
  }

  /** Repeats the request until its outcome is known, as somebody does who presses the button again. Throws a refusal. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    rules?: RequestRules,
  ): Promise<MessageShape<O>> {
    const { message } = await this.client.extend((failover) =>
      failover.repeat(
        ({ transport }, { signal, headers }) => transport.unary(method, signal, undefined, headers, request),
        rules,
      ),
    );
    return message;
  }

  /** Like `call`, but returns a refusal. A repetition can be refused because the first request has worked. */
  async attempt<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    rules?: RequestRules,
  ): Promise<Outcome<MessageShape<O>>> {
    try {
      return { response: await this.call(method, request, rules), reason: '' };
    } catch (error) {
      if (error instanceof ClientError) return { reason: error.reason };
      throw error;
    }
  }

  /** Like `attempt`, without a repetition. The reason can leave the outcome open. */
  async once<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
  ): Promise<Outcome<MessageShape<O>>> {
    return this.attempt(method, request, { givesUp: () => true });
  }

  /** `to`: a conversation's ID, or a person. */
  async say(to: string | Person, text: string, more: Send = {}): Promise<Message> {
    const target =
      typeof to === 'string' ? targetOf(to) : ({ case: 'username', value: to.username } as const);
    const { message } = await this.call(MessageService.method.sendMessage, {
      target,
      text,
      clientMessageId: crypto.randomUUID(),
      knownSeq: 0n,
      ...more,
    });
    if (!message) throw new Error('SendMessage has returned no message');
    return message;
  }

  /** The first 200, in order, without the channel's events. */
  async messages(conversationId: string): Promise<Message[]> {
    const request = { target: targetOf(conversationId), afterSeq: 0n, pageSize: 200 };
    return (await this.call(MessageService.method.listMessages, request)).messages.filter(
      ({ event }) => !event,
    );
  }
}
