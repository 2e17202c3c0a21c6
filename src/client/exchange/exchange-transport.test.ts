import { setMaxListeners } from 'node:events';
import { create, fromBinary, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import {
  Code,
  createClient,
  createContextValues,
  type CallOptions,
  type Interceptor,
} from '@connectrpc/connect';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { hang, lost, transports } from '../../../test/testkit/client/scripted-servers.js';
import {
  MessageService,
  SendMessageRequestSchema,
  SubscribeResponseSchema,
} from '../../api/holdfast/v1/message_pb.js';
import {
  ExchangeRequestSchema,
  ExchangeResponseSchema,
  type ExchangeRequest,
} from '../../api/holdfast/v1/stream_pb.js';
import { encodeRewind, requestHeaders } from '../../wire/generation.js';
import { ClientError } from '../client-error.js';
import { serverClock } from '../transport/server-clock.js';
import { ExchangeTransport } from './exchange-transport.js';
import type { FrameListener, FrameSocket } from './frame-socket.js';
import { silenceWatch } from './heartbeat.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = async (milliseconds = 0) => vi.advanceTimersByTimeAsync(milliseconds);

class FakeSocket implements FrameSocket {
  readonly frames: ExchangeRequest[] = [];
  closed = false;

  constructor(
    readonly listener: FrameListener,
    public answersPings: boolean,
  ) {}

  get texts(): string[] {
    const sends = this.frames.filter(({ method }) => method.endsWith('/SendMessage'));
    return sends.map(({ body }) => fromBinary(SendMessageRequestSchema, body).text);
  }

  send(bytes: Uint8Array): void {
    const frame = fromBinary(ExchangeRequestSchema, bytes);
    this.frames.push(frame);
    if (frame.id === 0 && this.answersPings) queueMicrotask(() => this.pong());
  }

  pong(time = Date.now()): void {
    this.respond({ serverTimeMs: BigInt(time) });
  }

  respond(frame: MessageInitShape<typeof ExchangeResponseSchema>): void {
    this.listener.onFrame(toBinary(ExchangeResponseSchema, create(ExchangeResponseSchema, frame)));
  }

  close(): void {
    this.closed = true;
  }
}

function setUp() {
  const world = { upgrade: 'passes', isDown: false, bypass: false, response: Promise.resolve() };
  const sockets: FakeSocket[] = [];
  const ordinary: string[] = [];
  const outage: Interceptor = (next) => async (request) => (world.isDown ? lost() : next(request));
  const fallback = transports([
    {
      interceptors: [outage],
      messages: {
        async sendMessage({ text }) {
          ordinary.push(text);
          await world.response;
          return {};
        },
        async *subscribe() {
          ordinary.push('subscribe');
          yield {};
          await hang();
        },
      },
    },
  ]).createTransport('a');
  const open = (_: unknown, listener: FrameListener) => {
    const socket = new FakeSocket(listener, world.upgrade === 'passes');
    sockets.push(socket);
    queueMicrotask(() =>
      world.isDown || world.upgrade === 'refused' ? listener.onClose(undefined) : listener.onOpen(),
    );
    return socket;
  };
  const transport = new ExchangeTransport(fallback, open, { bypass: () => world.bypass });
  const client = createClient(MessageService, transport);
  const headers = requestHeaders(0, 'ann');
  const send = async (text: string, options?: CallOptions) =>
    client.sendMessage({ text }, { headers, ...options }).then(
      () => undefined,
      (error: unknown) => ClientError.from(error),
    );
  const last = () => sockets.at(-1) ?? expect.unreachable();
  const subscribe = async (options?: CallOptions) => {
    const events = client.subscribe({}, { headers, ...options })[Symbol.asyncIterator]();
    const first = events.next().catch((error: unknown) => ClientError.from(error));
    await pass();
    return { events, first };
  };
  const sendMany = async (count = 10) => {
    for (let i = 0; i < count; i += 1) await send('early');
    ordinary.length = 0;
  };
  return { world, sockets, ordinary, transport, client, headers, send, sendMany, subscribe, last };
}

it('opens no exchange for a few calls, one for many, and closes it when it is idle', async () => {
  const { sockets, sendMany, last } = setUp();
  await sendMany(9);
  expect(sockets).toEqual([]);
  await sendMany(1);
  await pass(25_000);
  expect(last().closed).toBe(false);
  await pass(5_000);
  expect([last().closed, vi.getTimerCount()]).toEqual([true, 0]);
});

it('gives each login and generation its own exchange', async () => {
  const { sockets, subscribe } = setUp();
  for (const [generation, token] of [
    [0, 'ann'],
    [0, 'ben'],
    [0, 'ann'],
    [7, 'ann'],
  ] as const)
    await subscribe({ headers: requestHeaders(generation, token) });
  expect(
    sockets.map(({ frames }) => [frames[0]?.authorization, ...frames.map((one) => one.generation)]),
  ).toEqual([
    ['Bearer ann', 0n, 0n, 0n],
    ['Bearer ben', 0n, 0n],
    ['Bearer ann', 7n, 7n],
  ]);
});

it('leaves to ordinary requests what has no login, other headers, a large body, or a closing page', async () => {
  const { world, ordinary, send, subscribe } = setUp();
  await subscribe();
  await send('a', { headers: requestHeaders(0, undefined) });
  await send('b', { headers: { ...requestHeaders(0, 'ann'), trace: '1' } });
  await send('c'.repeat(300_000));
  world.bypass = true;
  await send('d');
  expect(ordinary).toHaveLength(4);
});

it('reports the reason, the delay and the rewind of a refusal', async () => {
  const { send, sendMany, last } = setUp();
  await sendMany();
  const sent = send('a');
  const rewind = { generation: 3, keptUntil: 1, reopenedAt: 2 };
  const error = { code: Code.Unavailable, reason: 'NEW', message: 'No.' };
  last().respond({ id: 1, error: { ...error, metadata: encodeRewind(rewind), retryDelayMs: 1_500 } });
  expect(await sent).toMatchObject({ ...error, rewind, retryDelay: 1_500 });
});

it('neither repeats an unanswered call nor says that nothing was done', async () => {
  const { ordinary, send, subscribe, last } = setUp();
  const { first } = await subscribe();
  const sent = send('a');
  last().respond({ closing: true, error: { code: Code.Unavailable, reason: 'SHUTTING_DOWN' } });
  expect(await sent).toMatchObject({ reason: 'CONNECTION_LOST', nothingDone: false });
  expect(await first).toMatchObject({ reason: 'SHUTTING_DOWN' });
  expect(ordinary).toEqual([]);
});

it('lets no send overtake one on the other path', async () => {
  const { world, ordinary, send, subscribe, last } = setUp();
  world.response = new Promise((resolve) => setTimeout(resolve, 100));
  void send('a');
  await subscribe();
  void Promise.all([send('b'), send('given up', { timeoutMs: 10 }), send('c')]);
  await pass(99);
  expect(last().texts).toEqual([]);
  await pass(1);
  expect([ordinary, last().texts]).toEqual([['a'], ['b', 'c']]);
});

it('keeps calls beyond the limit back, in order', async () => {
  const { send, sendMany, last } = setUp();
  await sendMany();
  for (let i = 1; i <= 260; i += 1) void send(`${i}`, i === 257 ? { timeoutMs: 1 } : {});
  await pass(1);
  expect(last().texts).toHaveLength(256);
  for (const id of [5, 2]) last().respond({ id });
  expect(last().texts.slice(256)).toEqual(['258', '259']);
});

it('sends no call that was aborted while it was kept back', async () => {
  const { send, sendMany, last } = setUp();
  await sendMany();
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  for (let i = 0; i < 260; i += 1) void send('aborted', { signal: stop.signal });
  void send('wanted');
  stop.abort();
  expect(last().texts.slice(256)).toEqual(['wanted']);
});

it('tries a refused exchange again after a pause', async () => {
  const { world, sockets, sendMany } = setUp();
  world.upgrade = 'refused';
  await sendMany(40);
  expect(sockets).toHaveLength(1);
  await pass(10_000);
  await sendMany(1);
  expect(sockets).toHaveLength(2);
});

it('waits for a held exchange only briefly, and only with a subscription', async () => {
  const { world, ordinary, send, subscribe, last } = setUp();
  world.upgrade = 'held';
  await subscribe();
  await send('a');
  await pass(400);
  expect(ordinary).toEqual(['a', 'subscribe']);
  await pass(10_000);
  expect([last().frames.length, last().closed]).toEqual([1, true]);
});

it('uses an exchange as soon as a dead server is back', async () => {
  const { world, sockets, ordinary, subscribe } = setUp();
  world.isDown = true;
  for (let i = 0; i < 5; i += 1) await subscribe();
  world.isDown = false;
  await subscribe();
  expect([sockets.map(({ frames }) => frames.length), ordinary]).toEqual([[0, 2], []]);
});

it('avoids exchanges that keep breaking', async () => {
  const { ordinary, subscribe, last } = setUp();
  for (let i = 0; i < 4; i += 1) {
    await subscribe();
    last().listener.onClose(undefined);
  }
  expect(ordinary).toEqual(['subscribe']);
});

it('ends an exchange that answers no ping', async () => {
  const { subscribe, last } = setUp();
  const { first } = await subscribe();
  await pass(100_000);
  expect(last().closed).toBe(false);
  last().answersPings = false;
  await pass(25_000);
  expect(await first).toMatchObject({ reason: 'CONNECTION_LOST' });
});

it.each(['a sleep', 'a call without any answer'])(
  'avoids the exchange after %s until it answers',
  async (event) => {
    const { ordinary, send, subscribe, last } = setUp();
    await subscribe();
    last().answersPings = false;
    if (event === 'a sleep') vi.setSystemTime(Date.now() + 3_600_000);
    else await Promise.all([send('lost', { timeoutMs: 3_000 }), pass(3_000)]);
    await send('a');
    last().pong();
    void send('b');
    expect([ordinary, last().texts.at(-1)]).toEqual([['a'], 'b']);
  },
);

it("learns the server's time", async () => {
  const { subscribe, last } = setUp();
  await subscribe();
  last().pong(Date.now() - 3_600_000);
  expect(serverClock.getError()).toBe(3_600_000);
  last().pong();
});

it('bounds what a slow consumer has not read, and then gives it a request of its own', async () => {
  const { ordinary, subscribe, last } = setUp();
  const { events } = await subscribe();
  const body = toBinary(
    SubscribeResponseSchema,
    create(SubscribeResponseSchema, { resumeToken: 'x'.repeat(2 ** 20) }),
  );
  for (let i = 0; i < 20; i += 1) last().respond({ id: 1, body, more: true });
  expect(last().frames.at(-1)).toMatchObject({ id: 1, cancel: true });
  for (let i = 1; i < 8; i += 1) await events.next();
  expect(await events.next().catch((error: unknown) => ClientError.from(error).busy)).toBe(true);
  await subscribe();
  expect(ordinary).toEqual(['subscribe']);
});

it('starts nothing that was waiting when it closed', async () => {
  const { world, ordinary, transport, subscribe } = setUp();
  world.upgrade = 'held';
  const { first } = await subscribe();
  transport.close();
  expect(await first).toBeInstanceOf(ClientError);
  expect([ordinary, vi.getTimerCount()]).toEqual([[], 0]);
});

describe('the heartbeat', () => {
  afterEach(() => void vi.unstubAllGlobals());

  async function watched(visibilityState: string) {
    vi.stubGlobal('document', { visibilityState });
    const parts = setUp();
    const silences: AbortSignal[] = [];
    const watch = { hasHeartbeat: false, onSilence: (signal: AbortSignal) => void silences.push(signal) };
    const stop = new AbortController();
    const contextValues = createContextValues().set(silenceWatch, watch);
    const { first } = await parts.subscribe({ contextValues, signal: stop.signal });
    const socket = parts.last();
    socket.pong();
    return { ...parts, first, socket, silences, stop };
  }

  it.each([
    ['visible', 30, 3_000],
    ['hidden', 6, 11_000],
  ])('of a %s page sends %i pings a minute, and reports silence after %i ms', async (state, count, time) => {
    const { socket, silences } = await watched(state);
    const before = socket.frames.length;
    await pass(60_000);
    expect(socket.frames.length - before).toBe(count);
    socket.answersPings = false;
    await pass(time - 1);
    expect(silences).toEqual([]);
    await pass(1);
    expect(silences).toHaveLength(1);
  });

  it('reports silence sooner while a send waits, but not while a large response may be arriving', async () => {
    const { client, headers, socket, silences, send } = await watched('hidden');
    socket.answersPings = false;
    const list = client.listMessages({}, { headers });
    await pass(2_900);
    expect(silences).toEqual([]);
    socket.respond({ id: 2 });
    await list;
    void send('a');
    await pass(1_250);
    expect(silences).toHaveLength(1);
  });

  it('keeps an exchange whose answer is late while a new one is no faster', async () => {
    const { world, socket, sockets, silences } = await watched('visible');
    socket.answersPings = false;
    world.upgrade = 'held';
    await pass(12_000);
    socket.pong();
    await pass();
    expect(silences.map(({ aborted }) => aborted)).toEqual([true]);
    expect(sockets.filter(({ closed }) => !closed)).toEqual([socket]);
  });

  it('keeps an exchange that answers right after a sleep', async () => {
    const { socket, sockets } = await watched('visible');
    vi.setSystemTime(Date.now() + 3_600_000);
    await pass(30_000);
    expect([sockets.length, socket.closed]).toEqual([1, false]);
  });

  it('replaces a silent exchange with one that answers, and repeats no call on it', async () => {
    const { socket, first, send, last } = await watched('visible');
    socket.answersPings = false;
    const lostSend = send('a');
    await pass(2_250);
    expect(await lostSend).toMatchObject({ reason: 'CONNECTION_LOST', nothingDone: false });
    expect(await first).toMatchObject({ reason: 'CONNECTION_LOST' });
    void send('b');
    expect([socket.closed, socket.texts, last().texts]).toEqual([true, ['a'], ['b']]);
  });

  it('tries again if the new exchange leads to a dead machine too', async () => {
    const { world, socket, sockets } = await watched('visible');
    socket.answersPings = false;
    world.upgrade = 'held';
    await pass(4_000);
    world.upgrade = 'passes';
    await pass(2_000);
    expect(sockets.map(({ closed }) => closed)).toEqual([true, true, false]);
  });

  it('ends with the subscription', async () => {
    const { socket, sockets, silences, stop } = await watched('visible');
    socket.answersPings = false;
    await pass(3_000);
    stop.abort();
    await pass(30_000);
    expect([silences[0]?.aborted, sockets.length, vi.getTimerCount()]).toEqual([true, 1, 0]);
  });
});
