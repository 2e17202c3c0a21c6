import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { startMonitorWorld } from '../testkit/domain/monitors.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { storeOver } from '../testkit/store/store-over.js';

it('a node stores the calls that it has refused once it reaches the store again', async () => {
  const { chat, ann, store, cluster, clock, conversationId, addNode, addMonitor } = await startMonitorWorld();
  const read: typeof store.read = async (...given) =>
    cluster.isReady ? store.read(...given) : Promise.reject(new StoreError('UNAVAILABLE', 'cut off'));
  const node = await addNode(storeOver(store, { read, close: async () => Promise.resolve() }));
  const { webAddress } = await openPorts(() => node);
  const urlOf = async (name: string) => `${webAddress}/hooks/heartbeat/${(await addMonitor(name)).token}`;
  const [dead, failing, plain] = [await urlOf('dead'), await urlOf('failing'), await urlOf('plain')];
  await addMonitor('named');
  await chat.bots.create(ann, { conversationId, name: 'genie', description: '' });
  const { token } = await chat.bots.createToken(ann, {
    conversationId,
    name: 'genie',
    scope: 'post',
    label: '',
  });
  cluster.isReady = false;
  const responses = [
    await fetch(dead, {
      method: 'POST',
      body: JSON.stringify({ status: 'resolved', groupKey: 'a', alerts: [] }),
    }),
    await fetch(`${failing}/23`, { method: 'POST', body: 'disk full' }),
    await fetch(`${webAddress}/v2/heartbeats/named/ping?apiKey=${token}`),
    await fetch(plain),
  ];
  expect(responses.map(({ status }) => status)).toEqual([503, 503, 503, 503]);
  const lastCallTime = clock.now;
  clock.now += 3_000;
  cluster.isReady = true;
  await eventually('the calls are stored', () => node.monitorReport().refusedSince === undefined);
  expect(await chat.heartbeats.list(ann)).toMatchObject([
    { name: 'dead', state: 'waiting' },
    { name: 'failing', state: 'down', failed: true },
    { name: 'named', state: 'up', lastCallTime },
    { name: 'plain', state: 'up', lastCallTime },
  ]);
});
