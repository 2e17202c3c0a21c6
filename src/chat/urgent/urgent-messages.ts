import { createHash } from 'node:crypto';
import { isBot } from '../../model/bots.js';
import type { UrgentTimelinePage } from '../../model/content/urgent-timeline.js';
import {
  urgentLimits,
  type UrgentDetails,
  type UrgentRecipient,
  type UrgentTarget,
} from '../../model/content/urgent.js';
import { clientIdPattern } from '../../model/limits.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { AnswerUrgent } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, isGroupId } from '../context/ids.js';
import type { Caller, Message, PageRequest, Time } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { urgentReasons } from '../errors/urgent-reasons.js';
import type { Accesses } from '../membership/access.js';
import { urgentIn } from '../message-log/message-content.js';
import { toMessage } from '../message-log/to-message.js';
import type { MessageViews } from '../message-views/message-views.js';
import type { Usernames } from '../people/usernames.js';
import { read, readRows } from '../store-access/read-rows.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { laterStep, nextRoundTime, nextStepTime, ownersStep, waitingIn } from '../tables/urgent-tables.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { AllowedActions } from './allowed-actions.js';
import { requireOutsideBucket } from './bucket-mark.js';
import { readPointers, writePointer } from './escalation-pointers.js';
import { handOverTarget } from './hand-over-target.js';
import { isOutdated } from './is-outdated.js';
import { readTimeline, readableUrgent, seesDeliveries } from './read-timeline.js';
import { departedAmong } from './recipients.js';
import { planReopening } from './reopening-plan.js';
import type { StandIns } from './stand-ins.js';

/** An acknowledgement looks for leavers among so many recipients. The next attempt looks at all. */
const checkedForLeavers = 50;
const maxPending = 100;

/** `requestId`: chosen by the client, and the same for each retry. */
type UrgentRequest = UrgentTarget & { readonly requestId: string };

type Dependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly blockCache: BlockCache;
  readonly ignored: IgnoredReactions;
  readonly standIns: StandIns;
  readonly usernames: Usernames;
  readonly views: MessageViews;
  readonly writers: ConversationWriters;
};

/** Whether a send has stored nothing only because it was urgent. It can be sent plainly under the same id. */
export function isUrgencyRefused(error: unknown): boolean {
  return error instanceof ChatError && error.reason in urgentReasons;
}

/** What people do with urgent messages. The changes are idempotent, and return the message as it is afterwards. */
export class UrgentMessages {
  constructor(private readonly parts: Dependencies) {}

  /** Throws URGENT_REOPENED if the message rings in an opening that began after `seenTime`. */
  async acknowledge(caller: Caller, target: UrgentTarget, seenTime?: Time): Promise<Message> {
    return this.answer(caller, target, 'acknowledge', seenTime);
  }

  async cancel(caller: Caller, target: UrgentTarget): Promise<Message> {
    return this.answer(caller, target, 'cancel');
  }

  /** Somebody has acknowledged the alert in the monitoring tool. The caller is the message's sender. */
  async acknowledgeAtSource(caller: Caller, target: UrgentTarget): Promise<Message> {
    return this.answer(caller, target, 'acknowledgeAtSource');
  }

  /** The alert behind the message has ended. */
  async resolve(caller: Caller, target: UrgentTarget): Promise<Message> {
    return this.answer(caller, target, 'resolve');
  }

  /** The sender has posted a newer message about the same alert. This one never pages again by itself. */
  async supersede(caller: Caller, target: UrgentTarget): Promise<Message> {
    return this.answer(caller, target, 'supersede');
  }

  /** Stops the ringing, and pages again after this time unless the message is resolved. */
  async snooze(caller: Caller, request: UrgentRequest, seconds: number): Promise<Message> {
    const { minSnoozeSeconds, maxSnoozeSeconds } = urgentLimits;
    if (!Number.isInteger(seconds) || seconds < minSnoozeSeconds || seconds > maxSnoozeSeconds)
      throw new ChatError('URGENT_SNOOZE_INVALID');
    return this.answer(caller, request, { type: 'snooze', request: nameOf(caller, request), seconds });
  }

  /**
   * The sender snoozes an open message until a time of any distance, or moves the end of its own snooze. A time in the past
   * ends that snooze at once. An acknowledged message doesn't page again before that time. It changes no message that
   * somebody else has snoozed, or that has reopened after `seenTime`.
   */
  async snoozeAtSource(caller: Caller, target: UrgentTarget, until: Time, seenTime?: Time): Promise<Message> {
    return this.answer(caller, target, { type: 'snoozeAtSource', until: Math.round(until) }, seenTime);
  }

  /** Begins the next step at once, or else pages the owners. Throws URGENT_NO_STEP_LEFT. */
  async escalate(caller: Caller, request: UrgentRequest): Promise<Message> {
    const name = nameOf(caller, request);
    const { access, record, plan } = await this.planOf(caller, request);
    const sender = (await this.parts.accesses.membersIn(access, [record]))(record.sender).accountId;
    const hasOwners = (await AllowedActions.read(this.parts.context, access)).hasOwners(sender);
    return this.answer(caller, request, { type: 'escalate', request: name, plan, hasOwners });
  }

  /** Pages only this person, team or schedule. If nobody answers, the steps go on. Throws URGENT_HAND_OVER_NOBODY. */
  async handOver(caller: Caller, request: UrgentRequest, to: string): Promise<Message> {
    const name = nameOf(caller, request);
    const { access, record, plan } = await this.planOf(caller, request);
    if (access.kind !== 'group') throw new ChatError('NOT_A_GROUP');
    const target = await handOverTarget(
      this.parts,
      caller,
      access,
      { ...request, sender: record.sender },
      to,
    );
    return this.answer(caller, request, { type: 'handOver', request: name, plan, ...target });
  }

  /** Without `reach`, and without deleted accounts. The message lacks its reactions. */
  async get(
    caller: Caller,
    { conversationId: id, seq }: UrgentTarget,
  ): Promise<UrgentDetails & { readonly message: Message; readonly seesDeliveries: boolean }> {
    const { accesses, context } = this.parts;
    checkConversationId(id);
    const {
      access,
      rows: [stored, open, lists, firing],
    } = await accesses.read(caller, id, [
      tables.message.at(id, seq),
      tables.escalation.at(id, seq),
      tables.urgentRecipients.range(id, seq),
      tables.firing.at(id, seq),
    ]);
    const record = readableUrgent(access, seq, stored);
    const steps = stepsIn(lists);
    const rows = await readRows(context.store, tables.acknowledgement.range(id, seq));
    const times = new Map(rows.map(({ parts: [, , number], record: { time } }) => [number, time]));
    const numbers = [...new Set([...steps.keys(), ...times.keys(), ...(open ? waitingIn(open.record) : [])])];
    const people = await accesses.membersIn(access, [record], numbers);
    const message = toMessage(id, seq, record, people);
    if (message.content?.type !== 'urgent') throw new ChatError('NOT_URGENT');
    const { stepsBegun } = message.content;
    const recipients = numbers.flatMap((number): UrgentRecipient[] => {
      const { accountId, username, deleted } = people(number);
      const acknowledgeTime = times.get(number);
      const step = steps.get(number) ?? 0;
      const how = step >= laterStep ? ({ addedLater: true } as const) : ({ asOwner: true } as const);
      const since = step >= ownersStep ? { step: stepsBegun, ...how } : { step };
      return deleted
        ? []
        : [{ accountId, username, ...since, ...(acknowledgeTime !== undefined && { acknowledgeTime }) }];
    });
    const next = open && nextStepTime(open.record);
    const round = open && nextRoundTime(open.record);
    const subject = { seq, urgent: message.content, sender: message.senderId, row: open?.record };
    const allowed = await AllowedActions.read(context, access);
    return {
      message,
      waitingFor: open ? waitingIn(open.record).flatMap((one) => people(one).username || []) : [],
      actions: allowed.of({
        ...subject,
        isRecipient: steps.has(access.self),
        isFiring: firing !== undefined,
      }),
      urgent: message.content,
      recipients,
      seesDeliveries: seesDeliveries(access, record),
      ...(next !== undefined && { nextStepTime: next }),
      ...(round !== undefined && { nextRoundTime: round }),
    };
  }

  async timeline(caller: Caller, target: UrgentTarget, request: PageRequest): Promise<UrgentTimelinePage> {
    return readTimeline(this.parts, caller, target, request);
  }

  /** The latest 100 messages that wait for the caller, the oldest first. */
  async listPending({ accountId }: Caller): Promise<readonly Message[]> {
    const { store } = this.parts.context;
    const ids = await readPointers(store);
    const entries = await read(
      store,
      ids.map((id) => (isGroupId(id) ? tables.groupEntry : tables.entry).at(accountId, id)),
    );
    const pending: Message[] = [];
    for (const [i, id] of ids.entries())
      if (entries[i]) pending.push(...(await this.pendingIn(accountId, id)));
    return pending.sort((a, b) => a.createTime - b.createTime).slice(-maxPending);
  }

  private async pendingIn(accountId: string, id: string): Promise<readonly Message[]> {
    const { context, accesses, views, blockCache } = this.parts;
    const { access, rows } = await accesses.find(accountId, id, [
      tables.group.at(id),
      tables.escalation.range(id),
      tables.rewind.at(),
    ]);
    const [group, open, rewind] = rows;
    if (!access || group?.record.readOnly) return [];
    const seqs = open
      .filter(
        ({ record }) =>
          waitingIn(record).includes(access.self) && !isOutdated(context, record, rewind?.record),
      )
      .map(({ parts: [, seq] }) => seq);
    if (seqs.length === 0) return [];
    const blocked = await blockCache.by(accountId);
    return ((await views.read(accountId, id, seqs)) ?? []).filter(
      ({ content, senderId, senderDeleted }) =>
        content?.type === 'urgent' && content.state === 'open' && !senderDeleted && !blocked.has(senderId),
    );
  }

  private async answer(
    caller: Caller,
    { conversationId: id, seq }: UrgentTarget,
    action: AnswerUrgent['action'],
    seenTime?: Time,
  ): Promise<Message> {
    const { context, usernames, writers, ignored } = this.parts;
    checkConversationId(id);
    const sender = await usernames.writer(caller);
    const needsReader = action === 'acknowledge' || action === 'resolve' || typeof action !== 'string';
    const people = needsReader ? await this.peopleOf(caller, id, seq) : { departed: [] };
    if (typeof action !== 'string') {
      if (action.type !== 'snoozeAtSource') await requireOutsideBucket(context, id, seq);
      // The pointer may have been dropped since the message ended.
      await writePointer(context.store, id);
    }
    const isRecovery = action === 'resolve' && isBot(await usernames.of(caller.accountId));
    if (isRecovery) await writePointer(context.store, id);
    const message = await writers
      .get(id)
      .edit({ type: 'answerUrgent', sender, seq, action, seenTime, isRecovery, ...people });
    return afterCommit(async () => (await ignored.without(caller.accountId, id, [message]))[0] ?? message);
  }

  private async planOf(caller: Caller, { conversationId: id, seq }: UrgentTarget) {
    const { access, rows } = await this.parts.accesses.read(caller, id, [tables.message.at(id, seq)]);
    const record = readableUrgent(access, seq, rows[0]);
    const subject = {
      conversationId: id,
      seq,
      sender: record.sender,
      stepsBegun: urgentIn(record)?.stepsBegun ?? 0,
    };
    return { access, record, plan: await planReopening(this.parts.context, subject) };
  }

  private async peopleOf(
    caller: Caller,
    id: string,
    seq: number,
  ): Promise<Pick<AnswerUrgent, 'reader' | 'departed'>> {
    const { accesses, context } = this.parts;
    const {
      access,
      rows: [open, lists],
    } = await accesses.read(caller, id, [
      tables.escalation.at(id, seq),
      tables.urgentRecipients.range(id, seq),
    ]);
    const waiting = open && isGroupId(id) ? open.record.addressed : [];
    return {
      reader: { number: access.self, step: stepsIn(lists).get(access.self) },
      departed: await departedAmong(context.store, id, waiting.slice(0, checkedForLeavers)),
    };
  }
}

/** Throws URGENT_REQUEST_ID_INVALID. */
function nameOf({ accountId }: Caller, { requestId }: UrgentRequest): string {
  if (!clientIdPattern.test(requestId)) throw new ChatError('URGENT_REQUEST_ID_INVALID');
  return createHash('sha256').update(`${accountId} ${requestId}`).digest('base64url').slice(0, 16);
}

/** The step that first addressed each recipient, by the person's number. */
function stepsIn(lists: readonly RowOf<typeof tables.urgentRecipients>[]): ReadonlyMap<number, number> {
  const steps = new Map<number, number>();
  for (const { parts, record } of lists) {
    const [, , step] = parts;
    for (const number of record.numbers) steps.set(number, steps.get(number) ?? step);
  }
  return steps;
}
