import { TeamChange as ApiChange, TeamService } from '../../../api/holdfast/v1/team_pb.js';
import type { TeamChange } from '../../../model/teams.js';
import { actorOf } from '../../auth/admin-actor.js';
import { encodeTeam } from '../../codec/encode-team.js';
import { unary } from '../../rpc/route.js';

const changes = new Map<ApiChange, TeamChange>([
  [ApiChange.ADD, 'add'],
  [ApiChange.REMOVE, 'remove'],
  [ApiChange.SET, 'set'],
]);

export const updateTeam = unary(TeamService.method.updateTeam, 'change', async (call, request) => {
  const wanted = { ...request, change: changes.get(request.change) };
  return { team: encodeTeam(await call.chat.teams.update(await actorOf(call), wanted)) };
});
