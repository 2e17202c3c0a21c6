import type { Core } from '../../../chat/chat-host.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Message, Time } from '../../../chat/context/types.js';
import { readAvailable } from '../../../chat/people/schedule-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { day } from '../../../platform/time/durations.js';
import type { Store } from '../../../storage/kv/store.js';
import { groupTitle } from '../../messaging/notifications/content/group-title.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import { pushContent, wordedIn } from '../../messaging/notifications/push/push-content.js';
import { pushThread } from '../../messaging/notifications/push/push-thread.js';
import { isQuiet } from '../../messaging/notifications/quiet-hours/is-quiet.js';

export type RecoveryPushDependencies = Pick<Core, 'context' | 'views' | 'blockCache'>;

/** Pushes one summary to each person whom these resolved messages have paged, and who may still read them (G11). */
export async function pushRecovery(
  { context, views, blockCache }: RecoveryPushDependencies,
  dispatch: Dispatch,
  conversationId: string,
  seqs: readonly number[],
): Promise<void> {
  const paged = await pagedBy(context.store, conversationId, seqs);
  const title = await groupTitle(context.store, conversationId);
  const recovered = new Map<string, readonly Message[]>();
  for (const accountId of (await readAvailable(context.store, [...paged.keys()])).keys()) {
    const blocked = await blockCache.by(accountId);
    const messages = ((await views.read(accountId, conversationId, paged.get(accountId) ?? [])) ?? []).filter(
      // An old row may come from a backup.
      (one) => recoveryTimeOf(one) > context.now() - day && !blocked.has(one.senderId),
    );
    if (messages.length > 0) recovered.set(accountId, messages);
  }
  await dispatch.push(
    {
      accountIds: [...recovered.keys()],
      mayRing: async (accountId) => !(await isQuiet(context, accountId, { isUrgent: false, conversationId })),
    },
    {
      lifetime: day / 1_000,
      payload: ({ accountId, withText }) =>
        payloadOf(conversationId, title, recovered.get(accountId) ?? [], withText),
    },
  );
}

/** The numbers of the messages that have paged a person, or that the person has acknowledged, by account ID. */
async function pagedBy(
  store: Store,
  id: string,
  seqs: readonly number[],
): Promise<ReadonlyMap<string, readonly number[]>> {
  const byNumber = new Map<number, number[]>();
  for (const seq of seqs) {
    const [lists, answers] = await read(store, [
      tables.urgentRecipients.range(id, seq),
      tables.acknowledgement.range(id, seq),
    ]);
    const numbers = [
      ...lists.flatMap(({ record }) => record.numbers),
      ...answers.map(({ parts }) => parts[2]),
    ];
    for (const number of new Set(numbers)) byNumber.set(number, [...(byNumber.get(number) ?? []), seq]);
  }
  const [info, ...people] = await read(store, [
    isGroupId(id) ? undefined : tables.info.at(id),
    ...[...byNumber.keys()].map((number) => tables.person.at(id, number)),
  ]);
  return new Map(
    [...byNumber].map(([number, all], i) => [
      info?.record.memberIds[number] ?? people[i]?.record.accountId ?? '',
      all,
    ]),
  );
}

/** When the bot that sent the alert resolved it. */
function recoveryTimeOf({ content, sender }: Message): Time {
  const isRecovered =
    content?.type === 'urgent' && content.state === 'resolved' && content.endedBy === sender;
  return isRecovered && isBot(sender) ? (content.endTime ?? -Infinity) : -Infinity;
}

/** It has the form of a notice, for which service workers show `sender` above `text`. */
function payloadOf(
  conversationId: string,
  title: string | undefined,
  messages: readonly Message[],
  withText: boolean,
): PushPayload {
  const [count, last] = [messages.length, messages.at(-1)];
  const said = last && count === 1 && wordedIn('en', pushContent(last, withText));
  return {
    id: `${conversationId}/recovered`,
    seq: Math.max(...messages.map(recoveryTimeOf)),
    recovered: true,
    notice: { kind: 'recovered', count, ...(last && { message: { conversationId, seq: last.seq } }) },
    ...(last && pushThread(last)),
    sender: serverMessages.en.t('urgent.recovered', { count }),
    text: [title, said].filter(Boolean).join(' · '),
  };
}
