import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import type { Time } from '../../../chat/context/types.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readIntactRows, readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { hour } from '../../../platform/time/durations.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch, Key } from '../../../storage/kv/store.js';
import { botCaller } from '../../integrations/bots/accounts/bot-caller.js';
import { alertLifetime, isUnfinished, type AlertRecord } from './alert-record.js';
import type { Alerts } from './alerts.js';
import { isPassing } from './is-passing.js';
import type { OwnerNotices } from './owner-notices.js';
import { alertTables, type AlertRow } from './tables.js';

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly alerts: Alerts;
  readonly ownerNotices: OwnerNotices;
};
type Timer = { readonly row: AlertRow; time: Time };

/** Milliseconds that a node has to finish its own step, and before an alert that was refused is tried again. */
const stepTimeout = 10_000;
const retryDelay = 60_000;
/** Alerts that are worked on at a time, and rows that one commit deletes. */
const width = 20;
const rowsPerCommit = 100;

const { held, post } = alertTables;

/**
 * Does what alerts need without a further event: the waits and automatic resolutions of rules, and the steps of nodes that
 * have died. It reads all records once an hour, when it also deletes the old ones, and follows the feed in between.
 */
export class AlertTimers implements Background {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private readonly sweeps: ((botId: string) => Promise<void>)[] = [];
  /** By the row's key. Undefined until they are loaded. */
  private timers: Map<string, Timer> | undefined;
  /** The latest rows from the feed; undefined: deleted. In a storm, most are replaced before a run has to decode them. */
  private readonly changed = new Map<string, AlertRow | undefined>();
  /** By the monotonic clock. */
  private loadTime = -Infinity;

  constructor(private readonly parts: Dependencies) {
    this.job = new SingletonJob(parts, {
      name: 'alert_timers',
      interval: 1_000,
      run: async () => this.advance(),
      hasPlans: () => this.timers?.size !== 0 || this.changed.size > 0,
      onSkip: () => (this.timers = undefined),
      onError: (err, failures) => {
        if (failures === 1) parts.context.logger.warn({ err }, 'waiting alerts could not be checked yet');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Adds to the hourly sweep of each bot. Call it while the features are created. */
  onSweep(sweep: (botId: string) => Promise<void>): void {
    this.sweeps.push(sweep);
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.timers = undefined;
    if (!batch || !this.timers) return;
    for (const change of batch.changes) {
      if (!post.has(change.key)) continue;
      const row = change.type === 'put' ? post.row({ ...change, revision: batch.revision }) : undefined;
      this.changed.set(nameOf(change), row);
    }
  }

  /** Does what is due for each alert, even if another one fails. */
  async advance(): Promise<void> {
    const { store, now, elapsed, prioritize = async (work) => work() } = this.parts.context;
    const isFresh = this.timers !== undefined && elapsed() - this.loadTime < hour;
    const bots = isFresh ? [] : await withReadBarrier(async () => this.load());
    for (const [name, row] of this.changed) if (this.timers) note(this.timers, name, row);
    this.changed.clear();
    const due = [...(this.timers?.values() ?? [])].filter(({ time }) => time <= now());
    if (due.length + bots.length === 0 || (await importUnfinished(store))) return;
    const turns = new Semaphore(width);
    const visits = due.map(async (timer) =>
      turns.run(async () => withReadBarrier(async () => prioritize(async () => this.visit(timer)))),
    );
    await Promise.allSettled(visits);
    for (const { botId, old } of bots) await withReadBarrier(async () => this.sweep(botId, old));
    await Promise.all(visits);
  }

  /** Returns the bots, each with the records that may no longer be needed. */
  private async load(): Promise<readonly { readonly botId: string; readonly old: readonly AlertRow[] }[]> {
    const { context } = this.parts;
    const timers = new Map<string, Timer>();
    this.timers = timers;
    this.changed.clear();
    this.loadTime = -Infinity;
    const bots = [];
    for (const { record: bot } of await readIntactRows(context.store, tables.bot.range())) {
      if (bot.external) continue;
      const rows = await readIntactRows(context.store, post.range(bot.accountId));
      for (const row of rows) note(timers, nameOf(row), row);
      const isOld = ({ record }: AlertRow): boolean =>
        confirmedTime(context) - record.time > alertLifetime && record.pageTime + record.resolveTime === 0;
      bots.push({ botId: bot.accountId, old: rows.filter(isOld) });
    }
    this.loadTime = context.elapsed();
    return bots;
  }

  private async visit(timer: Timer): Promise<void> {
    const { context, alerts, ownerNotices } = this.parts;
    const { row } = timer;
    const [botId] = row.parts;
    const { groupId, seq, pageTime, urgentAction } = row.record;
    try {
      const caller = await botCaller(context.store, botId);
      if (!caller) throw new ChatError('CONVERSATION_NOT_FOUND');
      await alerts.reconcile({ caller, groupId }, row);
    } catch (error) {
      if (isPassing(error)) throw error;
      if (urgentAction === 'ring' || pageTime > 0) await ownerNotices.tellRefused(botId, groupId, seq);
    }
    // If the row has changed, the feed replaces this timer.
    timer.time = context.now() + retryDelay;
  }

  private async sweep(botId: string, old: readonly AlertRow[]): Promise<void> {
    const { context, alerts } = this.parts;
    const unused: AlertRow[] = [];
    for (const row of old) {
      const { groupId, urgentSeq } = row.record;
      const hasPage = groupId !== '' && urgentSeq > 0;
      if (hasPage && (await readRow(context.store, held.at(groupId, ...row.parts)))) continue;
      if (!hasPage || !(await alerts.pages.isListed(groupId, botId, urgentSeq))) unused.push(row);
    }
    // If a row has changed, its commit deletes nothing. The next sweep looks again.
    for (let at = 0; at < unused.length && !this.job.closed; at += rowsPerCommit)
      await tryTransact(context.store, (tx) => {
        for (const row of unused.slice(at, at + rowsPerCommit)) {
          tx.check(row, row);
          tx.delete(row);
        }
        tx.useReserve();
      });
    for (const sweep of this.sweeps) await sweep(botId);
  }
}

function nameOf({ key }: { readonly key: Key }): string {
  return Buffer.from(key).toString('latin1');
}

function note(timers: Map<string, Timer>, name: string, row: AlertRow | undefined): void {
  const time = row ? dueTimeOf(row.record) : Infinity;
  // System alerts have a job of their own.
  if (!row || time === Infinity || row.parts[0] === systemAccountId) timers.delete(name);
  else timers.set(name, { row, time });
}

/** A record from before schema 8 doesn't name its channel, so only an event can finish its step. */
function dueTimeOf(record: AlertRecord): Time {
  if (record.groupId === '') return Infinity;
  return isUnfinished(record)
    ? record.time + stepTimeout
    : Math.min(record.pageTime || Infinity, record.resolveTime || Infinity);
}
