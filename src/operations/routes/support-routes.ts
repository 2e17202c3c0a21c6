import { SupportService } from '../../api/holdfast/internal/v1/support_pb.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';

/** What only a running server can add to a support bundle. */
export type Diagnostics = { readonly logLines: string[]; readonly metrics: string };

export const supportRoutes: Routes<object, { diagnostics(): Promise<Diagnostics> }> = [
  unary(SupportService.method.getDiagnostics, 'read', operatorOnly, async ({ server }) =>
    server.diagnostics(),
  ),
];
