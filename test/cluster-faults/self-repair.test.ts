// G15 with hand-written peers and a healthy majority. The tests share one cluster, and leave it whole.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { deleteFile, putBackCopy, takeCopy } from '../../harness/disk-faults.js';
import { NodeFolder } from '../../src/cluster/etcd-supervisor/node-folder.js';
import { readRepairRecord, writeRepairRecord } from '../../src/cluster/repair/repair-record.js';
import { readWitnessRecord } from '../../src/node/repair/witness-record.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { logged, sendTexts } from '../testkit/cluster/damage.js';
import { textsAt } from '../testkit/cluster/recovery.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';
import { flipInFile } from '../testkit/store/flip-in-file.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const three = shared(async () => {
  const cluster = await TestCluster.start(3);
  const ann = await joinSurely(cluster.node(0).client, 'ann');
  const texts = ['as it was written'];
  await sendTexts(cluster.node(0), ann, texts);
  return { cluster, ann, texts };
});

async function run({ configPath, id }: TestNode, ...words: string[]) {
  const shell = new CommandLine(join(await temporaryFolder(), 'home'), '');
  return shell.run([...words, '--config', configPath, '--node-id', id]);
}

const memberIdOf = async ({ dataFolder }: TestNode) => (await NodeFolder.readRecord(dataFolder))?.memberId;
const secretsOf = async ({ dataFolder }: { dataFolder: string }) =>
  (await readWitnessRecord(dataFolder)).contacts?.secrets.map(({ secret }) => secret) ?? [];
const databaseOf = ({ dataFolder }: TestNode) => join(dataFolder, 'etcd', 'member', 'snap', 'db');

async function expectWhole(node: TestNode): Promise<void> {
  const { ann, texts } = three();
  expect(await textsAt(node, ann)).toEqual(texts);
  await eventually('the repair has ended', async () => !(await readRepairRecord(node.dataFolder)).rejoining);
  expect(existsSync(join(node.dataFolder, 'etcd', 'damaged'))).toBe(false);
  await eventually('the node knows its member', async () => (await memberIdOf(node)) !== undefined);
}

async function expectRepair(node: TestNode, cause: string, damage: () => unknown): Promise<void> {
  const { ann, texts } = three();
  expect(await textsAt(node, ann)).toEqual(texts);
  const before = await memberIdOf(node);
  await node.stop();
  await damage();
  await node.start();
  expect(node.log).toContain(`${node.id} is out of service because ${cause}`);
  await expectWhole(node);
  expect(await memberIdOf(node)).not.toBe(before);
}

it('a node finds a changed value in its database before it serves, and repairs itself', async () => {
  const node = three().cluster.node(0);
  await expectRepair(node, 'its data differs', () => {
    const content = readFileSync(databaseOf(node), 'latin1');
    writeFileSync(databaseOf(node), content.replaceAll('as it was written', 'as it was WRITTEN'), 'latin1');
  });
  // The configuration of the others stays right throughout.
  for (const { log } of three().cluster.nodes) expect(log).not.toContain('Update \\"peers\\"');
});

it('a running node sends clients away from a flipped bit, and repairs itself', async () => {
  const { cluster, ann, texts } = three();
  const node = cluster.node(2);
  await cluster.healthy(ann);
  const before = await memberIdOf(node);
  flipInFile(databaseOf(node), 'as it was written');
  const request = { target: { case: 'username' as const, value: 'ann' }, afterSeq: 0n };
  await expect(node.client.messages.listMessages(request, ann)).rejects.toThrow('[unavailable]');
  expect(await textsAt(cluster.node(1), ann)).toEqual(texts);
  await logged(node, 'its database is damaged (a record does not match its checksum)');
  await eventually(
    'it has a new member',
    async () => ((await memberIdOf(node)) ?? before) !== before,
    90_000,
  );
  await cluster.healthy(ann);
  await expectWhole(node);
});

itLong(
  'so does a node on whose database etcd crashes, and then one with a copy of its folder from before that repair',
  async () => {
    const node = three().cluster.node(1);
    const copy = join(await temporaryFolder(), 'copy');
    await expectRepair(node, 'its database is damaged', () => {
      takeCopy(node.dataFolder, copy);
      const bytes = readFileSync(databaseOf(node));
      for (let at; (at = bytes.indexOf('as it was written')) >= 0;)
        bytes.fill(0, at - (at % 4_096), at - (at % 4_096) + 4_096);
      writeFileSync(databaseOf(node), bytes);
    });
    await expectRepair(node, 'its data folder is an old copy', () => putBackCopy(node.dataFolder, copy));
    expect((await run(node, 'doctor', '--json')).out).toContain('NODE_REPAIRED');
  },
);

itLong(
  "an old copy of a folder never starts its member, although the nodes' secrets have changed since",
  async () => {
    const { cluster } = three();
    const node = cluster.node(0);
    const copy = join(await temporaryFolder(), 'copy');
    await node.stop();
    takeCopy(node.dataFolder, copy);
    await node.start();
    const [secret] = await secretsOf({ dataFolder: copy });
    expect(await run(node, 'admin', 'rotate-secrets', '--json')).toMatchObject({ status: 0 });
    const isRetired = async () =>
      (await Promise.all(cluster.nodes.map(secretsOf))).flat().every((one) => one !== secret);
    await eventually('every node has given up the secret', isRetired, 60_000);
    // Without a majority of the others, no repair replaces the files.
    await Promise.all([node.stop(), cluster.node(2).stop()]);
    putBackCopy(node.dataFolder, copy);
    const database = readFileSync(databaseOf(node));
    await node.launch();
    await logged(node, 'node2 reports that this node previously had newer data');
    expect(readFileSync(databaseOf(node)).equals(database)).toBe(true);
    await cluster.node(2).start();
    await node.serving();
    await expectWhole(node);
  },
);

itLong('a node that keeps needing repairs reports its disk, and waits for "node repair"', async () => {
  const { cluster } = three();
  const node = cluster.node(2);
  await node.stop();
  await writeRepairRecord(node.dataFolder, {
    repairs: [3, 2, 1].map((hours) => Date.now() - hours * 3_600_000),
  });
  deleteFile(node.dataFolder, 'member');
  await node.launch();
  await logged(cluster.node(0), 'node3 has needed repeated repairs');
  const { out } = await run(cluster.node(0), 'status');
  expect(out).toMatch(/^node3 .* damaged /m);
  expect(out).toContain('its disk is probably failing');
  expect(await run(node, 'node', 'repair')).toMatchObject({
    status: 0,
    out: expect.stringContaining('is a voting member again') as string,
  });
  await node.serving();
  await expectWhole(node);
});

itLong(
  '"node repair" gives a healthy node a new copy, but refuses without a majority of the others',
  async () => {
    const { cluster } = three();
    const [node, other] = [cluster.node(0), cluster.node(1)];
    const before = await memberIdOf(node);
    expect(await run(node, 'node', 'repair', '--json')).toMatchObject({
      status: 0,
      out: '{"node_id":"node1","state":"repaired"}\n',
    });
    await expectWhole(node);
    expect(await memberIdOf(node)).not.toBe(before);
    await other.stop();
    expect(await run(node, 'node', 'repair')).toMatchObject({
      status: 1,
      err: expect.stringContaining('node2 must be running') as string,
    });
    expect(await textsAt(node, three().ann)).toEqual(three().texts);
    await other.start();
  },
);
