import { deepStrictEqual } from 'node:assert';
import type { Caller } from '../../src/chat/context/types.js';
import { systemRandom } from '../../src/client/async/random.js';
import type { Chat } from '../../src/features/create-chat.js';
import { turn } from '../testbed/turn.js';
import { wordAt } from '../testbed/words.js';
import type { Pace } from './pace.js';
import { downloadHash, upload, type TeamFile } from './team-files.js';

/** Shares of all messages. `late`: of reactions and threads, those that concern a message of any age. */
export const mix = {
  replies: 0.2,
  reacted: 0.2,
  mentions: 0.1,
  files: 0.01,
  edits: 0.02,
  deletions: 0.0001,
  late: 0.001,
};
const emojis = ['👍', '👍', '👍', '🎉', '👀', '😂'];

export type Person = Caller & { readonly username: string };

export type Tally = Record<
  | 'replies'
  | 'threads read'
  | 'messages with reactions'
  | 'reactions'
  | 'mentions'
  | 'files'
  | 'edits'
  | 'deletions',
  number
>;

export type TeamContext = {
  readonly chat: Chat;
  readonly clock: { now: number };
  readonly random: () => number;
  readonly tally: Tally;
  readonly pace: Pace;
};

/** What a message should look like. */
type Sent = {
  readonly seq: number;
  readonly sender: Person;
  /** The sender and whom it mentions; of a root, all followers. */
  readonly people: Set<Person>;
  readonly reactors: Set<Person>;
  readonly file: TeamFile | undefined;
  text: string;
  replies: number;
  readSeq: number;
};

/** Writes a team's mix into one conversation through the domain, and checks a sample of it later. */
export class TeamConversation {
  /** Messages outside threads: those of the last burst, and a sample of all. */
  private recent: Sent[] = [];
  private readonly sample: Sent[] = [];
  private readonly deleted: number[] = [];
  private repliesDue = 0;
  /** A conversation begins with one message. */
  length = 1;

  constructor(
    private readonly context: TeamContext,
    private readonly id: string,
    private readonly members: readonly Person[],
    private readonly replyShare: number,
  ) {}

  /** Sends `count` messages at once. People then react, edit, delete, and read their threads. */
  async burst(count: number): Promise<void> {
    const plan = this.plan(count);
    const sent = await Promise.all(plan.map(async ({ sender, root }) => this.send(sender, root)));
    this.length += count;
    this.recent = sent.filter((_, i) => !plan[i]?.root);
    const roots = new Set(plan.flatMap(({ root }) => root ?? []));
    await Promise.all([...sent.map(async (message) => this.change(message)), this.read([...roots])]);
    await Promise.all(sent.filter(() => this.chance(mix.deletions)).map(async () => this.deleteOld()));
    this.sample.push(...this.recent.filter(({ file }) => this.chance(file ? 0.5 : 0.03)));
  }

  /** Throws unless up to `most` messages of all ages read as they were written. Returns their number. */
  async check(most: number): Promise<number> {
    const { chat } = this.context;
    const { id: conversationId, sample } = this;
    const chosen = sample.filter((_, i) => i % Math.ceil(sample.length / most) === 0);
    for (const { seq, sender, text, file, reactors, replies, readSeq } of chosen) {
      const request = { conversationId, seqs: [seq] };
      const [message] = await chat.changes.get(sender, request);
      const reactions = (message?.reactions ?? []).reduce((sum, { count }) => sum + count, 0);
      deepStrictEqual([seq, message?.text, reactions], [seq, text, reactors.size]);
      if (file) deepStrictEqual(await downloadHash(chat, sender, file, { conversationId, seq }), file.hash);
      if (replies === 0) continue;
      const query = { conversationId, threadSeq: seq, pageSize: 200, pageToken: '' };
      const { items, thread } = await chat.threads.listAnswers(sender, query);
      deepStrictEqual(
        [seq, items.length, thread.answerCount, thread.following, thread.readSeq, thread.unreadCount],
        [seq, replies, replies, true, readSeq, 0],
      );
    }
    for (const seq of this.deleted.slice(-5)) {
      const [message] = await chat.changes.get(turn(this.members, 0), { conversationId, seqs: [seq] });
      deepStrictEqual([seq, message?.deleted], [seq, true]);
    }
    return chosen.length;
  }

  /** A thread gets three replies on average, and most often one, from its author and up to three others. */
  private plan(count: number): { readonly sender: Person; readonly root?: Sent }[] {
    const plan: { sender: Person; root?: Sent }[] = [];
    this.repliesDue += count * this.replyShare;
    while (this.repliesDue > 0 && this.recent.length > 0 && plan.length < count) {
      const root = this.late() ?? this.take(this.recent);
      const people = [root.sender, ...[1, 2, 3].map(() => this.pick(this.members))];
      do {
        plan.push({ sender: this.pick(people), root });
        this.repliesDue -= 1;
      } while (this.chance(2 / 3) && plan.length < count);
    }
    while (plan.length < count) plan.push({ sender: this.pick(this.members) });
    return Array.from({ length: count }, () => this.take(plan));
  }

  private async send(sender: Person, root: Sent | undefined): Promise<Sent> {
    const { chat, clock, random, tally, pace } = this.context;
    const named = this.chance(mix.mentions)
      ? this.pick(this.members.filter((one) => one !== sender))
      : undefined;
    const words = named ? [`@${named.username}`] : [];
    for (let size = 0; size <= 100; size += (words.at(-1)?.length ?? 0) + 1) words.push(wordAt(random()));
    const text = `${words.join(' ').slice(0, 99)}.`;
    const file = this.chance(mix.files) ? await upload(this.context, sender) : undefined;
    const request = {
      ...(file && { fileIds: [file.id] }),
      target: { conversationId: this.id },
      text,
      clientMessageId: systemRandom.id(),
      knownSeq: this.length,
      threadSeq: root?.seq ?? 0,
    };
    const { seq } = await pace.run(async () => {
      clock.now += Math.floor(random() * 2 * pace.gap);
      return chat.messages.send(sender, request);
    });
    const people = new Set([sender, named ?? sender]);
    if (file) tally.files += 1;
    if (named) tally.mentions += 1;
    if (root) {
      tally.replies += 1;
      root.replies += 1;
      root.readSeq = Math.max(root.readSeq, seq);
      for (const person of people) root.people.add(person);
    }
    return { seq, sender, people, reactors: new Set(), file, text, replies: 0, readSeq: 0 };
  }

  private async change(message: Sent): Promise<void> {
    const { chat, tally, pace } = this.context;
    const { id: conversationId } = this;
    if (this.chance(mix.edits)) {
      message.text = `${message.text.slice(0, -1)}!`;
      const request = {
        conversationId,
        seq: message.seq,
        text: message.text,
        clientEditId: systemRandom.id(),
      };
      await pace.run(async () => chat.changes.edit(message.sender, request));
      tally.edits += 1;
    }
    if (!this.chance(mix.reacted)) return;
    const { seq, reactors } = this.late() ?? message;
    if (reactors.size === 0) tally['messages with reactions'] += 1;
    do {
      const person = this.pick(this.members);
      if (reactors.has(person)) return;
      reactors.add(person);
      const request = { conversationId, seq, emoji: this.pick(emojis), remove: false };
      await pace.run(async () => chat.changes.react(person, request));
      tally.reactions += 1;
    } while (this.chance(1 / 3));
  }

  /** All followers read each thread. Every fourth one has a further reader. */
  private async read(roots: readonly Sent[]): Promise<void> {
    const { chat, tally, pace } = this.context;
    const visitors = roots.map(() => (this.chance(0.25) ? this.pick(this.members) : undefined));
    await Promise.all(
      this.members.map(async (person) => {
        for (const { seq, readSeq } of roots.filter(
          ({ people }, i) => people.has(person) || visitors[i] === person,
        )) {
          const request = { conversationId: this.id, threadSeq: seq, seq: readSeq };
          await pace.run(async () => chat.threads.markRead(person, request));
          tally['threads read'] += 1;
        }
      }),
    );
  }

  private async deleteOld(): Promise<void> {
    if (this.sample.length === 0) return;
    const { chat, tally, pace } = this.context;
    const { seq, sender } = this.take(this.sample);
    await pace.run(async () =>
      chat.messages.delete(sender, { conversationId: this.id, seqs: [seq], forEveryone: true }),
    );
    this.deleted.push(seq);
    tally.deletions += 1;
  }

  private late(): Sent | undefined {
    return this.sample.length > 0 && this.chance(mix.late) ? this.pick(this.sample) : undefined;
  }

  private chance(share: number): boolean {
    return this.context.random() < share;
  }

  private pick<T>(list: readonly T[]): T {
    return turn(list, Math.floor(this.context.random() * list.length));
  }

  private take<T>(list: T[]): T {
    return turn(list.splice(Math.floor(this.context.random() * list.length), 1), 0);
  }
}
