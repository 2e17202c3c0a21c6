import { isFound } from '../rules/conversation-names.js';
import type { OutboxSender } from './outbox-sender.js';
import type { OutboxRecord, OutboxStorage } from './outbox-storage.js';
import { isUrgent } from './urgent-entry.js';

/**
 * Prepares the first attempt to send an entry: stores `knownSeq`, by which servers recognise every later
 * attempt. Returns the stored record, or undefined if another process has delivered or dropped the entry.
 * Throws errors of the sender and the storage, and the signal's reason.
 *
 * Even a late retry creates no second copy: `knownSeq` is read before the message is first sent, so every
 * stored copy has a higher number, and a server that searches the messages after `knownSeq` finds it. This
 * also holds for several processes, because each reads the number first and the storage second. If a copy was
 * stored before this process read the number, its sender had written a lower `knownSeq` to the storage
 * before. This process then finds and uses that lower number.
 */
export async function prepareFirstTry(
  storage: OutboxStorage,
  sender: OutboxSender,
  record: OutboxRecord,
  signal: AbortSignal,
): Promise<OutboxRecord | undefined> {
  let { target, knownSeq } = record;
  if (knownSeq === undefined || !isFound(target)) {
    const found = await sender.find(target, signal, { isUrgent: isUrgent(record) });
    knownSeq ??= found?.seq ?? 0;
    // From now on the id names the conversation, because a username or a handle may get a new owner.
    if (found) target = { ...target, conversationId: found.conversationId };
  }
  const kept = await storage.get(record.key);
  signal.throwIfAborted();
  if (!kept || kept.tried || kept.refusal) return kept;
  const fixed = { ...kept, target, knownSeq: kept.knownSeq ?? knownSeq, tried: true };
  await storage.put(fixed);
  signal.throwIfAborted();
  return fixed;
}
