import { expect, it, onTestFinished, vi } from 'vitest';
import { SpaceLevel } from '../../src/api/holdfast/v1/cluster_pb.js';
import { Heartbeat } from '../../src/operations/direct-alerts/heartbeat.js';
import { StoreMetrics } from '../../src/operations/metrics/store-metrics.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { UrlReceiver } from '../testkit/external/url-receiver.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const healthy = { leads: true, ready: true, space: SpaceLevel.OK, diverged: false };

async function addAccount(store: MemoryStore): Promise<void> {
  await (await startChat({ store })).join('ann');
}

async function start(timeout = 30_000) {
  const service = await UrlReceiver.start();
  const [store, metrics, node] = [new MemoryStore(), new StoreMetrics(), { ...healthy }];
  await addAccount(store);
  let time = 0;
  const heartbeat = new Heartbeat({
    url: service.url,
    nodeId: 'alpha',
    timeout,
    cluster: {
      get ready() {
        return node.ready;
      },
      node: () => Promise.resolve({ id: 'alpha', space: node.space, diverged: node.diverged }),
    },
    isMyTurn: () => node.leads,
    areWritesFailing: () => metrics.areWritesFailing,
    elapsed: () => time,
  });
  onTestFinished(() => heartbeat.close());
  /** Returns the number of requests so far. */
  const after = async (seconds: number): Promise<number> => {
    time += seconds * 1_000;
    await heartbeat.check(store).catch(() => undefined);
    return service.requests.length;
  };
  return { service, store, metrics, node, heartbeat, after };
}

it('requests the URL once a minute, and writes nothing', async () => {
  const { service, store, after } = await start();
  const commit = vi.spyOn(store, 'commit');
  expect([await after(0), await after(59), await after(1), await after(1)]).toEqual([1, 1, 2, 2]);
  expect(service.requests[0]).toMatchObject({ method: 'GET', url: '/secret-token?status=up' });
  expect(commit).not.toHaveBeenCalled();
});

it('sends nothing without accounts, and begins with the first one', async () => {
  const { service, heartbeat } = await start();
  const empty = new MemoryStore();
  expect([await heartbeat.check(empty), service.requests.length]).toEqual(['skipped', 0]);
  await addAccount(empty);
  await heartbeat.check(empty);
  expect(service.requests).toHaveLength(1);
});

it.each([{ leads: false }, { ready: false }, { space: SpaceLevel.FULL }, { diverged: true }])(
  'sends nothing with %o, and resumes at once',
  async (state) => {
    const { node, after } = await start();
    Object.assign(node, state);
    expect(await after(60)).toBe(0);
    Object.assign(node, healthy);
    expect(await after(1)).toBe(1);
  },
);

it('sends nothing if the quorum read fails, or until a failed write is followed by one that succeeds', async () => {
  const { store, metrics, after } = await start();
  const error = new StoreError('UNAVAILABLE', 'no leader');
  vi.spyOn(store, 'read').mockRejectedValueOnce(error);
  expect(await after(60)).toBe(0);
  const write = async () =>
    metrics
      .watch(store)
      .commit({ checks: [], writes: [{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(1) }] });
  vi.spyOn(store, 'commit').mockRejectedValueOnce(error);
  await expect(write()).rejects.toBe(error);
  expect(await after(60)).toBe(0);
  await write();
  expect(await after(1)).toBe(1);
});

it.each([
  [{ status: 404 }, 'status 404'],
  [{ status: 301 }, 'status 301'],
  [{ status: 200, body: 'OK (not found)' }, 'does not know this check'],
])('retries after %o, and raises a condition that does not reveal the URL', async (response, reason) => {
  const { service, heartbeat, after } = await start();
  service.response = response;
  expect([await after(0), await after(14), await after(1)]).toEqual([1, 1, 2]);
  expect(heartbeat.conditions).toEqual([]);
  await after(15);
  expect(heartbeat.conditions).toMatchObject([{ id: 'HEARTBEAT_FAILING', nodeId: 'alpha' }]);
  expect(heartbeat.conditions[0]?.message).toContain(reason);
  expect(JSON.stringify(heartbeat.conditions)).not.toMatch(/secret-token|127\.0/);
  service.response = { status: 200 };
  await after(60);
  expect(heartbeat.conditions).toEqual([]);
});

it('gives up on a silent service', async () => {
  const { service, store, heartbeat } = await start(20);
  service.response = undefined;
  await expect(heartbeat.check(store)).rejects.toThrow('timed out');
});
