import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import {
  lost,
  opsGroup,
  plainRandom,
  refusal,
  transports,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { ChatClient } from '../chat-client.js';
import { transcript } from './transcript.js';

/** Saves three pages of one message each. `disturb` runs before each request for a page. */
async function save(
  disturb: (request: number, client: ChatClient) => void,
  signal = new AbortController().signal,
) {
  let requests = 0;
  const server: ScriptedServer = {
    conversations: { getConversation: () => ({ conversation: { ...opsGroup, headSeq: 3n } }) },
    messages: {
      listMessages: ({ pageToken }) => {
        requests += 1;
        disturb(requests, client);
        const seq = BigInt(pageToken) + 1n;
        const message = {
          conversationId: 'g',
          seq,
          sender: 'ann',
          text: `text ${seq}`,
          createTime: { seconds: seq },
        };
        return { messages: [message], nextPageToken: seq < 3n ? String(seq) : '' };
      },
    },
  };
  const { names, createTransport } = transports([server, server]);
  const clock = new FakeClock();
  const client = ChatClient.create({
    servers: names,
    createTransport,
    addresses: 'grpc',
    clock,
    random: plainRandom(),
  });
  const request = {
    target: { conversationId: 'g' },
    since: 0,
    until: 9_000,
    format: 'markdown',
    reader: 'ben',
  } as const;
  const collect = async () => {
    let text = '';
    for await (const part of transcript(client, request, { signal })) text += part;
    return text.match(/text \d|period: \d/g);
  };
  return { found: await clock.run(collect()), waited: clock.now() };
}

it('waits out long rate limits and broken connections, and has each message once', async () => {
  const { found, waited } = await save((request) => {
    if (request % 3 === 1) throw refusal(Code.ResourceExhausted, 'CALLS_TOO_MANY', 100);
    if (request % 3 === 2) lost();
  });
  expect(found).toEqual(['text 1', 'text 2', 'text 3', 'period: 3']);
  expect(waited).toBeGreaterThanOrEqual(300_000);
});

it('can be stopped under a rate limit', async () => {
  const stop = new AbortController();
  const limited = (request: number) => {
    if (request === 3) stop.abort(new Error('stopped'));
    throw refusal(Code.ResourceExhausted, 'CALLS_TOO_MANY', 100);
  };
  await expect(save(limited, stop.signal)).rejects.toThrow('stopped');
});

it('fails if the service is restored meanwhile', async () => {
  const restore = (request: number, client: ChatClient) => {
    if (request === 2) client.rewinds.learn({ generation: 1, keptUntil: 0, reopenedAt: 0 });
  };
  await expect(save(restore)).rejects.toMatchObject({ reason: 'HISTORY_REWOUND' });
});
