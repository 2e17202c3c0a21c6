import type { Thread } from '../../../src/model/threads.js';
import type { ThreadCounts } from '../../../src/model/types.js';

// The rules of threads in one group, as thread.proto states them: no indexes, and every count from all messages.

export type ModelMessage = {
  readonly seq: number;
  readonly sender: string;
  readonly isEvent: boolean;
  readonly time: number;
  /** '': everybody. */
  mentions: readonly string[];
  /** The author of the message to which it replies. */
  readonly answered?: string | undefined;
  deleted: boolean;
  thread: number;
  also: boolean;
  titled: boolean;
};

class Person {
  isIn = false;
  since = 0;
  readSeq = 0;
  answersRead = 0;
  readonly readable = new Set<number>();
  readonly hidden = new Set<number>();
  readonly blocked = new Set<string>();
  /** By root: where following began, and the read position. */
  readonly follows = new Map<number, number>();
  readonly positions = new Map<number, number>();
}

/** The model refuses a step. The message is the reason. */
export class Refused extends Error {}

export class ThreadModel {
  readonly messages: ModelMessage[] = [];
  readonly people: ReadonlyMap<string, Person>;
  topics = false;
  /** Roots of the threads that were begun. */
  private readonly begun = new Set<number>();
  /** Roots, latest activity first. */
  private active: number[] = [];

  constructor(
    names: readonly string[],
    private readonly moderator: string,
    private readonly now: () => number,
  ) {
    this.people = new Map(names.map((name) => [name, new Person()]));
  }

  person(name: string): Person {
    const person = this.people.get(name);
    if (!person) throw new Error(`${name} is unknown`);
    return person;
  }

  /** Throws for somebody who is not in the group. */
  member(name: string): Person {
    if (!this.person(name).isIn) throw new Refused('CONVERSATION_NOT_FOUND');
    return this.person(name);
  }

  join(...names: readonly string[]): void {
    for (const name of names)
      Object.assign(this.person(name), { isIn: true, since: this.messages.length + 1 });
    this.event(names[0] ?? '');
  }

  leave(name: string): void {
    this.member(name).isIn = false;
    this.event(name);
  }

  event(sender: string): void {
    this.append({ sender, isEvent: true, mentions: [], thread: 0, also: false, titled: false });
  }

  send(
    sender: string,
    sent: { mentions: readonly string[]; thread: number; replyTo: number; also: boolean; titled: boolean },
  ): void {
    const { readable } = this.member(sender);
    const quoted = this.messages[sent.replyTo - 1];
    if (sent.replyTo > 0 && !readable.has(sent.replyTo)) throw new Refused('REPLY_NOT_FOUND');
    let thread = sent.thread > 0 ? this.rootFor(sender, sent.thread) : 0;
    let also = thread > 0 && sent.also;
    if (thread === 0 && quoted && !sent.titled && (this.topics || quoted.thread > 0)) {
      thread = orZero(() => this.rootFor(sender, quoted.seq));
      also = thread > 0 && (sent.also || quoted.also);
    }
    const answered = quoted?.sender;
    const mentions = this.mentioned(sender, sent.mentions, answered === undefined ? [] : [answered]);
    const titled = thread === 0 && (sent.titled || this.topics);
    this.enter(this.append({ sender, isEvent: false, mentions, answered, thread, also, titled }));
  }

  edit(name: string, seq: number, names: readonly string[]): void {
    const message = this.visible(name, seq);
    const { mentions: before, answered, thread } = message;
    const kept = [
      ...names.filter((one) => before.includes(one)),
      ...(answered === undefined ? [] : [answered]),
    ];
    message.mentions = this.mentioned(name, names, kept);
    const added = message.mentions.filter((one) => !before.includes(one));
    if (thread === 0 || added.length === 0) return;
    this.call(name, added, thread, seq - 1);
    this.touch(thread);
  }

  delete(seq: number): void {
    Object.assign(this.messages[seq - 1] ?? {}, { deleted: true, also: false, titled: false });
  }

  move(name: string, seq: number, target: number): void {
    const message = this.changeable(name, seq);
    const thread = target === 0 ? 0 : this.rootFor(name, target);
    if (thread === message.thread) return;
    if (thread >= seq) throw new Refused('MOVED_BEFORE_THREAD');
    if (this.answers(seq).length > 0) throw new Refused('MOVED_HAS_ANSWERS');
    this.enter(Object.assign(message, { thread, also: false, titled: thread === 0 && this.topics }));
  }

  setTitle(name: string, seq: number, titled: boolean): void {
    const message = this.changeable(name, seq);
    if (message.thread > 0) throw new Refused('THREAD_TITLE_OF_ANSWER');
    if (!titled && !message.titled) return;
    if (!titled && this.topics) throw new Refused('THREAD_TITLE_MISSING');
    this.begin(seq);
    if (titled && !this.isListed(seq)) this.touch(seq);
    message.titled = titled;
  }

  setFollowing(name: string, seq: number, leave: boolean): void {
    const root = this.rootFor(name, seq);
    this.begin(root);
    if (leave) this.person(name).follows.delete(root);
    else this.follow(name, root, this.answers(root).at(-1)?.seq ?? root);
  }

  markRead(name: string, seq: number, threads: boolean): void {
    const person = this.member(name);
    person.readSeq = Math.max(person.readSeq, seq);
    if (!threads && this.begun.size > 0) person.answersRead = Math.max(person.answersRead, seq);
  }

  markThreadRead(name: string, target: number, seq: number): void {
    const { readable, positions } = this.member(name);
    const root = (this.messages[target - 1]?.thread ?? 0) || target;
    const isSeen = readable.has(root) || this.answers(root).some((one) => readable.has(one.seq));
    if (!isSeen || (root !== target && !readable.has(target))) throw new Refused('THREAD_NOT_FOUND');
    if (this.begun.has(root)) positions.set(root, Math.max(positions.get(root) ?? 0, seq));
  }

  /** What the conversation shows of its messages to a client with threads. */
  shown(name: string): readonly ModelMessage[] {
    return this.messages.filter((one) => this.sees(name, one.seq) && (one.thread === 0 || one.also));
  }

  sees(name: string, seq: number): boolean {
    return this.person(name).readable.has(seq) && !this.person(name).hidden.has(seq);
  }

  answers(root: number): readonly ModelMessage[] {
    return this.messages.filter(({ thread, deleted }) => thread === root && !deleted);
  }

  /** Undefined if no thread was begun, or the person can see nothing of it. */
  thread(name: string, seq: number): Omit<Thread, 'conversationId'> | undefined {
    const { readable, follows } = this.person(name);
    const answers = this.answers(seq).filter((one) => readable.has(one.seq));
    if (!this.begun.has(seq) || (answers.length === 0 && !readable.has(seq))) return undefined;
    const unread = this.unreadIn(name, seq);
    return {
      seq,
      answerCount: answers.length,
      lastSeq: answers.at(-1)?.seq ?? 0,
      lastTime: answers.at(-1)?.time ?? 0,
      lastSenders: [
        ...new Set(
          answers
            .slice(-5)
            .reverse()
            .map(({ sender }) => sender),
        ),
      ],
      following: follows.has(seq),
      readSeq: this.readIn(name, seq),
      unreadCount: unread.length,
      mentionCount: calling(name, unread),
    };
  }

  /** The roots that lists have, in their order. */
  listed(name: string): readonly number[] {
    return this.active.filter((root) => {
      const thread = this.thread(name, root);
      return thread && (thread.answerCount > 0 || this.messages[root - 1]?.titled);
    });
  }

  /** `threads`: for a client with threads. */
  unread(name: string, threads: boolean): readonly ModelMessage[] {
    const { readSeq, since } = this.person(name);
    const all = threads ? this.shown(name) : this.messages;
    return all.filter((one) => one.seq > Math.max(readSeq, since) && this.counts(name, one));
  }

  unreadIn(name: string, root: number): readonly ModelMessage[] {
    if (!this.person(name).follows.has(root)) return [];
    return this.answers(root).filter((one) => one.seq > this.readIn(name, root) && this.counts(name, one));
  }

  threadCounts(name: string): ThreadCounts | undefined {
    if (this.begun.size === 0) return undefined;
    const [unread, open] = [
      this.unread(name, true),
      [...this.begun].map((root) => this.unreadIn(name, root)),
    ];
    const news = {
      threadCount: open.filter((one) => one.length > 0).length,
      mentionCount: calling(name, open.flat()),
    };
    return { unreadCount: unread.length, mentionCount: calling(name, unread), news };
  }

  private counts(name: string, { seq, sender, isEvent, deleted }: ModelMessage): boolean {
    return (
      sender !== name &&
      !isEvent &&
      !deleted &&
      this.sees(name, seq) &&
      !this.person(name).blocked.has(sender)
    );
  }

  private readIn(name: string, root: number): number {
    const { follows, positions, answersRead, since } = this.person(name);
    return Math.max(root, follows.get(root) ?? 0, positions.get(root) ?? 0, answersRead, since);
  }

  /** `kept`: also if they are no members now. */
  private mentioned(sender: string, names: readonly string[], kept: readonly string[]): readonly string[] {
    const present = names.filter((one) => one === '' || this.person(one).isIn);
    return [...new Set([...present, ...kept])].filter((one) => one !== sender);
  }

  private append(message: Omit<ModelMessage, 'seq' | 'time' | 'deleted'>): ModelMessage {
    const stored = { ...message, seq: this.messages.length + 1, time: this.now(), deleted: false };
    this.messages.push(stored);
    for (const person of this.people.values()) if (person.isIn) person.readable.add(stored.seq);
    return stored;
  }

  private enter({ seq, thread, titled, sender, mentions }: ModelMessage): void {
    if (thread === 0 && !titled) return;
    this.begin(thread || seq);
    this.touch(thread || seq);
    if (thread === 0) return;
    this.call(sender, mentions, thread, seq - 1);
    this.follow(sender, thread, seq);
  }

  private begin(root: number): void {
    const message = this.messages[root - 1];
    if (!message || this.begun.has(root)) return;
    this.begun.add(root);
    this.call(message.sender, [message.sender, ...message.mentions], root, root);
  }

  private call(sender: string, names: readonly string[], root: number, since: number): void {
    for (const one of names) if (!this.people.get(one)?.blocked.has(sender)) this.follow(one, root, since);
  }

  private follow(name: string, root: number, since: number): void {
    const follows = this.people.get(name)?.follows;
    if (follows && !follows.has(root)) follows.set(root, since);
  }

  private touch(root: number): void {
    this.active = [root, ...this.active.filter((one) => one !== root)];
  }

  private isListed(root: number): boolean {
    return this.answers(root).length > 0 || this.messages[root - 1]?.titled === true;
  }

  private rootFor(name: string, seq: number): number {
    const { readable } = this.member(name);
    const root = this.messages[((this.messages[seq - 1]?.thread ?? 0) || seq) - 1];
    if (!root || root.thread > 0) throw new Refused('THREAD_NOT_FOUND');
    const answers = this.answers(root.seq);
    const isSeen = readable.has(seq) || (root.seq === seq && answers.some((one) => readable.has(one.seq)));
    if (!isSeen) throw new Refused('THREAD_NOT_FOUND');
    if (root.isEvent) throw new Refused('THREAD_OF_EVENT');
    if (root.deleted && answers.length === 0) throw new Refused('MESSAGE_DELETED');
    return root.seq;
  }

  private visible(name: string, seq: number): ModelMessage {
    const message = this.messages[seq - 1];
    if (!this.member(name).readable.has(seq) || !message) throw new Refused('MESSAGE_NOT_FOUND');
    return message;
  }

  private changeable(name: string, seq: number): ModelMessage {
    const message = this.visible(name, seq);
    if (!this.sees(name, seq)) throw new Refused('MESSAGE_NOT_FOUND');
    if (message.isEvent) throw new Refused('THREAD_OF_EVENT');
    if (message.deleted) throw new Refused('MESSAGE_DELETED');
    if (message.sender !== name && name !== this.moderator) throw new Refused('AUTHOR_OR_MODERATORS_ONLY');
    return message;
  }
}

export function calling(name: string, messages: readonly ModelMessage[]): number {
  return messages.filter(({ mentions }) => mentions.includes(name) || mentions.includes('')).length;
}

function orZero(find: () => number): number {
  try {
    return find();
  } catch (error) {
    if (error instanceof Refused) return 0;
    throw error;
  }
}
