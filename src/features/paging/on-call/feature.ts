import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { escalationFeature } from '../escalation/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { policyReachFeature } from '../policy-reach/feature.js';
import { schedulesInAccountFile } from './account-file.js';
import { scheduleActions } from './audit-actions.js';
import { CalendarFeeds } from './calendar-feeds.js';
import { calendarEndpoint } from './calendar-requests.js';
import {
  creatorLines,
  overrideLines,
  pastSettingsLines,
  scheduleLines,
  shiftReminderField,
} from './export-lines.js';
import { OnCallTokens } from './on-call-tokens.js';
import { Overrides } from './overrides.js';
import { PersonalSettings } from './personal-settings.js';
import { onCallRoutes } from './routes.js';
import { ScheduleChanges } from './schedule-changes.js';
import { ScheduleStore } from './schedule-store.js';
import { ScheduleViews } from './schedule-views.js';
import { ScheduleWatch } from './schedule-watch.js';
import { onCallSecrets } from './secrets.js';
import { onCallTables } from './tables.js';

type OnCallFeatureOptions = {
  /** Milliseconds from a change to the check of the schedules that depend on it. Default: 3,000. */
  readonly policyDelay?: number;
};

export const onCallFeature = defineFeature({
  needs: [adminFeature, escalationFeature, noticesFeature, policyReachFeature],
  tables: onCallTables,
  routes: onCallRoutes,
  endpoints: [calendarEndpoint],
  secrets: onCallSecrets,
  auditActions: scheduleActions,
  exportLines: [scheduleLines, overrideLines, creatorLines, pastSettingsLines, shiftReminderField],
  create(parts, options: OnCallFeatureOptions) {
    const { context } = parts;
    const views = new ScheduleViews(parts);
    const changes = new ScheduleChanges(parts);
    const schedules = new ScheduleStore({ ...parts, changes, views });
    const watch = new ScheduleWatch({ ...parts, schedules }, options.policyDelay);
    const onCall = {
      views,
      schedules,
      watch,
      overrides: new Overrides(context, changes),
      settings: new PersonalSettings(context),
      tokens: new OnCallTokens(parts),
      feeds: new CalendarFeeds(context),
    };
    return {
      services: { onCall },
      jobs: [watch],
      hooks: {
        accountFile: schedulesInAccountFile(context),
        forgetAccount: async (accountId) => schedules.forget(accountId),
      },
    };
  },
});
