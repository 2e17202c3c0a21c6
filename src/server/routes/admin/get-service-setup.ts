import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { encodeServiceSetup } from '../../codec/encode-admin.js';
import { unary } from '../../rpc/route.js';

export const getServiceSetup = unary(AdminService.method.getServiceSetup, 'read', async (call) => {
  return { setup: encodeServiceSetup(await call.chat.setup.get(await actorOf(call))) };
});
