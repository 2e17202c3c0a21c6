import type { Core } from '../../../../chat/chat-host.js';
import { RateLimit } from '../../../../chat/concurrency/rate-limit.js';
import { confirmedTime } from '../../../../chat/context/confirmed-time.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import { isRefusal } from '../../../../chat/errors/chat-error.js';
import { isBot } from '../../../../model/bots.js';
import type { PushPayload } from '../../../../model/push-payload.js';
import { withReadBarrier } from '../../../../storage/kv/read-barrier.js';
import type { AlertMaker } from './alert-maker.js';
import { encodePayload } from './encode-payload.js';
import type { PushJournal } from './push-journal.js';
import { PushQueue, lifetime, nameOf, type Task } from './push-queue.js';
import type { PushServices, PushSubscription } from './push-service.js';
import type { PushStore } from './push-store.js';
import { pushTables, type Device } from './push-tables.js';
import { ringingState } from './ringing-state.js';

/** Milliseconds that a device waits while the person uses another one. */
const courtesy = 30_000;
/** Notifications of bots' messages in one group, for one device. Push services throttle a flood, and urgent pushes with it. */
const botRate = { burst: 20, perMinute: 6 };

export type PushSenderDependencies = Pick<Core, 'context' | 'live'> & {
  readonly alerts: AlertMaker;
  readonly push: PushStore;
  readonly pushServices: PushServices;
};

/**
 * Tells devices what has changed. Each step compares what a device shows with what it should show now, so it makes no
 * difference if a step is repeated, also by another node: the device is only told again if the last node could not store
 * that it had been told, and then the notification replaces itself.
 */
export class PushSender {
  readonly queue: PushQueue;
  /** A node that died may have pushed the messages up to this revision without storing that it did. */
  uncertainUpTo = 0;
  private readonly botPushes: RateLimit;

  constructor(
    private readonly parts: PushSenderDependencies,
    private readonly journal: PushJournal,
  ) {
    this.queue = new PushQueue(parts.context, {
      attempt: async (task) => this.attempt(task),
      keep: async (task) => this.keep(task),
    });
    this.botPushes = new RateLimit(botRate, parts.context.elapsed, 10_000);
  }

  /** The device takes no more notifications, or no more at this endpoint. Returns at once. */
  unsubscribe(device: Device, endpoint?: string): void {
    this.parts.push.unsubscribe(device, endpoint).catch(() => undefined);
  }

  private async attempt(task: Task): Promise<number> {
    try {
      // Text leaves the service here, so the logouts and deletions of all nodes must be known.
      return await withReadBarrier(() => this.act(task));
    } catch (error) {
      if (!isRefusal(error, 'SESSION_ENDED')) throw error;
      // The account is gone.
      this.unsubscribe(task.device);
      return 0;
    }
  }

  /** Returns the milliseconds after which it has to be tried again; 0: it is done. */
  private async act(task: Task): Promise<number> {
    const { alerts, context, live, pushServices } = this.parts;
    const { device, conversationId, news } = task;
    if (news.size === 0 && !(await alerts.shown(device, conversationId))) return 0;
    const alert = await alerts.alert(device, conversationId, news);
    if (!alert) {
      // The session may only seem to have expired.
      if (confirmedTime(context) > 0) this.unsubscribe(device);
      return 0;
    }
    const { subscription, shown, payload, message } = alert;
    const pause = pushServices.pause(subscription.endpoint);
    if (pause > 0) return pause;
    const place = pushTables.alert.at(device.accountId, device.sessionId, conversationId);
    const seq = shown?.seq ?? 0;
    const isNew = message !== undefined && message.seq > seq;
    if (!message || (isNew && context.now() - message.createTime > lifetime)) {
      const mayShow = seq > 0 || (!message && task.revision <= this.uncertainUpTo);
      const isSilent = !mayShow || !pushServices.mayWithdraw(subscription.endpoint);
      const nothing = { id: conversationId, seq: 0, upTo: Math.max(seq, ...news.keys()) };
      const outcome = isSilent ? 'done' : await this.send(task, subscription, nothing, false);
      if (typeof outcome === 'number') return outcome;
      if (shown && outcome !== 'gone') await this.journal.write((tx) => tx.delete(place));
      return 0;
    }
    const { ringsFor, recheck, editTime } = ringingState(message, context.now());
    if (message.seq === seq && editTime === shown?.editTime) return recheck;
    const waited = context.elapsed() - task.since;
    const mayWait = isNew && message.content?.type !== 'call';
    if (mayWait && waited < courtesy && live.isInUse(device.accountId)) return courtesy - waited;
    if (isNew && isGroupId(conversationId) && isBot(message.sender)) {
      const delay = this.botPushes.delay(nameOf(device, conversationId));
      if (delay > 0) return delay;
      this.botPushes.take(nameOf(device, conversationId));
    }
    const quiet = isNew ? {} : { quiet: true as const };
    // It may replace a message that the device has not received yet.
    const outcome = await this.send(task, subscription, { ...payload, ...quiet }, true, ringsFor);
    if (typeof outcome === 'number') return outcome;
    const record = { seq: message.seq, editTime, waiting: 0 };
    if (outcome === 'done') await this.queue.whileStoring(this.journal.write((tx) => tx.put(place, record)));
    task.failures = 0;
    return recheck;
  }

  /** A number: milliseconds after which it has to be tried again. */
  private async send(
    task: Task,
    subscription: PushSubscription,
    payload: PushPayload,
    urgent: boolean,
    ringsFor = 0,
  ): Promise<'done' | 'gone' | 'refused' | number> {
    const { alerts, push, pushServices } = this.parts;
    const keys = await push.keys();
    const unread = this.queue.pace.mayCount() ? { unread: await alerts.unread(task.device) } : {};
    const message = {
      subject: task.conversationId,
      urgent,
      lifetime: Math.ceil((ringsFor || lifetime) / 1_000),
    };
    const call = async (content: PushPayload) =>
      this.queue.makingRoom(
        pushServices.send(subscription, { ...message, text: encodePayload(content) }, keys),
      );
    let outcome = await call({ ...payload, ...unread, ...(ringsFor > 0 && { rings: true }) });
    if (outcome === 'tooLarge') {
      const { text: _text, summary: _summary, ...short } = payload;
      outcome = await call(short);
    }
    if (outcome === 'gone') this.unsubscribe(task.device, subscription.endpoint);
    if (typeof outcome === 'number') return outcome;
    if (outcome === 'accepted') return 'done';
    return outcome === 'tooLarge' ? 'refused' : outcome;
  }

  private async keep({ device, conversationId, news }: Task): Promise<void> {
    const waiting = Math.max(0, ...news.keys());
    if (waiting === 0) return;
    const shown = (await this.parts.alerts.shown(device, conversationId)) ?? { seq: 0, editTime: 0 };
    const place = pushTables.alert.at(device.accountId, device.sessionId, conversationId);
    await this.journal.write((tx) => tx.put(place, { ...shown, waiting }));
  }
}
