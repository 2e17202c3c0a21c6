import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';

export const deleteTeam = unary(TeamService.method.deleteTeam, 'change', async (call, request) => {
  await call.chat.teams.delete(await actorOf(call), request.name);
  return {};
});
