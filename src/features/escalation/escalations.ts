import { isBot } from '../../model/bots.js';
import { deliveryMethods } from '../../model/content/urgent-timeline.js';
import type { DeliveryMethod } from '../../model/content/urgent-timeline.js';
import { urgentLimits } from '../../model/content/urgent.js';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Change } from '../../storage/kv/store.js';
import type { BlockCache } from '../../chat/blocking/block-cache.js';
import type { Advance, Escalate, Verdict } from '../../chat/commits/messages/message-operations.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { isGroupId } from '../../chat/context/ids.js';
import type { Member, Message, Time } from '../../chat/context/types.js';
import { readableBy } from '../../chat/membership/direct-heads.js';
import type { GroupPeople } from '../../chat/membership/group-people.js';
import { directMembers } from '../../chat/message-log/member-lookup.js';
import type { MemberLookup } from '../../chat/message-log/member-lookup.js';
import { urgentIn } from '../../chat/message-log/message-content.js';
import { toMessage } from '../../chat/message-log/to-message.js';
import { isReadable } from '../../chat/tables/readable-ranges.js';
import type { HeadRecord, MessageRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import {
  dueTimeOf,
  isExhausted,
  nextStepTime,
  noticeStep,
  ownersStep,
  waitingIn,
} from '../../chat/tables/urgent-tables.js';
import type { EscalationRecord, StoredAttempt } from '../../chat/tables/urgent-tables.js';
import { readSuspensions } from '../../chat/service/suspension.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { readAll } from '../../chat/store-access/read-all.js';
import { firstSchemaWith, hasSchema } from '../../chat/store-access/schema.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { DeliveryLog } from '../../chat/urgent/delivery-log.js';
import type { LoggedDelivery } from '../../chat/urgent/delivery-log.js';
import { dropIdlePointers, readPointers } from '../../chat/urgent/escalation-pointers.js';
import { isOutdated } from '../../chat/urgent/is-outdated.js';
import { activePeople, departedAmong, membersNumbered, membersOfStep } from '../../chat/urgent/recipients.js';
import type { Notices } from '../notices/notices.js';

export type Attempt = StoredAttempt & {
  /** The same on every node. It has the time of the send, because numbers of messages are used again after a rewind. */
  readonly id: string;
  readonly kind: 'first' | 'step' | 'repeat' | 'owners' | 'notice';
  /** False for a repeat of a message that has been delivered: its outcome changes nothing. */
  readonly needsVerdict: boolean;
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
  /** The numbers of all people who have not answered, by account id, whether they are notified or not. */
  readonly numbers: ReadonlyMap<string, number>;
};

/** An attempt has reached somebody if one of these methods has notified one of these people. */
export type Aim = {
  readonly accountIds: readonly string[];
  readonly methods: readonly DeliveryMethod[];
  /** One of the step's people has acknowledged already. */
  readonly isAnswered: boolean;
};

type PageNotice = UrgentTarget & {
  readonly id: string;
  readonly kind: 'page-unreached' | 'page-stalled' | 'page-unanswered';
  readonly isPersonal: boolean;
};

type Dependencies = {
  readonly context: ChatContext;
  readonly blockCache: BlockCache;
  readonly notices: Notices;
  readonly people: GroupPeople;
  readonly writers: ConversationWriters;
};

type Loaded = {
  readonly row: EscalationRecord;
  readonly record: MessageRecord;
  readonly people: MemberLookup;
  readonly directHead?: HeadRecord;
  /** Numbers of the group's owners. */
  readonly owners: readonly number[];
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
    open: change.type === 'put' ? toOpen(target, tables.escalation.decode(change.value)) : undefined,
  };
}

function kindOf({ step, number }: StoredAttempt): Attempt['kind'] {
  if (step >= ownersStep) return step === noticeStep ? 'notice' : 'owners';
  return step > 0 ? 'step' : number === 1 ? 'first' : 'repeat';
}

function toOpen({ conversationId, seq }: UrgentTarget, row: EscalationRecord): OpenEscalation {
  const begun = row.begun.map((attempt): Attempt => {
    const step = row.steps[attempt.step - 1];
    const kind = kindOf(attempt);
    return {
      ...attempt,
      id: `${conversationId}-${seq}-${row.startTime}-${attempt.number}`,
      kind,
      needsVerdict: kind !== 'repeat' || row.reach !== 'delivered',
      email: step?.email ?? kind === 'owners',
      hook: step?.hookId === '' ? undefined : step?.hookId,
    };
  });
  return { conversationId, seq, dueTime: dueTimeOf(row), stepTime: nextStepTime(row), begun };
}

/** The open urgent messages, for the job that notifies people (G14, G16). Several nodes may call it at once. */
export class Escalations {
  private readonly log: DeliveryLog;

  constructor(private readonly parts: Dependencies) {
    this.log = new DeliveryLog(parts.context.store);
  }

  /** Whether attempts are recorded and fall through. Older nodes could not read the rows. */
  async hasTimeline(): Promise<boolean> {
    return hasSchema(this.parts.context.store, firstSchemaWith.urgentTimeline);
  }

  async list(): Promise<readonly OpenEscalation[]> {
    const { store } = this.parts.context;
    const rows = await readAll(
      store,
      (await readPointers(store)).map((id) => tables.escalation.range(id)),
    );
    return rows.flat().flatMap(({ key, value }) => escalationChange({ type: 'put', key, value })?.open ?? []);
  }

  /** Commits what is due: one step, a repeat, or the end. Returns the escalation afterwards; undefined if it has ended. */
  async begin(target: UrgentTarget): Promise<OpenEscalation | undefined> {
    const { context } = this.parts;
    const loaded = await this.load(target);
    if (!loaded) return undefined;
    if (loaded.isStopped) await this.commit(target, { type: 'stop', state: 'cancelled' });
    else if (loaded.isOutdated) {
      const isExpiryTold = await this.tellExpiry(target, loaded);
      await this.commit(target, { type: 'stop', state: 'expired', isExpiryTold });
    } else if (dueTimeOf(loaded.row) > context.now()) return toOpen(target, loaded.row);
    else await this.commit(target, await this.advanceOf(target, loaded));
    const key = tables.escalation.key(target.conversationId, target.seq);
    const after = await readRecord(context.store, key, tables.escalation);
    return after && toOpen(target, after.record);
  }

  /**
   * Whom an attempt notifies now: all who have not acknowledged, except leavers and blockers. The owners' attempt
   * notifies only them. `among`: leaves out all people with other numbers. Undefined after the end.
   */
  async audience(
    target: UrgentTarget,
    attempt?: Attempt,
    among?: readonly number[],
  ): Promise<Audience | undefined> {
    const { context, blockCache } = this.parts;
    const { conversationId: id, seq } = target;
    const loaded = await this.loadOpen(target);
    if (!loaded) return undefined;
    const { row, record, people, directHead, owners } = loaded;
    const message = toMessage(id, seq, record, people);
    const allowed = new Set(among ?? (attempt?.kind === 'owners' ? owners : waitingIn(row)));
    const meant = waitingIn(row).filter((one) => allowed.has(one));
    const present = await this.present(target, loaded, meant);
    const readers: readonly Member[] = present
      .filter(({ accountId }) => !directHead || isReadable(readableBy(directHead, accountId), seq))
      .map(({ accountId, username }) => ({ accountId, username, deleted: false }));
    const ids = readers.map(({ accountId }) => accountId);
    const blockers = await blockCache.blocking(message.senderId, ids);
    // People who have deleted the message for themselves could not find it to acknowledge it.
    const hidden = await readAll(
      context.store,
      ids.map((one) => ({ key: tables.hidden.key(one, id, seq) })),
    );
    const waiting = readers.filter((_, i) => !hidden[i]?.[0]);
    return {
      message,
      waiting,
      recipients: waiting.filter(({ accountId }) => !blockers.has(accountId)),
      numbers: new Map(present.map(({ accountId, number }) => [accountId, number])),
    };
  }

  /** A step must reach its own people, although it notifies the earlier ones again. Undefined after the end. */
  async aimOf(target: UrgentTarget, { kind, step: at }: Attempt): Promise<Aim | undefined> {
    const loaded = await this.loadOpen(target);
    if (!loaded) return undefined;
    const { row, owners } = loaded;
    const step = row.steps[at - 1];
    const hasNames = step !== undefined && step.people.length + step.teams.length > 0;
    const members = hasNames
      ? await membersOfStep(this.parts.context.store, target.conversationId, step)
      : [];
    const named = new Set(kind === 'owners' ? owners : members.map(({ number }) => number));
    const meant = waitingIn(row).filter((one) => named.has(one) || (!hasNames && kind !== 'owners'));
    return {
      accountIds: (await this.present(target, loaded, meant)).map(({ accountId }) => accountId),
      // A step without names exists only for its email or its hook.
      methods: step && !hasNames ? ['email', 'hook'] : deliveryMethods,
      isAnswered: hasNames && row.acknowledged.some((one) => named.has(one)),
    };
  }

  /** Commits what an attempt has achieved. If it has reached nobody, the next step or fallback becomes due. */
  async judge(target: UrgentTarget, verdict: Pick<Verdict, 'attempt' | 'reach' | 'outcome'>): Promise<void> {
    const hasFailed = verdict.outcome !== undefined && verdict.outcome !== 'reached';
    const loaded = hasFailed ? await this.loadOpen(target) : undefined;
    if (hasFailed && !loaded) return;
    const others = loaded?.owners.filter((one) => one !== loaded.record.sender) ?? [];
    const present = loaded ? await this.present(target, loaded, others) : [];
    const owners = present.slice(0, urgentLimits.maxNames).map(({ number }) => number);
    await this.commit(target, { type: 'verdict', ...verdict, owners, time: this.parts.context.now() });
  }

  /** Adds to the message's timeline, also after its end. Does nothing once the message is erased. */
  async record(
    { conversationId: id, seq }: UrgentTarget,
    deliveries: readonly LoggedDelivery[],
  ): Promise<void> {
    const guard = tables.urgentRecipients.at(id, seq, 0);
    await this.log.add<[string, number]>(
      { table: tables.timelineEntry, prefix: [id, seq], guard },
      deliveries,
    );
  }

  /** Delivers and finishes an attempt of the kind 'notice'. False if the message has ended. */
  async tellUnreached(target: UrgentTarget, attempt: number): Promise<boolean> {
    const loaded = await this.loadOpen(target);
    if (!loaded) return false;
    const { reach = 'none', acknowledged } = loaded.row;
    const hasReached = reach !== 'none' || acknowledged.length > 0;
    const told = await this.tell(target, loaded, hasReached ? 'page-stalled' : 'page-unreached');
    await this.commit(target, { type: 'finish', attempt, told });
    return true;
  }

  /** Marks the attempt with this number as delivered. */
  async finish(target: UrgentTarget, attempt: number): Promise<void> {
    await this.commit(target, { type: 'finish', attempt });
  }

  async dropIdlePointers(): Promise<void> {
    await dropIdlePointers(this.parts.context);
  }

  private async advanceOf(target: UrgentTarget, loaded: Loaded): Promise<Advance> {
    const { context } = this.parts;
    const { conversationId: id, seq } = target;
    const { row, record } = loaded;
    const time = context.now();
    const step = (nextStepTime(row) ?? Infinity) <= time ? row.steps[row.stepsBegun] : undefined;
    const members = step && (await membersOfStep(context.store, id, step));
    const dropsLeavers = isGroupId(id) && urgentIn(record)?.mode === 'each';
    const mayExpire = isExhausted(row) && Number.isFinite(confirmedTime(context));
    return {
      type: 'advance',
      time,
      lastAttempt: row.lastAttempt,
      people: members
        ?.filter((one) => one.number !== record.sender && isReadable(one.readable, seq))
        .map(({ number }) => number),
      departed: dropsLeavers ? await departedAmong(context.store, id, row.addressed) : [],
      mayExpire,
      isExpiryTold: mayExpire && (await this.tellExpiry(target, loaded)),
      hasTimeline: await this.hasTimeline(),
    };
  }

  /**
   * Call it before the expiry is committed, because no row would be left to remind the next leader. Returns whether the
   * timeline must record a notice.
   */
  private async tellExpiry(target: UrgentTarget, loaded: Loaded): Promise<boolean> {
    if (loaded.row.acknowledged.length > 0 || urgentIn(loaded.record)?.state !== 'open') return false;
    return (await this.tell(target, loaded, 'page-unanswered')) !== undefined && this.hasTimeline();
  }

  /** Idempotent. Undefined if there is nobody to tell, which `notices` reports to the operators. */
  private async tell(
    { conversationId, seq }: UrgentTarget,
    { row, record, people, directHead }: Loaded,
    kind: PageNotice['kind'],
  ): Promise<'ownersTold' | 'senderTold' | undefined> {
    const { notices } = this.parts;
    const sender = people(record.sender);
    const person = isBot(sender.username) ? [] : [sender.accountId];
    const isPersonal = directHead !== undefined && person.length > 0;
    const owners = isPersonal
      ? []
      : [...(await notices.channelOwners(conversationId)), ...(await notices.workspaceOwners())];
    const id = `${kind}-${conversationId}-${seq}-${row.startTime}`;
    await notices.tell([...new Set([...owners, ...person])], { id, kind, conversationId, seq, isPersonal });
    return owners.length > 0 ? 'ownersTold' : person.length > 0 ? 'senderTold' : undefined;
  }

  /** The people among these numbers who could answer. A block does not count, since that would reveal it. */
  private async present(
    { conversationId: id, seq }: UrgentTarget,
    { directHead, people }: Loaded,
    numbers: readonly number[],
  ): Promise<readonly { readonly accountId: string; readonly username: string; readonly number: number }[]> {
    const { store } = this.parts.context;
    const found = directHead
      ? await activePeople(
          store,
          numbers.map((number) => ({ ...people(number), number })),
        )
      : (await membersNumbered(store, id, numbers)).filter(({ readable }) => isReadable(readable, seq));
    const suspended = await readSuspensions(
      store,
      found.map(({ accountId }) => accountId),
    );
    return found.filter(({ accountId }) => !suspended.has(accountId));
  }

  /** Undefined also if the message must notify nobody any more. */
  private async loadOpen(target: UrgentTarget): Promise<Loaded | undefined> {
    const loaded = await this.load(target);
    return loaded && !loaded.isStopped && !loaded.isOutdated && urgentIn(loaded.record) ? loaded : undefined;
  }

  private async commit({ conversationId, seq }: UrgentTarget, change: Escalate['change']): Promise<void> {
    await this.parts.writers.get(conversationId).executor.escalate(seq, change);
  }

  /** Undefined if the escalation has ended, or its whole conversation is being deleted. */
  private async load({ conversationId: id, seq }: UrgentTarget): Promise<Loaded | undefined> {
    const isGroup = isGroupId(id);
    const { results } = await this.parts.context.store.read([
      { key: tables.escalation.key(id, seq) },
      { key: tables.message.key(id, seq) },
      { key: isGroup ? tables.group.key(id) : tables.info.key(id) },
      { key: isGroup ? tables.groupHead.key(id) : tables.head.key(id) },
      { key: tables.rewind.key() },
    ]);
    const [open, message, about, head] = results.map(([entry]) => entry?.value);
    if (!open || !message || !about || !head) return undefined;
    const row = tables.escalation.decode(open);
    const record = tables.message.decode(message);
    const common = { row, record, isOutdated: isOutdated(this.parts.context, row, results.at(-1)?.[0]) };
    if (!isGroup) {
      const info = tables.info.decode(about);
      if (info.memberDeleted.every(Boolean)) return undefined;
      const directHead = tables.head.decode(head);
      return { ...common, people: directMembers(info), directHead, owners: [], isStopped: directHead.closed };
    }
    const { closed, changes } = tables.groupHead.decode(head);
    if (closed) return undefined;
    const people = await this.parts.people.of(id, [record], [], changes);
    const { owners, readOnly } = tables.group.decode(about);
    return { ...common, people, owners, isStopped: readOnly || people(record.sender).deleted };
  }
}
