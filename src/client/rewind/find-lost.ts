import { day } from '../../platform/time/durations.js';
import type { ChatClient } from '../chat-client.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Rewind, Target } from '../types.js';
import { KeptHistory, unlessRefused } from './kept-history.js';
import type { SentRecord, SentStorage } from './sent-storage.js';

/** Milliseconds after which a lost urgent message is too old to wake people. */
const maxUrgentAge = 3_600_000;

export type LostMessage = SentRecord & {
  /**
   * What is lost with it. conversation, original (of a forwarded message): it can't be sent again. thread: it goes to the
   * conversation. quote, files, urgency: it is sent without them.
   */
  readonly lacks: readonly ('conversation' | 'original' | 'thread' | 'quote' | 'files' | 'urgency')[];
  /** Undefined if it can't be sent again. */
  readonly destination: { readonly target: Target; readonly knownSeq: number } | undefined;
  /** Why a server has refused to take it again. */
  readonly refusal?: string | undefined;
};

type Search = {
  readonly client: ChatClient;
  readonly storage: SentStorage;
  readonly rewind: Rewind;
  readonly options: RequestOptions;
};

/** Returns the messages that the servers lack, in the order of each conversation, and moves the others to the new generation. */
export async function findLost(search: Search): Promise<readonly LostMessage[]> {
  const { storage, rewind } = search;
  const keys = (await storage.keys()).filter(({ generation }) => generation < rewind.generation);
  const conversations = new Map<string, SentRecord[]>();
  for (const key of keys.sort((a, b) => a.generation - b.generation || a.seq - b.seq)) {
    const record = await storage.get(key);
    if (record)
      conversations.set(key.conversationId, [...(conversations.get(key.conversationId) ?? []), record]);
  }
  const lost: LostMessage[] = [];
  for (const [id, records] of conversations) lost.push(...(await findIn(id, records, search)));
  return lost;
}

async function findIn(
  conversationId: string,
  records: readonly SentRecord[],
  { client, storage, rewind, options }: Search,
): Promise<readonly LostMessage[]> {
  const history = new KeptHistory(client, rewind, options);
  const conversation = await unlessRefused(client.getConversation({ conversationId }, options));
  const seqs = new Set(
    records.flatMap(({ seq, replyTo = seq, threadSeq = seq }) => [seq, replyTo, threadSeq]),
  );
  const present = await history.messages(conversationId, [...seqs]);
  const retention = (conversation?.group?.retentionDays ?? 0) * day || Infinity;
  const lost: LostMessage[] = [];
  let destination: LostMessage['destination'];
  for (const record of records) {
    const { seq, createTime, threadSeq, replyTo, forward, fileNames, referents, generation } = record;
    const stored = present.find((one) => one.seq === seq);
    const isKept = stored?.createTime === createTime;
    // The user has deleted it, or has left the group.
    const isHidden = !stored && createTime < rewind.keptUntil && seq <= (conversation?.headSeq ?? seq);
    if (isKept && !stored.deleted) await storage.put({ ...record, generation: rewind.generation });
    if (isKept || isHidden || client.clock.time() - createTime > retention) {
      await storage.remove(record);
      continue;
    }
    if (lost.length === 0) destination = await history.resume(record.target, seq - 1);
    const isGone = (other: number | undefined) =>
      other !== undefined &&
      !present.some((one) => one.seq === other && history.isOriginal(one, referents, createTime)) &&
      !lost.some((one) => one.seq === other && one.generation === generation && one.destination);
    const [original] = forward ? await history.messages(forward.conversationId, [forward.seq]) : [];
    const lacksOriginal = forward && !(original && history.isOriginal(original, referents, createTime));
    const lacks: LostMessage['lacks'][number][] = [];
    if (!destination) lacks.push('conversation');
    else if (lacksOriginal) lacks.push('original');
    else {
      if (isGone(threadSeq)) lacks.push('thread');
      if (isGone(replyTo)) lacks.push('quote');
      if (!forward && fileNames.length > 0) lacks.push('files');
      if (record.content && client.clock.time() - createTime > maxUrgentAge) lacks.push('urgency');
    }
    const hasContent = forward ? !lacksOriginal : record.text !== '';
    lost.push({ ...record, lacks, destination: hasContent ? destination : undefined });
  }
  return lost;
}
