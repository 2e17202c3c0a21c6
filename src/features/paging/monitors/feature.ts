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
import type { NodeReport, OtherNode } from './node-reports.js';
import { RefusedCalls } from './refused-calls.js';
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
  /** The cluster's other members. Default: none. */
  readonly otherNodes?: () => readonly OtherNode[];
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
  create(given, { isReady = () => true, otherNodes = () => [] }: MonitorsFeatureOptions) {
    const shared = { rights: new ChannelRights(given), sender: new HeartbeatSender(given) };
    const parts = { ...given, ...shared, isReady, otherNodes };
    const uptime = new Uptime(parts.context.now, isReady, otherNodes, parts.context.jobObserver?.rest);
    const calls = {
      heartbeatCalls: new HeartbeatCalls(parts.context),
      namedHeartbeats: new NamedHeartbeats(parts),
    };
    const refusedCalls = new RefusedCalls({ ...parts, ...calls });
    const alerts = new HeartbeatAlerts(parts);
    const excuses = new ExcuseReports(parts);
    const heartbeats = new HeartbeatJob({ ...parts, uptime, refusedCalls, alerts, excuses });
    const windows = new WindowJob({ ...parts, snoozes: new WindowSnoozes({ ...parts, alerts }) });
    return {
      services: {
        heartbeats: new Heartbeats(parts),
        ...calls,
        refusedCalls,
        monitorReport: (): NodeReport => ({
          availableSince: isReady() ? uptime.since() : undefined,
          refusedSince: refusedCalls.since,
        }),
        alertWindows: new AlertWindows(parts),
        monitorJobs: { uptime, heartbeats, windows },
      },
      jobs: [uptime, refusedCalls, heartbeats, windows],
    };
  },
});
