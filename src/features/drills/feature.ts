import { defineFeature } from '../define-feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { drillsInAccountFile } from './account-file.js';
import { createDrills } from './create-drills.js';
import { forgetDrills } from './drill-rows.js';
import { drillLines } from './export-lines.js';
import { drillRoutes } from './routes.js';
import { drillTables } from './tables.js';

export const drillsFeature = defineFeature({
  needs: [notificationsFeature],
  tables: drillTables,
  routes: drillRoutes,
  exportLines: [drillLines],
  create(parts) {
    const drills = createDrills({ ...parts, services: parts.pushServices, mail: parts.mailOptions });
    return {
      services: { drills },
      jobs: [...drills.jobs, drills.sender],
      hooks: {
        accountFile: drillsInAccountFile(parts.context),
        forgetAccount: async (accountId) => forgetDrills(parts.context.store, accountId),
      },
    };
  },
});
