// G15 without a healthy majority: c is off while a and b acknowledge messages, and then b forgets them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { putBackCopy, takeCopy } from '../../harness/disk-faults.js';
import { listeningPorts, processTree } from '../../harness/process-tree.js';
import { connect } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { logged, longTexts, sendTexts, zeroLogAt } from '../testkit/cluster/damage.js';
import { ManagedCluster, succeeded, type ManagedNode } from '../testkit/cluster/managed-cluster.js';
import { textsAt } from '../testkit/cluster/recovery.js';
import { shared } from '../testkit/lifetime.js';
import { itLong } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const trio = shared(async () => {
  const [a, b, c] = (await ManagedCluster.start(3)).nodes as [ManagedNode, ManagedNode, ManagedNode];
  succeeded(await a.run('admin', 'registration', 'open'));
  const ann = await joinSurely(connect(a.address), 'ann');
  return { a, b, c, ann, texts: [] as string[] };
});

beforeEach(({ onTestFailed }) => {
  const { a, b, c } = trio();
  onTestFailed(() => console.error([a, b, c].map(({ id, log }) => `${id}:\n${log}`).join('\n')));
});

async function send(node: ManagedNode, texts: readonly string[]): Promise<void> {
  await sendTexts(node, trio().ann, texts);
  trio().texts.push(...texts);
}

async function problems(node: ManagedNode): Promise<string[]> {
  const { findings } = JSON.parse((await node.run('doctor', '--json')).stdout) as {
    findings: { level: string; code: string }[];
  };
  return findings.filter(({ level }) => level === 'error').map(({ code }) => code);
}

async function copyOf(node: ManagedNode): Promise<string> {
  const copy = join(await temporaryFolder(), 'copy');
  await node.stop();
  takeCopy(node.folder, copy);
  await node.start();
  return copy;
}

/** Launches the node, and returns the process ID of its etcd member once that listens. */
async function launchMember(node: ManagedNode): Promise<number> {
  const member = () =>
    processTree(node.pid).find((pid) => pid !== node.pid && listeningPorts(pid).includes(node.ports.raft));
  await node.launch();
  await eventually(`the member of ${node.id} listens`, () => member() !== undefined);
  return member() ?? expect.fail('the member has ended');
}

/** b and c do not serve without a. With it, b repairs itself, and nothing is lost. */
async function expectRefusal(cause: string): Promise<void> {
  const { a, b, c, ann, texts } = trio();
  await c.launch();
  await eventually('c responds', async () => (await c.run('status')).status === 0);
  await b.launch();
  await logged(b, 'node1 must be running with intact data');
  expect(b.log).toContain(`node2 is out of service because ${cause}`);
  expect((await problems(b)).slice(0, 2)).toEqual(['NODE_DAMAGED', 'REPAIR_BLOCKED']);
  expect((await c.run('status')).stdout).toMatch(/^node2 .* damaged /m);
  for (const { output } of [b, c]) expect(output).not.toContain('is running');
  await Promise.all([a.start(), b.printed(/Ctrl-C/), c.printed(/Ctrl-C/)]);
  for (const node of [a, b, c]) expect(await textsAt(node, ann)).toEqual(texts);
}

it('a node with a zeroed block in its log does not vote', async () => {
  const { a, b, c } = trio();
  await c.stop();
  await send(a, longTexts('acked', 8));
  await Promise.all([a.kill(), b.kill()]);
  zeroLogAt(b.folder, 'acked2 word');
  expect((await problems(b))[0]).toBe('NODE_DAMAGED');
  await expectRefusal('its Raft log is damaged');
});

itLong('nor does an old copy of a folder, if a node that runs has seen a later start', async () => {
  const { a, b, c } = trio();
  const copy = await copyOf(b);
  await c.stop();
  await send(a, ['witnessed']);
  await Promise.all([a.kill(), b.kill()]);
  putBackCopy(b.folder, copy);
  await expectRefusal('its data folder is an old copy');
});

it('a copy that is newer than any witness knows leaves the election to the others', async () => {
  const { a, b, c, ann, texts } = trio();
  await b.awaitVote();
  await c.stop();
  const record = join(a.folder, 'witness.json');
  const known = readFileSync(record);
  const copy = join(await temporaryFolder(), 'copy');
  b.pause();
  takeCopy(b.folder, copy);
  b.resume();
  await send(a, ['unwitnessed']);
  await Promise.all([a.kill(), b.kill()]);
  writeFileSync(record, known);
  putBackCopy(b.folder, copy);

  // The only member with the message is slow to vote.
  process.kill(await launchMember(a), 'SIGSTOP');
  // If b started before c's member did, c would wait instead of b.
  await launchMember(c);
  await b.launch();
  await eventually('b has decided', () => /to elect a leader|is running/.test(b.log + b.output));
  a.resume();
  await Promise.all([a, b, c].map(async (node) => node.printed(/Ctrl-C/)));
  for (const node of [a, b, c]) expect(await textsAt(node, ann)).toEqual(texts);
});

itLong(
  'if no node can know of the rollback, the intact node preserves the lost messages and reports the conflict',
  async () => {
    const { a, b, c, ann, texts } = trio();
    await c.stop();
    const copy = await copyOf(b);
    await sendTexts(a, ann, ['lost one', 'lost two']);
    await Promise.all([a.kill(), b.kill()]);
    putBackCopy(b.folder, copy);
    await Promise.all([b.start(), c.start()]);
    await send(c, ['later']);

    await a.start();
    expect(await textsAt(a, ann)).toEqual(texts);
    await logged(c, 'The cluster lost acknowledged writes');
    expect(await problems(c)).toContain('DATA_CONFLICT');
    const lines = succeeded(await a.run('node', 'lost-messages', '--json'))
      .trim()
      .split('\n');
    expect(lines.map((line) => (JSON.parse(line) as { text: string }).text)).toEqual([
      'lost one',
      'lost two',
    ]);
    succeeded(await a.run('node', 'lost-messages', '--discard', '--yes'));
    await expect.poll(async () => (await c.run('status')).stdout).not.toContain('lost acknowledged writes');
  },
);
