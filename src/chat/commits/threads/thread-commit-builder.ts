import { isEncryptedDirect } from '../../../model/content/encryption.js';
import { maxMentionRows } from '../../../model/teams.js';
import type { Key } from '../../../storage/kv/store.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { StoredMessage } from '../../message-log/message-log.js';
import type { Reply } from '../../message-log/reply-rows.js';
import type { MemberRecord } from '../../tables/group-tables.js';
import { latestFirst } from '../../tables/latest-first.js';
import { isReadable } from '../../tables/readable-ranges.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables } from '../../tables/tables.js';
import {
  noReplies,
  replyOf,
  tailLength,
  threadTables,
  type ThreadRecord,
} from '../../tables/thread-tables.js';
import type { Append } from '../messages/message-operations.js';
import { blockName, type MemberMention } from './blocked-mentions.js';
import { followName, type ThreadBase } from './thread-base.js';
import { titleFrom } from './thread-title.js';

/** Where a message stands. */
export type Place = Pick<MessageRecord, 'thread' | 'alsoToGroup' | 'title'>;

type Author = Pick<MemberRecord, 'readable'>;

/** The commit to which a ThreadCommitBuilder adds its rows. */
export interface ThreadWrites {
  putRow(key: Key, value: Uint8Array): void;
  deleteRow(key: Key): void;
  /** Increases the head's `threadTurn`. Returns it with the number and the time of the conversation's last message. */
  nextTurn(): { readonly turn: number; readonly seq: number; readonly time: Time };
  /** A stored message, if this commit has changed it. */
  changedMessage(seq: number): StoredMessage | undefined;
}

/** Collects the changes that one commit makes to threads. Each operation sees those of the operations before it. */
export class ThreadCommitBuilder {
  private readonly rows = new Map<number, ThreadRecord>();
  private readonly tails = new Map<number, readonly Pick<Reply, 'seq' | 'sender' | 'time'>[]>();
  private readonly follows = new Map<string, boolean>();

  constructor(
    private readonly id: string,
    private readonly writes: ThreadWrites,
    private readonly base: ThreadBase,
  ) {}

  row(root: number): ThreadRecord {
    return this.rows.get(root) ?? this.base.rows.get(root) ?? noReplies;
  }

  /** A message that the operation's needs name. */
  message(seq: number): StoredMessage | undefined {
    return this.writes.changedMessage(seq) ?? this.base.messages.get(seq);
  }

  /** The root of the thread that the message `seq` is in, or begins. Throws if the member can't answer there. */
  rootFor({ readable }: Author, seq: number): number {
    const named = this.message(seq);
    const root = named && this.message(named.record.thread || seq);
    // A deleted answer still names its root, which may have been moved into another thread since.
    if (!root || root.record.thread > 0 || (root !== named && !isReadable(readable, seq)))
      throw new ChatError('THREAD_NOT_FOUND');
    const { tail, answers } = this.row(root.seq);
    const earlier = this.base.earlier.get(root.seq) ?? [];
    if (![seq, root.seq, ...tail, ...earlier].some((one) => isReadable(readable, one)))
      throw new ChatError('THREAD_NOT_FOUND');
    if (root.record.event !== '') throw new ChatError('THREAD_OF_EVENT');
    if (root.record.text === null && answers === 0) throw new ChatError('MESSAGE_DELETED');
    return root.seq;
  }

  /** Where a new message goes. Changes nothing. `topics`: the group's setting. */
  place(operation: Append, author: Author, quoted: StoredMessage | undefined, topics: boolean): Place {
    const { thread, alsoToGroup, title } = operation;
    if (thread > 0) return { thread: this.rootFor(author, thread), alsoToGroup, title: '' };
    if (quoted && title === '' && (topics || quoted.record.thread > 0)) {
      try {
        const isShown = alsoToGroup || quoted.record.alsoToGroup;
        return { thread: this.rootFor(author, quoted.seq), alsoToGroup: isShown, title: '' };
      } catch (error) {
        // The sender has asked for no thread: a reply to what can have none stays in the conversation.
        if (!(error instanceof ChatError)) throw error;
      }
    }
    return { thread: 0, alsoToGroup: false, title: title === '' && topics ? titleFrom(operation) : title };
  }

  /**
   * Those of the mentioned people whom a message at this place can notify. An answer notifies only followers, and a
   * commit has room for a limited number of new ones. `kept`: people who stay in any case.
   */
  reachable(
    { thread, alsoToGroup }: Place,
    mentions: readonly number[],
    kept: readonly number[],
  ): readonly number[] {
    if (thread === 0 || mentions.length <= maxMentionRows) return mentions;
    const ordered = [...new Set([...kept.filter((one) => mentions.includes(one)), ...mentions])];
    if (alsoToGroup) return ordered;
    const beyond = new Set(this.notFollowing(thread, ordered).slice(maxMentionRows));
    return ordered.filter((one) => !beyond.has(one) || kept.includes(one));
  }

  /** Notes a message that is new, or was moved to its place. */
  add(seq: number, record: MessageRecord, { addsFollowers = true } = {}): void {
    const { thread: root, sender, createTime: time } = record;
    if (root === 0) {
      if (record.title === '') return;
      if (addsFollowers) this.seed(seq, record);
      this.setTitled(seq, true);
      return;
    }
    if (addsFollowers) {
      this.seed(root);
      this.followMentioned(root, record, seq - 1);
      this.follow(root, sender, seq);
    }
    this.putAnswer(seq, record);
    const tail = [...this.tail(root), { seq, sender, time }].sort((a, b) => a.seq - b.seq);
    this.setTail(root, tail, 1);
    this.touch(root);
  }

  /** Notes that a message was deleted, or is moved from its place. `record`: from before that. */
  remove(seq: number, { thread: root, title }: MessageRecord): void {
    if (title !== '') this.setTitled(seq, false);
    if (root === 0) return;
    this.writes.deleteRow(tables.answer.key(this.id, root, seq));
    const tail = this.tail(root).filter((one) => one.seq !== seq);
    this.setTail(root, tail, -1);
    this.unlistIfEmpty(root);
  }

  /** Notes that an edit has changed whom an answer mentions. */
  mention(seq: number, record: MessageRecord, added: readonly number[]): void {
    const root = record.thread;
    this.putAnswer(seq, record);
    if (added.length === 0) return;
    this.seed(root);
    this.followMentioned(root, { sender: record.sender, mentions: added }, seq - 1);
    // Counts only look at threads with activity.
    this.touch(root);
  }

  setTitled(root: number, titled: boolean): void {
    this.set(root, { titled });
    if (titled && this.row(root).turn === 0) this.touch(root);
    else this.unlistIfEmpty(root);
  }

  /** Begins the thread, if it is new: the author of its root and those whom it mentions follow it. */
  seed(root: number, record = this.message(root)?.record): void {
    if (this.row(root).seeded || !record) return;
    this.set(root, { seeded: true });
    // From here on, the group has threads.
    this.writes.nextTurn();
    this.follow(root, record.sender);
    this.followMentioned(root, record, this.end(root));
    // In a direct conversation, both people follow every thread.
    if (isEncryptedDirect(this.id)) for (const number of [1, 2]) this.follow(root, number);
  }

  /** `since`: default: after the answers that the thread has now. Changes nothing for a follower. */
  follow(root: number, number: number, since = this.end(root)): void {
    // 0 stands for everybody.
    if (number === 0 || this.isFollowing(root, number)) return;
    const { writes } = this;
    const value = threadTables.follow.encode({ since });
    this.follows.set(followName(root, number), true);
    writes.putRow(tables.follow.key(this.id, number, root), value);
    writes.putRow(tables.follower.key(this.id, root, number), value);
  }

  leave(root: number, number: number): void {
    if (!this.isFollowing(root, number)) return;
    const { writes } = this;
    this.follows.set(followName(root, number), false);
    writes.deleteRow(tables.follow.key(this.id, number, root));
    writes.deleteRow(tables.follower.key(this.id, root, number));
  }

  /** Makes the mentioned people follow, except for those who block the sender. */
  private followMentioned(root: number, { sender, mentions }: MemberMention, since: number): void {
    for (const number of this.notFollowing(root, mentions).slice(0, maxMentionRows))
      if (!this.base.blocks?.has(blockName(number, sender))) this.follow(root, number, since);
  }

  private notFollowing(root: number, numbers: readonly number[]): readonly number[] {
    return numbers.filter((number) => number !== 0 && !this.isFollowing(root, number));
  }

  private isFollowing(root: number, number: number): boolean {
    const name = followName(root, number);
    return this.follows.get(name) ?? this.base.follows.has(name);
  }

  private end(root: number): number {
    return this.row(root).tail.at(-1) ?? root;
  }

  private putAnswer(seq: number, record: MessageRecord): void {
    const { thread: root, mentions } = record;
    const value = threadTables.answer.encode(replyOf(record));
    this.writes.putRow(tables.answer.key(this.id, root, seq), value);
    const { lastMention } = this.row(root);
    this.set(root, { lastMention: mentions.length > 0 ? Math.max(lastMention, seq) : lastMention });
  }

  /** The last answers. Unless they were read because one of them may go, only the time of the last one is right. */
  private tail(root: number) {
    const { tail, senders, lastTime: time } = this.row(root);
    const known = this.tails.get(root) ?? this.base.tails.get(root);
    return known ?? tail.map((seq, i) => ({ seq, sender: senders[i] ?? 0, time }));
  }

  private setTail(root: number, known: ReturnType<ThreadCommitBuilder['tail']>, added: number): void {
    this.tails.set(root, known);
    const last = known.slice(-tailLength);
    this.set(root, {
      answers: this.row(root).answers + added,
      tail: last.map(({ seq }) => seq),
      senders: last.map(({ sender }) => sender),
      lastTime: last.at(-1)?.time ?? 0,
    });
  }

  /** Puts the thread first in lists. */
  private touch(root: number): void {
    const { writes } = this;
    this.unlist(root);
    const { turn, seq, time } = writes.nextTurn();
    writes.putRow(
      tables.activity.key(this.id, latestFirst(turn)),
      threadTables.activity.encode({ root, seq }),
    );
    this.set(root, { turn, time });
  }

  private unlistIfEmpty(root: number): void {
    const { answers, titled } = this.row(root);
    if (answers === 0 && !titled) this.unlist(root);
  }

  private unlist(root: number): void {
    const { turn } = this.row(root);
    if (turn === 0) return;
    this.writes.deleteRow(tables.activity.key(this.id, latestFirst(turn)));
    this.set(root, { turn: 0 });
  }

  private set(root: number, change: Partial<ThreadRecord>): void {
    const row = { ...this.row(root), ...change };
    this.rows.set(root, row);
    this.writes.putRow(tables.thread.key(this.id, root), threadTables.thread.encode(row));
  }
}
