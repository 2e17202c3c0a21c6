import { isBot } from '../../../model/bots.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { Write } from '../../../storage/kv/store.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { pushTables } from './push-tables.js';
import type { AlertMaker } from './alert-maker.js';
import { encodePayload } from './encode-payload.js';
import type { News } from './push-audience.js';
import type { Device } from './push-events.js';
import type { PushKeyPair, PushServices } from './push-service.js';
import { PushThrottle } from './push-throttle.js';
import { ringingState } from './ringing-state.js';

/** Maximum number of devices that are told at the same time. */
const width = 64;
/** Milliseconds after which a call that has no answer yet makes room for another one, and the maximum of such calls. */
const slow = 1_000;
const mostSlow = 192;
/** Milliseconds that a device waits while the person uses another one. */
const courtesy = 30_000;
/** Milliseconds after which a notification is not worth sending any more. */
const lifetime = 86_400_000;
const retryPauses = { first: 2_000, longest: 300_000 };
/** Number of new messages that are looked at for one device. It is told of the newest. */
const mostNews = 50;
/** Milliseconds after which work that still waits is stored, so that it does not hold up the position. */
const patience = 45_000;
/** Notifications of bots' messages in one group, for one device. Push services throttle a flood, and urgent pushes with it. */
const botRate = { burst: 20, perMinute: 6 };

/** Something that one device may have to be told about one conversation. */
type Task = {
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

export type PushSenderDependencies = {
  readonly context: Pick<ChatContext, 'now' | 'elapsed' | 'logger'>;
  readonly alerts: AlertMaker;
  readonly services: PushServices;
  readonly keys: () => Promise<PushKeyPair>;
  /** Whether the person is using a client. */
  readonly isActive: (accountId: string) => boolean;
  /** Stores what devices show. Rejects if another node has taken over. */
  readonly write: (writes: readonly Write[]) => Promise<void>;
  /** The device takes no more notifications, or no more at this endpoint. */
  readonly onGone: (device: Device, endpoint?: string) => void;
};

/**
 * Tells devices what has changed. Each step compares what a device shows with what it should show now, so it makes no
 * difference if a step is repeated, also by another node: the device is only told again if the last node could not store
 * that it had been told, and then the notification replaces itself.
 */
export class PushSender {
  private tasks = new Map<string, Task>();
  private readonly running = new Map<string, Task>();
  private ready: string[] = [];
  private timer: NodeJS.Timeout | undefined;
  private idle: (() => void) | undefined;
  private stopped = true;
  /** Number of running tasks that only wait for the store, or for a slow push service. */
  private slots = 0;
  private slowCalls = 0;
  private readonly pace: PushThrottle;
  private readonly botPushes: RateLimit;

  constructor(private readonly parts: PushSenderDependencies) {
    this.pace = new PushThrottle(parts.context.elapsed);
    this.botPushes = new RateLimit(botRate, parts.context.elapsed, 10_000);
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
      this.tasks.set(name, { ...known, revision, since: this.parts.context.elapsed(), kept: false });
      return;
    }
    const now = this.parts.context.elapsed();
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
    const now = this.parts.context.elapsed();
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
      if (this.running.has(name) || task.due > this.parts.context.elapsed()) continue;
      this.tasks.delete(name);
      this.running.set(name, task);
      void this.run(name, task);
    }
  }

  private async run(name: string, task: Task): Promise<void> {
    let pause: number;
    try {
      await this.pace.turn(this.tasks.size);
      // Text leaves the service here, so the logouts and deletions of all nodes must be known.
      pause = await withReadBarrier(() => this.act(task));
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
    const { context, onGone } = this.parts;
    if (isRefusal(error, 'SESSION_ENDED')) {
      // The account is gone.
      onGone(task.device);
      return 0;
    }
    if (task.failures === 0 && !this.stopped)
      context.logger.warn({ err: error }, 'a device could not be notified yet');
    if (context.elapsed() - task.since > lifetime) return 0;
    task.failures += 1;
    return backOffDelay(task.failures - 1, retryPauses);
  }

  private repeat(name: string, task: Task, pause: number): void {
    const later = this.tasks.get(name);
    const news = add(new Map(task.news), later?.news);
    const due = later && wakesOnChange(task) ? 0 : this.parts.context.elapsed() + pause;
    this.tasks.set(name, { ...task, news, due, kept: task.kept && !later, queued: false });
  }

  /** Returns the milliseconds after which it has to be tried again; 0: it is done. */
  private async act(task: Task): Promise<number> {
    const { alerts, context, services, isActive, write } = this.parts;
    const { device, conversationId, news } = task;
    if (news.size === 0 && !(await alerts.shown(device, conversationId))) return 0;
    const alert = await alerts.alert(device, conversationId, news);
    if (!alert) {
      // The session may only seem to have expired.
      if (confirmedTime(context) > 0) this.parts.onGone(device);
      return 0;
    }
    const { subscription, shown, payload, message } = alert;
    const pause = services.pause(subscription.endpoint);
    if (pause > 0) return pause;
    const key = pushTables.alert.key(device.accountId, device.sessionId, conversationId);
    const seq = shown?.seq ?? 0;
    const isNew = message !== undefined && message.seq > seq;
    if (!message || (isNew && context.now() - message.createTime > lifetime)) {
      const isSilent = seq === 0 || !services.mayWithdraw(subscription.endpoint);
      const nothing = { id: conversationId, seq: 0, upTo: Math.max(seq, ...news.keys()) };
      const outcome = isSilent ? 'done' : await this.send(task, subscription, nothing, false);
      if (typeof outcome === 'number') return outcome;
      if (shown && outcome !== 'gone') await write([{ type: 'delete', key }]);
      return 0;
    }
    const { ringsFor, recheck, editTime } = ringingState(message, context.now());
    if (message.seq === seq && editTime === shown?.editTime) return recheck;
    const waited = context.elapsed() - task.since;
    const mayWait = isNew && message.content?.type !== 'call';
    if (mayWait && waited < courtesy && isActive(device.accountId)) return courtesy - waited;
    if (isNew && isGroupId(conversationId) && isBot(message.sender)) {
      const delay = this.botPushes.delay(nameOf(device, conversationId));
      if (delay > 0) return delay;
      this.botPushes.take(nameOf(device, conversationId));
    }
    const quiet = isNew ? {} : { quiet: true as const };
    // It may replace a message that the device has not received yet.
    const outcome = await this.send(task, subscription, { ...payload, ...quiet }, true, ringsFor);
    if (typeof outcome === 'number') return outcome;
    const value = pushTables.alert.encode({ seq: message.seq, editTime, waiting: 0 });
    // Others can be told while this is being stored.
    this.slots += 1;
    this.pump();
    try {
      if (outcome === 'done') await write([{ type: 'put', key, value }]);
    } finally {
      this.slots -= 1;
    }
    task.failures = 0;
    return recheck;
  }

  /** A number: milliseconds after which it has to be tried again. */
  private async send(
    task: Task,
    subscription: Parameters<PushServices['send']>[0],
    payload: PushPayload,
    urgent: boolean,
    ringsFor = 0,
  ): Promise<'done' | 'gone' | 'refused' | number> {
    const { alerts, services, onGone } = this.parts;
    const keys = await this.parts.keys();
    const unread = this.pace.mayCount() ? { unread: await alerts.unread(task.device) } : {};
    const message = {
      subject: task.conversationId,
      urgent,
      lifetime: Math.ceil((ringsFor || lifetime) / 1_000),
    };
    const call = async (content: PushPayload) =>
      this.makingRoom(services.send(subscription, { ...message, text: encodePayload(content) }, keys));
    let outcome = await call({ ...payload, ...unread, ...(ringsFor > 0 && { rings: true }) });
    if (outcome === 'tooLarge') {
      const { text: _text, summary: _summary, ...short } = payload;
      outcome = await call(short);
    }
    if (outcome === 'gone') onGone(task.device, subscription.endpoint);
    if (typeof outcome === 'number') return outcome;
    if (outcome === 'accepted') return 'done';
    return outcome === 'tooLarge' ? 'refused' : outcome;
  }

  /** Lets others be told while a push service takes its time, so that a silent one does not stop the rest. */
  private async makingRoom<T>(call: Promise<T>): Promise<T> {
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

  /** Stores work that has to wait, for the node that takes over. */
  private async keep(tasks: readonly Task[]): Promise<void> {
    const { alerts, write } = this.parts;
    for (const task of tasks) {
      const { device, conversationId, news } = task;
      const waiting = Math.max(0, ...news.keys());
      if (waiting > 0) {
        const shown = await alerts.shown(device, conversationId);
        const value = pushTables.alert.encode({ ...(shown ?? { seq: 0, editTime: 0 }), waiting });
        const key = pushTables.alert.key(device.accountId, device.sessionId, conversationId);
        await write([{ type: 'put', key, value }]);
      }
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

function nameOf({ accountId, sessionId }: Device, conversationId: string): string {
  return `${accountId} ${sessionId} ${conversationId}`;
}
