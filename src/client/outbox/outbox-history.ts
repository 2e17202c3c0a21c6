import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { KeptHistory, unlessRefused } from '../rewind/kept-history.js';
import type { SentLog } from '../rewind/sent-log.js';
import { isFound } from '../rules/conversation-names.js';
import type { Message } from '../types.js';
import { ClientSender } from './client-sender.js';
import type { OutboxRecord } from './outbox-storage.js';

/** Ties the message numbers in an outbox to the history that they come from, and carries them over a rewind. */
export class OutboxHistory {
  /** Finds a message that the user sees. A model sets it. */
  lookUp: ((conversationId: string, seq: number) => Message | undefined) | undefined;

  constructor(
    readonly client: ChatClient,
    readonly sent: SentLog,
  ) {}

  /** Notes in a new record which messages its numbers mean. */
  stamp(record: OutboxRecord): OutboxRecord {
    if (this.isStale(record) && record.generation !== undefined) return record;
    const { forward, target } = record;
    const known = seqsIn(record).map((seq) => this.lookUp?.(target.conversationId ?? '', seq));
    const referents = [...known, forward && this.lookUp?.(forward.conversationId, forward.seq)].flatMap(
      (one) => (one ? { conversationId: one.conversationId, seq: one.seq, createTime: one.createTime } : []),
    );
    return {
      ...record,
      generation: this.client.rewinds.knownGeneration,
      ...(referents.length > 0 && { referents }),
    };
  }

  /** Whether its numbers come from another history than the client's. */
  isStale({ generation, addTime }: OutboxRecord): boolean {
    const { rewinds } = this.client;
    return generation === undefined
      ? addTime < (rewinds.latest?.reopenedAt ?? 0)
      : generation !== rewinds.generation;
  }

  /**
   * Returns a stale record for the present history; undefined if nothing is left to do. A message that refers to a lost one
   * is refused, and can be sent again without the reference. Throws ClientError and errors of the storage.
   */
  async rebase(record: OutboxRecord, signal: AbortSignal): Promise<OutboxRecord | undefined> {
    const { client, sent } = this;
    const { target, change, forward, addTime, referents, generation = 0 } = record;
    const options = { signal, patience: 0 };
    // Either another process has seen a rewind first, or the user has gone back to older servers.
    if (generation > client.rewinds.generation) await unlessRefused(client.listSessions(options));
    const rewind = client.rewinds.latest ?? { generation: 0, keptUntil: generation, reopenedAt: generation };
    const history = new KeptHistory(client, rewind, options);
    const keptOf = async (conversationId: string, seqs: readonly number[]) =>
      (await history.messages(conversationId, seqs))
        .filter((one) => history.isOriginal(one, referents, addTime))
        .map(({ seq }) => seq);
    const seqs = seqsIn(record);
    const id =
      target.conversationId ??
      (seqs.length > 0
        ? (await unlessRefused(new ClientSender(client, 0).find(target, signal)))?.conversationId
        : undefined);
    const kept = id === undefined ? [] : await keptOf(id, seqs);
    const rebased = { ...record, generation: rewind.generation };

    if (change?.kind === 'delete') {
      sent.remove(change.conversationId, seqs, generation);
      return kept.length > 0 ? { ...rebased, change: { ...change, seqs: kept } } : undefined;
    }
    if (change?.kind === 'edit' && kept.length === 0) {
      const { conversationId, seq, text } = change;
      const key = { generation, conversationId, seq, createTime: addTime };
      await sent.keepEdit({
        ...key,
        clientMessageId: record.key,
        target: { conversationId },
        text,
        fileNames: [],
      });
    }
    if (change) return kept.length > 0 ? rebased : undefined;

    const { knownSeq } = record;
    const resumed =
      isFound(target) &&
      knownSeq !== undefined &&
      ((await history.resume(target, knownSeq)) ?? { knownSeq: 0 });
    const lacksOriginal = forward && (await keptOf(forward.conversationId, [forward.seq])).length === 0;
    if (!lacksOriginal && seqs.every((seq) => kept.includes(seq))) return { ...rebased, ...resumed };
    const { reason, message } = ClientError.messageRewound();
    const [replyTo, threadSeq] = [record.replyTo, record.threadSeq].map((seq) =>
      kept.find((one) => one === seq),
    );
    return {
      ...rebased,
      ...resumed,
      replyTo,
      threadSeq,
      refusal: { reason, message },
      alsoToGroup: threadSeq !== undefined && record.alsoToGroup,
      forward: lacksOriginal ? undefined : forward,
    };
  }
}

/** The messages of its own conversation that a record refers to. */
function seqsIn({ change, replyTo, threadSeq }: OutboxRecord): readonly number[] {
  if (change) return change.kind === 'delete' ? change.seqs : [change.seq];
  return [replyTo, threadSeq].filter((seq) => seq !== undefined);
}
