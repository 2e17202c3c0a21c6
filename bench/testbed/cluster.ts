import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { placeOnHosts, type HostsSetup } from '../../harness/bed/place-on-hosts.js';
import { ClusterNode, type NodeSetup } from '../../harness/cluster-node.js';
import { Cluster, placeNodes } from '../../harness/cluster.js';
import type { Network } from '../../harness/network.js';
import { noLimits } from '../../harness/no-limits.js';
import { nodeFlags } from '../../src/cluster/launcher/node-flags.js';
import { stopProgram } from './node-program.js';
import { measured } from './server.js';

/** A host of the test bed for each node. `delay`: milliseconds in each direction between any two. `sites`: one for each node. */
export type Hosts = { readonly delay: number; readonly sites?: readonly string[] } & Pick<
  HostsSetup,
  'faultyDisks' | 'env' | 'onLog'
>;

/** Real nodes on this machine, connected directly or on hosts. */
export class MeasuredCluster extends Cluster<ClusterNode, Network> {
  private folder = '';

  /** Resolves once all nodes serve. `config`: of every node. `tuning`: options of Node.js. */
  static async start(
    size: number,
    hosts?: Hosts,
    config: object = { limits: noLimits },
    program: string = measured.program,
    tuning: readonly string[] = nodeFlags,
  ): Promise<MeasuredCluster> {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const flags = [...measured.flags, ...tuning];
    const env = { HOLDFAST_LOG: 'error' };
    const setup = { ...measured, program, size, folder, flags, env, config };
    const makeNode = (node: NodeSetup) => {
      const site = hosts?.sites?.[node.number];
      return new ClusterNode({ ...node, config: { ...node.config, ...(site !== undefined && { site }) } });
    };
    const [nodes, network] = hosts
      ? await placeOnHosts({ ...setup, ...hosts, realClock: true }, makeNode)
      : await placeNodes({ ...setup, direct: true }, makeNode);
    const cluster = new MeasuredCluster(nodes, network);
    cluster.folder = folder;
    await cluster.start();
    return cluster;
  }

  /** Five nodes, connected directly. They get no options of Node.js, like those that systemd or a container starts. */
  static async startAsInstalled(config?: object, program?: string): Promise<MeasuredCluster> {
    return MeasuredCluster.start(5, undefined, config, program, []);
  }

  get pids(): number[] {
    return this.nodes.map(({ pid }) => pid);
  }

  /** Stops the nodes and deletes their data. */
  override async close(): Promise<void> {
    await Promise.all(this.nodes.map(stopProgram));
    await super.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
