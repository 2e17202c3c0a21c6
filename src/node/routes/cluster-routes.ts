import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { ClusterService, NodeRole, type ConditionDelivery } from '../../api/holdfast/v1/cluster_pb.js';
import { within } from '../../chat/concurrency/within.js';
import { maxPageSize } from '../../chat/pagination/pagination.js';
import type { Chat } from '../../features/create-chat.js';
import { conditionDeliveries } from '../../model/content/condition-delivery.js';
import { maxTextBytes } from '../../model/limits.js';
import type { BackupSchedule } from '../../model/types.js';
import { authenticate } from '../../rpc/auth/authenticate.js';
import { actorOf, anybody, sessionOrOperator } from '../../rpc/auth/policies.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { unary, type Routes } from '../../rpc/route.js';
import { withLocalReads } from '../../storage/kv/read-barrier.js';
import type { ListedCondition } from '../conditions/conditions.js';
import type { NodeStatus } from '../status/cluster.js';
import { publicClusterId } from '../status/public-cluster-id.js';
import type { NodeServer } from './node-server.js';

const { method } = ClusterService;

/** Milliseconds. */
const deliveryTimeout = 300;

/** Operators have to see the status when nobody can sign in, too. */
const statusPolicy = {
  ...sessionOrOperator,
  bots: 'read',
  withoutCreator: 'open',
  breakGlass: true,
  priority: 'exempt',
} as const;

export const clusterRoutes: Routes<Chat, NodeServer> = [
  unary(method.getStatus, 'read', statusPolicy, async (call, request) => {
    const { cluster } = call.server;
    const { quotaBytes } = cluster;
    const { packs } = cluster.reports;
    const mayProbe = request.probeRaftPort && call.operator !== undefined;
    const [status, raftProbes = [], schedule] = await Promise.all([
      cluster.status(),
      mayProbe ? cluster.leadership?.probeOwnRaftPort() : undefined,
      visibleSchedule(call),
    ]);
    return {
      ...status,
      ...(status.conditions && { conditions: await withDeliveries(call, status.conditions) }),
      raftProbes,
      nodes: withMaintenance(call, status.nodes),
      url: call.addresses.url ?? '',
      servers: call.addresses.servers,
      webServers: call.addresses.webServers,
      packs: packs && { ...packs, waitingMessages: packs.waiting },
      backupSchedule: schedule,
      upgradeHoldTime: cluster.upgradeHold?.time,
      limits: { quotaBytes, textBytes: maxTextBytes, pageSize: maxPageSize },
    };
  }),

  // Needs no login: checking one can take a round trip to the leader, which would add to the measured time.
  unary(method.ping, 'read', { ...anybody, breakGlass: true, priority: 'exempt' }, (call, request) => {
    const { identity, ready, cachedNode } = call.server.cluster;
    return {
      ...(request.listServers && { servers: call.addresses.servers }),
      ready: ready && cachedNode?.role !== NodeRole.LEARNER,
      ...(identity && {
        nodeId: identity.nodeId,
        clusterId: publicClusterId(identity.clusterId),
      }),
    };
  }),
];

/** The status must also work without the store, so it waits only briefly. */
async function withDeliveries(
  call: RequestContext<Chat, NodeServer>,
  conditions: readonly ListedCondition[],
): Promise<(ListedCondition & { delivery: ConditionDelivery })[]> {
  const announced = conditions.filter((one) => one.announced);
  let found: readonly string[] = [];
  const read = async (): Promise<void> => {
    found = await withLocalReads(async () => call.chat.systemAlerts.deliveries(announced));
  };
  if (announced.length > 0 && call.server.cluster.ready) await within(deliveryTimeout, read());
  return conditions.map((one) => ({
    ...one,
    delivery: conditionDeliveries.findIndex((name) => name === found[announced.indexOf(one)]) + 1,
  }));
}

function withMaintenance(call: RequestContext<Chat, NodeServer>, nodes: readonly NodeStatus[]): NodeStatus[] {
  try {
    const { current } = call.chat.maintenance;
    return nodes.map((node) => {
      const end = current.get(node.id);
      return end === undefined ? node : { ...node, maintenanceEndTime: timestampFromMs(end) };
    });
  } catch {
    // A node that has not reached its store yet knows of no maintenance.
    return [...nodes];
  }
}

/** Only for those who may see the last backup, because it names paths and errors. */
async function visibleSchedule(call: RequestContext<Chat, NodeServer>): Promise<BackupSchedule | undefined> {
  const schedule = call.server.scheduledBackups?.schedule;
  // Before their first attempt, there is nothing to say about the default snapshots.
  if (schedule?.local && !schedule.lastSuccess && !schedule.lastFailure) return undefined;
  if (!schedule || call.operator !== undefined) return schedule;
  // The check of the role would hold up the status just when it is needed most.
  if (!call.server.cluster.ready) return undefined;
  try {
    const caller = await authenticate(call, statusPolicy, 'cached');
    await call.chat.backups.get(await actorOf(call, caller));
    return schedule;
  } catch {
    return undefined;
  }
}
