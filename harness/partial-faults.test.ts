import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeOnBed } from '../test/testkit/hosts/test-bed.js';
import { temporaryFolder } from '../test/testkit/temporary-folder.js';
import type { BedNetwork } from './bed/bed-network.js';
import { placeOnHosts } from './bed/place-on-hosts.js';
import { ClusterNode } from './cluster-node.js';
import { Cluster } from './cluster.js';
import { eventually } from './deadline.js';
import { partialFaults } from './partial-faults.js';
import { processTree, stateOf } from './process-tree.js';

/** Stands in for a node. It evaluates each message, and prints the sizes of the datagrams that it receives. */
const standIn = `
  const fs = require('node:fs'), { execFileSync } = require('node:child_process');
  const udp = require('node:dgram').createSocket('udp4', ({ length }) => console.log('got', length));
  udp.bind(53, () => console.log('Ctrl-C'));
  process.on('message', async (code) => {
    try { await eval(code); process.send('ok'); } catch (error) { process.send(error.code ?? error.message); }
  });`;

async function start(size = 1): Promise<{ cluster: Cluster<ClusterNode, BedNetwork>; node: ClusterNode }> {
  const folder = await temporaryFolder();
  const program = join(folder, 'stand-in.cjs');
  await writeFile(program, standIn);
  const setup = { size, folder, program, listens: true, faultyDisks: true };
  const cluster = new Cluster(...(await placeOnHosts(setup, (node) => new ClusterNode(node))));
  onTestFinished(async () => cluster.close());
  await cluster.start();
  const node = cluster.node(0);
  const snap = join(node.dataFolder, 'etcd/member/snap');
  await mkdir(snap, { recursive: true });
  for (const name of ['db', 'other']) await writeFile(join(snap, name), '');
  await node.ask(`process.chdir(${JSON.stringify(snap)})`);
  return { cluster, node };
}

describeOnBed('partial faults', () => {
  it('delay the disk, also for a new child process', async () => {
    const { cluster, node } = await start();
    expect(processTree(node.pid)).toEqual([node.pid]);
    for (const [name, command, delay] of [
      ['slow-syncs', 'sync', 500],
      ['slow-reads', 'cat', 200],
    ] as const) {
      const heal = await partialFaults[name](cluster, 0);
      const begin = performance.now();
      expect(await node.ask(`execFileSync('${command}', ['other'])`)).toBe('ok');
      expect(performance.now() - begin).toBeGreaterThan(delay);
      expect(await heal()).toBe(1);
    }
    const heal = await partialFaults['hung-database'](cluster, 0);
    await node.ask(`fs.fdatasync(fs.openSync('db'), (error) => console.log('synced', error))`);
    expect(await node.ask(`execFileSync('sync', ['other'])`)).toBe('ok');
    expect(node.output).not.toContain('synced');
    await heal();
    await node.printed(/synced null/);
  });

  it('make only the data folder read-only', async () => {
    const { cluster, node } = await start();
    const writes = [
      `fs.writeFileSync('new', '')`,
      `fs.fsyncSync(fs.openSync('db'))`,
      `fs.mkdirSync('folder')`,
      `fs.renameSync('other', 'renamed')`,
      `fs.unlinkSync('db')`,
    ];
    const heal = await partialFaults['read-only'](cluster, 0);
    for (const write of writes) expect(await node.ask(write)).toBe('EROFS');
    expect(await node.ask(`fs.writeFileSync('/etc/copy', fs.readFileSync('db'))`)).toBe('ok');
    await heal();
    for (const write of writes) expect(await node.ask(write)).toBe('ok');
  });

  it('drop large packets and throttle a link, independently of each other', async () => {
    const { cluster, node } = await start(2);
    const peer = cluster.node(1);
    const send = async (bytes: number): Promise<unknown> =>
      node.ask(`udp.send(Buffer.alloc(${bytes}), 53, '${peer.host.address}')`);
    const heal = await partialFaults['mtu-hole'](cluster, 0);
    await partialFaults.trickle(cluster, 1);
    // The headers have 28 bytes.
    await send(1_373);
    await send(1_372);
    await peer.printed(/got 1372/);
    await heal();
    const begin = performance.now();
    await send(1_400);
    await peer.printed(/got 1400/);
    expect(performance.now() - begin).toBeGreaterThan(350);
    expect(peer.output).not.toContain('got 1373');
  });

  it('starve a process of CPU time and descriptors', async () => {
    const { cluster, node } = await start();
    const open = `for (let i = 0; i < 20; i += 1) fs.openSync('db')`;
    const heals = [
      await partialFaults['no-descriptors'](cluster, 0),
      await partialFaults['starved-cpu'](cluster, 0),
    ];
    await eventually('the process is stopped', () => stateOf(node.pid) === 'T');
    expect(await node.ask(open)).toBe('EMFILE');
    for (const heal of heals) await heal();
    expect(await node.ask(open)).toBe('ok');
  });
});
