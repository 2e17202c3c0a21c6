import { Code, ConnectError, createRouterTransport } from '@connectrpc/connect';
import { expect, it, vi } from 'vitest';
import { ErrorInfoSchema } from '../../api/google/rpc/error_details_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { encodeRewind, generationIn } from '../../wire/generation.js';
import { ChatClient, type ChatClientOptions } from '../chat-client.js';

const rewind = { generation: 20, keptUntil: 10, reopenedAt: 20 };
const deletion = { conversationId: 'c', seqs: [1], forEveryone: true };

function refusal(code: Code, reason: string, metadata = {}): ConnectError {
  return new ConnectError(reason, code, {}, [
    { desc: ErrorInfoSchema, value: { reason, domain: 'holdfast', metadata } },
  ]);
}

function start(handle: (headers: Headers) => void, options: Partial<ChatClientOptions> = {}) {
  const createTransport = () =>
    createRouterTransport((router) =>
      router.rpc(MessageService.method.deleteMessages, (_, { requestHeader }) => {
        handle(requestHeader);
        return {};
      }),
    );
  const onOver = vi.fn<() => void>();
  const client = ChatClient.create({
    servers: ['a'],
    addresses: 'web',
    patience: 0,
    createTransport,
    ...options,
  });
  return { client: client.as('token', onOver), onOver };
}

function restored(headers: Headers): void {
  if (generationIn(headers.get('accept')) === 0)
    throw refusal(Code.Unavailable, 'HISTORY_REWOUND', encodeRewind(rewind));
}

it('does not carry a number across a rewind', async () => {
  const onRewind = vi.fn<() => void>();
  const { client } = start(restored, { onRewind });
  await expect(client.deleteMessages(deletion)).rejects.toMatchObject({ reason: 'MESSAGE_REWOUND' });
  expect(onRewind.mock.calls).toEqual([[rewind]]);
  await client.deleteMessages(deletion);
});

it('lets a program that stores nothing begin with a number', async () => {
  const { client } = start(restored);
  await client.deleteMessages(deletion);
  expect(client.rewinds.latest).toEqual(rewind);
});

it('discards a response of the old history that arrives after the rewind', async () => {
  const { client, onOver } = start(
    () => {
      client.rewinds.learn(rewind);
      throw refusal(Code.Unauthenticated, 'SESSION_ENDED');
    },
    { onRewind: () => undefined },
  );
  await expect(client.deleteMessages(deletion)).rejects.toMatchObject({ reason: 'MESSAGE_REWOUND' });
  expect(onOver).not.toHaveBeenCalled();
});
