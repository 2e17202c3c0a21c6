import { AlertSourceKind } from '../../src/api/holdfast/v1/monitor_pb.js';
import { defined, type Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const settings = (f: Fixture) => ({ ...f.group, name: 'backup', periodSeconds: 3_600 });
const window = (f: Fixture) => ({
  ...f.group,
  id: 'w',
  source: { kind: AlertSourceKind.CHANNEL },
  durationSeconds: 60,
});

async function monitor(f: Fixture) {
  return { ...f.group, id: defined((await f.ann.createHeartbeatMonitor(settings(f))).monitor).id };
}

async function started(f: Fixture) {
  return { ...f.group, id: defined((await f.ann.startMaintenanceWindow(window(f))).window).id };
}

export const monitorRows: readonly Row[] = [
  // A channel's first monitor also creates a bot.
  writes('createHeartbeatMonitor', [13, 13], settings),
  reads('listHeartbeatMonitors', async (f) => monitor(f).then(() => ({}))),
  writes('updateHeartbeatMonitor', [4, 4], async (f) => ({ ...(await monitor(f)), paused: true })),
  writes('replaceHeartbeatUrl', [3, 3], monitor),
  writes('deleteHeartbeatMonitor', [4, 4], monitor),
  reads('listAlertSources', (f) => f.group),
  writes('startMaintenanceWindow', [4, 4], window),
  reads('listMaintenanceWindows', async (f) => started(f).then(() => ({}))),
  writes('endMaintenanceWindow', [4, 4], started),
];
