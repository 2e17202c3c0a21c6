import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Overview } from './overview.js';

const { method } = AdminService;

export const overviewRoutes: Routes<{ readonly overview: Overview }> = [
  unary(method.getOverview, 'long', admin, async (call, _, actor) => call.chat.overview.get(actor)),
];
