import { readFileSync } from 'node:fs';
import type { BedNetwork } from '../../../harness/bed/bed-network.js';
import { placeOnHosts, type HostsSetup } from '../../../harness/bed/place-on-hosts.js';
import { ClusterNode, type NodeSetup } from '../../../harness/cluster-node.js';
import { Cluster, placeNodes } from '../../../harness/cluster.js';
import { eventually } from '../../../harness/deadline.js';
import type { Network } from '../../../harness/network.js';
import type { PeerNetwork } from '../../../harness/peer-network.js';
import { NodeHealth, NodeRole } from '../../../src/api/holdfast/v1/cluster_pb.js';
import { connect, type ApiClient } from '../client/api-client.js';
import { untilAvailable } from '../client/until-available.js';
import { lifetime, type Lifetime } from '../lifetime.js';
import { cheapFlags, program } from '../server/server-process.js';
import { temporaryFolder } from '../temporary-folder.js';

/** Milliseconds. A node asks all others for each status: looking all the time would slow them down. */
const statusPause = 100;
const statusLimit = 30_000;

/** A node with a client of its own. */
export class TestNode extends ClusterNode {
  private connection: ApiClient | undefined;

  /** `ends`: of the cluster. */
  constructor(
    setup: NodeSetup,
    private readonly ends: Lifetime,
  ) {
    super(setup);
  }

  /** A plain client of this node alone. */
  get client(): ApiClient {
    const { tls } = this.node.config;
    this.connection ??= connect(this.address, tls && readFileSync(tls.ca), this.ends);
    return this.connection;
  }
}

/** A cluster of real nodes on this machine. It ends with its test, or with those that share it. */
export class TestCluster<Links extends Network = PeerNetwork> extends Cluster<TestNode, Links> {
  private hasGroups = false;

  /**
   * Resolves once every node serves. `settings`: of every node's configuration. `direct`: without a network that tests can
   * break, whose traffic all passes through this process. Default: true. `env`: of every node.
   */
  static async start(
    size: number,
    settings: object = {},
    direct = true,
    env: Readonly<Record<string, string>> = {},
  ): Promise<TestCluster> {
    const ends = lifetime();
    const folder = await temporaryFolder();
    const setup = { size, folder, program, flags: cheapFlags, config: settings, direct, env };
    const cluster = new TestCluster(...(await placeNodes(setup, (node) => new TestNode(node, ends))));
    ends(() => cluster.close());
    await cluster.start();
    return cluster;
  }

  /** A cluster on a test bed, for tests in `describeOnBed`. Call `start` on it, after setting clocks or cutting links. */
  static async onHosts(
    size: number,
    settings: object = {},
    options: Partial<Pick<HostsSetup, 'delay' | 'proxied' | 'faultyDisks' | 'program' | 'env'>> = {},
  ): Promise<TestCluster<BedNetwork>> {
    const ends = lifetime();
    const folder = await temporaryFolder();
    const setup = { size, folder, program, flags: cheapFlags, config: settings, ...options };
    const cluster = new TestCluster(...(await placeOnHosts(setup, (node) => new TestNode(node, ends))));
    ends(() => cluster.close());
    return cluster;
  }

  /**
   * Resolves once the page of every node may call all others, and look for groups: it may call those that its node knew when it
   * was loaded, and a new cluster has groups once its nodes know of each other's version.
   */
  async pagesKnowAll(): Promise<void> {
    // A node that was started again has another log.
    this.hasGroups ||= await eventually('there can be groups', () =>
      this.nodes.some(({ log }) => log.includes('data has a newer schema now')),
    ).then(() => true);
    for (const { id, webAddress } of this.nodes) {
      await eventually(`the page of ${id} may call all nodes`, async () => {
        const { headers } = await fetch(webAddress, { method: 'HEAD' });
        const policy = headers.get('content-security-policy') ?? '';
        return this.nodes.every((node) => policy.includes(node.webAddress));
      });
    }
  }

  /** Starts the nodes that were killed, and resolves once they serve. */
  async revive(): Promise<void> {
    await Promise.all(this.nodes.filter(({ pid }) => pid === 0).map((node) => node.start()));
  }

  /** The number of the node that leads, as the given caller is told. */
  async leader(caller: object, through = this.node(0)): Promise<number> {
    let leader = -1;
    const look = async () => {
      const options = { ...caller, timeoutMs: 10_000 };
      const { nodes } = await untilAvailable(() => through.client.cluster.getStatus({}, options));
      leader = nodes.findIndex(({ role }) => role === NodeRole.LEADER);
      return leader >= 0;
    };
    await eventually('a node leads', look, statusLimit, statusPause);
    return leader;
  }

  /** Resolves once every one of the nodes takes part, as each of them says. */
  async healthy(caller: object, nodes = this.nodes): Promise<void> {
    for (const { client, id } of nodes) {
      const look = async () => {
        const status = await client.cluster
          .getStatus({}, { ...caller, timeoutMs: 5_000 })
          .catch(() => undefined);
        const up = status?.nodes.filter(({ health }) => health === NodeHealth.HEALTHY) ?? [];
        return nodes.every((node) => up.some((one) => one.id === node.id));
      };
      await eventually(`${id} sees all others`, look, statusLimit, statusPause);
    }
  }
}
