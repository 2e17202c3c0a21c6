import { isChangeLine, type ConversationPart, type LineOf } from '../../../export-format/export-line.js';
import { ChangeOrder, contentNumbersIn } from './change-order.js';
import { ThreadOrder } from './thread-order.js';

const parts: readonly string[] = ['message', 'change', 'thread', 'deleted', 'deletion', 'head'];

/** Checks the order of the lines of a direct conversation. */
export class ConversationOrder {
  readonly id: string;
  private readonly memberIds: readonly string[];
  private readonly counts: number[];
  private part = 'message';
  private seq = 0;
  private lastTime = new Date(0).toISOString();
  private deletion = 0;
  private readonly changes = new ChangeOrder();
  private readonly threads = new ThreadOrder();

  constructor({ id, member_ids }: LineOf<'conversation'>) {
    this.id = id;
    this.memberIds = member_ids;
    this.counts = member_ids.map(() => 0);
  }

  get closed(): boolean {
    return this.part === 'head';
  }

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: ConversationPart): string | undefined {
    const part = isChangeLine(line) ? 'change' : line.type;
    if (this.closed || parts.indexOf(part) < parts.indexOf(this.part)) return 'is out of order';
    this.part = part;
    if (contentNumbersIn(line).some((number) => number >= this.memberIds.length))
      return 'refers to people who do not exist';
    if (isChangeLine(line)) return this.changes.accept(line, this.seq);
    if (!this.changes.complete) return "comes before the end of a message's changes";
    if (line.type === 'message') return this.acceptMessage(line) ?? this.threads.message(line);
    if (line.type === 'thread') return this.threads.accept(line, this.seq, 0);
    if (line.type === 'head') return this.end(line);
    if (line.type !== 'deleted' && line.type !== 'deletion') return 'is out of order';
    if (line.seqs.some((seq) => seq > this.seq)) return 'deletes a message that does not exist';
    if (line.type === 'deleted') return undefined;
    if (this.deletion > 0 && line.number !== this.deletion + 1) return 'is a deletion out of order';
    this.deletion = line.number;
    return undefined;
  }

  private acceptMessage(line: LineOf<'message'>): string | undefined {
    if (line.seq !== this.seq + 1) return 'is a message out of order';
    const sender = this.memberIds.indexOf(line.sender_id);
    if (sender < 0) return 'is a message from someone outside the conversation';
    this.seq = line.seq;
    this.counts[sender] = (this.counts[sender] ?? 0) + 1;
    this.lastTime = line.create_time;
    return undefined;
  }

  private end(line: LineOf<'head'>): string | undefined {
    const same =
      line.head_seq === this.seq &&
      line.deletions === this.deletion &&
      line.last_time === this.lastTime &&
      line.members.length === this.memberIds.length &&
      this.threads.complete &&
      line.counts.join() === this.counts.join() &&
      // Only somebody who blocks the other person now may be unable to read future messages.
      (line.blocks ?? []).every(
        ({ account_id, readable }) =>
          this.memberIds.includes(account_id) && (readable.at(-1) ?? 0) <= this.seq + 1,
      );
    return same ? undefined : "does not match the conversation's content";
  }
}
