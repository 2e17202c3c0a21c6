import { expect, it, onTestFinished, vi } from 'vitest';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ClientError } from '../../src/client/client-error.js';
import { Admission } from '../../src/rpc/limits/admission.js';
import { OverloadDetector } from '../../src/rpc/limits/overload-detector.js';
import { joinRoutes } from '../../src/node/routes/join-routes.js';
import { nodeRoutes, routes } from '../../src/server/routes.js';
import { connect, join, refusalOf } from '../testkit/client/api-client.js';
import { RawExchange, frameOf } from '../testkit/client/raw-exchange.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { serveChat } from '../testkit/server/chat-nodes.js';

it('refuses alike in unary calls and exchanges, so that clients wait, and goes on with sends', async () => {
  const admission = new Admission({ target: 200, elapsed: () => 0, roundTrip: () => 0, onChange: vi.fn() });
  const address = await serveChat((await startChat()).chat, { admission });
  const client = connect(address);
  const [ann] = await Promise.all([join(client, 'ann'), join(client, 'ben')]);
  const exchange = await RawExchange.open('grpc', { address, webAddress: '' }, ann.headers.authorization);
  onTestFinished(() => void vi.restoreAllMocks());
  const delay = vi.spyOn(OverloadDetector.prototype, 'arrive').mockReturnValue(100);
  const ends = vi.spyOn(OverloadDetector.prototype, 'end');
  const target = { case: 'username', value: 'ben' } as const;
  const reason = 'SERVER_OVERLOADED';

  const error = await client.messages.listMessages({ target }, ann).catch((cause: unknown) => cause);
  expect(ClientError.from(error)).toMatchObject({ reason, nothingDone: true, serverFailed: false });
  exchange.send(frameOf(1, MessageService.method.listMessages, { target }));
  expect((await exchange.next(1)).error).toMatchObject({ reason, retryDelayMs: 1_000 });
  for (let id = 2; id <= 12; id += 1) exchange.send(frameOf(id, MessageService.method.subscribe, {}));
  expect((await exchange.next(11)).more).toBe(true);
  expect((await exchange.next(12)).error).toMatchObject({ reason });

  await client.messages.sendMessage({ target, text: 'hello', clientMessageId: '1' }, ann);
  await refusalOf(client.messages.sendMessage({ target }, ann));
  expect(ends.mock.calls.map(([, succeeded]) => succeeded)).toEqual([true, false]);
  delay.mockRestore();
  expect((await client.messages.listMessages({ target }, ann)).messages).toHaveLength(1);
});

it('never refuses calls between nodes', () => {
  expect([...nodeRoutes, ...joinRoutes].filter(({ policy }) => policy.priority !== 'exempt')).toEqual([]);
});

it('times only unary calls, whose end the routes report', () => {
  expect(routes.filter(({ kind, policy }) => kind !== 'unary' && policy.timed)).toEqual([]);
});
