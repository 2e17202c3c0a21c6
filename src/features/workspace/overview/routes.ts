import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import type { Overview } from './overview.js';

const { method } = AdminService;

export const overviewRoutes: Routes<{ readonly overview: Overview }> = [
  unary(method.getOverview, 'long', admin, async (call, _, actor) => {
    const { manualBackupTime, lastDrill, unreachable, ...outageAlerts } = await call.chat.overview.get(actor);
    return {
      ...outageAlerts,
      ...(manualBackupTime !== undefined && { manualBackupTime: timestampFromMs(manualBackupTime) }),
      ...(lastDrill && { lastDrill: { ...lastDrill, createTime: timestampFromMs(lastDrill.createTime) } }),
      unreachable: { ...unreachable, usernames: [...unreachable.usernames] },
    };
  }),
];
