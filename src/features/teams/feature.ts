import { defineFeature } from '../define-feature.js';
import { TeamStore } from './team-store.js';

export const teamsFeature = defineFeature({
  create: (parts) => ({
    services: { teams: new TeamStore(parts.context, parts.service, parts.accesses, parts.groups) },
  }),
});
