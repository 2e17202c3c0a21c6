import { Job } from '../../../platform/jobs/job.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { interactionTables } from '../interactions/interaction-tables.js';
import { botTables } from '../tables.js';
import type { BotSweep } from './bot-sweep.js';
import type { HookSender } from './hook-sender.js';

/** Milliseconds between checks whose turn it is and what is due. */
const defaultInterval = 250;
const sweepInterval = 3_600_000;
/** Milliseconds before work is tried again that has failed in the store. */
const pause = 2_000;
/** Maximum number of hooks that work at a time. */
const width = 64;
/** The second byte of a key is the first letter of its partition. */
const partitions = { bots: 0x62, conversations: 0x63, users: 0x75 };

export type HookJobDependencies = {
  readonly context: ChatContext;
  readonly sender: HookSender;
  readonly sweep: BotSweep;
  /** Whether it is this node's turn. Two nodes can think so for a moment. */
  readonly isMyTurn: () => boolean;
  readonly interval?: number | undefined;
};

/** `isWoken`: the hook or its group has changed since its last step began. */
type Followed = {
  readonly groupId: string;
  readonly id: string;
  due: Time;
  isWoken: boolean;
  isBusy: boolean;
};

/**
 * Runs the hooks on one node of the cluster at a time, each by itself, so that a silent receiver delays no other. The feed
 * only wakes them: all that matters is in their records, where the next node finds it.
 */
export class HookJob {
  /** By group and id. */
  private readonly hooks = new Map<string, Map<string, Followed>>();
  private readonly waiting = new Set<Followed>();
  private readonly working = new Set<Promise<void>>();
  private isFollowing = false;
  private sweepTime = 0;
  private readonly job: Job;

  constructor(private readonly parts: HookJobDependencies) {
    this.job = new Job({
      name: 'bot_hooks',
      observer: parts.context.jobObserver,
      firstDelay: 0,
      interval: (failures) => (failures > 0 ? pause : (parts.interval ?? defaultInterval)),
      run: async () => this.serve(),
      onError: (err) => {
        this.isFollowing = false;
        parts.context.logger.warn({ err }, 'bots cannot be served for the moment');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  /** Gives up running requests. The next node repeats them. Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
    await Promise.all(this.working);
  }

  /** Takes every change from the feed. Undefined: some were lost. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.isFollowing = false;
    if (!batch || !this.isFollowing) return;
    for (const change of batch.changes) {
      const { key, type } = change;
      if (key[1] === partitions.bots) {
        const [, , kind, groupId, id] = decodeKey(key);
        if (kind === 'h') this.wake(this.follow(String(groupId), String(id)));
        else if (type === 'put') this.parts.sweep.groups.add(String(groupId));
      } else if (key[1] === partitions.users && this.hooks.size > 0) {
        if (change.type === 'put' && decodeKey(key)[2] === 'ip')
          this.hooks
            .get(interactionTables.press.decode(change.value).conversationId)
            ?.forEach((hook) => this.wake(hook));
      } else if (key[1] === partitions.conversations && this.parts.sweep.groups.size > 0) {
        const [, groupId, kind] = decodeKey(key);
        if (kind === 'hg') this.hooks.get(String(groupId))?.forEach((hook) => this.wake(hook));
        // The deletion of a group frees the names of its bots.
        else if (kind === 'g' && type === 'delete' && this.parts.sweep.groups.has(String(groupId)))
          this.sweepTime = 0;
      }
    }
    this.next();
  }

  private async serve(): Promise<JobResult> {
    const { context, sweep, isMyTurn } = this.parts;
    if (!isMyTurn()) {
      this.isFollowing = false;
      return 'skipped';
    }
    if (!this.isFollowing) {
      // From here on, the feed brings what is new.
      this.isFollowing = true;
      this.sweepTime = 0;
      for await (const { entries } of readPages(context.store, botTables.hook.range(), 200)) {
        for (const { key } of entries) {
          const [groupId = '', id = ''] = decodeKey(key).slice(3).map(String);
          sweep.groups.add(groupId);
          this.wake(this.follow(groupId, id));
        }
      }
    }
    const now = context.now();
    for (const hooks of this.hooks.values())
      for (const hook of hooks.values()) if (hook.due <= now) this.wake(hook);
    this.next();
    if (now < this.sweepTime) return;
    this.sweepTime = now + sweepInterval;
    await sweep.run(this.job.signal);
  }

  private follow(groupId: string, id: string): Followed {
    const hooks = this.hooks.get(groupId) ?? new Map<string, Followed>();
    const hook = hooks.get(id) ?? { groupId, id, due: Infinity, isWoken: false, isBusy: false };
    this.hooks.set(groupId, hooks.set(id, hook));
    return hook;
  }

  private wake(hook: Followed): void {
    hook.isWoken = true;
    if (!hook.isBusy) this.waiting.add(hook);
  }

  /** Starts the hooks that have waited longest. */
  private next(): void {
    if (this.job.closed || !this.isFollowing) return;
    for (const hook of this.waiting) {
      if (this.working.size >= width) return;
      this.waiting.delete(hook);
      Object.assign(hook, { due: Infinity, isWoken: false, isBusy: true });
      const work = this.work(hook).finally(() => {
        this.working.delete(work);
        this.next();
      });
      this.working.add(work);
    }
  }

  private async work(hook: Followed): Promise<void> {
    const { context, sender } = this.parts;
    const { groupId, id } = hook;
    const step = withReadBarrier(() => sender.step(groupId, id, this.job.signal));
    const due = await step.catch((error: unknown) => {
      if (!this.job.closed) context.logger.warn({ err: error }, 'a hook cannot be served for the moment');
      return context.now() + pause;
    });
    hook.isBusy = false;
    if (hook.isWoken || due === 0) this.wake(hook);
    else if (due !== undefined) hook.due = due;
    else {
      const hooks = this.hooks.get(groupId);
      if (hooks?.delete(id) && hooks.size === 0) this.hooks.delete(groupId);
    }
  }
}
