import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import type { ZoneRecord } from '../peers/node-directory.js';
import { ClusterZone } from './cluster-zone.js';

const authority = 'letsencrypt.org';
const serving = { addresses: ['203.0.113.1'], servesDns: true, authority };

/** The zone of node a, with one other node. Both are ready. */
async function start(other: ZoneRecord): Promise<ClusterZone> {
  const member = (id: string, zone: ZoneRecord) => ({ id, votes: true, record: { web: '', zone } });
  const zone = new ClusterZone({
    settings: { zone: 'chat.test', port: 0, listen: ['127.0.0.1'], addresses: undefined },
    folder: await temporaryFolder(),
    observer: undefined,
    cluster: {
      own: () => member('a', serving),
      members: () => [member('a', serving), member('b', other)],
      ask: async () => Promise.resolve('ready'),
    },
    readiness: () => 'ready',
    challenges: async () => Promise.resolve([]),
    logger: pino({ enabled: false }),
  });
  onTestFinished(async () => zone.close());
  await zone.start();
  return zone;
}

it('has CAA records if all members name the same authority', async () => {
  expect((await start(serving)).zone().caa).toEqual([authority]);
});

it('uses a member without dns as an address only', async () => {
  expect((await start({ addresses: ['203.0.113.2'] })).zone()).toMatchObject({
    nodes: [{ name: 'a.chat.test' }, { name: 'b.chat.test', ready: true, servesDns: false }],
    caa: [],
  });
});

it('does not delay a stop if no other node can take the visitors', async () => {
  const zone = await start({ addresses: [] });
  const nextTurn = new Promise((resolve) => setImmediate(resolve, 'waiting'));
  expect(await Promise.race([zone.drain().then(() => 'drained'), nextTurn])).toBe('drained');
});
