import { UpgradeService } from '../../api/holdfast/internal/v1/upgrade_pb.js';
import { newestSchema } from '../../chat/store-access/schema.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

export const upgradeRoutes: Routes<object, NodeServer> = [
  unary(
    UpgradeService.method.finalizeUpgrade,
    'change',
    operatorOnly,
    async ({ server: { cluster } }, { checkOnly }) => {
      if (!checkOnly) await cluster.finalizeUpgrade?.();
      return { supportedSchema: newestSchema };
    },
  ),
];
