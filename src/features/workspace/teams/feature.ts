import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { teamsInAccountFile } from './account-file.js';
import { teamActions } from './audit-actions.js';
import { teamField } from './export-lines.js';
import { teamRoutes } from './routes.js';
import { leaveTeams } from './team-members.js';
import { TeamStore } from './team-store.js';

export const teamsFeature = defineFeature({
  needs: [adminFeature],
  routes: teamRoutes,
  auditActions: teamActions,
  exportLines: [teamField],
  create: (parts) => ({
    services: { teams: new TeamStore(parts) },
    hooks: {
      accountFile: teamsInAccountFile(parts.context),
      forgetAccount: async (accountId) => leaveTeams(parts, accountId),
    },
  }),
});
