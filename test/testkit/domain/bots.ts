import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as textOf } from 'node:stream/consumers';
import { eventually } from '../../../harness/deadline.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import type { BotScope } from '../../../src/model/bots.js';
import { lifetime } from '../lifetime.js';
import { MemoryStore } from '../store/memory-store.js';
import { groupOf, textsOf } from './group-requests.js';
import { startChat } from './test-chat.js';

export const minute = 60_000;
export const hour = 60 * minute;

/** Ann owns a group, in which ben is a member. */
export async function startBotWorld(options: Parameters<typeof startChat>[0] = {}) {
  const store = options.store ?? new MemoryStore();
  await raiseSchema(store);
  const server = await startChat({ ...options, store });
  const { chat, join } = server;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'], history: 'all' }));
  const addBot = async (name: string, scope: BotScope = 'post') => {
    const named = { conversationId: id, name };
    await chat.bots.create(ann, named);
    const { token, id: tokenId } = await chat.bots.createToken(ann, { ...named, scope, label: '' });
    return { named, token, tokenId, caller: await chat.sessions.authenticate(token) };
  };
  /** Without the lines about members. */
  const texts = async () =>
    (await textsOf(chat, ann, id)).filter((one) => !/^ann (created|added)$/.test(one));
  return { ...server, ann, ben, id, addBot, texts };
}

/** What Alertmanager's receiver for Slack sends with its default title. */
export function titled(title: string, text = ''): object {
  return { attachments: [{ title, text, fallback: `${title} | http://am.example`, color: 'danger' }] };
}

export type HookBody = {
  readonly type: string;
  readonly id: string;
  readonly number: number;
  readonly text?: string;
  readonly message: { readonly seq: number; readonly text: string; readonly sender: string };
};
export type Received = {
  readonly headers: IncomingHttpHeaders;
  readonly raw: string;
  readonly body: HookBody;
};
type Reply = { readonly status?: number; readonly headers?: Record<string, string>; readonly body?: string };

/** A receiver of hooks on the loopback address. */
export class Receiver {
  readonly received: Received[] = [];
  /** Undefined: it stays silent. */
  reply: (request: Received) => Reply | undefined = () => ({});
  url = '';
  readonly server = createServer();

  static async start(): Promise<Receiver> {
    const receiver = new Receiver();
    const { server } = receiver;
    server.on('request', (request, response) => {
      // A node's probe of its connection.
      if (request.method === 'HEAD') return void response.writeHead(404).end();
      const answer = (raw: string) => {
        const one = { headers: request.headers, raw, body: JSON.parse(raw) as HookBody };
        receiver.received.push(one);
        const reply = receiver.reply(one);
        if (reply) response.writeHead(reply.status ?? 200, reply.headers).end(reply.body);
      };
      textOf(request).then(answer, () => undefined);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    lifetime()(() => {
      server.close();
      server.closeAllConnections();
    });
    receiver.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/in`;
    return receiver;
  }

  /** Each request as `NUMBER TYPE TEXT`, once there are so many. */
  async lines(count = 0): Promise<string[]> {
    await eventually(`${count} requests have come`, () => this.received.length >= count);
    return this.received.map(({ body }) => `${body.number} ${body.type} ${body.message.text}`.trim());
  }
}
