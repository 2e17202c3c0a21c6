import type { UrgentTimelinePage } from '../../model/content/urgent-timeline.js';
import type { UrgentDetails, UrgentRecipient, UrgentTarget } from '../../model/content/urgent.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { AnswerUrgent } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, isGroupId } from '../context/ids.js';
import type { Caller, Message, PageRequest } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { urgentReasons } from '../errors/urgent-reasons.js';
import type { Accesses } from '../membership/access.js';
import { toMessage } from '../message-log/to-message.js';
import type { MessageViews } from '../message-views/message-views.js';
import type { Usernames } from '../people/usernames.js';
import { read, readRows } from '../store-access/read-rows.js';
import { requireSchema } from '../store-access/schema.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { nextStepTime, ownersStep, waitingIn } from '../tables/urgent-tables.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { readPointers } from './escalation-pointers.js';
import { isOutdated } from './is-outdated.js';
import { readTimeline, readableUrgent, seesDeliveries } from './read-timeline.js';
import { departedAmong } from './recipients.js';

/** An acknowledgement looks for leavers among so many recipients. The next attempt looks at all. */
const checkedForLeavers = 50;
const maxPending = 100;

type Dependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly blockCache: BlockCache;
  readonly ignored: IgnoredReactions;
  readonly usernames: Usernames;
  readonly views: MessageViews;
  readonly writers: ConversationWriters;
};

/** Whether a send has stored nothing only because it was urgent. It can be sent plainly under the same id. */
export function isUrgencyRefused(error: unknown): boolean {
  return (
    error instanceof ChatError && (error.reason in urgentReasons || error.reason === 'UPGRADE_UNFINISHED')
  );
}

/** What people do with urgent messages. The changes are idempotent, and return the message as it is afterwards. */
export class UrgentMessages {
  constructor(private readonly parts: Dependencies) {}

  async acknowledge(caller: Caller, target: UrgentTarget): Promise<Message> {
    return this.answer(caller, target, 'acknowledge');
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

  /** Without `reach`, and without deleted accounts. The message lacks its reactions. */
  async get(
    caller: Caller,
    { conversationId: id, seq }: UrgentTarget,
  ): Promise<UrgentDetails & { readonly message: Message; readonly seesDeliveries: boolean }> {
    const { accesses, context } = this.parts;
    checkConversationId(id);
    const {
      access,
      rows: [stored, open, lists],
    } = await accesses.read(caller, id, [
      tables.message.at(id, seq),
      tables.escalation.at(id, seq),
      tables.urgentRecipients.range(id, seq),
    ]);
    const record = readableUrgent(access, seq, stored);
    const steps = stepsIn(lists);
    const rows = await readRows(context.store, tables.acknowledgement.range(id, seq));
    const times = new Map(rows.map(({ parts: [, , number], record: { time } }) => [number, time]));
    const numbers = [...new Set([...steps.keys(), ...times.keys()])];
    const people = await accesses.membersIn(access, [record], numbers);
    const message = toMessage(id, seq, record, people);
    if (message.content?.type !== 'urgent') throw new ChatError('NOT_URGENT');
    const { stepsBegun } = message.content;
    const recipients = numbers.flatMap((number): UrgentRecipient[] => {
      const { accountId, username, deleted } = people(number);
      const acknowledgeTime = times.get(number);
      const step = steps.get(number) ?? 0;
      const since = step === ownersStep ? ({ step: stepsBegun, asOwner: true } as const) : { step };
      return deleted
        ? []
        : [{ accountId, username, ...since, ...(acknowledgeTime !== undefined && { acknowledgeTime }) }];
    });
    const next = open && nextStepTime(open.record);
    return {
      message,
      urgent: message.content,
      recipients,
      seesDeliveries: seesDeliveries(access, record),
      ...(next !== undefined && { nextStepTime: next }),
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
  ): Promise<Message> {
    const { context, usernames, writers, ignored } = this.parts;
    checkConversationId(id);
    await requireSchema(context.store, tables.escalation.sinceSchema);
    const sender = await usernames.writer(caller);
    const people = action === 'acknowledge' ? await this.peopleOf(caller, id, seq) : { departed: [] };
    const message = await writers.get(id).edit({ type: 'answerUrgent', sender, seq, action, ...people });
    return afterCommit(async () => (await ignored.without(caller.accountId, id, [message]))[0] ?? message);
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

/** The step that first addressed each recipient, by the person's number. */
function stepsIn(lists: readonly RowOf<typeof tables.urgentRecipients>[]): ReadonlyMap<number, number> {
  const steps = new Map<number, number>();
  for (const { parts, record } of lists) {
    const [, , step] = parts;
    for (const number of record.numbers) steps.set(number, steps.get(number) ?? step);
  }
  return steps;
}
