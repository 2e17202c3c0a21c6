import type { ChatContext } from '../../../chat/context/chat-context.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, deleteRows, transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { isUrgentKind, subjectOf, type NoticeEvent, type NoticeSubject } from './notice-rows.js';
import { noticeTables, type NoticeOutcomeRecord, type NoticeRecord } from './tables.js';

/** Milliseconds for which one notification covers the further events of its subject. */
export const mergePeriod = 300_000;
/** Milliseconds that a notice may take to reach somebody. */
const sendTimeout = 60_000;
/** Milliseconds for which a notice that has reached nobody is reported. */
const reportPeriod = 86_400_000;

/** The number of messages that one outcome lists. */
const maxSeqs = 100;

/** The kinds of the notices that have reached nobody. */
export type UnreachedKinds = ReadonlySet<string>;

/** Tracks whether notices reach anybody, so that operators are told when they do not (G16). */
export class NoticeOutcomes {
  constructor(private readonly context: ChatContext) {}

  /** `canNotify`: one of the recipients has a device or an address. */
  async begin(about: NoticeEvent, canNotify: boolean): Promise<void> {
    const { store, now, logger } = this.context;
    const { kind, conversationId } = about;
    const place = noticeTables.outcome.at(subjectOf(about));
    const hasBegun = await transact(store, async (tx) => {
      const stored = await tx.readRow(place);
      const seqs = withSeq(stored?.record, about.seq);
      if (stored && this.ageOf(stored.record) < mergePeriod) {
        if (stored.record.state === 'reached' || seqs === stored.record.seqs) return false;
        tx.put(place, { ...stored.record, seqs });
        tx.useReserve();
        return false;
      }
      const state = canNotify && (stored?.record.state ?? 'reached') === 'reached' ? 'sending' : 'unreached';
      tx.put(place, { kind, state, time: now(), conversationId, seqs });
      tx.useReserve();
      return true;
    });
    if (hasBegun && !canNotify) logger.warn({ kind, conversationId }, 'a notice has no recipients');
  }

  /** A push or an email was accepted, or somebody has dismissed the notice. */
  async reach(rows: readonly NoticeRecord[]): Promise<void> {
    const { store, now } = this.context;
    await transact(store, (tx) => {
      for (const row of rows.filter(({ kind }) => isUrgentKind(kind)))
        tx.put(noticeTables.outcome.at(subjectOf(row)), {
          kind: row.kind,
          state: 'reached',
          time: now(),
          conversationId: '',
          seqs: [],
        });
      tx.useReserve();
    });
  }

  async forget(about: NoticeSubject): Promise<void> {
    await deleteRows(this.context.store, [noticeTables.outcome.at(subjectOf(about))]);
  }

  /** Also deletes old rows, and those whose messages have been dealt with. */
  async survey(): Promise<UnreachedKinds> {
    const { store } = this.context;
    const kinds = new Set<string>();
    for (const row of await readRows(store, noticeTables.outcome.range())) {
      const { kind, state } = row.record;
      const age = this.ageOf(row.record);
      if (age >= (state === 'reached' ? mergePeriod : reportPeriod)) await deleteIfUnchanged(store, row);
      else if (state === 'unreached' || (state === 'sending' && age >= sendTimeout)) {
        if (await this.isDealtWith(row.record)) await deleteIfUnchanged(store, row);
        else kinds.add(kind);
      }
    }
    return kinds;
  }

  private async isDealtWith({ conversationId, seqs }: NoticeOutcomeRecord): Promise<boolean> {
    if (seqs.length === 0) return false;
    const messages = await read(
      this.context.store,
      seqs.map((seq) => tables.message.at(conversationId, seq)),
    );
    return messages.every((message) => {
      const state = message && urgentIn(message.record)?.state;
      return state === 'acknowledged' || state === 'resolved';
    });
  }

  /** A time that a wrong clock has put into the future must not count forever. */
  private ageOf({ time }: NoticeOutcomeRecord): number {
    return Math.abs(this.context.now() - time);
  }
}

/** Once a message is missing from the list, the list stays empty, so that the others cannot end the report. */
function withSeq(before: NoticeOutcomeRecord | undefined, seq: number | undefined): readonly number[] {
  if (!before || before.state === 'reached') return seq === undefined ? [] : [seq];
  const { seqs } = before;
  if (seqs.length === 0 || (seq !== undefined && seqs.includes(seq))) return seqs;
  return seq === undefined || seqs.length >= maxSeqs ? [] : [...seqs, seq];
}
