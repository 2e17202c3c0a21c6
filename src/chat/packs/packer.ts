import { Job, type JobResult } from '../../platform/jobs/job.js';
import { hour } from '../../platform/time/durations.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { ChangeBatch, Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import { isOfOneConversation } from '../errors/unreadable-pack.js';
import { withConfirmedReads } from '../store-access/confirmed-reads.js';
import { conversationIds } from '../store-access/conversation-ids.js';
import { readRow } from '../store-access/read-rows.js';
import { ConversationPacker } from './conversation-packer.js';
import { readPacks } from './conversation-packs.js';
import type { PackFiles } from './pack-files.js';
import { messageSeries, rowsOf } from './pack-keys.js';
import { packTables, sizeOf } from './pack-tables.js';
import { PackWriter } from './pack-writer.js';
import { readImport } from './packable-import.js';
import type { PackingOptions } from './packing-options.js';
import { PackingRule } from './packing-rule.js';
import { PackingThrottle } from './packing-throttle.js';
import type { SideUpdate } from './side-update.js';

/** Milliseconds between two updates of the totals while the work goes on. */
const totalsEvery = 5_000;
/** Milliseconds between two looks at the conversations that grow, while messages flood in. */
const busyPoll = 3_000;

/**
 * Moves old messages into packs, rewrites packs whose messages have changed, and deletes replaced files. It looks at all
 * conversations every hour, and in between at those that grow. It remembers nothing that the store does not have.
 */
export class Packer {
  /** For all rows that may end up in a pack. */
  private readonly confirmed: Store;
  private readonly writer: PackWriter;
  private readonly rule: PackingRule;
  private readonly pace: PackingThrottle;
  /** Conversations in which something may be due. Each stays until its work is done. */
  private readonly pending = new Set<string>();
  /** Number of messages that are due, by conversation. */
  private readonly waiting = new Map<string, number>();
  private packed = { messages: 0, bytes: 0 };
  private isShort = false;
  /** `isShort` at the start of the last run. */
  private wasShort = false;
  /** By `performance.now`. */
  private readonly last = { totals: 0, survey: -Infinity };
  private readonly job: Job;

  /** `context.store`: without the packed rows. */
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now' | 'random' | 'logger' | 'jobObserver'> &
      Partial<Pick<ChatContext, 'alone'>>,
    contents: Pick<BlobStore, 'put' | 'remove'>,
    private readonly files: Pick<PackFiles, 'whole' | 'bytes' | 'blockBytes'>,
    private readonly options: PackingOptions = {},
  ) {
    this.confirmed = withConfirmedReads(context.store);
    this.writer = new PackWriter({
      ...context,
      store: this.confirmed,
      contents,
      files,
      rest: async () => this.rest(),
    });
    this.pace = new PackingThrottle(options.gentleness ?? 9, context.alone);
    this.rule = new PackingRule(context.store, context.now, options.keep ?? 2_000, options.inBucket ?? false);
    const { interval = hour, poll = Math.min(interval, 20_000) } = options;
    this.job = new Job({
      name: 'packing',
      observer: context.jobObserver,
      interval: (failures) => (this.pace.isBehind && failures === 0 ? Math.min(poll, busyPoll) : poll),
      run: async () => this.run(interval),
      onError: (err, failures) => {
        if (failures === 1) context.logger.warn({ err }, 'some old messages could not be packed yet');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  /** Waits for the running step. Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /** Follows the changes of the store. */
  take({ changes }: ChangeBatch): void {
    let [id, count] = ['', 0];
    for (const change of changes) {
      const rows = change.type === 'put' ? rowsOf(change) : undefined;
      if (rows?.series !== messageSeries) continue;
      [id, count] = [rows.id, rows.id === id ? count + 1 : 1];
      this.pace.note(count);
      // A sample is enough to find conversations with many new or changed messages.
      if (rows.from % Math.min(this.rule.step, 256) === 0) this.pending.add(id);
    }
  }

  /** Does all that is due, in all conversations. Throws StoreError or BlobError. */
  async survey(): Promise<void> {
    if (!(await this.begin())) return;
    const { store, logger } = this.context;
    const began = performance.now();
    const found = { messages: 0, bytes: 0 };
    const failures: unknown[] = [];
    this.waiting.clear();
    for await (const id of conversationIds(store)) {
      await this.alone(id, failures, async () => {
        const { packs, loose } = await readPacks(store, id);
        const packed = packs.at(-1)?.last ?? 0;
        found.messages += packed;
        for (const pack of packs) found.bytes += sizeOf(pack);
        if (await (await this.packerOf(store, id, packed)).isDue()) this.pending.add(id);
        for (const row of loose) if (this.isOver(row.value)) await this.writer.discard(row);
      });
      await this.rest();
    }
    this.packed = found;
    this.last.survey = began;
    await this.noteTotals();
    await this.work(failures);
    const messages = this.packed.messages - found.messages;
    if (messages > 0) logger.info({ messages }, 'old messages were packed');
  }

  /**
   * Does what is due in the conversations with many new or changed messages, and what has failed before. Throws StoreError or
   * BlobError.
   */
  async follow(): Promise<void> {
    if (this.pending.size > 0 && (await this.begin())) await this.work([]);
  }

  private async work(failures: unknown[]): Promise<void> {
    const running = new Set<Promise<void>>();
    /** What has ended the round. */
    const errors: unknown[] = [];
    for (const id of [...this.pending]) {
      while (running.size >= this.pace.lanes) await Promise.race(running);
      if (errors.length > 0) break;
      // Before the work, because it may grow again meanwhile.
      this.pending.delete(id);
      const visit = this.alone(id, failures, async () => {
        if (!(await this.visit(id))) this.pending.add(id);
      })
        .catch((error: unknown) => {
          this.pending.add(id);
          errors.push(error);
        })
        .finally(() => running.delete(visit));
      running.add(visit);
    }
    await Promise.all(running);
    if (errors.length > 0) throw errors[0];
    await this.noteTotals();
    if (failures.length > 0) throw failures[0];
  }

  /** Returns false if a pack could not be written because something has changed meanwhile. */
  private async visit(id: string): Promise<boolean> {
    const { store } = this.context;
    const count = await store.count(packTables.pack.range(id));
    const pack = count > 0 ? await readRow(store, packTables.pack.at(id, count - 1)) : undefined;
    const packer = await this.packerOf(this.confirmed, id, pack?.record.last ?? 0);
    return !(await packer.isDue()) || packer.run();
  }

  private async packerOf(store: Store, id: string, packed: number): Promise<ConversationPacker> {
    const upTo = await this.plan(id, packed);
    const dependencies = {
      store,
      files: this.files,
      write: async (number: number, side: SideUpdate) => this.write(id, number, upTo, side),
      rest: async () => this.rest(),
    };
    return new ConversationPacker(dependencies, id, packed, upTo);
  }

  private async run(interval: number): Promise<JobResult> {
    if (this.options.isMyTurn?.() === false) {
      // The node that takes over begins with all conversations.
      this.last.survey = -Infinity;
      this.pending.clear();
      return 'skipped';
    }
    await this.lookAtSpace();
    // More is due from now on.
    if (this.isShort && !this.wasShort) this.last.survey = -Infinity;
    this.wasShort = this.isShort;
    try {
      await (performance.now() - this.last.survey >= interval ? this.survey() : this.follow());
    } catch (error) {
      if (error instanceof Stopped) return 'skipped';
      throw error;
    }
  }

  /** Whether packs may be written now. */
  private async begin(): Promise<boolean> {
    const { store } = this.context;
    const importing = await readImport(store);
    await this.lookAtSpace();
    this.pace.begin();
    return importing !== 'closed';
  }

  private async lookAtSpace(): Promise<void> {
    this.isShort = (await this.options.isShort?.()) ?? false;
    this.pace.isUrgent = this.isShort;
  }

  /** Number of the last message that belongs into a pack. `packed`: that of the last one that is in one. */
  private async plan(id: string, packed: number): Promise<number> {
    const { enabled = true } = this.options;
    const upTo = enabled ? await this.rule.upTo(id, packed, this.isShort, this.pace.isFlood) : packed;
    if (upTo > packed) this.waiting.set(id, upTo - packed);
    else this.waiting.delete(id);
    return upTo;
  }

  private async write(id: string, number: number, upTo: number, side: SideUpdate): Promise<boolean> {
    const growth = await this.writer.write(id, number, upTo, side);
    if (!growth) return false;
    this.pace.notePacked(growth.messages);
    const { messages, bytes } = this.packed;
    this.packed = { messages: messages + growth.messages, bytes: bytes + growth.bytes };
    const waiting = (this.waiting.get(id) ?? 0) - growth.messages;
    if (waiting > 0) this.waiting.set(id, waiting);
    else this.waiting.delete(id);
    if (performance.now() - this.last.totals >= totalsEvery)
      await Promise.all([this.noteTotals(), this.lookAtSpace()]);
    return true;
  }

  /** A conversation with a damaged row or a missing pack must not hold up the others. Everything else ends the round. */
  private async alone(id: string, failures: unknown[], act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (cause) {
      if (!isOfOneConversation(cause)) throw cause;
      failures.push(new Error(`conversation ${id} cannot be packed`, { cause }));
    }
  }

  /** A wrong clock can only make a backup or a packer begin again. A time far ahead is wrong, and must not keep the file. */
  private isOver(loose: Uint8Array): boolean {
    const { keepReplaced = 6 * hour } = this.options;
    const now = confirmedTime(this.context);
    return now > 0 && Math.abs(now - packTables.loose.decode(loose).time) >= keepReplaced;
  }

  /** Writes only what has changed, so that an idle cluster writes nothing. */
  private async noteTotals(): Promise<void> {
    const { store } = this.context;
    const key = packTables.totals.key();
    const waiting = [...this.waiting.values()].reduce((sum, count) => sum + count, 0);
    const value = packTables.totals.encode({ ...this.packed, waiting });
    const [[stored] = []] = (await store.read([{ key }])).results;
    const before = stored?.value ?? packTables.totals.encode({ messages: 0, bytes: 0, waiting: 0 });
    this.last.totals = performance.now();
    if (Buffer.compare(value, before) === 0) return;
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'put', key, value }] });
  }

  private async rest(): Promise<void> {
    const { signal } = this.job;
    await this.pace.rest(signal);
    if (signal.aborted || this.options.isMyTurn?.() === false) throw new Stopped();
  }
}

/** The node stops, or another one has taken over. */
class Stopped extends Error {}
