import { SupportService } from '../../api/holdfast/internal/v1/support_pb.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

export const supportRoutes: readonly Route[] = [
  unary(SupportService.method.getDiagnostics, 'read', operatorOnly, async (call) => call.diagnostics()),
];
