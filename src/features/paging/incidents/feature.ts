import { defineFeature } from '../../define-feature.js';
import { noticesFeature } from '../notices/feature.js';
import { Declarations } from './declarations.js';
import { IncidentChanges } from './incident-changes.js';
import { forgetChannel } from './incident-index.js';
import { IncidentJob } from './incident-job.js';
import { IncidentList } from './incident-list.js';
import { IncidentReader } from './incident-reader.js';
import { IncidentTimeline } from './incident-timeline.js';
import { incidentRoutes } from './routes.js';
import { incidentTables } from './tables.js';

export const incidentsFeature = defineFeature({
  needs: [noticesFeature],
  tables: incidentTables,
  routes: incidentRoutes,
  create(parts) {
    const incidents = new IncidentReader(parts);
    const incidentJob = new IncidentJob(parts);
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
      hooks: { forgetGroup: async (id) => forgetChannel(parts.context, id) },
    };
  },
});
