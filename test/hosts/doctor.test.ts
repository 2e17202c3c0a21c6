import { expect, it } from 'vitest';
import type { CheckedFinding } from '../../src/operations/doctor/finding.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { statusOn } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { program } from '../testkit/server/server-process.js';

const slowly = { interval: 1_000, timeout: 90_000 };

/** The findings of these checks on the node's host, one on each line. */
async function doctorOn({ host, configPath }: TestNode, ...checks: string[]): Promise<string[]> {
  const command = await host.launch([process.execPath, program, '--json', 'doctor', '--config', configPath]);
  await command.ended();
  const { findings } = JSON.parse(command.output) as { findings: CheckedFinding[] };
  return findings
    .filter(({ check }) => checks.includes(check))
    .map(({ code, message }) => `${code} ${message}`);
}

const lines = (...starts: string[]): unknown[] =>
  starts.map((start): unknown => expect.stringContaining(start));

describeOnBed('holdfast doctor', () => {
  it('finds a stale A record, a setting that differs, and ports that are blocked in one direction', async () => {
    const cluster = await TestCluster.onHosts(3, { url: 'http://chat.example.org:8080' });
    const { bed } = cluster.network;
    const [first, second, third] = [cluster.node(0), cluster.node(1), cluster.node(2)];
    await bed.addName('chat.example.org', [second.host, await bed.addHost('gone')]);
    third.overrides = { retention: { max_messages: 5 } };
    await cluster.start();
    await expect
      .poll(async () => statusOn(first), slowly)
      .toContain('The retention.max_messages setting on node3 is different from the one on node1, node2.');
    const differs = 'These settings on node3 differ from other nodes: retention.max_messages.';
    await expect
      .poll(async () => (await doctorOn(first, 'url', 'ports', 'settings')).sort(), slowly)
      .toEqual(
        lines('OK Inbound', 'OK Outbound', 'OK The server', 'is served by node2', differs, 'URL_UNREACHABLE'),
      );
    await expect
      .poll(() => first.log, slowly)
      .toContain('These settings on node3 differ from other nodes: retention.max_messages');

    await bed.blockPort(first.host, first.raftPort, 'drop');
    await bed.blockPort(first.host, 8888, 'reject');
    const inbound = ['node2', 'node3'].flatMap((id) =>
      ['Raft', 'peer'].map((port) => `${id} cannot reach this node's ${port} port`),
    );
    await expect
      .poll(async () => doctorOn(first, 'ports'), slowly)
      .toEqual(lines(...inbound, 'OK', 'OK Outbound'));

    await second.kill();
    const outbound = ['Raft', 'peer'].map((port) => `cannot reach the ${port} port of node1`);
    await expect
      .poll(async () => doctorOn(second, 'server', 'ports', 'clocks'), slowly)
      .toEqual(lines('SERVER_STOPPED', ...outbound, 'OK', 'SKIPPED Inbound', 'clock is in sync with node3'));
  }, 400_000);
});
