import { TeamService } from '../../../api/holdfast/v1/team_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listAbsentMembers = unary(
  TeamService.method.listAbsentMembers,
  'read',
  async (call, request) => {
    const caller = await authenticate(call);
    return { usernames: [...(await call.chat.teams.listAbsent(caller, request))] };
  },
);
