import { isBot } from '../../model/bots.js';
import { urgentLimits } from '../../model/content/urgent.js';
import { hour } from '../../platform/time/durations.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError } from '../errors/chat-error.js';
import { callerProfile } from '../people/account-lookup.js';
import { transact } from '../store-access/transaction.js';
import { tables } from '../tables/tables.js';

/** With a later `knownSeq`, the same id can be a new message. */
export function urgentSendName(
  conversationId: string,
  { clientMessageId, knownSeq }: { readonly clientMessageId: string; readonly knownSeq: number | undefined },
): string {
  return `${conversationId} ${clientMessageId} ${knownSeq ?? ''}`;
}

/**
 * Counts an urgent send, once for each `name`, on all nodes together. `burst`: a further limit, within so many milliseconds.
 * Throws URGENT_RATE_EXCEEDED.
 */
export async function chargeUrgentSend(
  context: ChatContext,
  accountId: string,
  name: string,
  burst = { most: Infinity, within: 0 },
): Promise<void> {
  const { store } = context;
  const place = tables.urgentRate.at(accountId);
  await transact(store, async (tx) => {
    const profile = await callerProfile(store, accountId);
    const { names = [], times = [] } = (await tx.readRow(place))?.record ?? {};
    if (names.includes(name)) return;
    const now = context.now();
    // A time that a wrong clock has put into the future must not count for ever.
    const isRecent = (_: unknown, i: number): boolean => Math.abs(now - (times[i] ?? 0)) < hour;
    const after = { names: [...names.filter(isRecent), name], times: [...times.filter(isRecent), now] };
    const limit = isBot(profile.record.username) ? urgentLimits.botSendsPerHour : urgentLimits.sendsPerHour;
    const inBurst = after.times.filter((time) => Math.abs(now - time) < burst.within).length;
    if (after.names.length > limit || inBurst > burst.most) throw new ChatError('URGENT_RATE_EXCEEDED');
    tx.check(tables.profile.at(accountId), profile);
    tx.put(place, after);
    tx.useReserve();
  });
}
