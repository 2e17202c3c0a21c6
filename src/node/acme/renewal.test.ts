import { X509Certificate } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { FaultyStore, type Fate } from '../../../test/testkit/store/faulty-store.js';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { AcmeError, type CertificateOrder } from '../../adapters/acme/certificate-authority.js';
import type { RenewalInfo } from '../../adapters/acme/renewal-info.js';
import { raiseSchema } from '../../chat/store-access/schema.js';
import { makeAuthority, makeNodeCertificate } from '../../cluster/certs/certificate-maker.js';
import { AcmeStore } from './acme-store.js';
import { PublicCertificates } from './public-certificates.js';
import { failureDelay, type NameKind } from './renewal-schedule.js';
import { Renewal, holderTimeout } from './renewal.js';

const name = 'chat.test';
const hour = 3_600_000;
const day = 24 * hour;
const logger = pino({ level: 'silent' });

async function setUp(days = 90, kind: NameKind = 'cluster') {
  const world = {
    time: Date.now(),
    skew: 0,
    orders: 0,
    fate: 'done' as Fate,
    onOrder: (): unknown => undefined,
    /** Of the last order. */
    replaces: undefined as string | undefined,
    polls: 0,
    advise: (): RenewalInfo | undefined => undefined,
  };
  const memory = new MemoryStore();
  await raiseSchema(memory);
  const store = new AcmeStore(new FaultyStore(memory, () => world.fate));
  const issuer = await makeAuthority('CA', { from: new Date(), days });
  const order = async ({ replaces }: CertificateOrder) => {
    world.replaces = replaces;
    world.orders += 1;
    await world.onOrder();
    const { certificate, key } = await makeNodeCertificate(issuer, [name], {
      from: new Date(world.time),
      days,
    });
    return { chain: certificate, key };
  };
  const root = await temporaryFolder();
  const start = async (nodeId: string, directory = 'https://ca.test') => {
    const folder = join(root, nodeId);
    const certificates = await PublicCertificates.open({
      sharedName: name,
      names: [name],
      folder,
      own: undefined,
      logger,
    });
    const renewal = new Renewal({
      name,
      nodeId,
      directory,
      store,
      certificates,
      logger,
      kind,
      authority: async () => Promise.resolve({ order, deactivate: async () => Promise.resolve() }),
      renewalInfo: async () => {
        world.polls += 1;
        return Promise.resolve(world.advise());
      },
      now: () => world.time + world.skew,
      elapsed: () => world.time,
    });
    /** Returns the number of orders so far. */
    const run = async (after = 0) => {
      world.time += after;
      await renewal.run(new AbortController().signal);
      return world.orders;
    };
    return { renewal, run, folder, certificates, chain: () => certificates.get(name)?.chain };
  };
  return { world, store, start, a: await start('a'), b: await start('b') };
}

it.each([
  [90, 60],
  [6, 3],
])('one node renews a certificate of %d days after %d', async (days, due) => {
  const { a, b } = await setUp(days);
  await Promise.all([a.run(), b.run()]);
  expect(await b.run(due * day - hour)).toBe(1);
  expect(await b.run(hour)).toBe(2);
  expect(await a.run()).toBe(2);
  expect(a.chain()).toBe(b.chain());
});

it('shows a self-signed certificate until the first is issued', async () => {
  const { a } = await setUp();
  const shown = new X509Certificate(a.certificates.current.cert);
  expect([shown.verify(shown.publicKey), shown.checkHost(name)]).toEqual([true, name]);
});

it('leaves a slow order to the node that sends heartbeats', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const { world, store, a, b } = await setUp();
  world.onOrder = async () => {
    world.onOrder = () => undefined;
    await b.run();
    const { revision } = await store.read(name);
    vi.advanceTimersToNextTimer();
    await eventually('a has written', async () => (await store.read(name)).revision !== revision);
    await b.run(holderTimeout);
  };
  expect(await a.run()).toBe(1);
  expect(a.chain()).toBeDefined();
});

it('takes over from a silent node, whose late result changes nothing', async () => {
  const { world, a, b } = await setUp();
  let resume = (): void => undefined;
  world.onOrder = async () => new Promise<void>((resolve) => (resume = resolve));
  const paused = a.run();
  await eventually('a orders', () => world.orders === 1);
  world.onOrder = () => undefined;
  expect([await b.run(), await b.run(holderTimeout - 1), await b.run(1)]).toEqual([1, 1, 2]);
  resume();
  await paused;
  expect(a.chain()).toBe(b.chain());
});

it.each(['lost', 'applied'] as const)(
  'orders no second certificate after a commit that was %s',
  async (fate) => {
    const { world, a } = await setUp();
    world.onOrder = () => (world.fate = fate);
    await expect(a.run()).rejects.toThrow('nobody knows');
    world.fate = 'done';
    expect(await a.run()).toBe(1);
    expect(a.chain()).toBeDefined();
  },
);

it('holds other nodes, starts and operators to Retry-After', async () => {
  const { world, a, b } = await setUp();
  world.onOrder = async () => Promise.reject(new AcmeError('REFUSED', 'too\nmany', { retryAfter: day }));
  await a.run();
  await b.renewal.request();
  expect(b.renewal.order.error).toBe('too many');
  expect([await b.run(day - 1), await b.run(1)]).toEqual([1, 2]);
});

it('tries for the first certificate once as each node starts, but not in a crash loop', async () => {
  const { world, start } = await setUp();
  world.onOrder = async () => Promise.reject(new AcmeError('VALIDATION', 'refused'));
  for (const orders of [1, 2, 3, 4, 5, 5]) {
    const node = await start(`node${orders}`);
    expect([await node.run(), await node.run(60_000)]).toEqual([orders, orders]);
  }
});

it("leaves some of the CA's attempts to the operator while the nodes of a zone start", async () => {
  const { world, start } = await setUp(90, 'zone');
  world.onOrder = async () => Promise.reject(new AcmeError('VALIDATION', 'refused'));
  for (const id of 'cdefg') await (await start(id)).run();
  expect(world.orders).toBe(2);
});

it('repeats the validation of a renewal four times in a row', async () => {
  const { world, a } = await setUp();
  await a.run();
  world.onOrder = async () => Promise.reject(new AcmeError('VALIDATION', 'refused'));
  world.time += 60 * day;
  for (const orders of [2, 3, 4, 5, 5]) expect(await a.run()).toBe(orders);
  expect(await a.run(hour / 4)).toBe(6);
});

it('starts with the cached certificate, and repairs a cache that could not be used', async () => {
  const { start, a } = await setUp();
  await writeFile(a.folder, 'in the way');
  await a.run();
  expect((await start('a')).chain()).toBeUndefined();
  await rm(a.folder);
  await a.run();
  expect((await start('a')).chain()).toBe(a.chain() ?? '');
});

it('changes the CA once while nodes disagree about it', async () => {
  const { world, start, a } = await setUp();
  await a.run();
  const changed = await start('b', 'https://other.test');
  expect([await changed.run(), await a.run(10 * day), await changed.run()]).toEqual([2, 2, 2]);
  expect(world.replaces).toBeUndefined();
});

it('orders once while the clock is far ahead, and in time after it is corrected', async () => {
  const { world, a } = await setUp();
  world.skew = 1_000 * day;
  expect([await a.run(), await a.run(hour)]).toEqual([1, 1]);
  world.skew = 0;
  expect([await a.run(), await a.run(60 * day)]).toEqual([1, 2]);
});

const suggest =
  (start: number, end: number, retryAfter = 0) =>
  () => ({ start, end, retryAfter });

it("renews at one time in the CA's window on all nodes, and names the certificate that it replaces", async () => {
  const { world, a, b } = await setUp();
  const [start, end] = [world.time + 65 * day, world.time + 67 * day];
  world.advise = suggest(start, end);
  await a.run();
  const first = a.chain();
  expect([await a.run(), await b.run()]).toEqual([1, 1]);
  const { renewTime } = a.renewal;
  expect([renewTime > start, renewTime < end, b.renewal.renewTime]).toEqual([true, true, renewTime]);
  expect([await b.run(renewTime - world.time - 1), await b.run(1)]).toEqual([1, 2]);
  expect(world.replaces).toBe(first);
});

it('renews at once when the CA moves the window into the past, even on the first day', async () => {
  const { world, a } = await setUp();
  world.advise = suggest(world.time + 59 * day, world.time + 61 * day);
  expect([await a.run(), await a.run()]).toEqual([1, 1]);
  world.advise = suggest(world.time - 2 * hour, world.time - hour);
  expect([await a.run(6 * hour - 1), await a.run(1)]).toEqual([1, 2]);
});

it('orders at most five certificates a week from a CA whose window has always passed', async () => {
  const { world, a } = await setUp();
  world.advise = suggest(0, 1);
  for (let hours = 0; hours < 7 * 24; hours += 3) await a.run(3 * hour);
  expect(world.orders).toBe(5);
});

it.each([
  ['ends before it starts', 20, 10, 60],
  ['begins after the expiry', 91, 92, 60],
  ['leaves no time for repairs', 88, 89, 75],
])('renews in time if the window %s', async (_, start, end, due) => {
  const { world, a } = await setUp();
  world.advise = suggest(world.time + start * day, world.time + end * day);
  await a.run();
  expect([await a.run(due * day - hour), await a.run(hour)]).toEqual([1, 2]);
});

it.each([
  [1, 60_000],
  [2 * hour, 2 * hour],
  [30 * day, day],
])('asks the CA again after a Retry-After of %d ms, within bounds', async (retryAfter, delay) => {
  const { world, a } = await setUp();
  world.advise = suggest(world.time + 59 * day, world.time + 61 * day, retryAfter);
  await a.run();
  const polls = [];
  for (const after of [0, delay - 1, 1]) polls.push(await a.run(after).then(() => world.polls));
  expect(polls).toEqual([1, 1, 2]);
});

it('keeps the last window while the CA cannot be asked', async () => {
  const { world, a } = await setUp();
  world.advise = suggest(world.time + 20 * day, world.time + 21 * day);
  expect([await a.run(), await a.run()]).toEqual([1, 1]);
  world.advise = () => assert.fail('unreachable');
  expect([await a.run(20 * day), await a.run(day)]).toEqual([1, 2]);
});

it.each(['cluster', 'server', 'node', 'zone'] as const)(
  "stays within Let's Encrypt's limits for a year: %s",
  (kind) => {
    for (const validity of [undefined, { from: 0, until: 90 * day }]) {
      for (let time = 0, failures = 1; time < 365 * day; failures += 1) {
        expect(failures).toBeLessThanOrEqual(Math.min(5 + (5 * time) / hour, 1_152 + time / day));
        time += failureDelay({ kind, failures, isValidation: true, requested: false, validity });
      }
    }
  },
);
