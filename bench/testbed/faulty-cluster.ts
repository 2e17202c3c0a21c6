import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { noLimits } from '../../harness/no-limits.js';
import { nodeFlags } from '../../src/cluster/launcher/node-flags.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { root } from '../root.js';
import { MeasuredCluster, type Hosts } from './cluster.js';

/** Runs `use` with five new nodes on hosts. Their logs go to `node.log`, and finally to the folder `logs`, if there is one. */
export async function withFaultyCluster<T>(
  hosts: Hosts,
  logs: string | undefined,
  use: (cluster: MeasuredCluster) => Promise<T>,
  config: object = {},
): Promise<T> {
  const cluster = await MeasuredCluster.start(
    5,
    { ...hosts, env: { HOLDFAST_LOG: 'info' }, onLog: () => undefined },
    { limits: noLimits, push: { allowed_addresses: ['127.0.0.1'] }, ...config },
    undefined,
    [...nodeFlags, '--import', join(root, 'test/testkit/server/cheap-passwords.js')],
  );
  try {
    return await use(cluster);
  } finally {
    // A node with a fault may never finish a normal shutdown.
    await Promise.all(cluster.nodes.map(async (node) => node.end()));
    await cluster.close();
    if (logs !== undefined) {
      mkdirSync(logs, { recursive: true });
      for (const { id, log } of cluster.nodes) writeFileSync(join(logs, `${id}.log`), log);
    }
  }
}

/** The IDs of the nodes that any node has logged as unfit. */
export function unfitNodes({ nodes }: MeasuredCluster): string[] {
  const verdicts = nodes.flatMap(({ log }) => [...log.matchAll(/"condition":"NODE_UNFIT","node":"(.*?)"/g)]);
  return [...new Set(verdicts.map(([, id = '']) => id))].sort();
}

export async function leaderOf({ nodes }: MeasuredCluster): Promise<number> {
  const members = await EtcdMembers.open(nodes.map(({ dataFolder }) => dataFolder));
  try {
    const statuses = await Promise.all(nodes.map(async (_, i) => members.status(i)));
    return statuses.findIndex(({ leads }) => leads);
  } finally {
    await members.close();
  }
}
