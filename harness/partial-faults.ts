// Faults that leave a node on a test bed half working (docs/development/test-bed.md#partial-faults).
import { execFile } from 'node:child_process';
import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { BedNetwork } from './bed/bed-network.js';
import { failDisk, type DiskRule } from './bed/faulty-disk.js';
import type { LinkLimit } from './bed/router.js';
import type { ClusterNode } from './cluster-node.js';
import type { Cluster } from './cluster.js';
import { waysOf, type Network } from './network.js';
import { nameOf, processTree, signalTree } from './process-tree.js';

/** Ends a fault. Returns the number of system calls, packets, time slices or processes that the fault affected. */
export type Heal = () => Promise<number>;
/** Resolves once the fault is in force on the node with this number. */
export type PartialFault = (cluster: Cluster<ClusterNode, Network>, node: number) => Promise<Heal>;

/** The first four need a cluster with `faultyDisks`. */
export const partialFaults = {
  'hung-database': onDisk({ operations: ['sync'], delay: 86_400_000 }, 'etcd/member/snap/db'),
  'slow-syncs': onDisk({ operations: ['sync'], delay: 500 }),
  'slow-reads': slowReads,
  'read-only': onDisk({ operations: ['write', 'sync'], error: 'EROFS' }),
  'mtu-hole': onLinks({ maxPacketBytes: 1_400 }),
  trickle: onLinks({ bytesPerSecond: 4_000 }),
  'starved-cpu': (cluster, node) => Promise.resolve(stutter(() => cluster.node(node).pid, 390, 10)),
  'no-descriptors': noDescriptors,
} satisfies Record<string, PartialFault>;

export type PartialFaultName = keyof typeof partialFaults;
export const partialFaultNames = Object.keys(partialFaults) as PartialFaultName[];
/** G19 allows more time to recover from a disk that is only slow. */
export const slowDiskFaults: readonly PartialFaultName[] = ['slow-syncs', 'slow-reads'];

/** `path`: within the node's data folder. */
export function onDisk(rule: Omit<DiskRule, 'path'>, path = ''): PartialFault {
  return async (cluster, node) => {
    const { host, dataFolder } = cluster.node(node);
    return failDisk(host, { ...rule, path: join(await realpath(dataFolder), path) });
  };
}

function onLinks(limit: LinkLimit): PartialFault {
  return async ({ nodes, network }, node) => {
    if (!(network instanceof BedNetwork)) throw new Error('the cluster is not on a test bed');
    const ways = waysOf(node, nodes.length);
    const affected = async (): Promise<number> =>
      (await Promise.all(ways.map(async (way) => network.held(...way)))).reduce((a, b) => a + b, 0);
    const before = await affected();
    const heals = await Promise.all(
      ways.map(async ([from, to]) => network.bed.limit(network.host(from), network.host(to), limit)),
    );
    return async () => {
      await Promise.all(heals.map(async (heal) => heal()));
      return (await affected()) - before;
    };
  };
}

/** etcd reads its database through a memory map, without system calls. Stalls stand in for its slow page faults. */
async function slowReads(cluster: Cluster<ClusterNode, Network>, node: number): Promise<Heal> {
  const delay = 200;
  const healDisk = await onDisk({ operations: ['read'], delay })(cluster, node);
  const etcd = (): number => processTree(cluster.node(node).pid).find((pid) => nameOf(pid) === 'etcd') ?? 0;
  const healEtcd = stutter(etcd, delay, 10);
  return async () => (await healEtcd()) + (await healDisk());
}

/** Stops and continues a process tree in turns, like a CPU quota. `root`: 0 while none runs. Times are milliseconds. */
function stutter(root: () => number, stopTime: number, runTime: number): Heal {
  let stopped: number[] = [];
  let slices = 0;
  let timer: NodeJS.Timeout;
  const stop = (): void => {
    stopped = signalTree(root(), 'SIGSTOP');
    if (stopped.length > 0) slices += 1;
    timer = setTimeout(run, stopTime).unref();
  };
  const run = (): void => {
    // One by one, because a parent may have been killed meanwhile.
    for (const pid of stopped.splice(0)) signalTree(pid, 'SIGCONT');
    clearTimeout(timer);
    timer = setTimeout(stop, runTime).unref();
  };
  stop();
  return () => {
    run();
    clearTimeout(timer);
    return Promise.resolve(slices);
  };
}

/** Like a leak, this affects only the node process, and ends with that process. Open descriptors keep working. */
async function noDescriptors(cluster: Cluster<ClusterNode, Network>, node: number): Promise<Heal> {
  const { pid } = cluster.node(node);
  if (pid === 0) throw new Error(`${cluster.node(node).id} is not running`);
  const prlimit = async (...args: string[]): Promise<string> =>
    (await promisify(execFile)('prlimit', [`--pid=${pid}`, ...args])).stdout.trim();
  const before = await prlimit('--nofile', '--output=SOFT', '--noheadings');
  await prlimit('--nofile=20:');
  return async () => {
    if (cluster.node(node).pid === pid) await prlimit(`--nofile=${before}:`);
    return 1;
  };
}
