import type { LineOf } from '../../../export-format/export-line.js';
import { ascends } from '../../../export-format/line-fields.js';

/**
 * Checks that the lines about a conversation's threads agree with its messages. Each method returns undefined if the line
 * may come here, otherwise a problem that completes "line 12 …".
 */
export class ThreadOrder {
  /** One bit for each message that can't be a root: answers and events. */
  private barred = new Uint8Array(128);
  /** Roots with answers or a title, whose lines have not come yet. */
  private readonly expected = new Set<number>();
  private readonly roots = new Set<number>();
  private readonly turns = new Set<number>();
  private lastRoot = 0;
  private lastFollower: readonly [number, number] = [0, 0];

  /** Whether every thread that the messages imply has had its line. */
  get complete(): boolean {
    return this.expected.size === 0;
  }

  message(line: LineOf<'message' | 'group_message' | 'group_event'>): string | undefined {
    const { seq, text } = line;
    if (line.type === 'group_event' || line.thread !== undefined) this.bar(seq);
    if (line.type === 'group_event') return undefined;
    const { thread, also_to_group: alsoToGroup } = line;
    const title = line.type === 'group_message' ? line.title : undefined;
    if (text === null && (title ?? alsoToGroup)) return 'is a deleted message that still has content';
    if (thread === undefined) {
      if (title !== undefined) this.expected.add(seq);
      return alsoToGroup ? 'is not a reply in a thread' : undefined;
    }
    // The root of a deleted answer may have been moved into another thread since.
    if (thread >= seq || title !== undefined || (text !== null && this.isBarred(thread)))
      return 'is a reply in an invalid thread';
    if (text !== null) this.expected.add(thread);
    return undefined;
  }

  /** `lastSeq`, `lastNumber`: of the group's messages and members. */
  accept(line: LineOf<'thread' | 'followers'>, lastSeq: number, lastNumber: number): string | undefined {
    const { seq } = line;
    if (line.type === 'thread') {
      const { turn } = line;
      if (seq <= this.lastRoot || seq > lastSeq || this.lastFollower[0] > 0)
        return 'is a thread out of order';
      this.lastRoot = seq;
      this.roots.add(seq);
      if (this.expected.delete(seq) !== turn > 0 || this.turns.has(turn))
        return "does not match the thread's content";
      if (turn > 0) this.turns.add(turn);
      return undefined;
    }
    const [root, number] = this.lastFollower;
    const numbers = line.followers.map(([one]) => one);
    if (!this.roots.has(seq) || seq < root || !ascends([seq === root ? number : 0, ...numbers]))
      return 'lists followers out of order';
    this.lastFollower = [seq, numbers.at(-1) ?? 0];
    const isKnown = line.followers.every(([one, since]) => one <= lastNumber && since <= lastSeq);
    return isKnown ? undefined : 'refers to people or messages that do not exist';
  }

  private bar(seq: number): void {
    const at = Math.floor(seq / 8);
    if (at >= this.barred.length) {
      const longer = new Uint8Array(2 * at);
      longer.set(this.barred);
      this.barred = longer;
    }
    this.barred[at] = (this.barred[at] ?? 0) | (1 << (seq % 8));
  }

  private isBarred(seq: number): boolean {
    return ((this.barred[Math.floor(seq / 8)] ?? 0) & (1 << (seq % 8))) !== 0;
  }
}
