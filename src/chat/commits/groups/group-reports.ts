import type { Key } from '../../../storage/kv/store.js';
import { ChatError } from '../../errors/chat-error.js';
import type { ReportRecord, ReportedRecord } from '../../tables/block-tables.js';
import type { GroupHeadRecord } from '../../tables/group-tables.js';
import { tables } from '../../tables/tables.js';

/** Maximum number of messages with open reports in a group. */
const mostMessages = 500;
/** Maximum number of these that one member was the first to report. */
const mostByOne = 50;
/** Maximum number of reports per message. */
const mostOfOne = 20;

/** One member's report of a message. */
export type Report = { readonly reporter: number; readonly reason: string; readonly time: number };

/** The commit that the reports belong to. */
type Draft = {
  readonly groupId: string;
  head: GroupHeadRecord | undefined;
  putRow(key: Key, value: Uint8Array): void;
  deleteRow(key: Key): void;
};

/**
 * Changes the open reports of a group within one commit. Reports end when their message is deleted or a
 * moderator dismisses them.
 */
export class GroupReports {
  /** Reports that this commit writes, by message number; undefined: closed. */
  private readonly written = new Map<number, ReportRecord | undefined>();
  /** Numbers of messages that this commit deletes. */
  private readonly deleted = new Set<number>();

  constructor(
    private readonly draft: Draft,
    public index: ReportedRecord = { seqs: [], first: [] },
  ) {}

  /** `stored`: the message's reports before this commit. Throws MESSAGE_NOT_FOUND or REPORTS_TOO_MANY. */
  add(seq: number, { reporter, reason, time }: Report, stored: ReportRecord | undefined): void {
    if (this.deleted.has(seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    const { index } = this;
    const known = this.written.has(seq) ? this.written.get(seq) : stored;
    const before = known ?? { reporters: [], reasons: [], times: [] };
    // Ignore a second report by the same member, and any beyond the maximum.
    if (before.reporters.includes(reporter) || before.reporters.length >= mostOfOne) return;
    if (!known) {
      const own = index.first.filter((number) => number === reporter).length;
      if (index.seqs.length >= mostMessages || own >= mostByOne) throw new ChatError('REPORTS_TOO_MANY');
      const at = index.seqs.findIndex((one) => one > seq);
      const place = at < 0 ? index.seqs.length : at;
      this.setIndex({
        seqs: index.seqs.toSpliced(place, 0, seq),
        first: index.first.toSpliced(place, 0, reporter),
      });
    }
    const record: ReportRecord = {
      reporters: [...before.reporters, reporter],
      reasons: [...before.reasons, reason],
      times: [...before.times, time],
    };
    this.written.set(seq, record);
    this.draft.putRow(tables.report.key(this.draft.groupId, seq), tables.report.encode(record));
  }

  endDeleted(seqs: readonly number[]): void {
    for (const seq of seqs) this.deleted.add(seq);
    this.end(seqs);
  }

  /** Closes the reports of these messages, if there are any. */
  end(seqs: readonly number[]): void {
    const { index, draft } = this;
    const ended = new Set(seqs.filter((seq) => index.seqs.includes(seq)));
    if (ended.size === 0) return;
    for (const seq of ended) {
      this.written.set(seq, undefined);
      draft.deleteRow(tables.report.key(draft.groupId, seq));
    }
    const kept = index.seqs.flatMap((seq, i) => (ended.has(seq) ? [] : [i]));
    this.setIndex({
      seqs: kept.map((i) => index.seqs[i] ?? 0),
      first: kept.map((i) => index.first[i] ?? 0),
    });
  }

  private setIndex(index: ReportedRecord): void {
    const { draft } = this;
    this.index = index;
    if (draft.head) draft.head = { ...draft.head, reports: index.seqs.length };
    draft.putRow(tables.reported.key(draft.groupId), tables.reported.encode(index));
  }
}
