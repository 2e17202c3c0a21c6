import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { EtcdError } from '../../src/cluster/etcd-client/etcd-error.js';
import { repeated } from '../testkit/client/repeated.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { get, putSurely, remove } from '../testkit/etcd/etcd-keys.js';
import { surely } from './surely.js';

const mebibyte = 1_048_576;
const quotaBytes = 16 * mebibyte;
const value = Buffer.alloc(100_000, 'x');
const maintenance = { poll: 200, compaction: 400, history: 1_000, tightHistory: 400, defragmentation: 1_000 };

function levels(cluster: EngineCluster): (string | undefined)[] {
  return [...cluster.engines.values()].map((engine) => engine.maintenance.space?.level);
}

/** Of every node: the level of one that is busy stays behind. */
async function nextLook(cluster: EngineCluster): Promise<void> {
  const spaces = () => [...cluster.engines.values()].map((engine) => engine.maintenance.space);
  const before = spaces();
  await eventually('all look again', () => spaces().every((space, i) => space !== before[i]));
}

function pids(cluster: EngineCluster): number[] {
  return [...cluster.engines.keys()].map((id) => cluster.pid(id));
}

it('gives back the space of history, so that writing the same keys again never fills the database', async () => {
  const cluster = await EngineCluster.start(3, { maintenance, tuning: { quotaBytes } });
  const { client } = cluster.get('node1');
  // Three times the quota, in the manner of a store: not while it is full.
  for (let i = 0; i * value.length < 3 * quotaBytes; i += 1) {
    await eventually('there is room', () => levels(cluster).every((level) => level !== 'full'));
    await putSurely(client, `k${i % 10}`, value);
    if (i % 10 === 9) await nextLook(cluster);
  }
  await eventually('all is well', () => levels(cluster).every((level) => level === 'ok'));
  expect(cluster.get('node1').maintenance.space?.sizeBytes).toBeLessThan(quotaBytes);
  await expect.poll(async () => (await cluster.get('node1').status()).member?.alarms).toEqual([]);
});

it('warns, is full, and takes writes again once something is deleted, without a restart', async () => {
  const cluster = await EngineCluster.start(3, { maintenance, tuning: { quotaBytes } });
  const { client } = cluster.get('node1');
  const before = pids(cluster);
  let changes = 0;
  for (const { maintenance } of cluster.engines.values()) maintenance.onLevel(() => (changes += 1));
  const fill = async (level: string) => {
    for (let i = 0; levels(cluster).some((found) => found !== level); i += 1) {
      await putSurely(client, `a${level}${i}`, value);
      if (i % 4 === 3) await nextLook(cluster);
    }
  };
  await fill('warn');
  await fill('full');
  // The reserve is for what frees space; whoever goes on writing reaches the quota itself.
  await putSurely(client, 'b', 'small');
  let written = 0;
  const overfill = async () => {
    for (const end = written + 100; written < end; written += 1)
      await putSurely(client, `${written < 10 ? 'c' : 'clate'}${written}`, value);
  };
  const refused = await overfill().catch((error: unknown) => error);
  expect(refused).toBeInstanceOf(EtcdError);
  expect(refused).toMatchObject({ code: 'NO_SPACE' });
  await eventually('the alarm is known', async () => {
    const { member } = await cluster.get('node3').status();
    if (member?.alarms.some(({ type }) => type === 'NOSPACE')) return true;
    // The alarm may have ended while this member was being defragmented.
    await overfill().catch(() => undefined);
    return false;
  });
  expect(await surely(() => get(client, 'b'))).toBe('small');
  // Still full, but with room for what frees space. Leadership moves before each defragmentation of a leader.
  await surely(() => remove(client, 'clate'));
  const isFull = (error: unknown) => error instanceof EtcdError && error.code === 'NO_SPACE';
  await repeated('the alarm ends', () => putSurely(client, 'b', 'small'), isFull);
  await surely(() => remove(client, 'a'));
  await surely(() => remove(client, 'c'));
  await eventually('all is well', () => levels(cluster).every((level) => level === 'ok'));
  await putSurely(client, 'd', value);
  expect(await surely(() => get(client, 'b'))).toBe('small');
  for (const engine of cluster.engines.values()) {
    await expect.poll(() => engine.maintenance.space?.sizeBytes).toBeLessThan(8 * mebibyte);
    await expect.poll(async () => (await engine.status()).member?.alarms).toEqual([]);
  }
  expect(pids(cluster)).toEqual(before);
  // Each node notes each change once. Operators are warned by the conditions DATABASE_LOW and DATABASE_FULL.
  const told = cluster.log.find('debug', "the database's space level has changed");
  expect(changes).toBeGreaterThanOrEqual(3 * 3);
  expect(told).toHaveLength(changes);
});
