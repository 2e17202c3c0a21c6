import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listTeams = unary(TeamService.method.listTeams, 'read', async (call) => {
  const reader = call.operator === undefined ? await authenticate(call) : 'operator';
  return { teams: [...(await call.chat.teams.list(reader))] };
});
