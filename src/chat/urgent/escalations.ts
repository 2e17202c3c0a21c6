import type { UrgentTarget } from '../../model/content/urgent.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Change } from '../../storage/kv/store.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { Advance, Escalate } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import { isGroupId } from '../context/ids.js';
import type { Member, Message, Time } from '../context/types.js';
import { readableBy } from '../membership/direct-heads.js';
import type { GroupPeople } from '../membership/group-people.js';
import { directMembers } from '../message-log/member-lookup.js';
import type { MemberLookup } from '../message-log/member-lookup.js';
import { urgentIn } from '../message-log/message-content.js';
import { toMessage } from '../message-log/to-message.js';
import { isReadable } from '../records/readable-ranges.js';
import { records } from '../records/records.js';
import type { HeadRecord, MessageRecord } from '../records/records.js';
import { dueTimeOf, nextStepTime, waitingIn } from '../records/urgent-records.js';
import type { EscalationRecord, StoredAttempt } from '../records/urgent-records.js';
import { readRecord } from '../store-access/optimistic.js';
import { readAll } from '../store-access/read-all.js';
import { keys } from '../store-keys/keys.js';
import { urgentKeys } from '../store-keys/urgent-keys.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { dropIdlePointers, readPointers } from './escalation-pointers.js';
import { isOutdated } from './is-outdated.js';
import { activePeople, departedAmong, membersNumbered, membersOfStep } from './recipients.js';

export type Attempt = StoredAttempt & {
  /** The same on every node. It has the time of the send, because numbers of messages are used again after a rewind. */
  readonly id: string;
  readonly kind: 'first' | 'step' | 'repeat';
  readonly email: boolean;
  /** The id of the step's hook. */
  readonly hook: string | undefined;
};

export type OpenEscalation = UrgentTarget & {
  /** When `begin` has something to do. */
  readonly dueTime: Time;
  /** When the next step is due. */
  readonly stepTime: Time | undefined;
  /** Not finished yet. */
  readonly begun: readonly Attempt[];
};

export type Audience = {
  readonly message: Message;
  readonly recipients: readonly Member[];
  /** The recipients and the people who block the sender. For anything that the sender may get to see. */
  readonly waiting: readonly Member[];
};

type Dependencies = {
  readonly context: ChatContext;
  readonly blockCache: BlockCache;
  readonly people: GroupPeople;
  readonly writers: ConversationWriters;
};

type Loaded = {
  readonly row: EscalationRecord;
  readonly record: MessageRecord;
  readonly people: MemberLookup;
  readonly directHead?: HeadRecord;
  /** The group is archived, or the account of the sender or of the only recipient is deleted. */
  readonly isStopped: boolean;
  readonly isOutdated: boolean;
};

/** What a change in the store means for an escalation; undefined for other rows. Without `open`, it has ended. */
export function escalationChange(
  change: Change,
): (UrgentTarget & { readonly open: OpenEscalation | undefined }) | undefined {
  // Every change passes through here. The key ends with 'ue', a zero and the 8 bytes of a number.
  if (change.key.at(-11) !== 0x75) return undefined;
  const [partition, id, kind, seq] = decodeKey(change.key);
  if (partition !== 'c' || kind !== 'ue') return undefined;
  const target = { conversationId: String(id), seq: Number(seq) };
  return {
    ...target,
    open: change.type === 'put' ? toOpen(target, records.escalation.decode(change.value)) : undefined,
  };
}

function toOpen({ conversationId, seq }: UrgentTarget, row: EscalationRecord): OpenEscalation {
  const begun = row.begun.map((attempt): Attempt => {
    const step = row.steps[attempt.step - 1];
    return {
      ...attempt,
      id: `${conversationId}-${seq}-${row.startTime}-${attempt.number}`,
      kind: step ? 'step' : attempt.number === 1 ? 'first' : 'repeat',
      email: step?.email ?? false,
      hook: step?.hookId === '' ? undefined : step?.hookId,
    };
  });
  return { conversationId, seq, dueTime: dueTimeOf(row), stepTime: nextStepTime(row), begun };
}

/** The open urgent messages, for the job that notifies people (G14). Several nodes may call it at once. */
export class Escalations {
  constructor(private readonly parts: Dependencies) {}

  async list(): Promise<readonly OpenEscalation[]> {
    const { store } = this.parts.context;
    const rows = await readAll(store, (await readPointers(store)).map(urgentKeys.escalations));
    return rows.flat().flatMap(({ key, value }) => escalationChange({ type: 'put', key, value })?.open ?? []);
  }

  /** Commits what is due: one step, a repeat, or the end. Returns the escalation afterwards; undefined if it has ended. */
  async begin(target: UrgentTarget): Promise<OpenEscalation | undefined> {
    const { context } = this.parts;
    const loaded = await this.load(target);
    if (!loaded) return undefined;
    if (loaded.isStopped) await this.commit(target, { type: 'stop', state: 'cancelled' });
    else if (loaded.isOutdated) await this.commit(target, { type: 'stop', state: 'expired' });
    else if (dueTimeOf(loaded.row) > context.now()) return toOpen(target, loaded.row);
    else await this.commit(target, await this.advanceOf(target, loaded));
    const key = urgentKeys.escalation(target.conversationId, target.seq);
    const after = await readRecord(context.store, key, records.escalation);
    return after && toOpen(target, after.record);
  }

  /** Whom an attempt notifies now: all who have not acknowledged, except leavers and blockers. Undefined after the end. */
  async audience(target: UrgentTarget): Promise<Audience | undefined> {
    const { context, blockCache } = this.parts;
    const { conversationId: id, seq } = target;
    const loaded = await this.load(target);
    if (!loaded || loaded.isStopped || loaded.isOutdated || !urgentIn(loaded.record)) return undefined;
    const { row, record, people, directHead } = loaded;
    const message = toMessage(id, seq, record, people);
    const numbers = waitingIn(row);
    const readers: readonly Member[] = directHead
      ? (await activePeople(context.store, numbers.map(people))).filter(({ accountId }) =>
          isReadable(readableBy(directHead, accountId), seq),
        )
      : (await membersNumbered(context.store, id, numbers))
          .filter(({ readable }) => isReadable(readable, seq))
          .map(({ accountId, username }) => ({ accountId, username, deleted: false }));
    const ids = readers.map(({ accountId }) => accountId);
    const blockers = await blockCache.blocking(message.senderId, ids);
    // People who have deleted the message for themselves could not find it to acknowledge it.
    const hidden = await readAll(
      context.store,
      ids.map((one) => ({ key: keys.hidden(one, id, seq) })),
    );
    const waiting = readers.filter((_, i) => !hidden[i]?.[0]);
    return { message, waiting, recipients: waiting.filter(({ accountId }) => !blockers.has(accountId)) };
  }

  /** Marks the attempt with this number as delivered. */
  async finish(target: UrgentTarget, attempt: number): Promise<void> {
    await this.commit(target, { type: 'finish', attempt });
  }

  async dropIdlePointers(): Promise<void> {
    await dropIdlePointers(this.parts.context);
  }

  private async advanceOf(
    { conversationId: id, seq }: UrgentTarget,
    { row, record }: Loaded,
  ): Promise<Advance> {
    const { context } = this.parts;
    const time = context.now();
    const step = (nextStepTime(row) ?? Infinity) <= time ? row.steps[row.stepsBegun] : undefined;
    const members = step ? await membersOfStep(context.store, id, step) : [];
    const dropsLeavers = isGroupId(id) && urgentIn(record)?.mode === 'each';
    return {
      type: 'advance',
      time,
      lastAttempt: row.lastAttempt,
      people: members
        .filter((one) => one.number !== record.sender && isReadable(one.readable, seq))
        .map(({ number }) => number),
      departed: dropsLeavers ? await departedAmong(context.store, id, row.addressed) : [],
      mayExpire: Number.isFinite(confirmedTime(context)),
    };
  }

  private async commit({ conversationId, seq }: UrgentTarget, change: Escalate['change']): Promise<void> {
    await this.parts.writers.get(conversationId).escalate(seq, change);
  }

  /** Undefined if the escalation has ended, or its whole conversation is being deleted. */
  private async load({ conversationId: id, seq }: UrgentTarget): Promise<Loaded | undefined> {
    const isGroup = isGroupId(id);
    const { results } = await this.parts.context.store.read([
      { key: urgentKeys.escalation(id, seq) },
      { key: keys.message(id, seq) },
      { key: isGroup ? keys.group(id) : keys.info(id) },
      { key: isGroup ? keys.groupHead(id) : keys.head(id) },
      { key: keys.rewind() },
    ]);
    const [open, message, about, head] = results.map(([entry]) => entry?.value);
    if (!open || !message || !about || !head) return undefined;
    const row = records.escalation.decode(open);
    const record = records.message.decode(message);
    const common = { row, record, isOutdated: isOutdated(this.parts.context, row, results.at(-1)?.[0]) };
    if (!isGroup) {
      const info = records.info.decode(about);
      if (info.memberDeleted.every(Boolean)) return undefined;
      const directHead = records.head.decode(head);
      return { ...common, people: directMembers(info), directHead, isStopped: directHead.closed };
    }
    const { closed, changes } = records.groupHead.decode(head);
    if (closed) return undefined;
    const people = await this.parts.people.of(id, [record], [], changes);
    return {
      ...common,
      people,
      isStopped: records.group.decode(about).readOnly || people(record.sender).deleted,
    };
  }
}
