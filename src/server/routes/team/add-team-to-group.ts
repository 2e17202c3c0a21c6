import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const addTeamToGroup = unary(TeamService.method.addTeamToGroup, 'long', async (call, request) => {
  const caller = await authenticate(call);
  const added = await call.chat.teams.addToGroup(caller, request, (count) =>
    call.limits.addition(caller, count),
  );
  return { usernames: [...added] };
});
