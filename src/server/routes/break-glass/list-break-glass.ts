import { BreakGlassService } from '../../../api/holdfast/v1/break_glass_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';

export const listBreakGlass = unary(BreakGlassService.method.listBreakGlass, 'read', async (call) => {
  const { breakGlass } = call.chat;
  return { people: await breakGlass.list(await actorOf(call)), hasProvider: breakGlass.hasProvider };
});
