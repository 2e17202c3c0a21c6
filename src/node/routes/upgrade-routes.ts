import { UpgradeService } from '../../api/holdfast/internal/v1/upgrade_pb.js';
import { newestSchema } from '../../chat/store-access/schema.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

export const upgradeRoutes: readonly Route[] = [
  unary(UpgradeService.method.finalizeUpgrade, 'change', operatorOnly, async ({ cluster }, { checkOnly }) => {
    if (!checkOnly) await cluster.finalizeUpgrade?.();
    return { supportedSchema: newestSchema };
  }),
];
