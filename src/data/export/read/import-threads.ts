import { latestFirst } from '../../../chat/tables/latest-first.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import { noReplies, replyOf, tailLength, type ThreadRecord } from '../../../chat/tables/thread-tables.js';
import type { LineOf } from '../../../export-format/export-line.js';
import type { NewEntry } from '../../../storage/kv/store.js';

/** Converts the lines about a conversation's threads into rows. Computes what its messages imply. */
export class ImportedThreads {
  /** What the messages say of each thread, until its line comes. */
  private readonly known = new Map<number, ThreadRecord>();
  private readonly listed: { readonly root: number; readonly turn: number; readonly last: number }[] = [];
  /** For the conversation's head. */
  turn = 0;

  constructor(private readonly id: string) {}

  message(seq: number, record: MessageRecord): readonly NewEntry[] {
    const { thread: root, title, text, sender, mentions, createTime } = record;
    if (title !== '') this.known.set(seq, { ...noReplies, titled: true });
    if (root === 0 || text === null) return [];
    const row = this.known.get(root) ?? noReplies;
    this.known.set(root, {
      ...row,
      answers: row.answers + 1,
      tail: [...row.tail, seq].slice(-tailLength),
      senders: [...row.senders, sender].slice(-tailLength),
      lastTime: createTime,
      lastMention: mentions.length > 0 ? seq : row.lastMention,
    });
    return [tables.answer.at(this.id, root, seq).with(replyOf(record))];
  }

  rows(line: LineOf<'thread' | 'followers'>): readonly NewEntry[] {
    const { id } = this;
    const { seq: root } = line;
    if (line.type === 'followers') {
      return line.followers.flatMap(([number, since]) => [
        tables.follow.at(id, number, root).with({ since }),
        tables.follower.at(id, root, number).with({ since }),
      ]);
    }
    const { turn, seeded } = line;
    const row = { ...(this.known.get(root) ?? noReplies), turn, seeded, time: Date.parse(line.time) };
    this.known.delete(root);
    this.turn = Math.max(this.turn, turn, 1);
    if (turn > 0) this.listed.push({ root, turn, last: row.tail.at(-1) ?? root });
    return [tables.thread.at(id, root).with(row)];
  }

  /** The rows for all lines. Call this at the end. */
  end(): readonly NewEntry[] {
    // No message of a thread, or of one with earlier activity, may be after the number in its row.
    let seq = 0;
    return this.listed
      .sort((a, b) => a.turn - b.turn)
      .map(({ root, turn, last }) => {
        seq = Math.max(seq, last);
        return tables.activity.at(this.id, latestFirst(turn)).with({ root, seq });
      });
  }
}
