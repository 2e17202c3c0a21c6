import { pagesRefused } from '../node/conditions/node-conditions.js';
import { Heartbeat } from '../operations/direct-alerts/heartbeat.js';
import { HealthSampler } from '../operations/health/health-sampler.js';
import { addAcmeMetrics } from '../operations/metrics/acme-metrics.js';
import { addDnsMetrics } from '../operations/metrics/dns-metrics.js';
import { addBackupMetrics } from '../operations/metrics/backup-metrics.js';
import { addBotMetrics } from '../operations/metrics/bot-metrics.js';
import { addCertificateMetrics } from '../operations/metrics/certificate-metrics.js';
import { addConditionMetrics } from '../operations/metrics/condition-metrics.js';
import { addLeadershipMetrics } from '../operations/metrics/leadership-metrics.js';
import { addLimitMetrics, addNodeMetrics } from '../operations/metrics/node-metrics.js';
import { addPackMetrics } from '../operations/metrics/pack-metrics.js';
import { LoopDelay } from '../operations/metrics/loop-delay.js';
import { addProcessMetrics } from '../operations/metrics/process-metrics.js';
import { addSignInMetrics } from '../operations/metrics/sign-in-metrics.js';
import type { Admission } from '../rpc/limits/admission.js';
import type { RequestLimits } from '../rpc/limits/request-limits.js';
import type { RequestLog } from '../rpc/request-log.js';
import type { Component } from './components.js';
import type { Ports } from './ports.js';
import type { RunningChat } from './running-chat.js';
import type { ServerParts } from './server-parts.js';

type MonitoredParts = ServerParts & {
  readonly log: RequestLog;
  readonly limits: RequestLimits;
  readonly admission: Admission | undefined;
  readonly ports: Ports;
  readonly running: RunningChat;
};

/** The metrics, the health conditions that are sampled from them, and the heartbeat to an outside service. */
export class Monitoring implements Component {
  private readonly loopDelay: LoopDelay;
  private readonly sampler: HealthSampler;
  private readonly heartbeat: Heartbeat | undefined;

  constructor(private readonly parts: MonitoredParts) {
    const { config, logger, folder, backend, acme, metrics, jobMetrics, ports, running } = parts;
    const { cluster } = backend;
    const { registry } = parts.log;
    const certificates = { ...parts.certificates, acme, now: cluster.clock.now };
    this.loopDelay = new LoopDelay(jobMetrics.rest);
    addProcessMetrics(registry, this.loopDelay.follow());
    addNodeMetrics(registry, cluster);
    addConditionMetrics(registry, cluster.conditions);
    addLeadershipMetrics(registry, cluster.leadership);
    addPackMetrics(registry, cluster.reports);
    addLimitMetrics(registry, parts.limits, parts.admission);
    addAcmeMetrics(registry, acme);
    addDnsMetrics(registry, () => ports.zone?.nameServer.status());
    addCertificateMetrics(registry, certificates);
    const loopDelay = this.loopDelay.follow();
    this.sampler = new HealthSampler({
      config,
      logger,
      folder,
      cluster,
      registry,
      certificates,
      jobs: jobMetrics,
      loopDelay,
    });
    addBackupMetrics(registry, running.backups, config.backup);
    metrics.addTo(registry);
    cluster.conditions.watch(() => (metrics.arePagesRefused ? [pagesRefused] : []));
    jobMetrics.addTo(registry);
    addBotMetrics(registry, () => running.created?.eventLosses);
    addSignInMetrics(registry, running.wiring.providers);
    this.heartbeat = createHeartbeat(parts);
  }

  open(): void {
    this.sampler.start();
  }

  start(): void {
    const { serving } = this.parts.running;
    if (serving) this.heartbeat?.start(serving.store);
  }

  close(): void {
    void this.heartbeat?.close();
    this.sampler.close();
    this.loopDelay.close();
  }
}

function createHeartbeat({
  config,
  backend,
  metrics,
  jobMetrics: observer,
}: ServerParts): Heartbeat | undefined {
  const { heartbeatUrl: url, cluster } = config;
  if (url === undefined) return undefined;
  const heartbeat = new Heartbeat({
    url,
    nodeId: cluster?.nodeId,
    cluster: backend.cluster,
    detour: () => backend.cluster.detours?.detour,
    observer,
    isMyTurn: () => backend.runsJobs,
    areWritesFailing: () => metrics.areWritesFailing,
    elapsed: () => performance.now(),
  });
  backend.cluster.conditions.watch(() => heartbeat.conditions);
  return heartbeat;
}
