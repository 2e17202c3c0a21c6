import { TeamChange as ApiChange, TeamService } from '../../../api/holdfast/v1/team_pb.js';
import type { TeamChange } from '../../../model/teams.js';
import { admin, session, sessionOrOperator } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { TeamStore } from './team-store.js';

const { method } = TeamService;

const changes = new Map<ApiChange, TeamChange>([
  [ApiChange.ADD, 'add'],
  [ApiChange.REMOVE, 'remove'],
  [ApiChange.SET, 'set'],
]);

export const teamRoutes: Routes<{ readonly teams: TeamStore }> = [
  unary(
    method.createTeam,
    'change',
    { ...admin, priority: 'ordinary', onCallTokens: true },
    async (call, request, actor) => {
      return { team: await call.chat.teams.create(actor, request) };
    },
  ),

  unary(
    method.listTeams,
    'read',
    { ...sessionOrOperator, breakGlass: true, onCallTokens: true },
    async (call, request, reader) => {
      return { teams: await call.chat.teams.list(reader, request.memberId) };
    },
  ),

  unary(
    method.getTeam,
    'read',
    { ...sessionOrOperator, breakGlass: true, onCallTokens: true },
    async (call, request, reader) => {
      return { team: await call.chat.teams.get(reader, request.name) };
    },
  ),

  unary(
    method.updateTeam,
    'change',
    { ...admin, priority: 'ordinary', onCallTokens: true },
    async (call, request, actor) => {
      const wanted = { ...request, change: changes.get(request.change) };
      return { team: await call.chat.teams.update(actor, wanted) };
    },
  ),

  unary(method.deleteTeam, 'change', { ...admin, priority: 'ordinary' }, async (call, request, actor) => {
    await call.chat.teams.delete(actor, request.name);
    return {};
  }),

  unary(
    method.listAbsentMembers,
    'read',
    { ...session, breakGlass: true, operator: true },
    async (call, request, caller) => {
      return { usernames: await call.chat.teams.listAbsent(caller, request) };
    },
  ),

  unary(
    method.addTeamToGroup,
    'long',
    { ...session, breakGlass: true, operator: true },
    async (call, request, caller) => {
      const added = await call.chat.teams.addToGroup(caller, request, (count) =>
        call.limits.addition(caller, count),
      );
      return { usernames: added };
    },
  ),
];
