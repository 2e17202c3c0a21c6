import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeTeam } from '../../codec/encode-team.js';
import { unary } from '../../rpc/route.js';

export const getTeam = unary(TeamService.method.getTeam, 'read', async (call, request) => {
  const reader = call.operator === undefined ? await authenticate(call) : 'operator';
  return { team: encodeTeam(await call.chat.teams.get(reader, request.name)) };
});
