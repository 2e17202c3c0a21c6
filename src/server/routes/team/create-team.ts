import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { encodeTeam } from '../../codec/encode-team.js';
import { unary } from '../../rpc/route.js';

export const createTeam = unary(TeamService.method.createTeam, 'change', async (call, request) => {
  return { team: encodeTeam(await call.chat.teams.create(await actorOf(call), request)) };
});
