import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { NodeRole } from '../../src/api/holdfast/v1/cluster_pb.js';
import { prefixRange } from '../../src/cluster/etcd-client/prefix-range.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { dataPrefix } from '../../src/storage/etcd/etcd-store.js';
import { withoutChecksum } from '../../src/storage/kv/value-checksum.js';
import { connect } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { sendTexts } from '../testkit/cluster/damage.js';
import { textsAt } from '../testkit/cluster/recovery.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { flipInFile } from '../testkit/store/flip-in-file.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Stores the rows with this text as they were before schema 8. */
async function removeChecksums(data: string, nodeId: string, text: string): Promise<void> {
  const { client, close } = await openLocalEtcd(data, nodeId);
  onTestFinished(close);
  const { kvs } = await client.range(prefixRange(dataPrefix), { deadline: 30_000 });
  const success = kvs
    .filter(({ value }) => Buffer.from(value).includes(text))
    .map(({ key, value }) => ({
      request: { case: 'requestPut' as const, value: { key, value: withoutChecksum(value) } },
    }));
  await client.txn({ success }, { deadline: 30_000 });
}

it('a changed row without a checksum is not packed, and the intact nodes pack theirs', async () => {
  const folder = await temporaryFolder();
  const peers = Object.fromEntries(
    (await freePorts(3)).map((port, i) => [`node${i + 1}`, `127.0.0.1:${port}`]),
  );
  const config = { distributed_mode: true, peers, packing: { keep_messages: 8, interval_seconds: 1 } };
  const start = async (nodeId: string) => {
    const data = join(folder, nodeId, 'data');
    await mkdir(data, { recursive: true });
    const server = await ServerProcess.start(join(folder, nodeId), { config, nodeId });
    return { server, client: connect(server.address), database: join(data, nodeId, 'etcd/member/snap/db') };
  };
  const nodes = await Promise.all([start('node1'), start('node2'), start('node3')]);
  const [first, second] = nodes;
  const ann = await joinSurely(first.client, 'ann');
  const statusAt = async ({ client }: typeof first) =>
    untilAvailable(() => client.cluster.getStatus({}, ann));
  const texts = ['please wire the sum of 1000 euros', ...Array.from({ length: 30 }, (_, i) => `note ${i}`)];
  await sendTexts(first.server, ann, texts.slice(0, 1));
  await removeChecksums(join(folder, 'node1', 'data'), 'node1', '1000 euros');
  await sendTexts(first.server, ann, texts.slice(1, 2));
  const leader = nodes[(await statusAt(first)).nodes.findIndex(({ role }) => role === NodeRole.LEADER)];
  if (!leader) throw new Error('no node leads');
  const other = leader === first ? second : first;
  const isPacked = async () => Boolean((await statusAt(other)).packs?.messages);

  await eventually('the messages are in the file', () => readFileSync(leader.database).includes('note 0'));
  flipInFile(leader.database, '1000 euros');
  await sendTexts(other.server, ann, texts.slice(2));
  const hasRefused = () => leader.server.log.includes('no other node has confirmed');
  await eventually('the leader has tried to pack', async () => hasRefused() || isPacked(), 60_000, 100);
  await leader.server.stop();
  await eventually('the messages are packed', isPacked, 60_000, 100);
  expect(await textsAt(other.server, ann)).toEqual(texts);
});
