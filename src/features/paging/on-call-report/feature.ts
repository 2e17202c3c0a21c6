import { defineFeature } from '../../define-feature.js';
import { retentionFeature } from '../../workspace/retention/feature.js';
import type { RetentionOptions } from '../../workspace/retention/retention.js';
import { escalationFeature } from '../escalation/feature.js';
import { onCallFeature } from '../on-call/feature.js';
import { OnCallReports } from './on-call-reports.js';
import { PastPages } from './past-pages.js';
import { reportRoutes } from './routes.js';

export const onCallReportFeature = defineFeature({
  needs: [escalationFeature, onCallFeature, retentionFeature],
  routes: reportRoutes,
  create(parts, { retention = {} }: { readonly retention?: RetentionOptions }) {
    return { services: { onCallReports: new OnCallReports(parts.context, new PastPages(parts, retention)) } };
  },
});
