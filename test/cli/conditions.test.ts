import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const slowly = { timeout: 30_000, interval: 500 };

it('names dead nodes in the log, the status and the metrics, also after a start without a majority', async () => {
  const cluster = await TestCluster.start(3);
  const [first, second, third] = [cluster.node(0), cluster.node(1), cluster.node(2)];
  const shell = new CommandLine(await temporaryFolder(), 'localhost:1');
  const status = async (...options: string[]) =>
    (await shell.run([...options, 'status', '--config', first.configPath, '--node-id', first.id])).out;
  const metrics = async () => (await fetch(`${first.webAddress}/metrics`)).text();
  await expect.poll(metrics, slowly).not.toMatch(/^holdfast_condition\{id="NO/m);

  const before = first.log.length;
  const logged = (text: string): number => first.log.slice(before).split(text).length - 1;
  await third.kill();
  await expect.poll(() => logged('No fault tolerance: without node3'), slowly).toBe(1);
  expect(await metrics()).toContain('{id="NODE_DOWN",severity="warning",node="node3",announced="false"} 1');
  const lines = await status();
  expect(lines).toMatch(/^Warning: node3 is down/m);
  // The line below the table says it, so the condition is not repeated.
  expect(lines.match(/No fault tolerance.*/g)).toEqual([
    'No fault tolerance: the next node failure stops the cluster.',
  ]);
  expect(
    (JSON.parse(await status('--json')) as { conditions: object[] }).conditions.slice(0, 2),
  ).toMatchObject([
    { id: 'NODE_DOWN', severity: 'warning', node_id: 'node3' },
    { id: 'NO_FAULT_TOLERANCE', severity: 'critical', node_id: null },
  ]);
  await third.start();
  await expect.poll(() => logged('NODE_DOWN is resolved on node3'), slowly).toBe(1);
  expect(logged('node3 is down')).toBe(1);

  await Promise.all([first.kill(), second.kill(), third.kill()]);
  await first.launch();
  await expect.poll(() => first.log, slowly).toContain('It gets no response from node2, node3.');
  expect(await status()).toMatch(/^Warning: node2 is down.*\nWarning: node3 is down/m);
}, 120_000);
