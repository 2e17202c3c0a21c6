import { Code, type Interceptor } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import {
  failoverTo,
  hang,
  paused,
  refusal,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { EventStream } from '../event-stream.js';
import { FileClient } from '../files/file-client.js';
import type { FileTransfer } from '../files/file-transfer.js';
import type { Failover } from './failover.js';

const ready = { ping: () => ({ ready: true }) };
const healthy: ScriptedServer = { cluster: ready, accounts: { getAccount: () => ({}) } };

/** Resolves to the server that has answered. */
async function get(failover: Failover): Promise<string> {
  return failover.repeat(async ({ accounts, address }, options) => {
    await accounts.getAccount({}, options);
    return address;
  });
}

function delayed(wait: () => Promise<void>): Interceptor[] {
  return [(next) => async (request) => wait().then(() => next(request))];
}

it('leaves a silent server before the deadline, and skips the other silent one', async () => {
  const { clock, failover } = failoverTo([paused, paused, healthy]);
  expect(await clock.run(get(failover))).toBe('c');
  expect(clock.now()).toBe(2_500);
});

it('waits out an election with the servers that answer', async () => {
  const electing: ScriptedServer = {
    cluster: { ping: () => ({ ready: false }) },
    accounts: {
      getAccount: () => {
        if (clock.now() < 3_000) throw refusal(Code.Unavailable, 'STORE_UNAVAILABLE');
        return {};
      },
    },
  };
  const { clock, failover } = failoverTo([paused, paused, electing, electing, electing]);
  await clock.run(get(failover));
  expect(clock.now()).toBeLessThan(4_000);
});

it('prefers a server that is ready', async () => {
  const cutOff = { ...healthy, cluster: { ping: () => ({ ready: false }) } };
  const { clock, failover } = failoverTo([paused, cutOff, healthy]);
  expect(await clock.run(get(failover))).toBe('c');
});

it('stays with a server that answers pings during a long call', async () => {
  const { clock, failover } = failoverTo([healthy, healthy]);
  const call = failover.watchdog.during('a', new AbortController().signal, () => clock.wait(20_000));
  await expect(clock.run(call)).resolves.toBeUndefined();
});

it('stays while the link is so slow that every answer takes seconds', async () => {
  const slow = (delay: number) => ({ ...healthy, interceptors: delayed(() => clock.wait(delay)) });
  const { clock, failover } = failoverTo([slow(4_000), slow(1_000)]);
  const call = failover.watchdog.during('a', new AbortController().signal, () => clock.wait(20_000));
  await expect(clock.run(call)).resolves.toBeUndefined();
});

it('stays while no server answers, and leaves once another does', async () => {
  let isOnline = false;
  const later = { ...healthy, interceptors: delayed(async () => (isOnline ? undefined : hang())) };
  const { clock, failover, list } = failoverTo([paused, later]);
  const silence = new AbortController();
  list.onFailed(() => silence.abort());
  const suspicion = failover.watchdog.suspect('a', silence.signal);
  await clock.pass(30_000);
  expect(list.pick()).toBe('a');
  isOnline = true;
  await clock.run(suspicion);
  expect(list.pick()).toBe('b');
});

it('gives servers more time if moving has not helped', async () => {
  const { clock, failover, list } = failoverTo([healthy, healthy]);
  const times: number[] = [];
  for (const server of ['a', 'b', 'a']) {
    const [began, silence] = [clock.now(), new AbortController()];
    const unwatch = list.onFailed(() => silence.abort());
    await clock.run(failover.watchdog.suspect(server, silence.signal));
    unwatch();
    times.push(clock.now() - began);
  }
  expect(times).toEqual([1_000, 2_000, 4_000]);
});

it('moves an event stream that no exchange carries', async () => {
  let isFrozen = false;
  const streaming = (isFirst: boolean): ScriptedServer => ({
    cluster: { ping: async () => (isFirst && isFrozen ? hang() : { ready: true }) },
    messages: {
      async *subscribe() {
        yield { event: { case: 'heartbeat' as const, value: {} } };
        await hang();
      },
    },
  });
  const { clock, failover } = failoverTo([streaming(true), streaming(false)], { addresses: 'web' });
  const connected: string[] = [];
  const stop = new AbortController();
  const stream = new EventStream(failover, {
    onState: ({ state, server }) => state === 'connected' && connected.push(server),
  });
  const ended = stream.events(stop.signal).next();
  await clock.pass(15_000);
  isFrozen = true;
  await clock.pass(10_000);
  expect(connected).toEqual(['a', 'b']);
  stop.abort();
  await clock.run(ended);
});

/** Server `a` answers no ping. It moves 100 bytes at a time up to `stopsAt`, and `b` moves the rest at once. */
function fileSetUp(stopsAt: number) {
  const size = 1_000;
  let stored = 0;
  const used: string[] = [];
  const files = {
    createFile: () => ({
      file: { size: BigInt(size), storedBytes: BigInt(stored), complete: stored === size },
    }),
  };
  const { clock, failover, list } = failoverTo([
    { files, cluster: { ping: hang } },
    { files, cluster: ready },
  ]);
  list.answered('a');
  async function* move(address: string, offset: number) {
    used.push(`${address} from ${offset}`);
    for (let at = offset; at < size; at += 100) {
      if (address === 'a') await (at === stopsAt ? hang() : clock.wait(1_200));
      stored = at + 100;
      yield new Uint8Array(100);
    }
  }
  const transfer: FileTransfer<{ size: number }> = {
    upload: async ({ address }, { offset, onSent }) => {
      for (const parts = move(address, offset); !(await parts.next()).done;) onSent(stored);
    },
    download: ({ address }, { offset }) => move(address, offset),
  };
  const client = new FileClient(failover, transfer);
  const upload = async () => client.upload({ name: 'a', clientFileId: 'a', content: { size } });
  const download = async () => {
    for await (const part of client.download({ place: { fileId: 'a' } })) expect(part).toHaveLength(100);
  };
  return { clock, used, upload, download };
}

it.each(['upload', 'download'] as const)('moves an interrupted %s within seconds', async (kind) => {
  const { clock, used, ...transfers } = fileSetUp(300);
  await clock.run<unknown>(transfers[kind]());
  expect(used).toEqual(['a from 0', 'b from 300']);
  expect(clock.now()).toBeLessThan(3_600 + 4_000);
});

it.each(['upload', 'download'] as const)('lets a slow %s go on although it holds up pings', async (kind) => {
  const { clock, used, ...transfers } = fileSetUp(Infinity);
  await clock.run<unknown>(transfers[kind]());
  expect(used).toEqual(['a from 0']);
});
