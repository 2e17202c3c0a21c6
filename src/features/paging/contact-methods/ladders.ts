import { isDeepStrictEqual } from 'node:util';
import { KeyedSemaphore } from '../../../chat/concurrency/keyed-semaphore.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { Time } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import type { ContactKind } from '../../../model/content/urgent-timeline.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { allOf, followPeriod } from '../../messaging/notifications/outbox/attempts.js';
import { readContacts, recipientsIn, verifiedIn } from './contact-rows.js';
import { keyOf, type LadderName } from './ladder-rows.js';
import { dueTimeOf, isStanding, rungOf } from './ladder-rules.js';
import type { OpenPage } from './page-source.js';
import type { OthersOf, RungSender, RungSenderDependencies } from './rung-sender.js';
import { contactTables, type LadderRecord, type Rung } from './tables.js';

/** Milliseconds after a send for which a failed cancellation is repeated. Pushover repeats for 3 hours at most. */
const cancelPeriod = 3 * 3_600_000;

/** `dueTime`: of the next method. `isQuiet`: methods are due, but the person's quiet hours hold them back. */
type Climbed = { readonly ladder: LadderRecord; readonly dueTime: Time; readonly isQuiet: boolean };

/** The leader's work on one person's ladder. Each step can be repeated by the next leader. */
export class Ladders {
  private readonly turns = new KeyedSemaphore(1);
  /** A late report or a failed commit can keep the row from being deleted, and then `close` runs again. */
  private readonly canceled = lruCache<string, Time>(10_000);

  constructor(
    private readonly dependencies: RungSenderDependencies,
    private readonly rungs: RungSender,
    private readonly othersOf: OthersOf,
  ) {}

  /** For an attempt of the page. `onReached` gets each method that counts as reaching the person, as soon as it does. */
  async begin(
    name: LadderName,
    page: OpenPage,
    fresh: LadderRecord,
    onReached: (kind: ContactKind) => void,
  ): Promise<void> {
    const { context, rows } = this.dependencies;
    const { attempt, stage, step } = fresh;
    await this.inTurn(name, async () => {
      await rows.update(name, (before) => {
        if (!before) return fresh;
        const isHurried = before.isHurried || fresh.isHurried;
        if (attempt > before.attempt) return { ...before, attempt, stage, step, isHurried };
        return isHurried === before.isHurried ? undefined : { ...before, isHurried };
      });
      const climbed = await this.climb(name, page, onReached);
      if (!climbed) return;
      const { ladder, isQuiet } = climbed;
      const standing = ladder.rungs.filter(isStanding);
      if (standing.length > 0 && !ladder.isCounted)
        await rows.update(name, (before) => before && { ...before, isCounted: true });
      for (const { kind } of standing) onReached(kind);
      const [first] = isQuiet ? verifiedIn(await readContacts(context.store, name.accountId)) : [];
      if (first) await rows.record(name, ladder, first.kind, 'quietHours', context.now());
    });
  }

  /** Sends what is due, or closes the ladder. `page`: as it was a moment ago. Returns when to look again at the latest. */
  async advance(name: LadderName, page: OpenPage | undefined): Promise<Time> {
    const { context, rows } = this.dependencies;
    const waited = this.turns.of(keyOf(name)) !== undefined;
    return this.inTurn(name, async () => {
      const stored = await rows.read(name);
      if (!stored) return Infinity;
      const current = waited || !isWanted(name, stored, page) ? await this.reopen(stored) : page;
      if (!isWanted(name, stored, current)) return this.close(name);
      const climbed = await this.climb(name, current);
      if (!climbed || climbed.isQuiet) return Infinity;
      const { ladder, dueTime } = climbed;
      if (!ladder.isCounted || ladder.rungs.some(isStanding)) return dueTime;
      const isTold = (await rows.sourceOf(ladder).onLost?.(ladder.pageId, name.accountId)) ?? true;
      if (!isTold) return context.now();
      await rows.update(name, (before) => before && { ...before, isCounted: before.rungs.some(isStanding) });
      return dueTime;
    });
  }

  /** Asks for the states of pending sends, because a callback can be lost, or have no address to go to. */
  async poll(name: LadderName, { rungs }: LadderRecord): Promise<void> {
    const { context, providers, sender, rows } = this.dependencies;
    const isPolled = ({ kind, state, reference, time }: Rung): boolean =>
      state === 'accepted' &&
      reference !== '' &&
      (kind === 'pushover' || (kind !== 'ntfy' && context.now() - time < followPeriod));
    for (const { kind, reference, methodId, send } of rungs.filter(isPolled)) {
      const state = await providers.state(kind, reference, sender.signal);
      if (state) await withReadBarrier(async () => rows.report({ ...name, methodId, send }, state));
    }
  }

  /** Sends the methods that are due, and then those that a failure has made due. Undefined if the ladder is gone. */
  private async climb(
    name: LadderName,
    given: OpenPage,
    onAccepted?: (kind: ContactKind) => void,
  ): Promise<Climbed | undefined> {
    const { context, rows, sender } = this.dependencies;
    const tried = new Set<string>();
    for (;;) {
      const ladder = await rows.read(name);
      if (!ladder || sender.signal.aborted) return undefined;
      const contacts = await readContacts(context.store, name.accountId);
      const now = context.now();
      const planned = recipientsIn(name.accountId, contacts).map((to) => ({
        to,
        time: dueTimeOf(ladder, verifiedIn(contacts), to.method, now),
      }));
      const due = planned.filter(({ to, time }) => time <= now && !tried.has(to.method.id));
      const dueTime = Math.min(...planned.map(({ time }) => time));
      if (due.length === 0) return { ladder, dueTime, isQuiet: false };
      // The earlier sends can have taken seconds.
      const page = tried.size === 0 ? given : await this.reopen(ladder);
      if (!page?.waiting.has(name.accountId)) return undefined;
      if (!(await page.mayRing(name.accountId))) return { ladder, dueTime, isQuiet: true };
      await allOf(
        due.map(async ({ to }) => {
          tried.add(to.method.id);
          if (await this.rungs.send(name, page, to, rungOf(ladder, to.method.id)))
            onAccepted?.(to.method.kind);
        }),
      );
    }
  }

  /** The row stays until the providers have stopped ringing, so that the next leader can finish this. */
  private async close(name: LadderName): Promise<Time> {
    const { context, providers, rows } = this.dependencies;
    const row = await readRow(context.store, contactTables.ladder.at(name.page, name.accountId));
    if (!row) return Infinity;
    const recent = row.record.rungs.filter(
      ({ kind, time }) => providers.kinds.includes(kind) && Math.abs(context.now() - time) < cancelPeriod,
    );
    const left = await Promise.all(recent.map(async (rung) => this.cancel(name, rung)));
    const rungs = left.filter((rung) => rung !== undefined);
    if (rungs.length === 0) await deleteIfUnchanged(context.store, row);
    // Each cancellation uses the provider's quota, so none that has worked is repeated.
    else if (!isDeepStrictEqual(rungs, row.record.rungs))
      await rows.update(name, (now) =>
        isDeepStrictEqual(now, row.record) ? { ...row.record, rungs } : undefined,
      );
    return Infinity;
  }

  /** Returns the rung with the sends that may still ring; undefined if there are none. */
  private async cancel(name: LadderName, rung: Rung): Promise<Rung | undefined> {
    const { providers, sender } = this.dependencies;
    const { kind, state, send, reference, earlier } = rung;
    const mayRing = kind !== 'sms' && (kind !== 'voice' || state === 'accepted');
    const references = mayRing ? [reference, ...earlier.toReversed()].filter((one) => one !== '') : [];
    // After a crash or a timeout, Pushover can have accepted a send whose receipt was never stored.
    const hasUnknown = kind === 'pushover' && (send > 1 || reference === '');
    const [areRepeatsOver, ...results] = await Promise.all([
      !hasUnknown || providers.cancelRepeats(keyOf(name), sender.signal),
      ...references.map(async (one) => this.cancelSend(name, kind, one)),
    ]);
    const [newest, ...older] = references.filter((_, i) => !results[i]);
    if (newest !== undefined) return { ...rung, reference: newest, earlier: older.toReversed() };
    return areRepeatsOver ? undefined : rung;
  }

  /** False: try again. */
  private async cancelSend(name: LadderName, kind: ContactKind, reference: string): Promise<boolean> {
    const { context, providers, sender, budget } = this.dependencies;
    const key = `${kind} ${reference}`;
    const isShared = this.othersOf(name).some(({ ladder }) =>
      ladder.rungs.some((one) => one.kind === kind && one.reference === reference),
    );
    // A combined call goes on ringing for the other pages.
    if (isShared || this.canceled.has(key)) return true;
    // The other cancellations stop a phone from ringing, and use no quota.
    const cleanup = kind === 'ntfy' ? budget.ofProvider(kind) : undefined;
    if (cleanup && (await cleanup.take('cleanup')) > 0) return false;
    const isDone = await providers.cancel(kind, reference, sender.signal);
    if (isDone) this.canceled.set(key, context.now());
    else cleanup?.drain();
    return isDone;
  }

  private async reopen(ladder: LadderRecord): Promise<OpenPage | undefined> {
    return withReadBarrier(async () => this.dependencies.rows.sourceOf(ladder).open(ladder.pageId));
  }

  private async inTurn<T>(name: LadderName, work: () => Promise<T>): Promise<T> {
    return this.turns.run(keyOf(name), async () => withReadBarrier(work));
  }
}

/** Somebody who blocks the sender during a page must stop ringing. The next attempt gives them a silent ladder. */
function isWanted(
  { accountId }: LadderName,
  { rungs }: LadderRecord,
  page: OpenPage | undefined,
): page is OpenPage {
  if (!page?.waiting.has(accountId)) return false;
  return !page.muted.has(accountId) || rungs.every(({ reference }) => reference === '');
}
