import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { decodeGroupSubject } from '../../codec/decode-admin.js';
import { unary } from '../../rpc/route.js';

export const archiveGroup = unary(AdminService.method.archiveGroup, 'change', async (call, request) => {
  const group = decodeGroupSubject(request.group);
  await call.chat.groupAdministration.setReadOnly(await actorOf(call), group, request.readOnly);
  return {};
});
