import { randomUUID } from 'node:crypto';
import type { Core } from '../../../../chat/chat-host.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { readRow, readRowPages } from '../../../../chat/store-access/read-rows.js';
import { Job, type JobResult } from '../../../../platform/jobs/job.js';
import { StoreError } from '../../../../storage/kv/store-error.js';
import type { ChangeBatch } from '../../../../storage/kv/store.js';
import { missedMessages } from './missed-messages.js';
import { PushAudience } from './push-audience.js';
import { pushEvents, type PushEvent } from './push-events.js';
import { PushFanOut } from './push-fan-out.js';
import { PushJournal } from './push-journal.js';
import { PushSender, type PushSenderDependencies } from './push-sender.js';
import { pushTables, type Device } from './push-tables.js';

/** Milliseconds between checks whose turn it is. */
const interval = 500;
/** Milliseconds that the last node has to finish. A dead one does not need them. */
const handover = 3_000;
/** Milliseconds that running requests have when the node stops. */
const farewell = 1_000;
/** Milliseconds between notes of the position while nothing is sent. Stores keep the changes of two minutes. */
const noteInterval = 30_000;
/** Number of devices that are read at a time. */
const together = 500;

/** A device that shows something of a conversation. */
type Showing = { readonly device: Device; readonly conversationId: string };

/**
 * Follows all changes in the store and notifies devices, on one node of the cluster at a time. It stores up to which
 * revision this is done. The node that takes over reads the changes since then from the store's history, so messages are
 * not lost if a node dies that has accepted them or was about to notify somebody.
 */
export class PushJob {
  private readonly node = randomUUID();
  private readonly job: Job;
  private readonly audience: PushAudience;
  private readonly journal: PushJournal;
  private readonly sender: PushSender;
  /** All changes up to this revision have been looked at. */
  private seen = 0;
  private readonly spreader: PushFanOut;
  /** The changes after this revision are being looked at once more. */
  private repeating = Infinity;
  private isFollowing = false;
  /** The feed has missed some changes. */
  private isBehind = false;
  /** When the position was last noted, by `performance.now`. */
  private noted = 0;
  private closing: Promise<void> | undefined;

  constructor(private readonly parts: Pick<Core, 'isMyTurn'> & PushSenderDependencies) {
    const { context } = parts;
    this.job = new Job({
      name: 'push_notifications',
      observer: context.jobObserver,
      rest: context.jobObserver?.rest,
      firstDelay: 0,
      interval,
      run: async () => this.run(),
      onError: (err) => context.logger.warn({ err }, 'push notifications temporarily cannot be sent'),
    });
    this.audience = new PushAudience(context.store, context.now);
    this.journal = new PushJournal(context, this.node, () => this.position, this.job.signal);
    this.sender = new PushSender(parts, this.journal);
    this.spreader = new PushFanOut(context, this.audience, this.sender.queue);
  }

  start(): void {
    this.job.start();
  }

  /** Finishes what is being sent. Idempotent. */
  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  /** Takes every change from the feed. Undefined: some were lost. */
  take(batch: ChangeBatch | undefined): void {
    if (!this.isFollowing) return;
    if (batch) this.look(batch);
    else this.isBehind = true;
  }

  private async stop(): Promise<void> {
    // A silent push service must not delay the end.
    const end = setTimeout(() => this.parts.pushServices.close(), farewell);
    await this.job.close();
    if (this.isFollowing) await this.handOver().catch(() => undefined);
    clearTimeout(end);
    this.parts.pushServices.close();
  }

  /** Takes the work over or hands it over. In between, the feed drives it. */
  private async run(): Promise<JobResult> {
    const { context, isMyTurn } = this.parts;
    if (!this.isFollowing && !isMyTurn()) return 'skipped';
    // Sessions are restored last, and a device without its session would lose its subscription.
    if (!this.isFollowing && (await importUnfinished(context.store))) return 'skipped';
    let continues = false;
    try {
      if (this.isFollowing) await this.notePosition();
      else {
        this.sender.queue.start();
        await this.takeOver();
        this.noted = performance.now();
      }
      continues = isMyTurn() && !this.isBehind && !this.journal.isLost;
    } finally {
      if (!continues) await this.handOver();
    }
  }

  private async notePosition(): Promise<void> {
    if (this.audience.isEmpty || performance.now() - this.noted < noteInterval) return;
    this.noted = performance.now();
    // Nothing is written while nobody else writes.
    const { revision } = await this.parts.context.store.read([]);
    if (revision > this.journal.revision) await this.journal.write();
  }

  private async takeOver(): Promise<void> {
    const { store, logger } = this.parts.context;
    // From here on, the feed brings what is new.
    this.isBehind = false;
    this.isFollowing = true;
    const before = await this.lastPosition();
    const { waiting, shown } = await this.load();
    this.seen = (await store.read([])).revision;
    this.journal.begin(before?.revision);
    if (this.audience.isEmpty) return;
    this.repeating = before?.record.revision ?? this.seen;
    const revision = await this.journal.take(this.repeating);
    this.sender.uncertainUpTo = before?.record.node ? revision : 0;
    for (const { device, conversationId, seq } of waiting)
      this.sender.queue.tell(device, conversationId, revision, new Map([[seq, true]]));
    const isWhole = !before || (await this.repeat(before.record.revision, revision));
    // If nothing has happened for long, the history begins after the position, but not after the commit that stored it.
    if (!isWhole && !(await this.repeat(before.revision - 1, revision))) {
      logger.info(
        {},
        'the changes since the last push notifications are no longer available; checking unread messages instead',
      );
      // A node that has ended its work has also taken away what was read elsewhere.
      const left = before.record.node === '' ? [] : shown;
      for (const { device, conversationId } of left) this.sender.queue.tell(device, conversationId, revision);
    }
    // Pushes for messages between the position and that commit may be unfinished too.
    if (!isWhole) {
      for await (const missed of missedMessages(store, this.audience.people, this.repeating)) {
        if (this.job.closed) return;
        this.followAll(missed.events, missed.revision);
      }
    }
    this.repeating = Infinity;
  }

  /** Looks at the changes between two revisions. Returns false if the store no longer has all of them. */
  private async repeat(after: number, last: number): Promise<boolean> {
    try {
      for await (const batch of this.parts.context.store.changes(after, { signal: this.job.signal })) {
        this.look(batch);
        if (batch.revision >= last) break;
      }
      return true;
    } catch (error) {
      if (error instanceof StoreError && error.code === 'COMPACTED') return false;
      throw error;
    }
  }

  /** The position that the last node has stored, once it has finished. */
  private async lastPosition() {
    const { store, alone = false } = this.parts.context;
    for (let waited = 0; ; waited += interval) {
      const stored = await readRow(store, pushTables.position.at());
      if (!stored || alone || stored.record.node === '' || waited >= handover) return stored;
      await this.job.sleep(interval);
    }
  }

  /** Finds all devices, what they show, and what was left to tell them. */
  private async load() {
    const { store } = this.parts.context;
    for await (const page of readRowPages(store, pushTables.subscription.range(), together))
      for (const [accountId, sessionId] of page.map(({ parts }) => parts))
        this.audience.add({ accountId, sessionId });
    const waiting: (Showing & { readonly seq: number })[] = [];
    const shown: Showing[] = [];
    for await (const page of readRowPages(store, pushTables.alert.range(), together))
      for (const { parts, record } of page) {
        const [accountId, sessionId, conversationId] = parts;
        const one = { device: { accountId, sessionId }, conversationId };
        if (record.waiting > 0) waiting.push({ ...one, seq: record.waiting });
        if (record.seq > 0) shown.push(one);
      }
    return { waiting, shown };
  }

  private async handOver(): Promise<void> {
    this.isFollowing = false;
    const { position } = this;
    await this.spreader.stop();
    await this.sender.queue.stop();
    this.audience.clear();
    await this.journal.leave(position);
  }

  /** Everything up to this revision is done. */
  private get position(): number {
    return Math.min(
      this.seen,
      this.repeating,
      this.spreader.unfinished - 1,
      this.sender.queue.unfinished - 1,
    );
  }

  private look(batch: ChangeBatch): void {
    // Without devices, only a first one matters.
    this.followAll(pushEvents(batch, this.audience.isEmpty), batch.revision);
  }

  private followAll(events: readonly PushEvent[], revision: number): void {
    for (const event of events) this.follow(event, revision);
    this.seen = Math.max(this.seen, revision);
  }

  private follow(event: PushEvent, revision: number): void {
    const { audience, sender } = this;
    switch (event.type) {
      case 'subscribed':
        // From the first device on, the next node has to know where to continue.
        if (audience.isEmpty) this.journal.write().catch(() => undefined);
        audience.add(event.device);
        return;
      case 'unsubscribed':
        audience.remove(event.device);
        return;
      case 'sessionEnded':
        if (audience.has(event.device)) this.sender.unsubscribe(event.device);
        return;
      case 'keywords':
        audience.forgetKeywords(event.accountId);
        return;
      case 'blocks':
        if (audience.of(event.accountId).length > 0) this.spreader.noteBlocks(event.accountId, revision);
        return;
      case 'member':
      case 'entry':
        if (event.type === 'member') audience.forget(event.conversationId);
        for (const device of audience.of(event.accountId))
          sender.queue.tell(device, event.conversationId, revision);
        return;
      default:
        if (!audience.isEmpty) this.spreader.note(event, revision);
    }
  }
}
