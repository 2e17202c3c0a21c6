import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { layouts } from '../../../wire/layouts.js';
import { actorOf } from '../../auth/admin-actor.js';
import { encodeServiceSetup } from '../../codec/encode-admin.js';
import { unary } from '../../rpc/route.js';

export const updateServiceSetup = unary(
  AdminService.method.updateServiceSetup,
  'change',
  async (call, request) => {
    const setup = await call.chat.setup.update(await actorOf(call), {
      name: request.name,
      defaultLayout: layouts.nameOf(request.defaultLayout),
      defaultGroups: request.defaultGroups?.groups,
    });
    return { setup: encodeServiceSetup(setup) };
  },
);
