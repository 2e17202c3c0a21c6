import type { Route } from '../../rpc/route.js';
import { addTeamToGroup } from './add-team-to-group.js';
import { createTeam } from './create-team.js';
import { deleteTeam } from './delete-team.js';
import { getTeam } from './get-team.js';
import { listAbsentMembers } from './list-absent-members.js';
import { listTeams } from './list-teams.js';
import { updateTeam } from './update-team.js';

/** The methods of TeamService. */
export const teamRoutes: readonly Route[] = [
  addTeamToGroup,
  createTeam,
  deleteTeam,
  getTeam,
  listAbsentMembers,
  listTeams,
  updateTeam,
];
