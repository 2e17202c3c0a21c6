import type { Core } from '../../../chat/chat-host.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { Time } from '../../../chat/context/types.js';
import type { Background } from '../../../chat/tasks/background.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { Job } from '../../../platform/jobs/job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { isPassing } from '../alerts/is-passing.js';
import type { HeartbeatCalls } from './heartbeat-calls.js';
import type { HeartbeatCall } from './heartbeat-rules.js';
import type { NamedHeartbeats } from './named-heartbeats.js';

/** Milliseconds between attempts to store the calls, and how many are stored at a time. */
const interval = 500;
const width = 20;
/** Anybody can send a token that can't be checked. Tokens that have worked on this node have as many places again. */
const maxUnproven = heartbeatLimits.perWorkspace;
/** Of a token and a name together. Valid ones are shorter. */
const maxKeyLength = 500;

/** A monitor's token, or a bot's token and the name of a monitor. */
export type Credentials = { readonly token: string; readonly name?: string };

type RefusedCall = Credentials & { readonly call: HeartbeatCall; readonly time: Time };

type Dependencies = Pick<Core, 'context' | 'sessions'> & {
  readonly heartbeatCalls: HeartbeatCalls;
  readonly namedHeartbeats: NamedHeartbeats;
  readonly isReady: () => boolean;
};

/** Remembers each sender's latest call that this node couldn't store, and stores it once the node is ready again. */
export class RefusedCalls implements Background {
  /** Since when there have been calls to store. */
  since: Time | undefined;
  private readonly calls = new Map<string, RefusedCall>();
  private readonly proven = lruCache<string, number>(heartbeatLimits.perWorkspace);
  private readonly job: Job;

  constructor(private readonly parts: Dependencies) {
    this.job = new Job({
      name: 'refused_heartbeats',
      observer: parts.context.jobObserver,
      interval: () => (this.calls.size > 0 ? interval : Infinity),
      run: async () => (parts.isReady() ? this.storeAll() : 'skipped'),
      onError: () => undefined,
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /**
   * Runs `attempt`, and remembers the call if the store was unavailable. `readCall` is told whether the credentials have
   * worked on this node before.
   */
  async guard<Reply extends { readonly status: number }>(
    credentials: Credentials,
    attempt: () => Promise<Reply>,
    readCall: (isProven: boolean) => Promise<HeartbeatCall>,
  ): Promise<Reply> {
    const [key, time] = [keyOf(credentials), this.parts.context.now()];
    if (key.length > maxKeyLength) return attempt();
    const remember = async (): Promise<void> =>
      this.remember(key, { ...credentials, time, call: await readCall(this.proven.has(key)) });
    const reply = await attempt().catch(async (error: unknown) => {
      if (isPassing(error)) await remember();
      throw error;
    });
    if (reply.status === 503) await remember();
    else if (reply.status < 300) this.proven.set(structuredClone(key), time);
    return reply;
  }

  /** Throws if the store is still unavailable. */
  async storeAll(): Promise<void> {
    const turns = new Semaphore(width);
    const failures: unknown[] = [];
    let count = 0;
    const store = async (key: string, refused: RefusedCall): Promise<void> => {
      if (failures.length > 0 || this.job.closed) return;
      try {
        await withReadBarrier(async () => this.store(refused));
        count += 1;
      } catch (error) {
        // Any other failure is the response that the sender would have got, such as for a wrong token.
        if (isPassing(error)) return void failures.push(error);
      }
      if (this.calls.get(key) === refused) this.calls.delete(key);
    };
    await Promise.all([...this.calls].map(async ([key, one]) => turns.run(async () => store(key, one))));
    if (this.calls.size === 0) this.since = undefined;
    if (count > 0) this.parts.context.logger.info({ count }, 'stored heartbeats that this node had refused');
    if (failures.length > 0) throw failures[0];
  }

  private remember(key: string, refused: RefusedCall): void {
    if (refused.call.kind !== 'alive' && refused.call.kind !== 'failed') return;
    const earlier = this.calls.get(key);
    const room = this.proven.has(key) ? 2 * maxUnproven : maxUnproven;
    if (earlier ? earlier.time > refused.time : this.calls.size >= room) return;
    // A slice of a string would keep the whole URL or log in memory.
    this.calls.set(structuredClone(key), structuredClone(refused));
    this.since ??= refused.time;
    this.job.wake(interval);
  }

  private async store({ token, name, call, time }: RefusedCall): Promise<void> {
    const { heartbeatCalls, namedHeartbeats, sessions } = this.parts;
    const monitor = await (name === undefined
      ? heartbeatCalls.authenticate(token)
      : namedHeartbeats.find(await sessions.authenticate(token), name));
    await heartbeatCalls.take(monitor, call, time);
  }
}

function keyOf({ token, name }: Credentials): string {
  return name === undefined ? token : `${token} ${name.toLowerCase()}`;
}
