import type { Logger } from 'pino';
import { Counter, Gauge, Histogram, Registry } from 'prom-client';
import { ChatError, isRefusal } from '../chat/errors/chat-error.js';
import { limitReasons } from './limits/limit-reasons.js';
import type { Rules } from './policy.js';
import { Refusal } from './refusal.js';

/** Milliseconds between two warnings of the same kind. */
const warnInterval = 60_000;

/**
 * Reasons that alerts watch (ops/alerts.yaml). Their counters start at 0 instead of appearing with the first refusal,
 * because Prometheus sees no increase when a new counter starts at 1.
 */
const watchedReasons = [
  ...['INTERNAL', 'LOGIN_DELAYED', 'LOGINS_TOO_MANY', 'CODES_PAUSED', 'SERVER_OVERLOADED', 'SUBSCRIBER_SLOW'],
  ...['FILES_FULL', 'FILES_UNAVAILABLE', ...limitReasons],
];

/** Clients know only the general reason, so a hold changes just the message. */
const upgradeHeld = {
  name: 'UPGRADE_UNFINISHED',
  code: 'FAILED_PRECONDITION',
  sentence:
    'This isn\'t available while the upgrade is on hold. An operator can finish it with "holdfast upgrade finalize".',
} as const;

/** The numbers of a method. They reach the metrics when those are read, which spares each call the look-up of labels. */
type Tally = {
  readonly labels: { readonly method: string };
  readonly isTimed: boolean;
  running: number;
  /** Since the metrics were last read. */
  succeeded: number;
};

/** A running call. Exactly one of its methods has to be called at its end. */
export class RunningRequest {
  private readonly started = performance.now();

  constructor(
    private readonly log: RequestLog,
    private readonly tally: Tally,
  ) {}

  /** Counts an event that was passed to the caller's stream. */
  hand(): void {
    this.log.newEvents += 1;
  }

  succeed(): void {
    this.log.end(this.tally, 'OK', this.started);
  }

  /** Returns the answer for the caller. `address`: the address of the caller. */
  fail(error: unknown, address?: () => string | undefined): Refusal {
    const isHeld = isRefusal(error, 'UPGRADE_UNFINISHED') && this.log.isUpgradeHeld();
    const refusal = Refusal.from(isHeld ? new ChatError(upgradeHeld) : error);
    this.log.tell(error, refusal, { method: this.tally.labels.method, address });
    this.log.end(this.tally, refusal.error.code, this.started);
    return refusal;
  }
}

/** Counts, measures and logs calls, without their contents. */
export class RequestLog {
  readonly registry = new Registry();
  /** Events since the metrics were last read. */
  newEvents = 0;
  private readonly tallies = new Map<string, Tally>();
  private readonly calls: Counter = new Counter({
    name: 'holdfast_calls_total',
    help: 'Completed requests, by method and status',
    labelNames: ['method', 'status'] as const,
    registers: [this.registry],
    collect: () => {
      for (const tally of this.tallies.values()) {
        if (tally.succeeded > 0) this.calls.inc({ ...tally.labels, status: 'OK' }, tally.succeeded);
        tally.succeeded = 0;
      }
    },
  });
  private readonly seconds = new Histogram({
    name: 'holdfast_call_seconds',
    help: 'Request duration, by method',
    labelNames: ['method'] as const,
    buckets: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
    registers: [this.registry],
  });
  private readonly running: Gauge = new Gauge({
    name: 'holdfast_calls_running',
    help: 'Requests in progress, by method. For Subscribe, this is the number of open streams',
    labelNames: ['method'] as const,
    registers: [this.registry],
    collect: () => {
      for (const { labels, running } of this.tallies.values()) this.running.set(labels, running);
    },
  });

  private readonly refusals = new Counter({
    name: 'holdfast_refusals_total',
    help: 'Rejected requests, by reason (docs/api/errors.md)',
    labelNames: ['reason'] as const,
    registers: [this.registry],
  });

  private readonly events: Counter = new Counter({
    name: 'holdfast_events_total',
    help: "Events sent to this node's subscribers. A channel message counts once per subscriber",
    registers: [this.registry],
    collect: () => {
      this.events.inc(this.newEvents);
      this.newEvents = 0;
    },
  });

  readonly exchanges = new Gauge({
    name: 'holdfast_exchanges',
    help: "Open exchanges, by transport. An exchange carries one client's requests and events",
    labelNames: ['transport'] as const,
    registers: [this.registry],
  });

  /** The times of the last warnings, from `performance.now`. */
  private readonly warned = { calls: -Infinity, connections: -Infinity };

  constructor(
    private readonly logger: Logger,
    readonly isUpgradeHeld: () => boolean = () => false,
  ) {
    for (const reason of watchedReasons) this.refusals.inc({ reason }, 0);
  }

  begin(method: string, rules?: Pick<Rules, 'openEnded'>): RunningRequest {
    let tally = this.tallies.get(method);
    if (!tally) {
      tally = { labels: { method }, isTimed: !rules?.openEnded, running: 0, succeeded: 0 };
      this.tallies.set(method, tally);
    }
    tally.running += 1;
    return new RunningRequest(this, tally);
  }

  /** `started`: start of the call, from `performance.now`. */
  end(tally: Tally, status: string, started: number): void {
    const seconds = (performance.now() - started) / 1_000;
    const { method } = tally.labels;
    tally.running -= 1;
    if (status === 'OK') tally.succeeded += 1;
    else this.calls.inc({ method, status });
    if (tally.isTimed) this.seconds.observe(tally.labels, seconds);
    if (this.logger.isLevelEnabled('debug')) this.logger.debug({ method, status, seconds }, 'call');
  }

  /** If the store is unreachable or full, every call fails, so only some failures are logged as warnings. */
  tell(
    error: unknown,
    { error: { reason } }: Refusal,
    {
      method,
      address,
    }: { readonly method: string; readonly address?: (() => string | undefined) | undefined },
  ): void {
    this.refusals.inc({ reason });
    if (error instanceof ChatError) {
      // Shows operators from which network passwords are being guessed.
      if (this.logger.isLevelEnabled('debug'))
        this.logger.debug({ method, reason, address: address?.() }, 'a call was refused');
      return;
    }
    if (reason === 'INTERNAL') {
      this.logger.error({ err: error, method }, 'a call failed');
      return;
    }
    this.logger[this.levelOf('calls')]({ err: error, method, reason }, 'requests are being rejected');
  }

  /** The client gets no response, so only the node can say why. */
  refuseConnection(address: string): undefined {
    this.refusals.inc({ reason: 'CONNECTIONS_TOO_MANY' });
    const message =
      'connections are being closed because of limits.address_connections or limits.connections';
    this.logger[this.levelOf('connections')]({ address }, message);
    return undefined;
  }

  private levelOf(kind: keyof RequestLog['warned']): 'warn' | 'debug' {
    const now = performance.now();
    if (now - this.warned[kind] < warnInterval) return 'debug';
    this.warned[kind] = now;
    return 'warn';
  }
}
