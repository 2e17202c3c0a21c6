// People with normal habits: each has a connection and a subscription, and sends one message at a time.
import { Client, credentials, status, type Metadata } from '@grpc/grpc-js';
import { eventually } from '../../harness/deadline.js';
import { SubscribeResponseSchema } from '../../src/api/holdfast/v1/message_pb.js';
import { join, messageTo, withId } from './api.js';
import { connect, type Connection, type Ports, type Transport } from './connection.js';
import { turn } from './turn.js';

const messageTag = SubscribeResponseSchema.field.message.number * 8 + 2;

type Person = { readonly connection: Connection; readonly message: Buffer };

export class EverydayPeople {
  /** Number of repeated attempts, which happen on an overloaded machine. The time of a send includes them. */
  repeated = 0;
  private readonly people: Person[] = [];
  /** Events that are due. A message goes to its sender and its recipient. */
  private undelivered = 0;

  /** Spreads the people over the nodes. Resolves once all are subscribed. */
  static async join(nodes: readonly Ports[], count: number, transport: Transport): Promise<EverydayPeople> {
    const all = new EverydayPeople();
    // Create accounts one at a time on each node, because hashing passwords takes long.
    await Promise.all(
      nodes.map(async (node, first) => {
        for (let i = first; i < count; i += nodes.length) {
          const username = `${transport.slice(0, 3)}${i}`;
          const connection = await connect(transport, node, await register(node, username));
          all.people[i] = { connection, message: messageTo(username) };
          await all.subscribe(connection);
        }
      }),
    );
    return all;
  }

  /**
   * Returns the milliseconds until the message is acknowledged. `distance`: position of the recipient after
   * the sender.
   */
  async send(sender: number, distance: number): Promise<number> {
    const { connection } = turn(this.people, sender);
    const begin = performance.now();
    const { bytes } = withId(turn(this.people, sender + distance).message);
    for (; ; this.repeated += 1) {
      try {
        await connection.call('holdfast.v1.MessageService/SendMessage', bytes);
        this.undelivered += 2;
        return performance.now() - begin;
      } catch (error) {
        if ((error as { code?: status }).code !== status.UNAVAILABLE) throw error;
      }
    }
  }

  /** Resolves when the subscribers have every acknowledged message. */
  async delivered(): Promise<void> {
    await eventually('every message is delivered', () => this.undelivered === 0);
  }

  close(): void {
    for (const { connection } of this.people) connection.close();
  }

  /** Resolves with the first event. */
  private subscribe(connection: Connection): Promise<void> {
    return new Promise((resolve, reject) => {
      let started = false;
      const onEvent = (event: Uint8Array) => {
        if (event[0] === messageTag) this.undelivered -= 1;
        if (!started) resolve();
        started = true;
      };
      connection.call('holdfast.v1.MessageService/Subscribe', new Uint8Array(), onEvent).catch(reject);
    });
  }
}

async function register({ address }: Ports, username: string): Promise<Metadata> {
  const client = new Client(address, credentials.createInsecure());
  try {
    return await join(client, username);
  } finally {
    client.close();
  }
}
