import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { get as getSecurely } from 'node:https';
import { connect } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { RawExchange } from '../testkit/client/raw-exchange.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';
import { sendMessage, startService, toBen } from './service.js';

function fakeTimers(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldClearNativeTimers: true });
  onTestFinished(() => void vi.useRealTimers());
}

it.each(['http', 'https'])(
  'accepts every origin over %s, and ignores offers of other upgrades',
  async (scheme) => {
    const current = await readCertificate(await makeCertificate());
    const { ca } = current;
    const tls = scheme === 'https' && { certificates: { current, onChange: () => undefined } };
    const { webAddress, authorization, limits } = await startService('websocket', { ...tls });
    const { exchange, socket } = await RawExchange.overWebSocket(webAddress, {
      ca,
      origin: 'https://other.test',
    });
    exchange.send({ authorization });
    await exchange.call(sendMessage, toBen('a'));
    expect([socket.extensions, limits.open.connections]).toEqual(['', 1]);
    for (const upgrade of ['h2c', 'websocket']) {
      const options = { ca, agent: false, headers: { connection: 'upgrade', upgrade } };
      const [response] = (await once(
        (tls ? getSecurely : get)(`${webAddress}/healthz`, options),
        'response',
      )) as [IncomingMessage];
      expect(response.resume().statusCode).toBe(200);
    }
  },
);

it('takes the token from nowhere but the first frame', async () => {
  const { webAddress, authorization } = await startService('websocket');
  const pair = `authorization=${encodeURIComponent(authorization)}`;
  const { exchange } = await RawExchange.overWebSocket(
    webAddress,
    { headers: { authorization, cookie: pair } },
    `?${pair}`,
  );
  exchange.send({});
  exchange.send({ authorization });
  expect([await exchange.ended, exchange.frames]).toEqual(['TOKEN_MISSING', []]);
});

it.each([
  ['text', 'hello', true, 'REQUEST_MALFORMED'],
  ['large', Buffer.alloc(16_385), true, 'FIRST_FRAME_TOO_LARGE'],
  ['large and unfinished', Buffer.alloc(17_000), false, 'FIRST_FRAME_TOO_LARGE'],
])('refuses a first frame that is %s', async (_, data, fin, reason) => {
  const { exchange, socket } = await RawExchange.overWebSocket((await startService('websocket')).webAddress);
  socket.send(data, { fin });
  expect(await exchange.ended).toBe(reason);
});

it('counts the memory of an unfinished frame, and limits its size', async () => {
  const { webAddress, authorization, limits } = await startService('websocket');
  const { exchange, socket } = await RawExchange.overWebSocket(webAddress);
  exchange.send({ authorization });
  socket.send(Buffer.alloc(3_000_000), { fin: false });
  await expect.poll(() => limits.memory.bytes).toBeGreaterThan(3_000_000);
  socket.send(Buffer.alloc(1_500_000));
  expect((await once(socket, 'close'))[0]).toBe(1_009);
  await expect.poll(() => limits.memory.bytes).toBe(0);
});

it('ends a connection without a first frame, even if it pings', async () => {
  const { webAddress } = await startService('websocket');
  fakeTimers();
  const { exchange, socket } = await RawExchange.overWebSocket(webAddress);
  await vi.advanceTimersByTimeAsync(8_000);
  socket.ping();
  await once(socket, 'pong');
  await vi.advanceTimersByTimeAsync(4_000);
  expect(await exchange.ended).toBe('FIRST_FRAME_LATE');
});

it('queues no pongs behind an unsent one, and answers the latest ping', async () => {
  const { webAddress, authorization } = await startService('websocket');
  const { hostname, port } = new URL(webAddress);
  const connection = connect(Number(port), hostname);
  const { exchange, socket } = await RawExchange.overWebSocket(webAddress, {
    createConnection: () => connection,
  });
  exchange.send({ authorization });
  await exchange.ping();
  const pongs: string[] = [];
  socket.on('pong', (data) => pongs.push(data.toString()));
  connection.cork();
  for (let i = 1; i <= 20; i += 1) socket.ping(`${i}`);
  connection.uncork();
  await expect.poll(() => pongs.at(-1)).toBe('20');
  expect(pongs).toEqual(['1', '20']);
});

it('pings a silent client, and disconnects it once it no longer responds', async () => {
  const { webAddress, authorization } = await startService('websocket');
  fakeTimers();
  const { exchange, socket } = await RawExchange.overWebSocket(webAddress, { autoPong: false });
  exchange.send({ authorization });
  await exchange.call(sendMessage, toBen('a'));
  for (let i = 0; i < 3; i += 1) {
    await Promise.all([once(socket, 'ping'), vi.advanceTimersByTimeAsync(27_000)]);
    socket.ping();
    await once(socket, 'pong');
  }
  await vi.advanceTimersByTimeAsync(62_000);
  expect(await exchange.ended).toBe('');
});

it('ends an exchange whose login could not be checked for a minute', async () => {
  const { open, node } = await startService('websocket');
  node.chat = () => {
    throw new ChatError('STORE_UNAVAILABLE');
  };
  fakeTimers();
  const exchange = await open();
  for (let i = 0; i < 2; i += 1) {
    expect(await exchange.ping()).toBe('OK');
    await vi.advanceTimersByTimeAsync(31_000);
  }
  expect(await exchange.ended).toBe('STORE_UNAVAILABLE');
});
