import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { decodeGroupSubject } from '../../codec/decode-admin.js';
import { unary } from '../../rpc/route.js';

export const assignGroupOwner = unary(
  AdminService.method.assignGroupOwner,
  'change',
  async (call, request) => {
    const group = decodeGroupSubject(request.group);
    await call.chat.groupAdministration.assignOwner(await actorOf(call), group, request.username);
    return {};
  },
);
