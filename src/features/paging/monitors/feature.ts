import { botsFeature } from '../../integrations/bots/feature.js';
import { defineFeature } from '../../define-feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { AlertWindows } from './alert-windows.js';
import { monitorActions } from './audit-actions.js';
import { ChannelRights } from './channel-rights.js';
import { ExcuseReports } from './excuse-reports.js';
import { monitorLines } from './export-lines.js';
import { HeartbeatAlerts } from './heartbeat-alerts.js';
import { HeartbeatCalls } from './heartbeat-calls.js';
import { HeartbeatJob } from './heartbeat-job.js';
import { heartbeatEndpoint } from './heartbeat-requests.js';
import { HeartbeatSender } from './heartbeat-sender.js';
import { Heartbeats } from './heartbeats.js';
import { opsgenieHeartbeatEndpoint } from './http/opsgenie-requests.js';
import { NamedHeartbeats } from './named-heartbeats.js';
import { monitorRoutes } from './routes.js';
import { monitorSecrets } from './secrets.js';
import { monitorTables } from './tables.js';
import { Uptime } from './uptime.js';
import { WindowJob } from './window-job.js';
import { WindowSnoozes } from './window-snoozes.js';
import { webhooksFeature } from '../../integrations/webhooks/feature.js';
import { alertsFeature } from '../alerts/feature.js';

type MonitorsFeatureOptions = {
  /** Whether this node can store a call now. Default: always. */
  readonly isReady?: () => boolean;
};

/** Heartbeat monitors, and the maintenance windows of alert sources. Those of nodes are in ../maintenance. */
export const monitorsFeature = defineFeature({
  needs: [alertsFeature, botsFeature, noticesFeature, notificationsFeature, webhooksFeature],
  tables: monitorTables,
  routes: monitorRoutes,
  endpoints: [heartbeatEndpoint, opsgenieHeartbeatEndpoint],
  secrets: monitorSecrets,
  auditActions: monitorActions,
  exportLines: [monitorLines],
  create(given, { isReady = () => true }: MonitorsFeatureOptions) {
    const shared = { rights: new ChannelRights(given), sender: new HeartbeatSender(given) };
    const parts = { ...given, ...shared };
    const uptime = new Uptime(parts.context.now, isReady, parts.context.jobObserver?.rest);
    const alerts = new HeartbeatAlerts(parts);
    const heartbeats = new HeartbeatJob({ ...parts, uptime, alerts, excuses: new ExcuseReports(parts) });
    const windows = new WindowJob({ ...parts, snoozes: new WindowSnoozes({ ...parts, alerts }) });
    return {
      services: {
        heartbeats: new Heartbeats(parts),
        heartbeatCalls: new HeartbeatCalls(parts.context),
        namedHeartbeats: new NamedHeartbeats(parts),
        alertWindows: new AlertWindows(parts),
        monitorJobs: { uptime, heartbeats, windows },
      },
      jobs: [uptime, heartbeats, windows],
    };
  },
});
