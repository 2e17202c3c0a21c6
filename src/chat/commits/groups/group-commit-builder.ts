import { isEncrypted, isEncryptedDirect } from '../../../model/content/encryption.js';
import { aliasesOfAll } from '../../../model/markup/mentions.js';
import type { Key, Write } from '../../../storage/kv/store.js';
import type { GroupEvent, Member, Message, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import {
  authorize,
  requireWritable,
  mayMentionAll,
  type GroupAction,
} from '../../membership/group-permissions.js';
import { membersIn } from '../../message-log/member-lookup.js';
import { editedMentionRows, mentionRows } from '../../message-log/mention-rows.js';
import { urgentIn } from '../../message-log/message-content.js';
import { plainMessage, type StoredMessage } from '../../message-log/message-log.js';
import { toMessage } from '../../message-log/to-message.js';
import { foldUsername } from '../../people/username.js';
import type { Writer } from '../../people/usernames.js';
import type {
  GroupHeadRecord,
  GroupRecord,
  InvitationRecord,
  MemberRecord,
  MentionRecord,
} from '../../tables/group-tables.js';
import { isImported } from '../../tables/imported-id.js';
import { isReadable } from '../../tables/readable-ranges.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables } from '../../tables/tables.js';
import {
  blockOf,
  firstOf,
  isAside,
  noSenders,
  senderBlock,
  withAside,
  withSender,
  withoutSenders,
  type Senders,
} from '../../tables/sender-blocks.js';
import { LogCommitBuilder, type CommitBase } from '../messages/log-commit-builder.js';
import {
  isHandling,
  type AnswerUrgent,
  type Append,
  type Delete,
  type LogOperation,
  type Edit,
  type MessageOperation,
} from '../messages/message-operations.js';
import { noThreads, type ThreadNeed } from '../threads/thread-base.js';
import { ThreadCommitBuilder, type Place, type ThreadWrites } from '../threads/thread-commit-builder.js';
import { titleFrom } from '../threads/thread-title.js';
import { GroupReports } from './group-reports.js';
import type { GroupState } from './group-state.js';

/** A change of members, roles or settings. */
export type GroupChange = {
  readonly type: 'change';
  /** Folded usernames of the members that `apply` needs. */
  readonly names: readonly string[];
  /** Approximate number of writes in the commit. */
  readonly weight: number;
  /** Whether the change may use a full store's whole reserve. */
  readonly frees: boolean;
  /** The threads that `apply` needs. */
  readonly threads?: readonly ThreadNeed[] | undefined;
  /** Reads what else `apply` needs, at least as new as `state`. Throws ChatError. */
  readonly prepare?: ((state: GroupState | undefined) => Promise<void>) | undefined;
  /**
   * Makes the change, or throws ChatError before it has changed anything. `unsure`: an earlier attempt may
   * have been applied.
   */
  readonly apply: (draft: GroupCommitBuilder, unsure: boolean) => void;
  readonly reject: (error: unknown) => void;
};

export type GroupOperation = LogOperation | GroupChange;

export const emptyGroupHead: GroupHeadRecord = {
  seq: 0,
  lastTime: 0,
  closed: false,
  deletions: 0,
  memberCount: 0,
  lastNumber: 0,
  changes: 0,
  lastMention: 0,
  senders: noSenders,
  reports: 0,
  threadTurn: 0,
  epoch: 0,
};

/** Builds one commit to a group. */
export class GroupCommitBuilder extends LogCommitBuilder<GroupOperation, GroupState> implements ThreadWrites {
  head: GroupHeadRecord | undefined;
  private record: GroupRecord | undefined;
  private readonly members = new Map<string, MemberRecord | undefined>();
  private readonly blocks: Map<number, Senders>;
  /** Invitations that this commit changes; undefined: revoked. */
  readonly invitations = new Map<string, InvitationRecord | undefined>();
  readonly reports: GroupReports;
  readonly threads: ThreadCommitBuilder;
  /** Writes by key. Several operations may change the same row, but each is written once. */
  private readonly rows = new Map<string, Write>();

  constructor(
    private readonly before: GroupState | undefined,
    base: CommitBase,
  ) {
    super(base);
    this.head = before?.head;
    this.record = before?.group;
    this.blocks = new Map(before?.blocks);
    this.reports = new GroupReports(this, before?.reported);
    this.threads = new ThreadCommitBuilder(base.conversationId, this, before?.threads ?? noThreads);
  }

  get groupId(): string {
    return this.base.conversationId;
  }

  get now(): Time {
    return this.base.now;
  }

  override get changed(): boolean {
    // A change of the head alone counts too: it tells other writers that their data is out of date.
    return super.changed || this.rows.size > 0 || this.head !== this.before?.head;
  }

  /** Throws CONVERSATION_NOT_FOUND if the group does not exist or was deleted. */
  get group(): GroupRecord {
    return this.requireOpen();
  }

  /** A present or former member. The operation has to list it in `names`. */
  member(folded: string): MemberRecord | undefined {
    if (this.members.has(folded)) return this.members.get(folded);
    if (this.before && !this.before.members.has(folded)) throw new Error(`the member ${folded} was not read`);
    return this.before?.members.get(folded);
  }

  /**
   * The member who makes the change. Throws CONVERSATION_NOT_FOUND, or the reason why the member may not do
   * it.
   */
  actor({ accountId, folded }: Writer, action?: GroupAction): MemberRecord {
    const { group } = this;
    const member = this.member(folded);
    if (member?.accountId !== accountId || member.state !== 'in')
      throw new ChatError('CONVERSATION_NOT_FOUND');
    if (action) authorize(member, action, group);
    return member;
  }

  /**
   * In an encrypted group, throws ENCRYPTION_OUTDATED unless the members are those whom the client has seen. So each
   * message is encrypted for exactly the people who are members when it is stored (G18).
   */
  requireMembersVersion(version: number | undefined): void {
    if (isEncrypted(this.groupId) && version !== this.head?.changes)
      throw new ChatError('ENCRYPTION_OUTDATED');
  }

  create(record: GroupRecord): void {
    this.head = emptyGroupHead;
    this.setGroup(record);
  }

  /** `erase`: also erases the old record from the disk. */
  setGroup(record: GroupRecord, erase = false): void {
    this.record = record;
    this.putRow(tables.group.key(this.groupId), tables.group.encode(record), erase);
    this.changeHead({});
  }

  setMember(record: MemberRecord): void {
    const folded = foldUsername(record.username);
    this.members.set(folded, record);
    this.putRow(tables.member.key(this.groupId, folded), tables.member.encode(record));
    this.changeHead({});
  }

  /** Removes a member whose account is deleted, and the name from its messages. */
  eraseMember({ username, accountId, number }: MemberRecord): void {
    const folded = foldUsername(username);
    this.members.set(folded, undefined);
    this.deleteRow(tables.member.key(this.groupId, folded));
    this.putRow(
      tables.person.key(this.groupId, number),
      tables.person.encode({ accountId, username: '' }),
      true,
    );
    if (isEncryptedDirect(this.groupId)) {
      const names = this.group.title.split(', ').filter((name) => foldUsername(name) !== folded);
      this.setGroup({ ...this.group, title: names.join(', ') }, true);
    }
    // The reactions stay on the messages. Only the index by account is deleted.
    const reactions = tables.reacted.range(this.groupId, accountId);
    this.rows.set(nameOf(reactions.start), { type: 'deleteRange', ...reactions });
    const follows = tables.follow.between(
      [this.groupId, number, 0],
      [this.groupId, number, Number.MAX_SAFE_INTEGER],
    );
    if (this.head?.threadTurn) this.rows.set(nameOf(follows.start), { type: 'deleteRange', ...follows });
    this.changeHead({});
  }

  /** Assigns a number to a person who was never a member. */
  newNumber(accountId: string, username: string): number {
    const number = (this.head?.lastNumber ?? 0) + 1;
    this.putRow(tables.person.key(this.groupId, number), tables.person.encode({ accountId, username }));
    this.changeHead({ lastNumber: number });
    return number;
  }

  /**
   * Changes the head. Also increases `changes`, which tells other writers and caches that members or settings
   * have changed.
   */
  changeHead(change: Partial<GroupHeadRecord>): void {
    const head = this.head ?? emptyGroupHead;
    this.head = { ...head, changes: head.changes + 1, ...change };
  }

  putRow(key: Key, value: Uint8Array, erase = false): void {
    this.rows.set(nameOf(key), { type: 'put', key, value, erase });
  }

  /** Adds a message about a change in the group. */
  announce(
    sender: number,
    kind: GroupEvent['kind'],
    { subjects = [], text = '' }: { readonly subjects?: readonly number[]; readonly text?: string } = {},
  ): void {
    this.addMessage({
      ...plainMessage,
      sender,
      text,
      clientMessageId: '',
      mentions: [],
      event: kind,
      subjects,
    });
  }

  /** Adds a message with a time of its own, which may be earlier than now. */
  addHistory(written: Omit<MessageRecord, 'ordinal' | 'appended'>) {
    return this.addMessage(written, written.createTime);
  }

  deleteRow(key: Key): void {
    this.rows.set(nameOf(key), { type: 'delete', key });
  }

  nextTurn() {
    const head = this.head ?? emptyGroupHead;
    this.head = { ...head, threadTurn: head.threadTurn + 1 };
    return { turn: head.threadTurn + 1, seq: head.seq, time: head.lastTime };
  }

  changedMessage(seq: number): StoredMessage | undefined {
    return this.messages.rewritten(seq);
  }

  /** Gives a stored message another thread or title. The caller updates the threads. */
  replace(message: StoredMessage, place: Place): MessageRecord {
    const { seq, record } = this.messages.rewrite(message, place);
    if (isAside(record) !== isAside(message.record))
      this.changeSender(seq, (senders, index) => withAside(senders, isAside(record), index));
    // The writer reads annotations only for edits, reactions and pins.
    this.messages.setAnnotation(seq, this.before?.threads?.annotations.get(seq) ?? {});
    this.log(seq);
    return record;
  }

  /** Calls `tell` once the commit is durable. */
  onDone(tell: () => void): void {
    this.tell(tell);
  }

  state(revision: number): GroupState | undefined {
    const { head, record } = this;
    if (!head) return undefined;
    const members = this.before?.members ?? new Map<string, MemberRecord | undefined>();
    for (const [name, member] of this.members) members.set(name, member);
    const group = head.closed ? undefined : record;
    const reported = this.reports.index;
    return { head, group, revision, members, blocks: new Map(), authors: new Map(), reported };
  }

  protected apply(operation: GroupOperation): void {
    if (operation.type === 'append') this.append(operation);
    else if (operation.type === 'delete') this.delete(operation);
    else if (operation.type === 'change') this.changeGroup(operation);
    else if (operation.type === 'escalate') this.escalate(operation, this.head?.closed ?? true);
    else this.change(operation);
  }

  private changeGroup(operation: GroupChange): void {
    const { unsure } = this.base;
    try {
      operation.apply(this, unsure);
    } catch (cause) {
      // The refusal may only be due to an earlier attempt that was applied.
      throw unsure ? new ChatError('OUTCOME_UNKNOWN', { cause }) : cause;
    }
  }

  private requireOpen(): GroupRecord {
    if (!this.record || !this.head || this.head.closed) throw new ChatError('CONVERSATION_NOT_FOUND');
    return this.record;
  }

  /** Includes former members, so that a repeated message is recognised after its sender has left. */
  protected senderOf({ sender }: Append): number {
    // Nobody can send to a deleted group or look up messages there.
    if (!this.record) throw new ChatError('CONVERSATION_NOT_FOUND');
    const member = this.member(sender.folded);
    return member?.accountId === sender.accountId ? member.number : -1;
  }

  protected write(operation: Append): Message {
    const { sender, text, clientMessageId, mentioned, replyTo, forwardedFrom, files } = operation;
    const author = this.actor(sender, 'post');
    this.requireMembersVersion(operation.membersVersion);
    const people = new Map([[author.number, personOf(author)], ...this.mentionedBy(author, mentioned)]);
    const quoted = this.quoted(operation);
    if (quoted && !isReadable(author.readable, quoted.seq)) throw new ChatError('REPLY_NOT_FOUND');
    const place = this.threads.place(operation, author, quoted, this.group.topics);
    const told = quoted && this.before?.authors.get(quoted.record.sender);
    const answered = told && !told.deleted ? quoted.record.sender : 0;
    if (told && answered > 0) people.set(answered, told);
    const wanted = [...people.keys()].filter((number) => number !== author.number);
    const mentions = this.threads.reachable(place, wanted, [answered]);
    const { seq, record } = this.addMessage({
      ...plainMessage,
      sender: author.number,
      text,
      clientMessageId,
      mentions,
      event: '',
      subjects: [],
      replyTo,
      answered,
      forwardedFrom,
      files,
      content: operation.content,
      teams: this.storedTeams(operation.teams, wanted, mentions),
      ...place,
    });
    this.threads.add(seq, record);
    this.writeMentions(seq, mentionRows(record));
    return toMessage(this.groupId, seq, record, membersIn(people));
  }

  protected changerOf({ type, sender, seq }: MessageOperation): number {
    // Members who may not send messages may not edit old ones either.
    const action = type === 'edit' || type === 'amend' ? 'post' : type === 'pin' ? 'moderate' : undefined;
    const { number, readable } = this.actor(sender, action);
    requireWritable(this.group);
    if (!isReadable(readable, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    return number;
  }

  protected override moderates(sender: Writer): boolean {
    return this.actor(sender).role !== 'member';
  }

  /** The person who handles an alert follows its thread. The readers of an announcement to everyone don't. */
  protected override answerUrgent(operation: AnswerUrgent, person: number): void {
    super.answerUrgent(operation, person);
    const { seq, record } = this.messages.get(operation.seq);
    if (!isHandling(operation) || urgentIn(record)?.mode !== 'any') return;
    if (record.thread === 0) this.threads.seed(seq, record);
    this.threads.follow(record.thread || seq, person);
  }

  protected editMentions(
    { sender, mentioned, teams, membersVersion }: Edit,
    { seq, record }: StoredMessage,
  ): Pick<MessageRecord, 'mentions' | 'teams'> {
    const author = this.actor(sender);
    this.requireMembersVersion(membersVersion);
    const { answered } = record;
    const named = [
      ...this.mentionedBy(author, mentioned, record.mentions).keys(),
      ...(answered > 0 ? [answered] : []),
    ];
    const wanted = [...new Set(named)].filter((number) => number !== author.number);
    const mentions = this.threads.reachable(record, wanted, record.mentions);
    const change = { mentions, teams: this.storedTeams(teams, wanted, mentions) };
    const added = mentions.filter((number) => !record.mentions.includes(number));
    this.writeMentions(seq, editedMentionRows(record, { ...record, ...change }));
    if (record.thread > 0 && (added.length > 0 || mentions.length < record.mentions.length))
      this.threads.mention(seq, { ...record, mentions }, added);
    const { head } = this;
    if (head && added.length > 0) this.head = { ...head, lastMention: Math.max(head.lastMention, seq) };
    return change;
  }

  /** `mentions`: those of the `wanted` members whom the message reaches. Also marks the head. */
  private storedTeams(
    teams: Append['teams'],
    wanted: readonly number[],
    mentions: readonly number[],
  ): MessageRecord['teams'] {
    if (teams && this.head) this.head = { ...this.head, hasTeams: true };
    return teams?.map(({ name, members, skippedCount }) => {
      const numbers = members
        .flatMap((one) => this.member(one)?.number ?? [])
        .filter((one) => wanted.includes(one));
      const reached = numbers.filter((one) => mentions.includes(one));
      return [name, reached, skippedCount + numbers.length - reached.length] as const;
    });
  }

  /** A title that was taken from the text changes with it. */
  protected override editedTitle(record: MessageRecord, text: string): string {
    const isTaken = this.group.topics && record.title === titleFrom(record);
    return isTaken ? titleFrom({ ...record, text }) : record.title;
  }

  /**
   * The members that a text mentions, by number. Number 0 stands for everybody. `before`: those whom the message
   * mentions already. They stay, even if the author could not mention them now.
   */
  private mentionedBy(
    author: MemberRecord,
    names: readonly string[],
    before: readonly number[] = [],
  ): Map<number, Member> {
    const people = new Map<number, Member>();
    for (const name of names) {
      const member = name === '' ? undefined : this.member(name);
      if (member && (member.state === 'in' || before.includes(member.number))) {
        people.set(member.number, personOf(member));
      } else if (name === '' || aliasesOfAll.includes(name)) {
        if (before.includes(0) || mayMentionAll(author, this.head?.memberCount ?? 0))
          people.set(0, { accountId: '', username: '', deleted: false });
      }
    }
    return people;
  }

  private writeMentions(seq: number, rows: ReadonlyMap<number, MentionRecord | undefined>): void {
    for (const [number, row] of rows) {
      const key = tables.mention.key(this.groupId, number, seq);
      if (row) this.putRow(key, tables.mention.encode(row));
      else this.deleteRow(key);
    }
  }

  protected requireDeletable({ sender }: Delete, messages: readonly StoredMessage[]): void {
    if (!sender) {
      this.requireOpen();
      return;
    }
    const member = this.actor(sender);
    if (member.role === 'member') requireWritable(this.group);
    if (messages.some(({ seq }) => !isReadable(member.readable, seq)))
      throw new ChatError('MESSAGE_NOT_FOUND');
    if (messages.some(({ record }) => record.event !== '')) throw new ChatError('EVENT_NOT_DELETABLE');
    const ownOnly = messages.every(({ record }) => record.sender === member.number);
    if (!ownOnly && (member.role === 'member' || isEncryptedDirect(this.groupId)))
      throw new ChatError('NOT_THE_SENDER');
  }

  protected noteDeleted(messages: readonly StoredMessage[]): void {
    for (const { seq, record } of messages) {
      this.changeSender(seq, (senders, i) => withAside(withoutSenders(senders, [i]), record.thread > 0, i));
      this.threads.remove(seq, record);
    }
    this.reports.endDeleted(messages.map(({ seq }) => seq));
  }

  /** Changes the row of senders, or those in the head, that has a stored message. */
  private changeSender(seq: number, change: (senders: Senders, index: number) => Senders): void {
    const { head } = this;
    if (!head) return;
    const block = blockOf(seq);
    const index = seq - firstOf(block);
    if (block === Math.floor(head.seq / senderBlock)) {
      this.head = { ...head, senders: change(head.senders, index) };
      return;
    }
    const row = this.blocks.get(block);
    if (!row) throw new Error(`the senders of block ${block} were not read`);
    this.putSenders(block, change(row, index));
  }

  protected noteLogged(deletions: number): void {
    if (this.head) this.head = { ...this.head, deletions };
  }

  protected setEpoch(epoch: number): void {
    if (this.head) this.head = { ...this.head, epoch };
  }

  protected headWrite(): readonly Write[] {
    const rows = [...this.rows.values()];
    if (!this.head) return rows;
    const value = tables.groupHead.encode(this.head);
    return [...rows, { type: 'put', key: tables.groupHead.key(this.groupId), value }];
  }

  private addMessage(
    written: Omit<MessageRecord, 'ordinal' | 'createTime' | 'appended'>,
    time = this.base.now,
  ) {
    const head = this.head ?? emptyGroupHead;
    const seq = head.seq + 1;
    const record: MessageRecord = {
      ...written,
      ordinal: 0,
      // Message numbers define the order, not clocks. But the displayed times should not go backwards.
      createTime: Math.max(time, head.lastTime),
      appended: null,
    };
    this.put(seq, record);
    let senders = withSender(head.senders, record.event === '' && !isImported(record) ? record.sender : 0);
    senders = withAside(senders, isAside(record));
    if (seq % senderBlock === 0) {
      this.putSenders(blockOf(seq), senders);
      senders = noSenders;
    }
    const lastMention = record.mentions.length > 0 ? seq : head.lastMention;
    this.head = { ...head, seq, lastTime: record.createTime, lastMention, senders };
    return { seq, record };
  }

  private putSenders(block: number, senders: Senders): void {
    this.blocks.set(block, senders);
    this.putRow(tables.senders.key(this.groupId, block), tables.senders.encode({ senders }));
  }
}

function nameOf(key: Key): string {
  return Buffer.from(key).toString('latin1');
}

function personOf({ accountId, username }: MemberRecord): Member {
  return { accountId, username, deleted: false };
}
