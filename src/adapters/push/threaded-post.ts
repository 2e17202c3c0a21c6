import { Worker } from 'node:worker_threads';
import type {
  PushKeyPair,
  PushMessage,
  PushSubscription,
} from '../../features/messaging/notifications/push/push-service.js';
import { packagePath } from '../../platform/package-path.js';
import { proxySettings } from '../../platform/proxy/outgoing-proxy.js';
import type { PostOptions, PushResponse, PushPoster } from './push-post.js';

const program = packagePath('dist/program/push-post.js');
/** Milliseconds after which an idle thread ends, to free its memory. */
const idleTime = 60_000;
/** Milliseconds for which messages are gathered. Each transfer interrupts the thread that sends it. */
export const gathering = 20;
const failed: PushResponse = { status: 0, wait: 0 };

export type PostJob = {
  readonly number: number;
  readonly to: PushSubscription;
  readonly message: PushMessage;
  readonly keys: PushKeyPair;
};
/** `time` sets the clock of the thread. */
export type PostBatch = { readonly jobs: readonly PostJob[]; readonly time: number };
export type PostReply = { readonly number: number; readonly answer: PushResponse };

/**
 * Sends messages in a thread of its own, which starts when it is needed: encryption and TLS for thousands of devices would
 * delay everything else.
 */
export class ThreadedPost implements PushPoster {
  private thread: Worker | undefined;
  private readonly running = new Map<number, (answer: PushResponse) => void>();
  private jobs: PostJob[] = [];
  private keys: { readonly given: PushKeyPair; readonly own: PushKeyPair } | undefined;
  private isHurried = false;
  private last = 0;
  private idle: NodeJS.Timeout | undefined;
  private closed = false;

  /** `now`: milliseconds since 1970. */
  constructor(
    private readonly options: PostOptions,
    private readonly now: () => number = Date.now,
  ) {}

  async post(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushResponse> {
    if (this.closed) return failed;
    clearTimeout(this.idle);
    this.last += 1;
    const number = this.last;
    return new Promise((resolve) => {
      this.running.set(number, resolve);
      if (this.jobs.length === 0) setTimeout(() => this.pass(), gathering);
      // A page waits only for the others that are ready now.
      if (message.skipsBackoff && !this.isHurried) setImmediate(() => this.pass());
      this.isHurried ||= message.skipsBackoff === true;
      this.jobs.push({ number, to: alone(to), message, keys: this.ownKeys(keys) });
    });
  }

  close(): void {
    this.closed = true;
    this.end();
  }

  /** The same object for all messages, so that it is copied once for each transfer. */
  private ownKeys(keys: PushKeyPair): PushKeyPair {
    if (this.keys?.given !== keys) this.keys = { given: keys, own: alone(keys) };
    return this.keys.own;
  }

  private pass(): void {
    const { jobs } = this;
    this.jobs = [];
    this.isHurried = false;
    if (jobs.length === 0) return;
    this.thread ??= this.start();
    this.thread.postMessage({ jobs, time: this.now() } satisfies PostBatch);
  }

  private start(): Worker {
    const { contact, allowed, patience, detour } = this.options;
    const options = { contact, allowed, detour, ...(patience !== undefined && { patience }) };
    const workerData = { options, proxy: proxySettings() };
    const thread = new Worker(program, { workerData });
    thread.unref();
    thread.on('message', (replies: readonly PostReply[]) => {
      for (const { number, answer } of replies) this.answer(number, answer);
    });
    thread.on('error', () => this.end());
    return thread;
  }

  private answer(number: number, answer: PushResponse): void {
    this.running.get(number)?.(answer);
    this.running.delete(number);
    if (this.running.size > 0) return;
    clearTimeout(this.idle);
    this.idle = setTimeout(() => this.end(), idleTime);
    this.idle.unref();
  }

  /** The next message starts a new thread. */
  private end(): void {
    clearTimeout(this.idle);
    void this.thread?.terminate();
    this.thread = undefined;
    this.jobs = [];
    for (const number of [...this.running.keys()]) {
      this.running.get(number)?.(failed);
      this.running.delete(number);
    }
  }
}

/** Copies bytes out of the large buffers from which they were read, which would be copied as a whole. */
function alone<T extends object>(record: T): T {
  const fields = Object.entries(record).map(([name, value]: [string, unknown]) => [
    name,
    value instanceof Uint8Array ? new Uint8Array(value) : value,
  ]);
  return Object.fromEntries(fields) as T;
}
