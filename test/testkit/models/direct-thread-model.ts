import type { ThreadCounts } from '../../../src/model/types.js';

export type ModelMessage = {
  readonly seq: number;
  readonly sender: string;
  readonly thread: number;
  readonly also: boolean;
  deleted: boolean;
};

class Person {
  blocks = false;
  readSeq = 0;
  answersRead = 0;
  /** Sent or edited by the other person during a block. */
  readonly blocked = new Set<number>();
  readonly hidden = new Set<number>();
  readonly positions = new Map<number, number>();
}

/** What the manual says about threads in a direct conversation, without any thought of cost. */
export class DirectThreadModel {
  readonly messages: ModelMessage[] = [];
  private readonly people = { ann: new Person(), ben: new Person() };

  person(name: string): Person {
    return name === 'ann' ? this.people.ann : this.people.ben;
  }

  /** Returns the reason for a refusal, or `done`. `thread`, `quoted`: a message that the sender may read, or 0. */
  send(sender: string, { thread = 0, quoted = 0, also = false } = {}): string {
    if (this.person(sender).blocks) return 'PERSON_BLOCKED';
    const original = this.messages[quoted - 1];
    let root = thread > 0 ? this.rootOf(thread) : (original?.thread ?? 0);
    if (
      this.messages[root - 1]?.deleted &&
      !this.messages.some((one) => one.thread === root && !one.deleted)
    ) {
      if (thread > 0) return 'MESSAGE_DELETED';
      root = 0;
    }
    const isShown = also || (thread === 0 && original?.also === true && !original.deleted);
    const seq = this.messages.length + 1;
    this.messages.push({ seq, sender, thread: root, also: root > 0 && isShown, deleted: false });
    this.noteWritten(sender, seq);
    return 'done';
  }

  /** A message was sent or edited. */
  noteWritten(sender: string, seq: number): void {
    const other = this.person(sender === 'ann' ? 'ben' : 'ann');
    if (other.blocks) other.blocked.add(seq);
  }

  read(name: string, seq: number, showsThreads: boolean): void {
    const person = this.person(name);
    person.readSeq = Math.max(person.readSeq, seq);
    if (!showsThreads && this.hasThreads) person.answersRead = Math.max(person.answersRead, seq);
  }

  readThread(name: string, named: number, seq: number): void {
    const [{ positions }, root] = [this.person(name), this.rootOf(named)];
    if (this.messages.some(({ thread }) => thread === root))
      positions.set(root, Math.max(positions.get(root) ?? 0, seq));
  }

  readable(name: string): ModelMessage[] {
    return this.messages.filter(({ seq }) => !this.person(name).blocked.has(seq));
  }

  /** What a client without threads shows. */
  seen(name: string): ModelMessage[] {
    return this.readable(name).filter(({ seq }) => !this.person(name).hidden.has(seq));
  }

  /** What a client with threads shows in the conversation. */
  shown(name: string): ModelMessage[] {
    return this.seen(name).filter(({ thread, also, deleted }) => thread === 0 || (also && !deleted));
  }

  unread(name: string, among: readonly ModelMessage[], after = this.person(name).readSeq): ModelMessage[] {
    if (this.person(name).blocks) return [];
    return among.filter(({ seq, sender, deleted }) => seq > after && sender !== name && !deleted);
  }

  /** The threads with replies that the person may read, by root. */
  threads(name: string) {
    const { positions, answersRead } = this.person(name);
    const replies = this.readable(name).filter(({ thread, deleted }) => thread > 0 && !deleted);
    return [...new Set(replies.map(({ thread }) => thread))]
      .sort((a, b) => a - b)
      .map((root) => {
        const all = replies.filter(({ thread }) => thread === root);
        const seen = all.filter((one) => this.seen(name).includes(one));
        const unread = this.unread(name, seen, Math.max(positions.get(root) ?? 0, answersRead));
        const facts = { answerCount: all.length, lastSeq: all.at(-1)?.seq, unreadCount: unread.length };
        return { seen, unread, thread: { seq: root, following: true, ...facts } };
      });
  }

  counts(name: string): ThreadCounts | undefined {
    if (!this.hasThreads) return undefined;
    const threadCount = this.threads(name).filter(({ unread }) => unread.length > 0).length;
    const unreadCount = this.unread(name, this.shown(name)).length;
    return { unreadCount, mentionCount: 0, news: { threadCount, mentionCount: 0 } };
  }

  private get hasThreads(): boolean {
    return this.messages.some(({ thread }) => thread > 0);
  }

  private rootOf(seq: number): number {
    return (this.messages[seq - 1]?.thread ?? 0) || seq;
  }
}
