import type { CallSettings, CallSignalClient } from '../../../src/client/rpc/call-signal-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { backOffDelay } from '../../../src/platform/retry/back-off.js';

/** Milliseconds before asking again. The pause doubles with each failure. */
const pauses = { first: 1_000, longest: 30_000 };

/** What the servers say about calls. Calls are off until one has answered. */
export class ServiceSettings {
  private known: CallSettings = { enabled: false, iceServers: [], relayOnly: false };
  private isOnline = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly signals: Pick<CallSignalClient, 'settings'>,
    private readonly onChange: () => void,
  ) {}

  get current(): CallSettings {
    return this.known;
  }

  /** Asks with each new connection, and not without one. */
  setOnline(isOnline: boolean): void {
    if (isOnline === this.isOnline) return;
    this.isOnline = isOnline;
    if (isOnline) void this.load();
    else clearTimeout(this.timer);
  }

  /** Never fails. Tries again while the connection lasts. */
  async load(failures = 0): Promise<void> {
    clearTimeout(this.timer);
    try {
      this.known = await this.signals.settings({ patience: 0 });
      this.onChange();
    } catch (cause) {
      const { final, sessionOver, retryDelay = 0 } = ClientError.from(cause);
      if (!this.isOnline || final || sessionOver) return;
      clearTimeout(this.timer);
      const pause = Math.max(backOffDelay(failures, pauses), retryDelay);
      this.timer = setTimeout(() => void this.load(failures + 1), pause);
    }
  }
}
