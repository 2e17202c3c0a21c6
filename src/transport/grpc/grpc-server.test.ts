import { createClient } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { uncheckedSession } from '../../../test/testkit/server/stub-policy.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import type { TakenStream } from '../../chat/delivery/delivery.js';
import { defaultLimits } from '../../config/limits-config.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { stream, type StreamRoute } from '../../rpc/route.js';
import { GrpcServer } from './grpc-server.js';

type Item = { resumeToken: string };

/** Adds the methods that the domain's streams have. */
function taken(items: AsyncIterableIterator<Item>): TakenStream<Item> {
  return {
    [Symbol.asyncIterator]: () => taken(items),
    next: async () => items.next() as Promise<IteratorResult<Item, undefined>>,
    take: (taker) => {
      items.next().then(
        (next) => taker.resolve(next as IteratorResult<Item, undefined>),
        (error: unknown) => taker.reject(error),
      );
    },
    return: async () => {
      await items.return?.();
      return { done: true, value: undefined };
    },
  };
}

/** Enough items to tell a stream that stops early from one that goes on to the end. */
const many = 50_000;
// The tested route uses no other part of the server.
const limits = new RequestLimits(defaultLimits, Date.now);
const noBase = { limits } as unknown as ServerContext;
const headers = { authorization: `Bearer hf1_${'a'.repeat(65)}` };

async function serve(route: StreamRoute) {
  const server = new GrpcServer([route], noBase, new RequestLog(pino({ level: 'silent' })));
  const port = await server.listen('127.0.0.1', 0);
  onTestFinished(() => server.close(0));
  const baseUrl = `http://127.0.0.1:${port}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const client = createClient(MessageService, createGrpcTransport({ baseUrl, sessionManager }));
  return { client };
}

it('pulls no more of a stream once its caller is gone', async () => {
  const seen = { pulled: 0, ended: false };
  const pull = async function* () {
    try {
      for (; seen.pulled < many; seen.pulled += 1) {
        // Like a stream with all events in memory, which never lets other work run.
        yield await Promise.resolve({ resumeToken: 'x'.repeat(1_000) });
      }
    } finally {
      seen.ended = true;
    }
  };
  const route = stream(
    MessageService.method.subscribe,
    uncheckedSession,
    () => Promise.resolve({ items: taken(pull()) }),
    (event) => event,
  );
  const { client } = await serve(route);
  const leaving = new AbortController();
  const events = client.subscribe({}, { headers, signal: leaving.signal })[Symbol.asyncIterator]();
  expect((await events.next()).done).toBe(false);
  leaving.abort();
  await eventually('the stream has ended', () => seen.ended);
  expect(seen.pulled).toBeLessThan(many);
});

it('ends a stream that waits for its next message once its caller is gone', async () => {
  const seen = { asked: 0, ended: false, told: 0 };
  let finish: (end: IteratorResult<Item, undefined>) => void = () => undefined;
  const idle: AsyncIterableIterator<Item> = {
    [Symbol.asyncIterator]: () => idle,
    next: () => {
      seen.asked += 1;
      return new Promise((resolve) => {
        finish = resolve;
      });
    },
    return: () => {
      seen.ended = true;
      finish({ done: true, value: undefined });
      return Promise.resolve({ done: true, value: undefined });
    },
  };
  const route = stream(
    MessageService.method.subscribe,
    uncheckedSession,
    () => Promise.resolve({ items: taken(idle), onEnd: () => (seen.told += 1) }),
    (event) => event,
  );
  const { client } = await serve(route);
  const leaving = new AbortController();
  const events = client.subscribe({}, { headers, signal: leaving.signal })[Symbol.asyncIterator]();
  const waiting = events.next();
  await eventually('the stream is asked for a message', () => seen.asked > 0);
  leaving.abort();
  await expect(waiting).rejects.toThrow();
  await eventually('the stream has ended', () => seen.ended && seen.told > 0);
  expect(seen.told).toBe(1);
});

it('ends a stream whose caller has gone while it was opened', async () => {
  const seen = { opening: false, pulled: 0, told: 0 };
  let open: () => void = () => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  const items = (async function* () {
    seen.pulled += 1;
    yield await Promise.resolve({ resumeToken: '' });
  })();
  const route = stream(
    MessageService.method.subscribe,
    uncheckedSession,
    async () => {
      seen.opening = true;
      await opened;
      return { items: taken(items), onEnd: () => (seen.told += 1) };
    },
    (event) => event,
  );
  const { client } = await serve(route);
  const leaving = new AbortController();
  const waiting = client.subscribe({}, { headers, signal: leaving.signal })[Symbol.asyncIterator]().next();
  await eventually('the stream is being opened', () => seen.opening);
  leaving.abort();
  await expect(waiting).rejects.toThrow();
  await eventually('the server knows that the caller is gone', () => limits.memory.bytes === 0);
  open();
  await eventually('the stream has ended', () => seen.told > 0);
  expect(seen).toMatchObject({ pulled: 0, told: 1 });
});
