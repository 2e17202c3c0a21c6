import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import { backOffDelay } from '../../../../platform/retry/back-off.js';
import type { News } from './push-audience.js';
import type { Device } from './push-tables.js';
import { PushThrottle } from './push-throttle.js';

/** Maximum number of devices that are told at the same time. */
const width = 64;
/** Milliseconds after which a call that has no answer yet makes room for another one, and the maximum of such calls. */
const slow = 1_000;
const mostSlow = 192;
/** Milliseconds after which a notification is not worth sending any more. */
export const lifetime = 86_400_000;
const retryPauses = { first: 2_000, longest: 300_000 };
/** Number of new messages that are looked at for one device. It is told of the newest. */
const mostNews = 50;
/** Milliseconds after which work that still waits is stored, so that it does not hold up the position. */
const patience = 45_000;

/** Something that one device may have to be told about one conversation. */
export type Task = {
  readonly device: Device;
  readonly conversationId: string;
  readonly news: Map<number, boolean>;
  /** Revision of the first change that it is about. */
  readonly revision: number;
  /** On the monotonic clock. */
  readonly since: number;
  due: number;
  failures: number;
  /** The store has it. */
  kept: boolean;
  /** It is in the list of tasks that are due. */
  queued: boolean;
};

type PushWorker = {
  /** Returns the milliseconds after which the task has to be tried again; 0: it is done. */
  readonly attempt: (task: Task) => Promise<number>;
  /** Stores a task that has to wait, for the node that takes over. */
  readonly keep: (task: Task) => Promise<void>;
};

/** Decides when each device is told of a conversation: a limited number at a time, and again after a failure. */
export class PushQueue {
  private tasks = new Map<string, Task>();
  private readonly running = new Map<string, Task>();
  private ready: string[] = [];
  private timer: NodeJS.Timeout | undefined;
  private idle: (() => void) | undefined;
  private stopped = true;
  /** Number of running tasks that only wait for the store, or for a slow push service. */
  private slots = 0;
  private slowCalls = 0;
  readonly pace: PushThrottle;

  constructor(
    private readonly context: Pick<ChatContext, 'elapsed' | 'logger'>,
    private readonly worker: PushWorker,
  ) {
    this.pace = new PushThrottle(context.elapsed);
  }

  start(): void {
    this.stopped = false;
    this.timer ??= setInterval(() => this.look(), 250);
    this.timer.unref();
  }

  /** Forgets what waits, and finishes what is being sent. */
  async stop(): Promise<void> {
    this.stopped = true;
    clearInterval(this.timer);
    this.timer = undefined;
    this.tasks.clear();
    this.ready = [];
    if (this.running.size > 0) await new Promise<void>((resolve) => (this.idle = resolve));
  }

  /** The first revision that is not finished yet. */
  get unfinished(): number {
    let first = Infinity;
    for (const tasks of [this.tasks, this.running]) {
      for (const { revision, kept } of tasks.values()) if (!kept) first = Math.min(first, revision);
    }
    return first;
  }

  /** Something has changed that may concern the device. `news`: new messages. */
  tell(device: Device, conversationId: string, revision: number, news: News = new Map()): void {
    if (this.stopped) return;
    const name = nameOf(device, conversationId);
    const known = this.tasks.get(name);
    if (known) {
      add(known.news, news);
      if (wakesOnChange(known)) known.due = 0;
      if (!known.kept) return;
      // The store has only the earlier part of it.
      this.tasks.set(name, { ...known, revision, since: this.context.elapsed(), kept: false });
      return;
    }
    const now = this.context.elapsed();
    const task = { device, conversationId, news: add(new Map(), news), revision, since: now, due: now };
    this.tasks.set(name, { ...task, failures: 0, kept: false, queued: false });
    this.enqueue(name);
    this.pump();
  }

  isTelling(device: Device, conversationId: string): boolean {
    return this.running.has(nameOf(device, conversationId));
  }

  /** The conversations of which a device is being told. */
  telling({ accountId, sessionId }: Device): readonly string[] {
    return [...this.running.values()].flatMap(({ device, conversationId }) =>
      device.accountId === accountId && device.sessionId === sessionId ? [conversationId] : [],
    );
  }

  /** Lets others be told while a push service takes its time, so that a silent one does not stop the rest. */
  async makingRoom<T>(call: Promise<T>): Promise<T> {
    const room = { made: 0 };
    const timer = setTimeout(() => {
      if (this.slowCalls >= mostSlow) return;
      room.made = 1;
      this.slowCalls += 1;
      this.slots += 1;
      this.pump();
    }, slow);
    timer.unref();
    try {
      return await call;
    } finally {
      clearTimeout(timer);
      this.slowCalls -= room.made;
      this.slots -= room.made;
    }
  }

  /** Lets others be told while a task only waits for the store. */
  async whileStoring(write: Promise<void>): Promise<void> {
    this.slots += 1;
    this.pump();
    try {
      await write;
    } finally {
      this.slots -= 1;
    }
  }

  private enqueue(name: string): void {
    const task = this.tasks.get(name);
    if (!task || task.queued) return;
    task.queued = true;
    this.ready.push(name);
  }

  /** Finds tasks that have waited long enough. */
  private look(): void {
    // All of them are due already.
    if (this.ready.length >= this.tasks.size) return;
    const now = this.context.elapsed();
    const waiting: Task[] = [];
    for (const [name, task] of this.tasks) {
      if (task.queued) continue;
      if (task.due <= now) this.enqueue(name);
      else if (!task.kept && now - task.since > patience) waiting.push(task);
    }
    this.pump();
    if (waiting.length > 0) void this.keep(waiting).catch(() => undefined);
  }

  private pump(): void {
    while (!this.stopped && this.running.size < width + this.slots) {
      const name = this.ready.shift();
      if (name === undefined) return;
      const task = this.tasks.get(name);
      if (!task) continue;
      task.queued = false;
      if (this.running.has(name) || task.due > this.context.elapsed()) continue;
      this.tasks.delete(name);
      this.running.set(name, task);
      void this.run(name, task);
    }
  }

  private async run(name: string, task: Task): Promise<void> {
    let pause: number;
    try {
      await this.pace.turn(this.tasks.size);
      pause = await this.worker.attempt(task);
    } catch (error) {
      pause = this.pauseAfter(error, task);
    }
    this.running.delete(name);
    if (pause > 0 && !this.stopped) this.repeat(name, task, pause);
    else this.enqueue(name);
    if (this.running.size === 0) this.idle?.();
    this.pump();
  }

  private pauseAfter(error: unknown, task: Task): number {
    const { context } = this;
    if (task.failures === 0 && !this.stopped)
      context.logger.warn({ err: error }, 'a device could not be notified yet');
    if (context.elapsed() - task.since > lifetime) return 0;
    task.failures += 1;
    return backOffDelay(task.failures - 1, retryPauses);
  }

  private repeat(name: string, task: Task, pause: number): void {
    const later = this.tasks.get(name);
    const news = add(new Map(task.news), later?.news);
    const due = later && wakesOnChange(task) ? 0 : this.context.elapsed() + pause;
    this.tasks.set(name, { ...task, news, due, kept: task.kept && !later, queued: false });
  }

  private async keep(tasks: readonly Task[]): Promise<void> {
    for (const task of tasks) {
      await this.worker.keep(task);
      task.kept = true;
    }
  }
}

/** A change in a direct conversation can be the start or the end of a call, which must not wait. */
function wakesOnChange({ conversationId, failures }: Task): boolean {
  return failures === 0 && !isGroupId(conversationId);
}

/** Keeps the newest messages. */
function add(news: Map<number, boolean>, more: News = new Map()): Map<number, boolean> {
  for (const [seq, isCalled] of more) news.set(seq, isCalled);
  for (const seq of [...news.keys()].sort((a, b) => a - b).slice(0, -mostNews)) news.delete(seq);
  return news;
}

export function nameOf({ accountId, sessionId }: Device, conversationId: string): string {
  return `${accountId} ${sessionId} ${conversationId}`;
}
