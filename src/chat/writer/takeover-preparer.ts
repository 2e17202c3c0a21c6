import { Job } from '../../platform/jobs/job.js';
import type { ChangeBatch } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { unlessUnreadable } from '../errors/unreadable-pack.js';
import { tables } from '../tables/tables.js';
import type { ConversationWriters } from './conversation-writers.js';
import type { WriterCoordinator } from './forwarding/writer-coordinator.js';

/** A conversation is busy once it has had this many messages within `period` milliseconds. */
const busyMessages = 100;
const period = 300_000;
/** More would push each other out of the smallest cache of writers. */
const maxBusy = 64;
/** The job rests this many times as long as it works. */
const restFactor = 3;

/**
 * Keeps a node ready to write to the busy conversations itself. To recognize retries, a new writer needs the ids of up to
 * 10,000 messages of each, and dozens of conversations would wait many seconds for that. New ids come from the feed,
 * because reads would fall behind on a loaded machine.
 */
export class TakeoverPreparer {
  /** Messages in this period, by conversation. */
  private readonly counts = new Map<string, number>();
  /** The conversations that are busy in this period, and those that were in the last one. */
  private busy = { now: new Set<string>(), before: new Set<string>() };
  /** Their earlier messages may be missing, and their writers have grown. */
  private readonly due = new Set<string>();
  private readonly job: Job;
  private periodEnd: number;

  constructor(
    private readonly context: Pick<ChatContext, 'elapsed' | 'logger' | 'jobObserver'>,
    private readonly writers: Pick<ConversationWriters, 'get' | 'peek'>,
    private readonly coordinator: Pick<WriterCoordinator, 'remote'>,
  ) {
    this.periodEnd = context.elapsed() + period;
    this.job = new Job({
      name: 'writer_takeover',
      observer: context.jobObserver,
      interval: period,
      run: async () => this.run(),
      // A failure costs only time, since a new writer reads whatever it lacks.
      onError: (err, failures) => {
        if (failures === 1)
          context.logger.warn({ err }, 'could not read the recent messages of a busy conversation');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  /** Does not wait for a read, which may need a pack from a dead node. */
  close(): void {
    void this.job.close();
  }

  /** An index notices by itself when the feed has missed messages. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) return;
    for (const change of batch.changes) {
      if (change.type !== 'put' || !tables.message.has(change.key)) continue;
      const [id, seq] = tables.message.partsOf(change.key);
      if (this.busy.now.has(id) || this.busy.before.has(id))
        this.writers.peek(id)?.follow(seq, batch.revision, () => tables.message.decode(change.value));
      this.count(id);
    }
  }

  private count(id: string): void {
    const count = (this.counts.get(id) ?? 0) + 1;
    this.counts.set(id, count % busyMessages);
    if (count < busyMessages || (this.busy.now.size >= maxBusy && !this.busy.now.has(id))) return;
    this.busy.now.add(id);
    // A new writer has no index, so this reads nothing and cannot fail.
    if (!this.writers.peek(id)) void this.writers.get(id).prepareTakeover();
    this.due.add(id);
    this.job.wake();
  }

  private async run(): Promise<void> {
    const { context, job, due } = this;
    if (context.elapsed() >= this.periodEnd) {
      this.counts.clear();
      this.busy = { now: new Set(), before: this.busy.now };
      this.periodEnd = context.elapsed() + period;
    }
    for (const id of [...due]) {
      due.delete(id);
      if (job.closed || !this.coordinator.remote()) continue;
      const began = context.elapsed();
      await unlessUnreadable(this.writers.get(id).prepareTakeover());
      await job.sleep(restFactor * (context.elapsed() - began));
    }
  }
}
