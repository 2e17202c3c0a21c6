import type { Core } from '../../../chat/chat-host.js';
import type { Member, Message, Time } from '../../../chat/context/types.js';
import { readableBy } from '../../../chat/membership/direct-heads.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { hasNames as namesAnybody } from '../../../chat/tables/policy-tables.js';
import { isReadable } from '../../../chat/tables/readable-ranges.js';
import { tables } from '../../../chat/tables/tables.js';
import { laterRoundOf, waitingIn } from '../../../chat/tables/urgent-tables.js';
import { activePeople, membersNumbered, membersOfStep } from '../../../chat/urgent/recipients.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import { isBot } from '../../../model/bots.js';
import { deliveryMethods, type DeliveryMethod } from '../../../model/content/urgent-timeline.js';
import type { Store } from '../../../storage/kv/store.js';
import type { EscalationState } from './escalation-state.js';
import type { Attempt } from './open-escalation.js';
import { withStormText } from './storm-text.js';

export type Audience = {
  readonly message: Message;
  /** The message with the text that a notification shows now. */
  readonly notified: () => Promise<Message>;
  /** The start of the current round, unless that is the first. */
  readonly roundTime: Time | undefined;
  readonly recipients: readonly Member[];
  /** The recipients and the people who block the sender. For anything that the sender may get to see. */
  readonly waiting: readonly Member[];
  /** The numbers of all people who have not answered, by account id, whether they are notified or not. In a channel, without those who block a bot. */
  readonly numbers: ReadonlyMap<string, number>;
};

/** An attempt has reached somebody if one of these methods has notified one of these people. */
export type Aim = {
  readonly accountIds: readonly string[];
  readonly methods: readonly DeliveryMethod[];
  /** One of the step's people has acknowledged already. */
  readonly isAnswered: boolean;
};

/** See `Escalations.audience`. */
export async function audienceOf(
  { context, blockCache }: Pick<Core, 'context' | 'blockCache'>,
  state: EscalationState,
  attempt: Attempt | undefined,
  among: readonly number[] | undefined,
): Promise<Audience> {
  const { conversationId: id, seq, row, record, people, directHead, owners } = state;
  const message = toMessage(id, seq, record, people);
  const allowed = new Set(among ?? (attempt?.kind === 'owners' ? owners : waitingIn(row)));
  const meant = waitingIn(row).filter((one) => allowed.has(one));
  const present = await presentAmong(context.store, state, meant);
  const readers: readonly Member[] = present
    .filter(({ accountId }) => !directHead || isReadable(readableBy(directHead, accountId), seq))
    .map(({ accountId, username }) => ({ accountId, username, deleted: false }));
  const ids = readers.map(({ accountId }) => accountId);
  const blockers = await blockCache.blocking(message.senderId, ids);
  // People who have deleted the message for themselves could not find it to acknowledge it.
  const hidden = await read(
    context.store,
    ids.map((one) => tables.hidden.at(one, id, seq)),
  );
  const waiting = readers.filter((_, i) => !hidden[i]);
  // Hiding a block counts the person as reached. That isn't worth an alert that nobody hears.
  const addressed =
    isBot(message.sender) && !directHead
      ? present.filter(({ accountId }) => !blockers.has(accountId))
      : present;
  const mayAllRead = async (other: number): Promise<boolean> =>
    (await presentAmong(context.store, { ...state, seq: other }, meant)).length === present.length;
  return {
    message,
    notified: async () => withStormText(context, message, mayAllRead),
    roundTime: laterRoundOf(row),
    waiting,
    recipients: waiting.filter(({ accountId }) => !blockers.has(accountId)),
    numbers: new Map(addressed.map(({ accountId, number }) => [accountId, number])),
  };
}

/**
 * A step must reach its own people, although it notifies the earlier ones again. After a handoff, they include whoever
 * was on call when the step began.
 */
export async function aimOf(
  { store, now }: Pick<Core['context'], 'store' | 'now'>,
  state: EscalationState,
  { kind, step: at, dueTime }: Pick<Attempt, 'kind' | 'step' | 'dueTime'>,
): Promise<Aim> {
  const { conversationId, row, owners } = state;
  const step = row.steps[at - 1];
  const hasNames = step !== undefined && namesAnybody(step);
  const membersAt = async (time: number) =>
    hasNames ? membersOfStep(store, conversationId, step, time) : [];
  // Only a schedule depends on the time.
  const mayChange = step !== undefined && teamNamesIn([step]).length > 0;
  const members = [...(await membersAt(now())), ...(mayChange ? await membersAt(dueTime) : [])];
  const named = new Set(kind === 'owners' ? owners : members.map(({ number }) => number));
  // The sender needs no page, so such a step must reach the people whom the sender has asked for help.
  const isSenderOnly = named.size === 1 && named.has(state.record.sender);
  const hasOwnPeople = kind === 'owners' || (hasNames && !isSenderOnly);
  const meant = waitingIn(row).filter((one) => named.has(one) || !hasOwnPeople);
  return {
    accountIds: (await presentAmong(store, state, meant)).map(({ accountId }) => accountId),
    // A step without names exists only for its email or its hook.
    methods: step && !hasNames ? ['email', 'hook'] : deliveryMethods,
    isAnswered: hasNames && row.acknowledged.some((one) => named.has(one) || isSenderOnly),
  };
}

/** The people among these numbers who could answer. A block does not count, since that would reveal it. */
export async function presentAmong(
  store: Store,
  { conversationId: id, seq, directHead, people }: Omit<EscalationState, 'row' | 'isOutdated'>,
  numbers: readonly number[],
): Promise<readonly { readonly accountId: string; readonly username: string; readonly number: number }[]> {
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
