import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { serviceRoles } from '../../../wire/service-names.js';
import { actorGiving } from '../../auth/admin-actor.js';
import { decodeTime } from '../../codec/decode.js';
import { encodeServiceInvitation } from '../../codec/encode-admin.js';
import { pageLink } from '../../http/page-link.js';
import { unary } from '../../rpc/route.js';

export const createServiceInvitation = unary(
  AdminService.method.createServiceInvitation,
  'change',
  async (call, request) => {
    const { maxUses, expireTime } = request;
    const role = serviceRoles.nameOf(request.role);
    const { code, ...invitation } = await call.chat.invitations.create(await actorGiving(call, role), {
      maxUses: maxUses > 0 ? maxUses : undefined,
      expireTime: decodeTime(expireTime),
      role,
      groups: request.groups,
    });
    return { invitation: encodeServiceInvitation(invitation), link: pageLink(call, 'signup', code) };
  },
);
