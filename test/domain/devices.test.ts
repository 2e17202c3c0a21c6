import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { Subscriber, password } from '../testkit/domain/test-chat.js';

const hour = 3_600_000;
const laptop = {
  client: 'browser',
  browser: 'Firefox',
  system: 'Linux',
  id: 'a',
  network: '10.0.0.7',
} as const;
const phone = { ...laptop, browser: 'Safari', system: 'iPhone', id: 'b' } as const;
const script = { client: 'command-line', browser: '', system: '', id: '', network: '10.0.0.8' } as const;

/** Two nodes, and a way to log ann in on either. */
async function start() {
  const nodes = await startNodesInMemory(2);
  const [first, second] = nodes;
  if (!first || !second) throw new Error('two nodes have started');
  await first.chat.accounts.create({ username: 'ann', password });
  const login = async (
    device: typeof laptop | typeof phone | typeof script,
    deviceName = 'ann',
    at = second,
  ) => {
    const request = { username: 'ann', password, deviceName, address: device.network, device };
    return at.chat.sessions.authenticate((await at.chat.sessions.login(request)).token);
  };
  return { first, second, clock: first.clock, login };
}

it('other devices learn of a new one, on any node, until one of them confirms it', async () => {
  const { first, login } = await start();
  const { sessions } = first.chat;
  const old = await login(laptop);
  expect((await sessions.list(old))[0]).toMatchObject({ browser: 'Firefox', system: 'Linux' });
  expect((await sessions.list(old))[0]).not.toHaveProperty('isNew');
  const stream = new Subscriber(first.chat, old, { personal: true });
  await stream.caughtUp();
  const fresh = await login(phone);
  await stream.until(({ body }) => body.type === 'listChanged' && body.list === 'devices');
  const news = async () => (await sessions.list(old)).filter(({ isNew }) => isNew).map(({ id }) => id);
  expect(await news()).toEqual([fresh.sessionId]);
  // Whoever has stolen a password must not be able to hide.
  const request = { sessionId: fresh.sessionId, deviceName: 'my phone', confirm: true };
  expect(await sessions.update(fresh, request)).toMatchObject({ deviceName: 'my phone', isNew: true });
  await sessions.update(old, { ...request, deviceName: undefined });
  await stream.until(({ body }) => body.type === 'listChanged' && body.list === 'devices');
  expect(await news()).toEqual([]);
  await sessions.logout(fresh);
  await login(phone);
  expect(await news()).toEqual([]);
});

it('a device that was not the person counts as new again', async () => {
  const { first, login } = await start();
  const { sessions } = first.chat;
  const old = await login(laptop);
  const news = async () => (await sessions.list(old)).filter(({ isNew }) => isNew);
  await sessions.revoke(old, (await login(phone)).sessionId);
  expect(await news()).toHaveLength(0);
  await login(phone);
  expect(await news()).toHaveLength(1);
  await sessions.revokeOthers(old);
  expect(await sessions.list(old)).toHaveLength(1);
  await login(phone);
  expect(await news()).toHaveLength(1);
});

it('scripts that log in from another machine each time are reported once a day', async () => {
  const { first, clock, login } = await start();
  const old = await login(laptop);
  const news = async () => (await first.chat.sessions.list(old)).filter(({ isNew }) => isNew).length;
  for (const name of ['ci-1', 'ci-2', 'ci-3']) await login(script, name);
  expect(await news()).toBe(1);
  clock.now += 25 * hour;
  await login(script, 'ci-2');
  expect(await news()).toBe(1);
  await login(script, 'ci-4');
  expect(await news()).toBe(2);
});

it('a session says from where it was last used, for one write an hour', async () => {
  const { first, second, clock, login } = await start();
  const { chat, store } = first;
  await chat.accounts.create({ username: 'ben', password });
  const { token } = await chat.sessions.login({
    username: 'ben',
    password,
    deviceName: '',
    address: '10.0.0.7',
    device: laptop,
  });
  const ben = await chat.sessions.authenticate(token);
  const address = async () => (await chat.sessions.list(ben))[0]?.address;
  const use = async (from: string, node = chat) => node.sessions.authenticate(token, { address: () => from });
  clock.now += 2 * hour;
  await use('10.9.9.9');
  await eventually('it is noted', async () => (await address()) === '10.9.9.9');
  const { revision } = await store.read([]);
  for (const from of ['10.0.0.1', '10.0.0.2', '10.9.9.9']) {
    clock.now += 10 * 60_000;
    await use(from, second.chat);
  }
  expect((await store.read([])).revision).toBe(revision);
  expect((await chat.sessions.list(ben))[0]?.useTime).toBe(clock.now - 30 * 60_000);
  await login(laptop);
});
