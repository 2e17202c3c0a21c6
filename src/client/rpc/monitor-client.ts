import * as api from '../../api/holdfast/v1/monitor_pb.js';
import type {
  AlertSource,
  AlertSources,
  HeartbeatChange,
  HeartbeatMonitor,
  HeartbeatSettings,
  MaintenanceWindow,
  MonitorTarget,
  NewMaintenanceWindow,
} from '../../model/content/monitors.js';
import { decodePlain, ifSet, omitted } from '../../wire/decode-plain.js';
import { namesOf } from '../../wire/enum-names.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { heartbeatLimits, heartbeatNamePattern, windowLimits } from '../../model/content/monitors.js';
export type {
  AlertSource,
  AlertSources,
  HeartbeatChange,
  HeartbeatMonitor,
  HeartbeatProblem,
  HeartbeatSettings,
  HeartbeatState,
  MaintenanceWindow,
  MonitorTarget,
  NewMaintenanceWindow,
} from '../../model/content/monitors.js';

/** `urls`: the secret URL on each server; only a path if the servers do not know their addresses. */
export type CreatedHeartbeat = { readonly monitor: HeartbeatMonitor; readonly urls: readonly string[] };

const rpc = api.MonitorService.method;

/** Heartbeat monitors and maintenance windows. No event reports their changes. Methods throw as those of `ChatClient`. */
export class MonitorClient extends ServiceClient {
  static of(client: ExtensibleClient): MonitorClient {
    return client.extend((failover) => new MonitorClient(failover));
  }

  /** By name. Without `conversationId`, in all of the user's channels. */
  async listHeartbeats(
    conversationId = '',
    options: RequestOptions = {},
  ): Promise<readonly HeartbeatMonitor[]> {
    const { monitors } = await this.repeat(rpc.listHeartbeatMonitors, { conversationId }, options);
    return monitors.map(decodeMonitor);
  }

  /** `graceSeconds` 0: the default. */
  async createHeartbeat(
    conversationId: string,
    settings: HeartbeatSettings,
    options: RequestOptions = {},
  ): Promise<CreatedHeartbeat> {
    const { monitor, urls } = await this.once(
      rpc.createHeartbeatMonitor,
      { ...settings, conversationId },
      options,
    );
    return { monitor: decodeMonitor(monitor), urls };
  }

  async updateHeartbeat(
    { conversationId, id }: MonitorTarget,
    change: HeartbeatChange,
    options: RequestOptions = {},
  ): Promise<HeartbeatMonitor> {
    const request = { ...change, conversationId, id };
    return decodeMonitor((await this.repeat(rpc.updateHeartbeatMonitor, request, options)).monitor);
  }

  /** Returns the new URLs. */
  async replaceHeartbeatUrl(
    { conversationId, id }: MonitorTarget,
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    const { monitors } = await this.repeat(rpc.listHeartbeatMonitors, { conversationId }, options);
    const urlVersion = monitors.find((one) => one.id === id)?.urlVersion ?? '';
    return (await this.once(rpc.replaceHeartbeatUrl, { conversationId, id, urlVersion }, options)).urls;
  }

  async deleteHeartbeat({ conversationId, id }: MonitorTarget, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteHeartbeatMonitor, { conversationId, id }, options);
  }

  async listSources(conversationId: string, options: RequestOptions = {}): Promise<AlertSources> {
    const reply = await this.repeat(rpc.listAlertSources, { conversationId }, options);
    const sources = reply.sources
      .filter(({ kind }) => namesOf(api.AlertSourceKindSchema).nameOf(kind))
      .map(decodeSource);
    return { ...pick(reply, 'canStartMaintenance', 'canCreateHeartbeat'), sources };
  }

  /** Current and upcoming ones, by start time. Without `conversationId`, in all of the user's channels. */
  async listWindows(
    conversationId = '',
    options: RequestOptions = {},
  ): Promise<readonly MaintenanceWindow[]> {
    return (await this.repeat(rpc.listMaintenanceWindows, { conversationId }, options)).windows.map(
      decodeWindow,
    );
  }

  async startWindow(wanted: NewMaintenanceWindow, options: RequestOptions = {}): Promise<MaintenanceWindow> {
    const id = Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => (byte % 36).toString(36)).join(
      '',
    );
    const source = { kind: wanted.source.kind, id: wanted.source.id };
    return decodeWindow(
      (await this.repeat(rpc.startMaintenanceWindow, { ...wanted, id, source }, options)).window,
    );
  }

  async endWindow({ conversationId, id }: MonitorTarget, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.endMaintenanceWindow, { conversationId, id }, options);
  }
}

function decodeMonitor(monitor: api.HeartbeatMonitor | undefined): HeartbeatMonitor {
  return decodePlain(api.HeartbeatMonitorSchema, monitor, {
    state: 'waiting',
    urlVersion: omitted,
    cron: ifSet,
    timeZone: ifSet,
  });
}

function decodeSource(source: api.AlertSource | undefined): AlertSource {
  return decodePlain(api.AlertSourceSchema, source, { kind: 'bot' });
}

function decodeWindow(window: api.MaintenanceWindow | undefined): MaintenanceWindow {
  return decodePlain(api.MaintenanceWindowSchema, window, {
    startTime: 0,
    endTime: 0,
    source: decodeSource,
  });
}
