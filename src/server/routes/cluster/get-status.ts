import { ClusterService } from '../../../api/holdfast/v1/cluster_pb.js';
import { maxPageSize } from '../../../chat/paging/paging.js';
import { maxTextBytes } from '../../../model/limits.js';
import type { BackupSchedule } from '../../../model/types.js';
import { actorOf } from '../../auth/admin-actor.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeBackupSchedule } from '../../codec/encode-backup.js';
import { unary } from '../../rpc/route.js';
import type { RequestContext } from '../../rpc/route.js';

export const getStatus = unary(ClusterService.method.getStatus, 'read', async (call, request) => {
  // Operators have to see it when nobody can log in, too.
  if (call.operator === undefined) await authenticate(call);
  const { quotaBytes, packs } = call.cluster;
  const mayProbe = request.probeRaftPort && call.operator !== undefined;
  const [status, raftProbes = [], schedule] = await Promise.all([
    call.cluster.status(),
    mayProbe ? call.cluster.leadership?.probeOwnRaftPort() : undefined,
    visibleSchedule(call),
  ]);
  return {
    ...status,
    raftProbes,
    nodes: [...status.nodes],
    url: call.addresses.url ?? '',
    servers: [...call.addresses.servers],
    webServers: [...call.addresses.webServers],
    ...(packs && {
      packs: {
        messages: BigInt(packs.messages),
        bytes: BigInt(packs.bytes),
        waitingMessages: BigInt(packs.waiting),
      },
    }),
    ...(schedule && { backupSchedule: encodeBackupSchedule(schedule) }),
    limits: { quotaBytes: BigInt(quotaBytes), textBytes: maxTextBytes, pageSize: maxPageSize },
  };
});

/** Only for those who may see the last backup, because it names paths and errors. */
async function visibleSchedule(call: RequestContext): Promise<BackupSchedule | undefined> {
  const schedule = call.scheduledBackups?.schedule;
  if (!schedule || call.operator !== undefined) return schedule;
  try {
    await call.chat.backups.get(await actorOf(call));
    return schedule;
  } catch {
    return undefined;
  }
}
