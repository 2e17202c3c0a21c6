import { fromBinary } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { defaultLimits } from '../../src/config/limits-config.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import { unary } from '../../src/rpc/route.js';
import { exchangeTransports, frameOf } from '../testkit/client/raw-exchange.js';
import { uncheckedSession } from '../testkit/server/stub-policy.js';
import { endOf, getAccount, heldCalls, sendMessage, startService, subscribe, toBen } from './service.js';

describe.each(exchangeTransports)('over %s', (transport) => {
  it('carries calls, events and pings, and counts each call under its method', async () => {
    const { open, clock, metrics, limits } = await startService(transport);
    const exchange = await open();
    exchange.send(frameOf(0, subscribe, {}));
    await exchange.next(0);
    await exchange.call(sendMessage, toBen('hello'));
    let event;
    do ({ event } = fromBinary(subscribe.output, (await exchange.next(0)).body));
    while (event.case !== undefined && event.case !== 'message');
    expect(event.value).toMatchObject({ text: 'hello' });
    exchange.send({ id: 7 });
    expect((await exchange.next(7)).serverTimeMs).toBe(BigInt(clock.now));
    await metrics();
    expect((await metrics()).split('\n')).toEqual(
      expect.arrayContaining([
        'holdfast_calls_total{method="SendMessage",status="OK"} 1',
        'holdfast_calls_running{method="Subscribe"} 1',
        `holdfast_exchanges{transport="${transport}"} 1`,
      ]),
    );
    exchange.wire.close();
    await expect.poll(metrics).toContain(`holdfast_exchanges{transport="${transport}"} 0`);
    await expect.poll(() => [limits.open.subscriptions, limits.memory.bytes]).toEqual([0, 0]);
  });

  it('refuses a bad call alone, with the details of its error', async () => {
    const limits = new RequestLimits({ ...defaultLimits, sends: { burst: 1, perMinute: 1 } }, () => 0);
    const exchange = await (await startService(transport, { limits })).open();
    const send = frameOf(1, sendMessage, toBen('a'));
    for (const [change, reason] of [
      [{ method: 'constructor' }, 'METHOD_UNKNOWN'],
      [{ body: Buffer.of(0xff) }, 'REQUEST_MALFORMED'],
      [{ body: Buffer.alloc(2 ** 20 + 1) }, 'REQUEST_TOO_LARGE'],
      [{ generation: 0n, timeoutMs: 2 ** 32 - 1 }, 'OK'],
      [{ generation: 1n }, 'SERVER_SUPERSEDED'],
    ] as const) {
      exchange.send({ ...send, ...change });
      expect(await exchange.outcome(1)).toBe(reason);
    }
    exchange.send(send);
    expect((await exchange.next(1)).error).toMatchObject({
      code: 8,
      reason: 'SENDS_TOO_MANY',
      retryDelayMs: 60_000,
    });
  });

  it.each([
    [[], '127.0.0.1'],
    [['127.0.0.1'], '192.0.2.7'],
  ])('with the trusted proxies %j, takes %s for the client', async (proxies, address) => {
    const route = unary(getAccount, 'read', uncheckedSession, (call) =>
      Promise.resolve({ account: { username: call.address } }),
    );
    const { open } = await startService(transport, { proxies, routes: [route] });
    const exchange = await open({ 'x-forwarded-for': '192.0.2.7' });
    expect((await exchange.call(getAccount, {})).account?.username).toBe(address);
  });

  it('responds once to a call that is cancelled or out of time, and frees its id', async () => {
    const held = heldCalls();
    const { open, limits } = await startService(transport, held);
    const exchange = await open();
    exchange.send(frameOf(3, subscribe, {}));
    await exchange.next(3);
    exchange.send(held.frame(1));
    exchange.send({ ...held.frame(2), timeoutMs: 1 });
    exchange.send(frameOf(4, subscribe, {}));
    for (const id of [4, 1, 1, 3, 99]) exchange.send({ id, cancel: true });
    for (const id of [1, 3, 4]) expect(await endOf(exchange, id)).toBe('REQUEST_CANCELLED');
    expect((await exchange.next(2)).error).toMatchObject({ code: 4, reason: 'REQUEST_TIMED_OUT' });
    exchange.send(held.frame(1));
    await exchange.ping();
    held.release();
    expect(await exchange.outcome(1)).toBe('OK');
    await exchange.ping();
    expect(exchange.frames).toEqual([]);
    await expect.poll(() => limits.open.subscriptions).toBe(0);
  });

  it.each(['REQUEST_ID_IN_USE', 'REQUEST_MALFORMED', 'SHUTTING_DOWN'])(
    'ends with %s after the responses of running calls',
    async (reason) => {
      const held = heldCalls();
      const { open, close } = await startService(transport, held);
      const exchange = await open();
      exchange.send(held.frame(1));
      exchange.send(frameOf(2, subscribe, {}));
      await exchange.next(2);
      if (reason === 'REQUEST_ID_IN_USE') exchange.send(held.frame(1));
      if (reason === 'REQUEST_MALFORMED') exchange.wire.write(Buffer.of(0xff));
      const closed = reason === 'SHUTTING_DOWN' ? close(3_600_000) : undefined;
      expect(await endOf(exchange, 2)).toBe(reason);
      exchange.send(held.frame(3));
      expect(await exchange.outcome(3)).toBe(reason);
      held.release();
      expect([await exchange.outcome(1), await exchange.ended, held.started]).toEqual(['OK', reason, [1]]);
      await closed;
    },
  );
});

it('gives a gRPC client that half-closes its responses, and no other frame', async () => {
  const exchange = await (await startService('grpc')).open();
  for (const id of [0, 1]) exchange.send(frameOf(id, sendMessage, toBen(`text-${id}`)));
  exchange.wire.halfClose?.();
  expect(await exchange.ended).toBe('');
  expect([await exchange.outcome(0), await exchange.outcome(1), exchange.frames]).toEqual(['OK', 'OK', []]);
});
