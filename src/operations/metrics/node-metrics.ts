import { Counter, Gauge, type Registry } from 'prom-client';
import { ClockState, NodeHealth, NodeRole, SiteLoss, SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import type { Admission } from '../../rpc/limits/admission.js';
import type { RequestLimits } from '../../rpc/limits/request-limits.js';
import type { Cluster, ClusterStatus, NodeStatus } from '../../node/status/cluster.js';

/** Milliseconds for which the state of the cluster is cached. */
const lookInterval = 1_000;

type Figure<T> = {
  readonly name: string;
  readonly help: string;
  readonly of: (status: T) => number;
};

const figures: readonly Figure<NodeStatus>[] = [
  {
    name: 'holdfast_store_bytes',
    help: 'Size of the database on disk, in bytes',
    of: ({ databaseBytes }) => Number(databaseBytes ?? 0n),
  },
  {
    name: 'holdfast_store_bytes_in_use',
    help: 'Bytes of the database that are in use. The rest is available for new data',
    of: ({ databaseBytesInUse }) => Number(databaseBytesInUse ?? 0n),
  },
  {
    name: 'holdfast_store_space_level',
    help: 'Free space in the database: 0 means enough, 1 means less than 30%, and 2 means full (only deletions and pages are accepted)',
    of: ({ space }) => Math.max(0, (space ?? 0) - SpaceLevel.OK),
  },
  {
    name: 'holdfast_store_revision',
    help: 'Latest store revision that this node has applied',
    of: ({ appliedRevision }) => Number(appliedRevision ?? 0n),
  },
  {
    name: 'holdfast_disk_free_bytes',
    help: 'Free bytes on the data disk. New files are rejected below 256 MiB',
    of: ({ diskFreeBytes }) => Number(diskFreeBytes ?? 0n),
  },
  {
    name: 'holdfast_file_bytes_missing',
    help: 'Bytes of files that this node still has to copy from other nodes',
    of: ({ missingFileBytes }) => Number(missingFileBytes ?? 0n),
  },
  {
    name: 'holdfast_files_under_replicated',
    help: 'Files that this node should have a copy of but does not',
    of: ({ underReplicatedFiles = 0 }) => underReplicatedFiles,
  },
  {
    name: 'holdfast_packs_under_replicated',
    help: 'Packs of old messages that this node should have a copy of but does not',
    of: ({ underReplicatedPacks = 0 }) => underReplicatedPacks,
  },
  {
    name: 'holdfast_peer_links_broken',
    help: 'Nodes that this node can reach on their Raft port but not on their peer port, which carries files',
    of: ({ brokenLinks = [] }) => brokenLinks.length,
  },
  {
    name: 'holdfast_clock_offset_seconds',
    help: "How far this machine's clock is ahead of the trusted time. Differences of up to 2 s are reported as 0",
    of: ({ clockOffsetMs }) => Number(clockOffsetMs ?? 0n) / 1_000,
  },
  {
    name: 'holdfast_clock_confirmed',
    help: '1 if the time is confirmed, or 0 if it is not and age-based deletion is paused',
    of: ({ clockState }) =>
      clockState === ClockState.CONFIRMED || clockState === ClockState.OUTVOTED ? 1 : 0,
  },
  {
    name: 'holdfast_search_messages_missing',
    help: 'Messages that this node still has to add to its search index',
    of: ({ unindexedMessages }) => Number(unindexedMessages ?? 0n),
  },
  {
    name: 'holdfast_node_healthy',
    help: '1 if this node can reach a majority of the nodes, otherwise 0',
    of: ({ health }) => (health === NodeHealth.HEALTHY ? 1 : 0),
  },
  {
    name: 'holdfast_node_leader',
    help: '1 if this node is the leader, otherwise 0',
    of: ({ role }) => (role === NodeRole.LEADER ? 1 : 0),
  },
];

const clusterFigures: readonly Figure<ClusterStatus>[] = [
  {
    name: 'holdfast_faults_tolerated_now',
    help: 'Number of additional node failures that the cluster can survive right now, as seen by this node',
    of: ({ faultsToleratedNow }) => faultsToleratedNow,
  },
  {
    name: 'holdfast_faults_tolerated_max',
    help: 'Number of node failures that the cluster can survive when all nodes are up',
    of: ({ faultsToleratedMax }) => faultsToleratedMax,
  },
  {
    name: 'holdfast_nodes',
    help: 'Number of nodes in the cluster',
    of: ({ nodes }) => nodes.length,
  },
  {
    name: 'holdfast_nodes_healthy',
    help: 'Number of nodes that this node considers healthy',
    of: ({ nodes }) => nodes.filter(({ health }) => health === NodeHealth.HEALTHY).length,
  },
  {
    name: 'holdfast_nodes_diverged',
    help: "Nodes that have stopped because their data differs from the other nodes. Counts every node while etcd's CORRUPT alarm blocks writes",
    of: ({ nodes }) => nodes.filter(({ diverged }) => diverged).length,
  },
  {
    name: 'holdfast_sites',
    help: 'Number of distinct sites configured on the nodes',
    of: ({ sites = [] }) => sites.length,
  },
  {
    name: 'holdfast_sites_critical',
    help: 'Sites whose loss would stop the cluster even if all other nodes were up',
    of: ({ sites = [] }) => sites.filter(({ loss }) => loss === SiteLoss.NOT_SURVIVED).length,
  },
  {
    name: 'holdfast_sites_critical_now',
    help: 'Sites whose loss would stop the cluster right now',
    of: ({ sites = [] }) => sites.filter(({ lossNow }) => lossNow === SiteLoss.NOT_SURVIVED).length,
  },
  {
    name: 'holdfast_nodes_without_site',
    help: 'Nodes with an unknown site. More sites may be critical, depending on where these nodes are',
    of: ({ nodes }) => nodes.filter(({ site }) => !site).length,
  },
];

/** Metrics of this node and its store, which are collected when Prometheus reads them. */
export function addNodeMetrics(registry: Registry, cluster: Cluster): void {
  addGauges(
    registry,
    figures,
    shared(async () => cluster.node()),
  );
  addGauges(
    registry,
    clusterFigures,
    shared(async () => cluster.status()),
  );
  addSiteMetrics(registry, cluster);
  new Counter({
    name: 'holdfast_leader_changes_total',
    help: 'Leader elections that this node has seen since it started',
    registers: [registry],
    collect() {
      this.reset();
      this.inc(cluster.leaderChanges);
    },
  });
  const quota = new Gauge({
    name: 'holdfast_store_quota_bytes',
    help: 'Maximum size of the database in bytes, or 0 if it is only limited by the disk',
    registers: [registry],
  });
  quota.set(cluster.quotaBytes);
}

/** Metrics of the limited resources. */
export function addLimitMetrics(registry: Registry, limits: RequestLimits, admission?: Admission): void {
  new Gauge({
    name: 'holdfast_overloaded',
    help: '1 while this node is overloaded and rejects requests that would wait too long',
    registers: [registry],
    collect() {
      this.set(admission?.overloaded ? 1 : 0);
    },
  });
  new Gauge({
    name: 'holdfast_subscribers',
    help: 'Open subscriptions on this node',
    registers: [registry],
    collect() {
      this.set(limits.open.subscriptions);
    },
  });
  new Gauge({
    name: 'holdfast_connections',
    help: 'Open connections to this node, across both ports',
    registers: [registry],
    collect() {
      this.set(limits.open.connections);
    },
  });
  new Gauge({
    name: 'holdfast_call_memory_bytes',
    help: 'Approximate bytes held for incomplete requests and unread responses',
    registers: [registry],
    collect() {
      this.set(limits.memory.bytes);
    },
  });
  new Counter({
    name: 'holdfast_call_memory_cut_off_total',
    help: 'Connections that were closed for using most of the memory set aside for requests',
    registers: [registry],
    collect() {
      this.reset();
      this.inc(limits.memory.cutOff);
    },
  });
}

/** All gauges are collected at once, and anybody can read the metrics often, so they share one cached state. */
function shared<T>(look: () => Promise<T>): () => Promise<T | undefined> {
  let last: { readonly at: number; readonly status: Promise<T | undefined> } | undefined;
  return async () => {
    const now = performance.now();
    if (!last || now - last.at > lookInterval) last = { at: now, status: look().catch(() => undefined) };
    return last.status;
  };
}

function addGauges<T>(
  registry: Registry,
  list: readonly Figure<T>[],
  look: () => Promise<T | undefined>,
): void {
  for (const { name, help, of } of list) {
    new Gauge({
      name,
      help,
      registers: [registry],
      async collect() {
        const status = await look();
        if (status) this.set(of(status));
        else this.remove();
      },
    });
  }
}

/** This node's site and its round-trip times. A single server has neither. */
function addSiteMetrics(registry: Registry, cluster: Pick<Cluster, 'cachedNode'>): void {
  new Gauge({
    name: 'holdfast_node_site_info',
    help: "Always 1. The label gives this node's site",
    labelNames: ['site'],
    registers: [registry],
    collect() {
      const site = cluster.cachedNode?.site;
      if (site) this.set({ site }, 1);
    },
  });
  new Gauge({
    name: 'holdfast_peer_round_trip_seconds',
    help: 'Shortest round-trip time to each reachable node in the last minute',
    labelNames: ['peer'],
    registers: [registry],
    collect() {
      this.reset();
      for (const { nodeId = '', milliseconds = 0 } of cluster.cachedNode?.roundTrips ?? [])
        this.set({ peer: nodeId }, milliseconds / 1_000);
    },
  });
}
