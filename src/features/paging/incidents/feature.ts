import { defineFeature } from '../../define-feature.js';
import { noticesFeature } from '../notices/feature.js';
import { incidentsInAccountFile } from './account-file.js';
import { Declarations } from './declarations.js';
import { incidentLines } from './export-lines.js';
import { IncidentChanges } from './incident-changes.js';
import { forgetConversation } from './incident-index.js';
import { IncidentJob } from './incident-job.js';
import { IncidentList } from './incident-list.js';
import { IncidentReader } from './incident-reader.js';
import { IncidentTimeline } from './incident-timeline.js';
import { incidentRoutes } from './routes.js';
import { incidentTables } from './tables.js';
import { UpdateReminders } from './update-reminders.js';

export const incidentsFeature = defineFeature({
  needs: [noticesFeature],
  tables: incidentTables,
  routes: incidentRoutes,
  exportLines: [incidentLines],
  create(parts) {
    const incidents = new IncidentReader(parts);
    const incidentJob = new IncidentJob(parts, new UpdateReminders(parts));
    return {
      services: {
        incidents,
        incidentJob,
        declarations: new Declarations(parts, incidents),
        incidentChanges: new IncidentChanges(parts, incidents, incidentJob),
        incidentList: new IncidentList(parts, incidents),
        incidentTimeline: new IncidentTimeline(parts, incidents),
      },
      jobs: [incidentJob.job],
      hooks: {
        accountFile: incidentsInAccountFile(parts),
        forgetConversation: async (id) => forgetConversation(parts.context, id),
      },
    };
  },
});
