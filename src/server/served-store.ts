import { ChatError } from '../chat/errors/chat-error.js';
import type { Store } from '../storage/kv/store.js';
import { DataStart } from '../operations/backup/data-start.js';
import { ClockMonitor } from '../node/clock/clock-monitor.js';
import type { Component } from './components.js';
import type { ServerParts } from './server-parts.js';

/** The store from its start to its close, with the clock that it dates its rows by. */
export class ServedStore implements Component {
  readonly dataStart: DataStart;
  private readonly clockMonitor: ClockMonitor;
  private opened: Store | undefined;

  constructor(private readonly parts: ServerParts) {
    const { config, logger, folder, backend, jobMetrics } = parts;
    this.dataStart = new DataStart(config, logger);
    this.clockMonitor = new ClockMonitor(backend.cluster.clock, folder, logger, jobMetrics);
  }

  /** Throws STORE_UNAVAILABLE until `start` is done. */
  get store(): Store {
    if (!this.opened) throw new ChatError('STORE_UNAVAILABLE');
    return this.opened;
  }

  async start(): Promise<void> {
    const { metrics, backend } = this.parts;
    const store = metrics.watch(await backend.start(async (early) => this.dataStart.claim(early)));
    await this.clockMonitor.start();
    await this.dataStart.fill(store);
    this.opened = store;
  }

  async close(): Promise<void> {
    this.clockMonitor.close();
    await this.parts.backend.close();
  }
}
