import { Code, ConnectError } from '@connectrpc/connect';
import { ClientError } from '../client-error.js';
import type { ExchangeConnection } from './exchange-connection.js';
import { lostError, watchLimits, type CallLimits } from './exchange-errors.js';

/** Undefined: ordinary requests. */
export type Path = ExchangeConnection | undefined;

type Waiter = { readonly start: (path: Path) => void; readonly fail: (error: ConnectError) => void };

/** Keeps a login's sends on one path at a time, because a send could overtake those on the other path. */
export class SendOrder {
  private path: Path;
  private running = 0;
  private readonly waiting = new Set<Waiter>();

  constructor(private readonly choosePath: () => Path) {}

  get isIdle(): boolean {
    return this.running === 0;
  }

  /** `send` gets what is left of the limits. */
  run<T>(limits: CallLimits, send: (path: Path, limits: CallLimits) => Promise<T>): Promise<T> {
    const chosen = this.choosePath();
    if (this.isIdle || (chosen === this.path && this.waiting.size === 0))
      return this.track(chosen, send(chosen, limits));
    const began = performance.now();
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        unwatch();
        this.waiting.delete(waiter);
      };
      const waiter: Waiter = {
        start: (path) => {
          leave();
          const { signal, timeoutMs = 0 } = limits;
          const left =
            timeoutMs > 0 ? Math.max(1, Math.ceil(began + timeoutMs - performance.now())) : undefined;
          resolve(this.track(path, send(path, { signal, timeoutMs: left })));
        },
        fail: (error) => {
          leave();
          reject(error);
        },
      };
      const unwatch = watchLimits(limits, waiter.fail);
      this.waiting.add(waiter);
    });
  }

  failWaiting(error: ConnectError): void {
    for (const waiter of this.waiting) waiter.fail(error);
  }

  private track<T>(path: Path, response: Promise<T>): Promise<T> {
    this.path = path;
    this.running += 1;
    response.then(this.onEnd, this.onError);
    return response;
  }

  /** Waiting sends share the fate of a lost connection, as they would on it. Otherwise they overtake the retries. */
  private readonly onError = (error: unknown): void => {
    if (
      this.waiting.size > 0 &&
      ClientError.from(error).serverFailed &&
      ConnectError.from(error).code !== Code.Canceled
    )
      this.failWaiting(lostError());
    this.onEnd();
  };

  private readonly onEnd = (): void => {
    this.running -= 1;
    if (this.running > 0 || this.waiting.size === 0) return;
    const path = this.choosePath();
    for (const waiter of this.waiting) waiter.start(path);
  };
}
