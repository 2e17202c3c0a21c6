// A request reserves its cost after its last byte has arrived and before it is parsed, and releases it when its work has
// ended. So a sender that writes or reads slowly holds no reservation. A request that doesn't fit waits as bytes, outside
// the heap. Small and large requests wait in separate lanes, and in each lane the senders take turns.
import { getHeapStatistics } from 'node:v8';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { RequestDeadline } from './request-deadline.js';

const mebibyte = 1_024 * 1_024;
/** Chat messages and single alerts cost less. */
const maxSmallCost = mebibyte / 2;
/** Below the limit of `RequestMemory`, which counts the same bytes and would close connections without a response. */
const maxWaitingBytes = 192 * mebibyte;
/** A waiting request counts as at least this many bytes, because its connection and context are on the heap. */
const minWaitingBytes = 64 * 1_024;
/** Milliseconds. Grafana gives up after 30 s, and the work can take 9.5 s. */
const maxWait = 20_000;
/** Shared, because a stack trace costs more than the refusal. */
const overloaded = new ChatError('SERVER_OVERLOADED', { retryDelay: 1_000 });

/** `bytes`: of the body. `cost`: bytes of heap while the request is parsed and handled. */
export type RequestSize = { readonly bytes: number; readonly cost: number };

type Waiter = { readonly cost: number; readonly begin: () => void };

type Sender = {
  readonly name: string;
  /** The cost of its running requests. */
  reserved: number;
  /** Also of requests that have left `queue` and are about to begin. */
  waitingBytes: number;
  readonly queue: Set<Waiter>;
};

class Lane {
  readonly senders = new Map<string, Sender>();
  /** The senders with waiting requests, in the order of their turns. */
  readonly turns = new Set<Sender>();
  /** A sender without a running request waits for room, so no other sender may take it. */
  isBlocked = false;

  /** `limit`: this lane starts no request that would bring the cost of both lanes above it. */
  constructor(readonly limit: number) {}
}

/** Limits the heap that requests take from their parsing to the end of their work, in all protocols together. */
export class ParsedRequests {
  private readonly small: Lane;
  private readonly large: Lane;
  private reserved = 0;
  private waitingBytes = 0;

  constructor(private readonly limit = Math.min(256 * mebibyte, getHeapStatistics().heap_size_limit / 4)) {
    this.small = new Lane(limit);
    this.large = new Lane(limit * 0.75);
  }

  /** The cost of all running requests, in bytes. */
  get bytes(): number {
    return this.reserved;
  }

  /**
   * Runs `work`, which parses the request and handles it. Unless the request has to wait, `work` begins before this returns.
   * A sender's small requests begin in the order of their arrival. `deadline`: work that outlasts it keeps the reservation.
   * Throws SERVER_OVERLOADED.
   */
  async run<T>(
    name: string,
    size: RequestSize,
    work: () => Promise<T>,
    deadline?: RequestDeadline,
  ): Promise<T> {
    // The costliest request can still run.
    const cost = Math.floor(Math.min(size.cost, this.limit / 2));
    const lane = size.cost <= maxSmallCost ? this.small : this.large;
    const sender = lane.senders.get(name) ?? { name, reserved: 0, waitingBytes: 0, queue: new Set() };
    if (sender.waitingBytes === 0 && !lane.isBlocked && this.fits(lane, sender, cost)) {
      lane.senders.set(name, sender);
      this.reserve(sender, cost);
    } else {
      const bytes = Math.max(size.bytes, minWaitingBytes);
      if (this.waitingBytes + sender.waitingBytes + bytes > maxWaitingBytes) throw overloaded;
      lane.senders.set(name, sender);
      this.countWaiting(lane, sender, bytes);
      try {
        await this.turn(lane, sender, cost);
      } finally {
        this.countWaiting(lane, sender, -bytes);
      }
    }
    try {
      return await work();
    } finally {
      if (deadline?.overdue) void deadline.overdue.then(() => this.release(lane, sender, cost));
      else this.release(lane, sender, cost);
    }
  }

  /** Like `run`, for work that doesn't fit in one function. Call the returned function when the work has ended. */
  async begin(name: string, size: RequestSize): Promise<(deadline?: RequestDeadline) => void> {
    return new Promise((resolve, reject) => {
      const work = async () => new Promise((end) => resolve((deadline) => end(deadline?.overdue)));
      this.run(name, size, work).catch(reject);
    });
  }

  /** A sender's own requests count twice, so it leaves about as much room for others as it takes. */
  private fits(lane: Lane, sender: Sender, cost: number): boolean {
    return this.reserved + sender.reserved + cost <= lane.limit;
  }

  private reserve(sender: Sender, cost: number): void {
    sender.reserved += cost;
    this.reserved += cost;
  }

  private release(lane: Lane, sender: Sender, cost: number): void {
    this.reserve(sender, -cost);
    forgetIfIdle(lane, sender);
    this.admit(this.small);
    this.admit(this.large);
  }

  private countWaiting(lane: Lane, sender: Sender, bytes: number): void {
    sender.waitingBytes += bytes;
    this.waitingBytes += bytes;
    forgetIfIdle(lane, sender);
  }

  /** Resolves once the cost is reserved. */
  private turn(lane: Lane, sender: Sender, cost: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        sender.queue.delete(waiter);
        if (sender.queue.size === 0) lane.turns.delete(sender);
        reject(overloaded);
        this.admit(lane);
      }, maxWait);
      const begin = (): void => {
        clearTimeout(timer);
        // LMDB never waits, so the whole queue could run before any new request is read.
        setImmediate(resolve);
      };
      const waiter = { cost, begin };
      sender.queue.add(waiter);
      lane.turns.add(sender);
      this.admit(lane);
    });
  }

  /** A sender that was served moves to the end of `turns`, where the loop meets it again. */
  private admit(lane: Lane): void {
    lane.isBlocked = false;
    for (const sender of lane.turns) {
      const [first] = sender.queue;
      if (first && this.fits(lane, sender, first.cost)) {
        sender.queue.delete(first);
        lane.turns.delete(sender);
        if (sender.queue.size > 0) lane.turns.add(sender);
        this.reserve(sender, first.cost);
        first.begin();
      } else if (sender.reserved === 0) {
        lane.isBlocked = true;
        return;
      }
    }
  }
}

function forgetIfIdle(lane: Lane, sender: Sender): void {
  if (sender.reserved === 0 && sender.waitingBytes === 0) lane.senders.delete(sender.name);
}
