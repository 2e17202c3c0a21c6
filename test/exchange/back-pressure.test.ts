import { fromBinary } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { defaultLimits } from '../../src/config/limits-config.js';
import { maxRunningCalls } from '../../src/transport/exchange/exchange-limits.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import { RequestMemory } from '../../src/rpc/limits/request-memory.js';
import { generatorStream } from '../../src/rpc/generator-stream.js';
import { stream } from '../../src/rpc/route.js';
import { exchangeTransports, frameOf } from '../testkit/client/raw-exchange.js';
import { uncheckedSession } from '../testkit/server/stub-policy.js';
import { endOf, heldCalls, range, sendMessage, startService, subscribe, toBen } from './service.js';

const mebibyte = 2 ** 20;

function limitsWith(mebibytes: number, slowReader = 600_000): RequestLimits {
  return new RequestLimits(
    { ...defaultLimits, slowReader },
    Date.now,
    new RequestMemory(mebibytes * mebibyte),
  );
}

/** Numbered events, with each of the three lengths of a WebSocket's header. */
async function* events(): AsyncGenerator<{ resumeToken: string }, undefined> {
  for (let i = 0; i < 30_000; i += 1)
    yield await Promise.resolve({ resumeToken: `${i}`.padEnd([1, 1_000, 70_000][i % 3] ?? 0) });
}
const routes = [
  stream(
    subscribe,
    uncheckedSession,
    () => Promise.resolve({ items: generatorStream(events()) }),
    (event) => event,
  ),
];

describe.each(exchangeTransports)('over %s', (transport) => {
  it('counts cancelled work until it ends, and never starts a call that was cancelled while it waited', async () => {
    const held = heldCalls();
    const exchange = await (await startService(transport, held)).open();
    for (const id of range(maxRunningCalls + 5)) {
      exchange.send(held.frame(id));
      exchange.send({ id, cancel: true });
    }
    exchange.send(held.frame(999));
    await exchange.ping();
    expect(held.started).toEqual(range(maxRunningCalls));
    held.release();
    expect(await exchange.outcome(999)).toBe('OK');
    expect(held.started).toEqual([...range(maxRunningCalls), 999]);
  });

  it('stops reading from a client that sends too much, and later starts its calls in order', async () => {
    const held = heldCalls();
    const limits = limitsWith(5);
    const { open } = await startService(transport, { ...held, limits });
    const [exchange, other] = [await open(), await open()];
    const ids = range(maxRunningCalls + 300);
    for (const id of ids) exchange.send(held.frame(id, id < maxRunningCalls ? 0 : 30_000));
    await expect.poll(() => limits.memory.bytes).toBeGreaterThan(2 * mebibyte);
    // In as many turns, the server could have read the rest.
    for (const _ of range(100)) expect(await other.ping()).toBe('OK');
    held.release();
    for (const id of ids) expect(await exchange.outcome(id)).toBe('OK');
    expect(held.started).toEqual(ids);
    await expect.poll(() => limits.memory.bytes).toBeLessThan(mebibyte / 2);
  });

  it('counts running calls towards the memory of all calls', async () => {
    const held = heldCalls();
    const limits = limitsWith(2);
    const exchange = await (await startService(transport, { ...held, limits })).open();
    for (const id of range(30)) exchange.send(held.frame(id, 100_000));
    await exchange.ended;
    expect(limits.memory.cutOff).toBe(1);
  });

  it('sends a stream as fast as it is read, with calls in between', async () => {
    const exchange = await (await startService(transport, { routes, limits: limitsWith(1) })).open();
    exchange.send(frameOf(1, subscribe, {}));
    for (const i of range(100))
      expect(Number(fromBinary(subscribe.output, (await exchange.next(1)).body).resumeToken)).toBe(i);
    await expect(exchange.call(sendMessage, toBen(''))).rejects.toThrow('MISSING');
    exchange.send({ id: 1, cancel: true });
    expect(await endOf(exchange, 1)).toBe('REQUEST_CANCELLED');
  });

  it('ends the exchange of a client that does not read', async () => {
    const limits = limitsWith(1, 100);
    const { open, metrics } = await startService(transport, { routes, limits });
    const exchange = await open();
    exchange.wire.pause();
    exchange.send(frameOf(1, subscribe, {}));
    await expect.poll(metrics).toContain('holdfast_refusals_total{reason="SUBSCRIBER_SLOW"} 1');
    expect(await metrics()).toContain('holdfast_calls_running{method="Subscribe"} 0');
    exchange.wire.resume();
    await exchange.ended;
    expect(limits.memory.cutOff).toBe(0);
  });
});
