import { pino } from 'pino';
import { expect, it } from 'vitest';
import { MemoryEtcd } from '../../../test/testkit/cluster/memory-etcd.js';
import { NodeSecrets, requestSecretRotation } from './node-secrets.js';
import { SecretReconciler, stepTime } from './secret-reconciler.js';

async function open() {
  const etcd = new MemoryEtcd();
  const secrets = new NodeSecrets(etcd);
  const world = { members: ['a', 'b', 'c'].map((name) => ({ id: name, name })), time: 0 };
  const reconciler = new SecretReconciler({
    secrets,
    listMembers: () => Promise.resolve(world.members),
    elapsed: () => world.time,
    logger: pino({ level: 'silent' }),
  });
  const run = async (rounds: number, pause = stepTime) => {
    for (let round = 0; round < rounds; round += 1) {
      const stored = await secrets.read();
      const { accepted } = secrets;
      await reconciler.reconcile(stored, world.members);
      // A node that has not read this step yet understands one that has, and is understood.
      expect(accepted).toContainEqual((await secrets.read()).current);
      expect(secrets.accepted).toContainEqual(stored.current);
      world.time += pause;
    }
    return secrets.accepted.flatMap(({ secret, commitSecret }) => [secret, commitSecret]);
  };
  return { etcd, secrets, world, run, first: await run(1) };
}

function expectReplaced(before: readonly string[], after: readonly string[]): void {
  expect(after.map((secret) => before.includes(secret))).toEqual([false, false]);
}

it('keeps the secrets when a member is added, and replaces both when one is replaced under its name', async () => {
  const { world, run, first } = await open();
  world.members.push({ id: 'd', name: 'd' });
  expect(await run(10)).toEqual(first);
  world.members[3] = { id: 'e', name: 'd' };
  expectReplaced(first, await run(10));
});

it('gives the nodes time for a step, and rotates again if a member leaves meanwhile', async () => {
  const { world, secrets, run, first } = await open();
  world.members.pop();
  const known = await run(10, 1);
  expect([known.length, secrets.current?.secret]).toEqual([4, first[0]]);
  world.members.pop();
  expectReplaced(known, await run(20));
});

it('remembers the last 32 retired secrets', async () => {
  const { etcd, secrets, run } = await open();
  const used = [];
  for (let i = 0; i < 33; i += 1) {
    used.unshift(secrets.current);
    await etcd.txn({ success: [requestSecretRotation] });
    await run(6);
  }
  expect(secrets.retired).toEqual(used.slice(0, 32));
});

it('rotates once on request', async () => {
  const { etcd, run, first } = await open();
  await etcd.txn({ success: [requestSecretRotation] });
  const second = await run(10);
  expectReplaced(first, second);
  expect(await run(10)).toEqual(second);
});
