import { assert, expect, it } from 'vitest';
import { noOrder } from './acme-tables.js';
import { DelegationWait } from './delegation-wait.js';

const hour = 3_600_000;

function setUp(lookUp: () => string[]) {
  const world = { time: 1_000 * hour, lookUp };
  const wait = new DelegationWait({
    zone: 'chat.test',
    ownName: 'alpha.chat.test',
    now: () => world.time,
    elapsed: () => world.time,
    lookUp: async () => Promise.resolve(world.lookUp()),
  });
  const isOver = async (after: number, order = {}) => {
    world.time += after;
    return wait.isOver({ ...noOrder, ...order }, new AbortController().signal);
  };
  return { world, wait, isOver };
}

it('waits until the NS records name the nodes', async () => {
  const { world, wait, isOver } = setUp(() => ['ns1.chat.test']);
  expect(await isOver(0)).toBe(false);
  expect(wait.waiting?.reason).toContain('create its NS records');
  world.lookUp = () => ['ALPHA.chat.test'];
  expect([await isOver(1), await isOver(10_000), wait.waiting]).toEqual([false, true, undefined]);
});

it('tries hourly and then daily, in case only the CA sees the records', async () => {
  const { world, isOver } = setUp(() => []);
  expect([await isOver(0), await isOver(hour - 1), await isOver(1)]).toEqual([false, false, true]);
  const failed = { failures: 24, attemptTime: world.time };
  expect([await isOver(23 * hour, failed), await isOver(hour, failed)]).toEqual([false, true]);
});

it('tries once without delay if the resolver fails', async () => {
  const { world, isOver } = setUp(() => assert.fail('timeout'));
  expect([await isOver(0), await isOver(0, { failures: 1, attemptTime: world.time })]).toEqual([true, false]);
});

it('gives the operator one attempt for each request', async () => {
  const { isOver } = setUp(() => []);
  expect(await isOver(0, { requested: true })).toBe(true);
  expect(await isOver(0, { requested: true, failures: 1 })).toBe(false);
});
