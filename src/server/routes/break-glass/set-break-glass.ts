import { BreakGlassService } from '../../../api/holdfast/v1/break_glass_pb.js';
import { provenActorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';

export const setBreakGlass = unary(
  BreakGlassService.method.setBreakGlass,
  'change',
  async (call, request) => {
    await call.chat.breakGlass.set(await provenActorOf(call), request);
    return {};
  },
);
