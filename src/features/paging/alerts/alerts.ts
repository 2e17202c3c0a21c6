// The record and its message are in different partitions. So an event first stores what `decide` has made of it, and
// `AlertSteps` then makes the chat match. A node that finds an unfinished step finishes it first, and so does `AlertTimers`.

import { ChatError } from '../../../chat/errors/chat-error.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RefOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import { isOutOfSpace } from '../../../storage/kv/store-error.js';
import { never } from '../../integrations/bots/accounts/bot-tokens.js';
import type { Report } from './alert-event.js';
import { unmarked } from './alert-notes.js';
import { AlertPages } from './alert-pages.js';
import { blankAlert, hashOf, isUnfinished, type AlertRecord } from './alert-record.js';
import { AlertRoom } from './alert-room.js';
import type { AlertSender } from './alert-sender.js';
import { AlertSteps, type StepDependencies } from './alert-steps.js';
import {
  afterDoubtfulRecovery,
  afterTime,
  decide,
  recoveryWithoutText,
  release,
  type Facts,
} from './decide.js';
import { findAlert, type FoundAlert } from './find-alert.js';
import { HeldAlerts } from './held-alerts.js';
import { endsAnyOutage } from './outage-order.js';
import { SenderQueue } from './sender-queue.js';
import { alertTables, type AlertRow } from './tables.js';
import type { Core } from '../../../chat/chat-host.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';

type Dependencies = StepDependencies & Pick<Core, 'threads' | 'urgent'>;

type ReportOptions = {
  /** The alert's row, for a source that has listed its rows and no longer knows the key. */
  readonly place?: AlertRow;
  /** Whether a newer event has superseded the report, which then does nothing. Called after the record was read. */
  readonly isOutdated?: () => Promise<boolean>;
  /** Whether the sender has stopped waiting. Called after the record was read. */
  readonly isAbandoned?: (() => boolean) | undefined;
  /** Called before another message begins. It can refuse that by throwing. */
  readonly beforeMessage?: () => Promise<void>;
};

/** Milliseconds for which the ID of a request is remembered. */
export const requestLifetime = 24 * 3_600_000;

/** Applies the events of all sources: webhooks, heartbeat monitors and health conditions. Any node can, at any time. */
export class Alerts {
  readonly pages: AlertPages;
  private readonly held: HeldAlerts;
  private readonly steps: AlertSteps;
  private readonly room: AlertRoom;
  private readonly queue = new SenderQueue();

  constructor(private readonly parts: Dependencies) {
    this.pages = new AlertPages(parts);
    this.held = new HeldAlerts(parts, this.pages);
    this.room = new AlertRoom(parts.context.elapsed);
    this.steps = new AlertSteps(parts, this.pages, this.held);
  }

  /** Returns the number of the alert's message; 0: it has none. Throws REQUEST_CANCELLED for a recovery that may be outdated. */
  async report(sender: AlertSender, report: Report, options: ReportOptions = {}): Promise<number> {
    const { event, text, thread = 0, plan } = report;
    const find = async (): Promise<FoundAlert> =>
      options.place ? this.at(options.place) : findAlert(this.parts.context.store, sender, report);
    const recovery = { isDoubtful: false };
    const seq = await this.queue.run(sender.caller.accountId, async () =>
      this.change(sender, find, async (row) => {
        // The sender may have reported another outage since it gave up.
        recovery.isDoubtful = event !== undefined && endsAnyOutage(event) && options.isAbandoned?.() === true;
        if (recovery.isDoubtful) return afterDoubtfulRecovery(row?.record);
        if (await options.isOutdated?.()) return undefined;
        if (row && event?.action === 'acknowledge') {
          await this.held.remove(sender, row);
          await this.pages.acknowledge(sender, row.record.urgentSeq);
        }
        const mayPage = typeof plan.page === 'number' && event?.action !== 'resolve';
        const after = decide(row?.record, report, await this.factsOf(sender, row?.record, mayPage));
        if (after?.seq !== 0 || text === '') return after;
        await options.beforeMessage?.();
        // A step that can never be done would block its key.
        if (thread > 0) await unlessUnreadable(this.requireThread(sender, thread));
        return { ...after, thread };
      }),
    );
    // An error, so that the request's ID isn't marked as done.
    if (recovery.isDoubtful) throw new ChatError('REQUEST_CANCELLED');
    return seq;
  }

  /** Finishes the alert's step, and does what a rule has planned for now. */
  async reconcile(sender: AlertSender, place: AlertRow): Promise<void> {
    await this.change(
      sender,
      async () => this.at(place),
      async (row) => {
        const isPlanned = row && row.record.pageTime + row.record.resolveTime > 0;
        return isPlanned ? afterTime(row.record, await this.factsOf(sender, row.record, false)) : undefined;
      },
    );
  }

  /** Pages an alert that a maintenance window has held back. Repeat this for as long as its `held` row exists. */
  async pageHeld(sender: AlertSender, row: AlertRow): Promise<void> {
    const { record } = row;
    if (isUnfinished(record)) await this.steps.finish(sender, row);
    // A slow node has repeated the hold after the recovery.
    else if (record.resolved && record.urgentCount === 0) await this.held.remove(sender, row);
    else if (await this.held.has(sender, row)) {
      const held = { ...record, resolved: false, seq: record.resolved ? record.urgentSeq : record.seq };
      const after = release(record, 'maintenance', await this.factsOf(sender, held, false));
      await this.take(sender, { row, free: row }, after);
    }
  }

  /** The record about an event's key, with what people have done with its page. */
  async find(
    sender: AlertSender,
    report: Pick<Report, 'event'>,
  ): Promise<(AlertRecord & { readonly page: UrgentState | undefined }) | undefined> {
    const record = (await findAlert(this.parts.context.store, sender, report)).row?.record;
    return record && { ...record, page: await this.pages.stateOf(sender, record.urgentSeq) };
  }

  /**
   * Does the work unless a request with this ID has done it, so that a late repetition undoes no newer request. The work
   * itself has to be harmless when it is repeated at once. Returns the number of the message. `isPermanent`: the ID is
   * remembered for as long as the bot exists.
   */
  async once(
    { caller }: AlertSender,
    requestId: string,
    work: () => Promise<number>,
    isPermanent = false,
  ): Promise<number> {
    const { store, now } = this.parts.context;
    const place = alertTables.post.at(caller.accountId, hashOf(`done ${requestId}`), '');
    const done = (await readRow(store, place))?.record;
    if (done && now() - done.time <= requestLifetime) return done.seq;
    const seq = await work();
    const record = { ...blankAlert, seq, time: isPermanent ? never : now() };
    try {
      await transactAs(store, caller.accountId, (tx) => {
        tx.put(place, record);
        tx.useReserve(this.room.shareOf(caller.accountId));
      });
      this.room.count(caller.accountId);
    } catch (error) {
      // The work is done, and an error would cause the very repetition that the row guards against.
      if (!isOutOfSpace(error)) throw error;
    }
    return seq;
  }

  /** `next` gets a record without an unfinished step, and can be called several times. Returns the message's number. */
  private async change(
    sender: AlertSender,
    find: () => Promise<FoundAlert>,
    next: (row: AlertRow | undefined) => Promise<AlertRecord | undefined>,
  ): Promise<number> {
    return optimistically(async () => {
      const found = await find();
      if (found.row && isUnfinished(found.row.record)) {
        await this.steps.finish(sender, found.row);
        return undefined;
      }
      const after = await next(found.row);
      return after ? this.take(sender, found, after) : (found.row?.record.seq ?? 0);
    });
  }

  /** Stores a step, and carries it out. Undefined if another step has come first. */
  private async take(
    sender: AlertSender,
    found: FoundAlert,
    after: AlertRecord,
  ): Promise<number | undefined> {
    const botId = sender.caller.accountId;
    const before = found.row?.record;
    // A full store can refuse a step only here. Once it is stored, it is carried out with the whole reserve.
    const share = this.room.shareForStep(botId, before, after);
    const row = await this.storeStep(sender, found, after, share).catch(async (error: unknown) => {
      const bare = isOutOfSpace(error) && share > 0 && before && recoveryWithoutText(before, after);
      if (!bare) throw error;
      return this.storeStep(sender, found, bare, 1);
    });
    if (!row) return undefined;
    if (share > 0) this.room.count(botId);
    return this.steps.finish(sender, row);
  }

  private async storeStep(
    { caller, groupId }: AlertSender,
    { row, free }: FoundAlert,
    after: AlertRecord,
    reserveShare: number,
  ): Promise<AlertRow | undefined> {
    const { store } = this.parts.context;
    const { access, rows } = await this.parts.accesses.read(caller, groupId, [tables.group.at(groupId)]);
    // The step would wait until the channel is reopened, and then page for an alert that may have recovered.
    if (rows[0]) requireWritable(rows[0].record);
    const knownSeq = access.head.seq;
    const record = { ...after, groupId, knownSeq };
    const place = row ?? free;
    const result = await tryTransact(store, async (tx) => {
      tx.check(tables.profile.at(caller.accountId), await callerProfile(store, caller.accountId));
      tx.check(place, row);
      tx.put(place, record);
      tx.useReserve(reserveShare);
    });
    return result.ok ? place.table.row({ ...place.with(record), revision: result.revision }) : undefined;
  }

  private async factsOf(
    sender: AlertSender,
    record: AlertRecord | undefined,
    withPage: boolean,
  ): Promise<Facts> {
    const { context, changes } = this.parts;
    const { seq = 0, resolved = false, urgentSeq = 0 } = record ?? {};
    const request = { conversationId: sender.groupId, seqs: [seq] };
    const [message] =
      seq > 0 && !resolved ? ((await unlessUnreadable(changes.get(sender.caller, request))) ?? []) : [];
    return {
      shown: message && !message.deleted ? unmarked(message.text) : undefined,
      page: withPage ? await this.pages.stateOf(sender, urgentSeq) : undefined,
      resolves: sender.isWithoutRecoveries !== true,
      newId: Buffer.from(context.random(12)).toString('base64url'),
      now: context.now(),
    };
  }

  private async at(place: RefOf<typeof alertTables.post>): Promise<FoundAlert> {
    return { row: await readRow(this.parts.context.store, place), free: place };
  }

  /** A bot that came after the first message of a thread can't read that message, but sees the thread by its answers. */
  private async requireThread({ caller, groupId }: AlertSender, seq: number): Promise<void> {
    const { changes, threads } = this.parts;
    const request = { conversationId: groupId, seqs: [seq] };
    const [root] = await changes.get(caller, request);
    const exists = root ? !root.event : (await threads.get(caller, request)).length > 0;
    if (!exists) throw new ChatError('THREAD_NOT_FOUND');
  }
}
