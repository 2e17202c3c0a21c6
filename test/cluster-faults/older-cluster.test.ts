import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { buildMutant } from '../../robustness/mutants/build-mutant.js';
import { newestSchema, oldestServedSchema } from '../../src/chat/store-access/schema.js';
import type { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import { handOver } from '../../src/cluster/etcd-supervisor/leadership.js';
import { memberStatus } from '../../src/cluster/etcd-supervisor/member-status.js';
import { PeerClient } from '../../src/cluster/etcd-supervisor/peer-client.js';
import { writeHold } from '../../src/node/migrations/hold-file.js';
import { readClusterSchema } from '../../src/node/migrations/raise-cluster-schema.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { sendTexts } from '../testkit/cluster/damage.js';
import { textsAt } from '../testkit/cluster/recovery.js';
import { ServerProcess, program as current } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const unserved = oldestServedSchema - 1;
const timeout = 60_000;

/** This program, passing for a release that also serves the schema before the served ones. */
async function buildRelease(version: string, schema: number): Promise<string> {
  const edit = (name: string, from: number, to: number) => ({
    file: 'chat/store-access/schema.js',
    find: `${name} = ${from};`,
    replace: `${name} = ${to};`,
  });
  const edits = [
    edit('newestSchema', newestSchema, schema),
    edit('oldestServedSchema', oldestServedSchema, unserved),
  ];
  const program = buildMutant(
    { name: `as-${version}`, edits },
    fileURLToPath(new URL('../..', import.meta.url)),
  );
  const path = join(program, '..', '..', 'package.json');
  await writeFile(path, JSON.stringify({ ...(JSON.parse(await readFile(path, 'utf8')) as object), version }));
  return program;
}

const older = await buildRelease('0.5.0', unserved);

/** Three nodes of this program with one message, whose data has a schema that is not served. */
async function startCluster(program: string, { isHeld = false } = {}) {
  const folder = await temporaryFolder();
  const ports = await freePorts(6);
  const ids = ['a', 'b', 'c'] as const;
  const peers = Object.fromEntries(ids.map((id, i) => [id, `127.0.0.1:${ports[i]}`]));
  const dataOf = (id: string): string => join(folder, id, 'data');
  const launch = async (nodeId: (typeof ids)[number], which = current) => {
    const config = { distributed_mode: true, peers, port: ports[3 + ids.indexOf(nodeId)] };
    return ServerProcess.launch(join(folder, nodeId), { config, nodeId, program: which });
  };
  for (const id of ids) {
    await mkdir(dataOf(id), { recursive: true });
    if (isHeld) await writeHold(dataOf(id), { schema: unserved, time: Date.now() });
  }
  const [a, b, c] = await Promise.all([launch('a', program), launch('b', program), launch('c', program)]);
  await Promise.all([a, b, c].map(async (node) => node.serving()));
  const ann = await joinSurely(connect(a.address), 'ann');
  for (const node of [a, b, c]) await sendTexts(node, ann, ['before']);
  const through = async <T>(id: string, act: (client: EtcdClient) => Promise<T>): Promise<T> => {
    const { client, close } = await openLocalEtcd(dataOf(id), id);
    try {
      return await act(client);
    } finally {
      await close();
    }
  };
  const schema = async (id: string) => untilAvailable(async () => through(id, readClusterSchema));
  expect(await schema('a')).toBe(unserved);
  const shell = new CommandLine(folder, '', { PATH: folder });
  const run = async (id: string, ...words: string[]) =>
    objects(
      (await shell.run(['--json', ...words, '--config', join(folder, id, 'config.json'), '--node-id', id]))
        .out,
    )[0];
  const isInRaft = async (id: string) =>
    new PeerClient({ scheme: 'http', tls: undefined }).answers(peers[id] ?? '', { deadline: 5_000 });
  return { a, b, c, ann, launch, through, schema, run, isInRaft };
}

async function logs(node: ServerProcess, text: string): Promise<void> {
  await eventually(`the log says: ${text}`, () => node.log.includes(text), timeout);
}

it('a new node stays out of an older cluster, and upgrades it once that has stopped, without its dead member', async () => {
  const { a, b, c, ann, launch, schema, run, isInRaft } = await startCluster(older);
  await a.stop();
  const first = await launch('a');
  await logs(first, 'a version before 0.6.0 still runs on b, c');
  expect(await isInRaft('a')).toBe(false);
  expect(await run('a', 'status')).toMatchObject({ conditions: [{ id: 'UPGRADE_BLOCKED' }] });
  await sendTexts(b, ann, ['meanwhile']);

  await Promise.all([b.stop(), c.stop()]);
  const second = await launch('b');
  await Promise.all([first.serving(), second.serving()]);
  expect(await schema('a')).toBe(newestSchema);
  const refused = await launch('c', older);
  expect([await refused.ended(), refused.log]).toEqual([1, expect.stringContaining('a newer Holdfast')]);
  const third = await launch('c');
  await third.serving();
  expect(await textsAt(third, ann)).toEqual(['before', 'meanwhile']);
}, 240_000);

it('a new node that was in Raft first does not keep the leadership beside an older one', async () => {
  const { a, b, c, ann, launch, through, schema, isInRaft } = await startCluster(older);
  await Promise.all([a.stop(), b.stop(), c.stop()]);
  const waiting = await launch('a');
  await eventually('the new node is in Raft', async () => isInRaft('a'), timeout);
  await b.start();
  await logs(waiting, 'a version before 0.6.0 still runs on b');
  const leads = async () =>
    (await through('b', async (client) => memberStatus(client, { deadline: 5_000 }))).leads;
  const makeNewLead = async () =>
    !(await leads()) || through('b', async (client) => handOver(client, undefined, 5_000, undefined, 'a'));
  await eventually('the new node has led', makeNewLead, timeout);
  await eventually('the older node leads', leads, timeout);
  await sendTexts(b, ann, ['meanwhile']);
  expect([await schema('b'), waiting.output]).toEqual([unserved, expect.not.stringContaining('Ctrl-C')]);
}, 240_000);

it('a hold below the served schemas keeps a new node out of Raft, until it is finalized', async () => {
  const previous = await buildRelease('0.6.0', oldestServedSchema);
  const { a, ann, launch, schema, run, isInRaft } = await startCluster(previous, { isHeld: true });
  await a.stop();
  const node = await launch('a');
  await logs(node, 'holdfast upgrade finalize');
  expect([await isInRaft('a'), await schema('b')]).toEqual([false, unserved]);

  // The other nodes still hold the cluster.
  expect(await run('a', 'upgrade', 'finalize')).toMatchObject({ schema: unserved, changed: true });
  await logs(node, 'still on hold on b, c');
  expect(await run('b', 'upgrade', 'finalize')).toMatchObject({ schema: oldestServedSchema, changed: true });
  await node.serving();
  expect(await textsAt(node, ann)).toEqual(['before']);
}, 240_000);
