import { isBot } from '../../model/bots.js';
import { urgentLimits } from '../../model/content/urgent.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError } from '../errors/chat-error.js';
import { callerProfile, profileCheck } from '../people/account-lookup.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';

const hour = 3_600_000;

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
  const key = tables.urgentRate.key(accountId);
  await optimistically(async () => {
    const profile = await callerProfile(store, accountId);
    const stored = await readRecord(store, key, tables.urgentRate);
    const { names = [], times = [] } = stored?.record ?? {};
    if (names.includes(name)) return true;
    const now = context.now();
    // A time that a wrong clock has put into the future must not count for ever.
    const isRecent = (_: unknown, i: number): boolean => Math.abs(now - (times[i] ?? 0)) < hour;
    const after = { names: [...names.filter(isRecent), name], times: [...times.filter(isRecent), now] };
    const limit = isBot(profile.record.username) ? urgentLimits.botSendsPerHour : urgentLimits.sendsPerHour;
    const inBurst = after.times.filter((time) => Math.abs(now - time) < burst.within).length;
    if (after.names.length > limit || inBurst > burst.most) throw new ChatError('URGENT_RATE_EXCEEDED');
    const checks = [{ key, revision: stored?.revision ?? null }, profileCheck(accountId, profile)];
    const value = tables.urgentRate.encode(after);
    return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }], reserve: true }));
  });
}
