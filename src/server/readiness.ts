import { Job } from '../platform/jobs/job.js';
import type { Component } from './components.js';
import type { Ports } from './ports.js';
import type { RunningChat } from './running-chat.js';
import type { ServerParts } from './server-parts.js';

/** Milliseconds between checks whether the server is ready. */
const readyInterval = 250;
/**
 * Milliseconds after which a node that is not ready checks its streams; longer than an election. Without a majority it
 * learns neither of messages nor of ended sessions, so its subscribers should go elsewhere.
 */
const recheckDelay = 5_000;
/** Milliseconds after which an unfit node ends its streams again. It refuses none, because a client may know no other node. */
const dismissInterval = 30_000;

/** Tells clients, balancers and DNS whether to use this node. */
export class Readiness implements Component {
  /** The server refuses requests. Before that, it leaves the DNS answers and still serves. */
  isStopping = false;
  private isLeaving = false;
  private readonly job: Job;
  private rechecking: NodeJS.Timeout | undefined;
  /** By `performance.now`. */
  private lastDismissal = -Infinity;

  constructor(
    private readonly parts: ServerParts,
    private readonly ports: Ports,
    private readonly running: RunningChat,
  ) {
    const { rest } = parts.jobMetrics;
    this.job = new Job({
      name: 'readiness',
      observer: undefined,
      interval: readyInterval,
      rest,
      run: () => this.show(),
    });
  }

  start(): void {
    this.show();
    this.job.start();
  }

  async close(): Promise<void> {
    const { cluster } = this.parts.backend;
    const { zone, web } = this.ports;
    this.isLeaving = true;
    cluster.readiness = 'leaving';
    if (zone && web.ready) await zone.drain();
    this.isStopping = true;
    cluster.leadership?.withdraw();
    void this.job.close();
    this.show();
  }

  private show(): void {
    const { backend } = this.parts;
    const { web, grpc } = this.ports;
    const delivery = this.running.serving?.chat.delivery;
    const ready = backend.ready && !this.isStopping && this.running.gate?.state !== 'partial';
    backend.cluster.readiness = this.isLeaving ? 'leaving' : ready ? 'ready' : 'waiting';
    if (backend.sendsClientsAway && performance.now() - this.lastDismissal >= dismissInterval) {
      this.lastDismissal = performance.now();
      delivery?.dismiss();
    }
    if (web.ready === ready) return;
    web.ready = ready;
    grpc.serving = ready;
    clearTimeout(this.rechecking);
    if (!ready) this.rechecking = setTimeout(() => delivery?.recheck(), recheckDelay).unref();
  }
}
