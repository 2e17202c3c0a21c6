import type { Transport } from '@connectrpc/connect';
import { ClusterService } from '../../api/holdfast/v1/cluster_pb.js';
import { systemClock } from '../async/clock.js';
import { ExchangeConnection, type defaultTiming } from './exchange-connection.js';
import { abortError, lostError } from './exchange-errors.js';
import type { ExchangeSupport } from './exchange-support.js';
import type { ExchangeHeaders, OpenSocket } from './frame-socket.js';
import { SendOrder, type Path } from './send-order.js';

export type ChannelDependencies = {
  readonly fallback: Transport;
  readonly open: OpenSocket;
  readonly timing: typeof defaultTiming;
  readonly support: ExchangeSupport;
};

/** This many calls within `usageWindow` milliseconds open an exchange. For fewer, it costs more than it saves. */
const minCalls = 10;
export const usageWindow = 30_000;
/** A subscription waits for an exchange for `minWait` milliseconds and some round trips, but at most for `maxWait`. */
const minWait = 400;
const roundTrips = 3;
const maxWait = 2_000;
/** Milliseconds that a silent exchange has before another one is opened, and again after that one has answered. */
const replacementGrace = 500;

/** Chooses the path for the calls of one login to one server, and opens its exchange. */
export class LoginChannel {
  readonly sends = new SendOrder(() => this.pathForCall());
  /** Its subscriptions need the flow control of an ordinary request. */
  hasSlowConsumer = false;
  private connection: ExchangeConnection | undefined;
  private openedAt = 0;
  private calls = 0;
  private countedSince = performance.now();
  private waitingSubscriptions = 0;
  private isReplacing = false;
  private closed = false;

  constructor(
    private readonly dependencies: ChannelDependencies,
    private readonly headers: ExchangeHeaders,
  ) {}

  get isUnused(): boolean {
    const isBusy = this.connection !== undefined || !this.sends.isIdle || this.waitingSubscriptions > 0;
    return !isBusy && !this.hasSlowConsumer && performance.now() - this.countedSince > usageWindow;
  }

  /** A call never waits for an exchange to open. */
  pathForCall(): Path {
    if (this.connection) return this.usable();
    if (performance.now() - this.countedSince > usageWindow) {
      this.countedSince = performance.now();
      this.calls = 0;
    }
    this.calls += 1;
    if (this.calls >= minCalls && this.dependencies.support.mayOpen('call')) this.open();
    return undefined;
  }

  /** The exchange, if it takes calls now. */
  usable(): Path {
    if (this.dependencies.support.isDown) this.connection?.doubt();
    return this.connection?.check() ? this.connection : undefined;
  }

  /** Gives an exchange a moment to open. Throws if the signal aborts or the channel closes. */
  async prepareSubscription(signal: AbortSignal | undefined): Promise<void> {
    if (this.usable()) return;
    // An earlier attempt may be stuck on a network that the device has left.
    if (this.connection?.isIdle && performance.now() - this.openedAt > maxWait) this.connection.close();
    const done = new AbortController();
    const stop = (): void => done.abort();
    signal?.addEventListener('abort', stop);
    this.waitingSubscriptions += 1;
    await Promise.race([this.openAndWait(done.signal), systemClock.wait(maxWait, done.signal)]);
    this.waitingSubscriptions -= 1;
    signal?.removeEventListener('abort', stop);
    stop();
    if (signal?.aborted) throw abortError(signal);
    if (this.closed) throw lostError();
  }

  /**
   * Opens other exchanges until the signal aborts, and ends the silent one as soon as one of them works. A name with
   * several machines behind it leads to another machine only on a new connection, and browsers reuse all others.
   */
  async replace(silence: AbortSignal): Promise<void> {
    if (this.isReplacing) return;
    this.isReplacing = true;
    await systemClock.wait(replacementGrace, silence);
    for (let limit = maxWait; !silence.aborted; limit *= 1.5) {
      const spare = this.connect();
      const timeout = systemClock.wait(limit, silence);
      await Promise.race([spare.settled, timeout]);
      await (spare.check() ? systemClock.wait(replacementGrace, silence) : timeout);
      // Browsers open one WebSocket to an address at a time, so a stuck one must not linger.
      if ((silence.aborted as boolean) || !spare.check()) spare.close();
      else {
        this.connection?.onClose(new Error('only a new connection answers'));
        this.open(spare);
      }
    }
    this.isReplacing = false;
  }

  close(): void {
    this.closed = true;
    this.sends.failWaiting(lostError());
    this.connection?.close();
  }

  private async openAndWait(signal: AbortSignal): Promise<void> {
    const { support } = this.dependencies;
    // Browsers delay a WebSocket after failed ones, so none is spent on a dead server.
    if (support.isDown) await this.ping(signal);
    if (signal.aborted || this.closed) return;
    if (!this.connection && support.mayOpen('subscription')) this.open();
    if (this.connection) await Promise.race([this.connection.settled, this.outwait(signal)]);
  }

  /** A far or busy server delays ordinary requests too. A proxy that holds the exchange back does not. */
  private async outwait(signal: AbortSignal): Promise<void> {
    await systemClock.wait(minWait, signal);
    for (let trip = 0; trip < roundTrips && !signal.aborted && !this.closed; trip += 1)
      await this.ping(signal);
  }

  private async ping(signal: AbortSignal): Promise<void> {
    const { fallback, support } = this.dependencies;
    const response = fallback.unary(ClusterService.method.ping, signal, undefined, undefined, {});
    await support.observe(response, signal).catch(() => undefined);
  }

  private open(connection = this.connect()): void {
    this.openedAt = performance.now();
    this.connection = connection;
  }

  private connect(): ExchangeConnection {
    const { open, timing, support } = this.dependencies;
    const connection = new ExchangeConnection(open, this.headers, timing, (ending) => {
      if (connection !== this.connection) return;
      this.connection = undefined;
      this.calls = 0;
      support.onExchangeEnd(ending, performance.now() - this.openedAt);
    });
    return connection;
  }
}
