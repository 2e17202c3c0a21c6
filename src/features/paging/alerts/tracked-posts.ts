import type { Core } from '../../../chat/chat-host.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { UnreadablePack, unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { hour } from '../../../platform/time/durations.js';
import type { BotGuard } from '../../integrations/bots/accounts/bot-guard.js';
import { never } from '../../integrations/bots/accounts/bot-tokens.js';
import { unannounced, urgencyFor } from './alert-urgency.js';
import { fitText } from '../../integrations/bots/payloads/fit-text.js';
import { HeldAlerts, withoutMark } from './held-alerts.js';
import type { IncomingPost } from './alert-event.js';
import { PostQueue } from './post-queue.js';
import { hashOf, isAbout, postLifetime, stepFor } from './post-steps.js';
import type { Step, Tracking } from './post-steps.js';
import { UrgentAlerts } from './alert-pages.js';
import type { PageLimit } from './alert-pages.js';
import { alertTables } from './tables.js';
import type { PostRecord, PostRow } from './tables.js';

export type WebhookDependencies = Pick<
  Core,
  'context' | 'accesses' | 'messages' | 'changes' | 'threads' | 'urgent'
> & { readonly botGuard: BotGuard };

/** A bot and its group. `resolves`: see BotRecord. `pages`: the request pages unless it is a repeat or a resolution. */
export type Poster = {
  readonly caller: Caller;
  readonly groupId: string;
  readonly resolves: boolean;
  readonly pages: boolean;
  /** The heartbeat monitor for which the bot posts. */
  readonly monitorId?: string;
  /** Whether a newer event has superseded the request, which then does nothing. Called after the subject's row was read. */
  readonly isOutdated?: () => Promise<boolean>;
};

/** An edit that is refused for one of these becomes a new message. */
const unchangeable = ['EDIT_TOO_LATE', 'EDITS_TOO_MANY', 'MESSAGE_DELETED', 'MESSAGE_NOT_FOUND'];
/** A message that is refused for one of these is posted outside its thread: an unfinished step would block its subject. */
const threadGone = ['MESSAGE_DELETED', 'THREAD_NOT_FOUND'];
/** Milliseconds for which the id of a request is remembered. */
export const requestLifetime = 24 * 3_600_000;

/**
 * Keeps one message for all requests about a subject, whichever nodes they reach and wherever those die. The record and the
 * message are in different partitions. So a request first stores in the record what it is about to do, then does it with ids
 * that make a repetition harmless, and then notes that it is done. Whoever finds an unfinished step finishes it first.
 */
export class TrackedPosts {
  private readonly urgent: UrgentAlerts;
  private readonly held: HeldAlerts;
  private readonly queue = new PostQueue();

  constructor(
    private readonly parts: WebhookDependencies,
    ownPages?: PageLimit,
  ) {
    this.urgent = new UrgentAlerts(parts, ownPages);
    this.held = new HeldAlerts(parts, this.urgent);
  }

  /** Returns the number of the message. */
  async post(poster: Poster, post: IncomingPost, tracking: Tracking): Promise<number> {
    return this.queue.run(poster.caller.accountId, async () => this.apply(poster, post, tracking));
  }

  private async apply(poster: Poster, post: IncomingPost, tracking: Tracking): Promise<number> {
    const { text, thread } = post;
    const { context, accesses, botGuard } = this.parts;
    const { store, now, random } = context;
    const { caller, groupId, resolves } = poster;
    return optimistically(async () => {
      const { row, free } = await this.find(poster, tracking);
      if (row && isUnfinished(row.record)) {
        await this.finish(poster, row);
        return undefined;
      }
      if (await poster.isOutdated?.()) return row?.record.seq ?? 0;
      const before = row && !(await this.isLost(poster, row.record, tracking)) ? row.record : undefined;
      const step =
        stepFor(before, { text, tracking, now: now(), resolves }) ??
        firstRing(poster, post, before) ??
        (await this.ringAfterResolve(poster, post, before));
      if (!step) return before?.seq;
      const { isNew, ...state } = step;
      if (isNew && !poster.pages && !post.alert && !post.monitoring)
        await botGuard.requireNoLoop(caller, groupId, '');
      // A step that can never be done would block its subject.
      if (isNew && thread > 0) await unlessUnreadable(this.requireThread(poster, thread));
      const knownSeq = (await accesses.require(caller, groupId)).head.seq;
      const kept =
        isNew || !before
          ? { id: Buffer.from(random(12)).toString('base64url'), step: 0, seq: 0, thread }
          : before;
      const urgency = await this.planUrgency(poster, post, row?.record, step);
      const wakeTime = isNew || (urgency?.reply ?? state.reply) !== '' ? now() : (before?.wakeTime ?? 0);
      const record = { ...kept, ...state, ...urgency, step: kept.step + 1, knownSeq, time: now(), wakeTime };
      const place = row ?? free;
      const result = await tryTransact(store, async (tx) => {
        tx.check(tables.profile.at(caller.accountId), await callerProfile(store, caller.accountId));
        tx.check(place, row);
        tx.put(place, record);
        if (caller.accountId === systemAccountId) tx.useReserve();
      });
      if (!result.ok) return undefined;
      return this.finish(poster, place.table.row({ ...place.with(record), revision: result.revision }));
    });
  }

  /** The text of the message about an alert that still fires; '' if it was deleted. Undefined if there is no such alert. */
  async textOfOpen(poster: Poster, tracking: Tracking): Promise<string | undefined> {
    const record = (await this.settled(poster, tracking))?.record;
    if (!record || record.resolved) return undefined;
    const request = { conversationId: poster.groupId, seqs: [record.seq] };
    return withoutMark(
      (await unlessUnreadable(this.parts.changes.get(poster.caller, request)))?.[0]?.text ?? '',
    );
  }

  /** The number of the message that pages for a firing alert, or waits to. Undefined if the page was refused. */
  async pageOf(poster: Poster, tracking: Tracking): Promise<number | undefined> {
    const record = (await this.find(poster, tracking)).row?.record;
    return record?.urgentCount ? record.urgentSeq : undefined;
  }

  /** Whether a person has resolved the page of a firing alert, or its record has outlived `postLifetime`. */
  async isResolvedOrForgotten(poster: Poster, tracking: Tracking): Promise<boolean> {
    const { row } = await this.find(poster, tracking);
    if (!row) return true;
    return (
      (await this.urgent.stateOf(poster.caller, poster.groupId, row.record.urgentSeq ?? 0)) === 'resolved'
    );
  }

  /** Pages an alert that a maintenance window has held back. Repeat this for as long as its `held` row exists. */
  async pageHeld(poster: Poster, row: PostRow): Promise<void> {
    const step = isUnfinished(row.record) ? row : await this.held.planPage(poster, row);
    if (step) await this.finish(poster, step);
  }

  /** Ends the subject's page as acknowledged, if it is open. */
  async acknowledge(poster: Poster, tracking: Tracking): Promise<void> {
    const row = await this.settled(poster, tracking);
    if (row) await this.held.remove(poster, row);
    await this.urgent.acknowledge(poster.caller, poster.groupId, row?.record.urgentSeq ?? 0);
  }

  /**
   * Does the work unless a request with this id has done it, so that a late repetition undoes no newer request. The work
   * itself has to be harmless when it is repeated at once. Returns the number of the message. `isPermanent`: the id is
   * remembered for as long as the bot exists.
   */
  async once(
    { caller }: Poster,
    requestId: string,
    work: () => Promise<number>,
    isPermanent = false,
  ): Promise<number> {
    const { store, now } = this.parts.context;
    const place = alertTables.post.at(caller.accountId, hashOf(`done ${requestId}`), '');
    const done = (await readRow(store, place))?.record;
    if (done && now() - done.time <= requestLifetime) return done.seq;
    const seq = await work();
    const record = {
      ...{ id: '', step: 0, seq, knownSeq: 0, thread: 0, text: '', reply: '', hash: '' },
      ...{ resolved: false, labels: [], count: 0, known: [], time: isPermanent ? never : now(), wakeTime: 0 },
    };
    await transactAs(store, caller.accountId, (tx) => tx.put(place, record));
    return seq;
  }

  /** A step that changes no text, for an alert that still fires although a person has resolved its page. */
  private async ringAfterResolve(
    { caller, groupId, pages }: Poster,
    { alert }: IncomingPost,
    before: PostRecord | undefined,
  ): Promise<Step | undefined> {
    // `urgentCount` is 0 after a page was refused, which each repeat would report again.
    if (!pages || !alert || alert.resolved || alert.quiet || !before?.urgentCount || before.resolved)
      return undefined;
    const state = await this.urgent.stateOf(caller, groupId, before.urgentSeq ?? 0);
    return state === 'resolved' ? { ...before, isNew: false } : undefined;
  }

  /** An edit cannot ring, so news about an existing message rings as a reply, which repeats the alert and its mentions. */
  private async planUrgency(
    { caller, groupId, pages, resolves }: Poster,
    { text, alert }: IncomingPost,
    before: PostRecord | undefined,
    { isNew, reply }: Step,
  ): Promise<Partial<PostRecord> | undefined> {
    const urgency = urgencyFor(before, alert, pages);
    if (!urgency || !pages || alert?.resolved || alert?.quiet) return urgency;
    const state = await this.urgent.stateOf(caller, groupId, urgency.urgentSeq);
    const now = this.parts.context.now();
    // Without ids, what looks like a repeat can be another outage.
    const isStale = now - (before?.time ?? 0) > postLifetime;
    const isUnsure = !resolves && now - (before?.wakeTime ?? 0) >= hour;
    const mayBeNews = alert?.ids.length === 0 && (reply !== '' || isStale || isUnsure);
    if (urgency.urgentAction !== 'ring' && !mayBeNews && state !== 'expired' && state !== 'resolved')
      return urgency;
    if (isNew) return { ...urgency, urgentAction: 'ring' };
    if (state === 'open') return { ...urgency, urgentAction: '' };
    return { ...urgency, urgentAction: 'ring', reply: fitText(`${reply}\n${text}`.trimStart()) };
  }

  /** A bot that came after the first message of a thread can't read that message, but sees the thread by its answers. */
  private async requireThread({ caller, groupId }: Poster, seq: number): Promise<void> {
    const { changes, threads } = this.parts;
    const request = { conversationId: groupId, seqs: [seq] };
    const [root] = await changes.get(caller, request);
    const exists = root ? !root.event : (await threads.get(caller, request)).length > 0;
    if (!exists) throw new ChatError('THREAD_NOT_FOUND');
  }

  /** Whether the message of a key, or of an alert that still fires, was deleted or is in an unreadable pack. */
  private async isLost({ caller, groupId }: Poster, { seq, resolved }: PostRecord, { kind }: Tracking) {
    if (kind === 'once' || resolved) return false;
    const reading = this.parts.changes.get(caller, { conversationId: groupId, seqs: [seq] });
    return (await unlessUnreadable(reading))?.[0]?.deleted ?? true;
  }

  /** The row that a request concerns, after its unfinished step is done. */
  private async settled(poster: Poster, tracking: Tracking): Promise<PostRow | undefined> {
    const found = await optimistically(async () => {
      const { row } = await this.find(poster, tracking);
      if (!row || !isUnfinished(row.record)) return { row };
      await this.finish(poster, row);
      return undefined;
    });
    return found.row;
  }

  /** The record that a request concerns, and the place for a new one. Equal requests choose the same place. */
  private async find({ caller: { accountId, homeId }, groupId }: Poster, tracking: Tracking) {
    if (tracking.kind === 'alert' && tracking.place)
      return { row: await readRow(this.parts.context.store, tracking.place), free: tracking.place };
    const name = `${tracking.kind} ${tracking.kind === 'alert' ? tracking.alert.subject : tracking.subject}`;
    const subject = hashOf(groupId === homeId ? name : `${groupId} ${name}`);
    const stored = await readRows(this.parts.context.store, alertTables.post.range(accountId, subject));
    if (tracking.kind !== 'alert')
      return { row: stored[0], free: alertTables.post.at(accountId, subject, '') };
    const { alert } = tracking;
    const rows = stored.toSorted((one, other) => other.record.time - one.record.time);
    const exact = rows.find(({ record }) => isAbout(record, alert, true));
    const near = rows.find(({ record }) => isAbout(record, alert, false));
    const row = exact && (!exact.record.resolved || !near) ? exact : near;
    for (let i = 0; ; i += 1) {
      const id = hashOf(`${i} ${alert.labels.join(' ')}`);
      if (!rows.some(({ parts }) => parts[2] === id))
        return { row, free: alertTables.post.at(accountId, subject, id) };
    }
  }

  /** Carries out the record's step, if it is unfinished. Returns the number of the message. */
  async finish(poster: Poster, row: PostRow): Promise<number> {
    const { record } = row;
    const { text, reply, knownSeq, thread, urgentAction } = record;
    const { caller, groupId } = poster;
    if (!isUnfinished(record)) return record.seq;
    const { urgentSeq = 0 } = record;
    let urgency: Partial<PostRecord> = urgentAction === undefined ? {} : { urgentAction: '' };
    if (urgentAction === 'resolve') await this.urgent.resolve(caller, groupId, urgentSeq);
    if (urgentAction === 'resolve') await this.held.remove(poster, row);
    const id = `hook:${record.id}:${record.step}`;
    const send = async (words: string, clientMessageId: string, replyTo = 0) => {
      const request = { target: { conversationId: groupId }, text: words, clientMessageId, knownSeq };
      const into = async (threadSeq: number, instead = {}) => {
        const placed = { ...request, replyTo, threadSeq, ...instead };
        if (urgentAction !== 'ring') return (await this.parts.messages.send(caller, placed)).seq;
        const { message: sent, pages } = await this.held.send(poster, row, placed);
        if (pages) {
          await this.urgent.supersede(caller, groupId, urgentSeq);
          urgency = { ...urgency, urgentSeq: sent.seq };
        } else if (!sent.deleted) urgency = { ...urgency, ...unannounced };
        return sent.seq;
      };
      return into(thread).catch(async (error: unknown) => {
        if (thread > 0 && error instanceof ChatError && threadGone.includes(error.reason)) return into(0);
        if (!(error instanceof UnreadablePack)) throw error;
        // The subject's next page must not wait for this step, so a second copy is the smaller harm.
        const { head } = await this.parts.accesses.require(caller, groupId);
        return into(0, { replyTo: 0, knownSeq: head.seq });
      });
    };
    let { seq } = record;
    const edit = async () => this.edit(poster, seq, await this.held.marked(poster, row, text), id);
    if (text !== '' && !(seq > 0 && (await edit()))) seq = await send(text, id);
    else if (reply !== '') await send(reply, `${id}:reply`, seq);
    await tryTransact(this.parts.context.store, (tx) => {
      tx.check(row, row);
      tx.put(row, { ...record, ...urgency, seq, text: '', reply: '' }, { erase: true });
      tx.useReserve();
    });
    return seq;
  }

  /** Returns false if the message can't be changed any more. */
  private async edit(
    { caller, groupId }: Poster,
    seq: number,
    text: string,
    clientEditId: string,
  ): Promise<boolean> {
    try {
      await this.parts.changes.edit(caller, { conversationId: groupId, seq, text, clientEditId });
      return true;
    } catch (error) {
      if (error instanceof UnreadablePack) return false;
      if (error instanceof ChatError && unchangeable.includes(error.reason)) return false;
      throw error;
    }
  }
}

/** A step that changes no text, for a subject that has so far come only with tokens that do not ring. */
function firstRing(
  { pages }: Poster,
  { alert }: IncomingPost,
  before: PostRecord | undefined,
): Step | undefined {
  if (!pages || alert?.quiet || !before || before.resolved || before.urgentAction !== undefined)
    return undefined;
  return { ...before, isNew: false };
}

function isUnfinished({ text, reply, urgentAction = '' }: PostRecord): boolean {
  return text !== '' || reply !== '' || urgentAction !== '';
}
