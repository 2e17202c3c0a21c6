import { isEncrypted } from '../../model/content/encryption.js';
import { codeColors } from '../render/code-colors.js';
import type { ChatClient } from '../../client/chat-client.js';
import { printable } from '../../client/display-text/printable.js';
import { isInConversation, threadName } from '../../client/display-text/thread-summary.js';
import { typingText } from '../../client/display-text/typing-text.js';
import { DirectReceipts } from '../../client/read-receipts/direct-receipts.js';
import type { ThreadName } from '../../client/rpc/thread-client.js';
import { asDirect, targetOfConversation } from '../../client/rules/conversation-names.js';
import { rightsIn } from '../../client/rules/group-rights.js';
import { threadKey } from '../../client/rules/thread-key.js';
import { readAllThreads } from '../../client/threads/thread-list.js';
import type { Timeline, TimelineSnapshot } from '../../client/timeline.js';
import type { Conversation, Group, Message, Target } from '../../client/types.js';
import { Editor } from '../input/editor.js';
import { titleOf, titleOfTarget } from '../render/conversation-title.js';
import { cut } from '../render/text.js';
import { MessageBlocks } from '../timeline/message-blocks.js';
import { quoteText } from '../timeline/message-extras.js';
import { MessageScroll } from '../timeline/message-scroll.js';
import { ReadReceipt } from '../timeline/read-receipt.js';
import { ShownMessages } from '../timeline/shown-messages.js';
import { ConversationDraft, type ConversationDraftDependencies } from './conversation-draft.js';
import { ConversationSearch } from './conversation-search.js';

/** Older messages are loaded when fewer blocks than this precede the first visible one. */
const ahead = 60;

export type OpenConversationDependencies = ConversationDraftDependencies & {
  readonly client: ChatClient;
  readonly account: { readonly accountId: string; readonly username: string };
};

/** The open conversation or thread: its messages, and the visible part of them. */
export class OpenConversation {
  readonly editor = new Editor();
  readonly scroll = new MessageScroll();
  readonly timeline: Timeline;
  readonly draft: ConversationDraft;
  readonly search: ConversationSearch;
  private readonly unsubscribe: () => void;
  /** Numbers of messages of blocked people that the person wants to see. */
  private readonly unfolded = new Set<number>();
  private fresh: { readonly from: number; readonly to: number } | undefined;
  private blocksKept:
    | { readonly key: string; readonly of: readonly unknown[]; readonly blocks: MessageBlocks }
    | undefined;
  /**
   * Rows that still have to be scrolled up once older messages are loaded, and the number of the first loaded message
   * at that time.
   */
  private owed: { readonly rows: number; readonly first: number } | undefined;
  private readonly shown: ShownMessages;
  private readonly readMark: ReadReceipt;
  private marked = 0;
  /** Unread messages before the newest one were never visible. */
  hasSkipped = false;
  /** In a thread: the next answer is also shown in the conversation. */
  alsoToGroup = false;
  /** The conversation as a server has just told it. Stands in until the list has it. */
  told: Conversation | undefined;
  /** The view has been moved to the first unread message. */
  private isPlaced = false;
  /** A message to show as soon as it is loaded. */
  private wanted: number | undefined;
  /** The person has seen it: a mark as unread that is put after that stays. */
  private isLookedAt = false;
  private unwatch: (() => void) | undefined;

  constructor(
    private readonly target: Target,
    private readonly parts: OpenConversationDependencies,
    /** Only this thread of the conversation is open. */
    readonly thread?: ThreadName,
  ) {
    const { model, redraw } = parts;
    const place = { begin: 'unread' } as const;
    this.timeline = thread ? model.openThread(thread, place) : model.open(target, place);
    const ends = [this.timeline, model.blocked, model.threads, codeColors].map((part) =>
      part.subscribe(redraw),
    );
    this.unsubscribe = () => ends.forEach((end) => end());
    this.shown = new ShownMessages(parts.account.accountId);
    this.readMark = new ReadReceipt(DirectReceipts.of(parts), parts.account.accountId, redraw);
    this.draft = new ConversationDraft(this.editor, () => this.names, {
      ...parts,
      threadSeq: thread?.threadSeq,
    });
    void this.draft.load();
    this.search = new ConversationSearch({
      client: parts.client,
      redraw,
      conversationId: () => this.timeline.conversationId,
      isHere: (message) =>
        thread ? (message.threadSeq ?? message.seq) === thread.threadSeq : isInConversation(message),
      goTo: (seq) => void this.goTo(seq),
    });
  }

  /** The conversation by its id and the other person or the group's name, as far as they are known. */
  get names(): Target {
    const { username, group } = this.target;
    const { conversationId } = this.timeline;
    if (conversationId === undefined) return this.target;
    const { conversation } = this.timeline.getSnapshot();
    const known = conversation && targetOfConversation(conversation);
    return { conversationId, username: known?.username ?? username, group: known?.group ?? group };
  }

  /** Whoever writes sees the username, as others can have the same name. */
  readonly nameOf = (username: string): string => this.parts.model.people.fullName(username);

  get title(): string {
    const { conversation, root } = this.timeline.getSnapshot();
    const title = conversation
      ? titleOf(asDirect(conversation, this.parts.account.username), this.nameOf)
      : titleOfTarget(this.names, this.nameOf);
    return this.thread ? `${title} ↳ ${root ? cut(threadName(root), 24) : 'thread'}` : title;
  }

  /** Undefined until it is loaded. */
  get conversation(): Conversation | undefined {
    const { conversation, left } = this.timeline.getSnapshot();
    return conversation ?? (left ? undefined : this.told);
  }

  /** Undefined for a conversation of two people, and until it is loaded. */
  get group(): Group | undefined {
    return this.conversation?.group;
  }

  /** True for a group, and for what was opened by its id and is still being loaded. */
  get mayBeGroup(): boolean {
    if (this.conversation) return this.group !== undefined;
    return this.target.username === undefined && !this.isLeft;
  }

  /** Forgets all message numbers. What is being written stays, as a new message. */
  rewind(): void {
    if (this.draft.purpose?.kind !== 'unsent') this.draft.purpose = undefined;
    this.draft.left = undefined;
    this.scroll.selected = undefined;
    this.unfolded.clear();
    this.fresh = undefined;
    this.wanted = undefined;
    this.marked = 0;
  }

  /** Goes to a message, however far back, and selects it. */
  async goTo(seq: number): Promise<void> {
    this.isPlaced = true;
    this.wanted = seq;
    const isLoaded = this.timeline.getSnapshot().messages.some((message) => message.seq === seq);
    if (!isLoaded) await this.timeline.showFrom(seq);
    this.parts.redraw();
  }

  /** Opens the field that searches here. After Escape, `back` is called, and what is visible now is shown again. */
  find(back: () => void): void {
    const { followsEnd, selected, topId } = this.scroll;
    const seq = followsEnd ? 0 : Number(selected ?? topId);
    this.search.open(() => {
      void (seq > 0 ? this.goTo(seq) : this.toEnd());
      back();
    });
  }

  /** The person is no longer in this group. */
  get isLeft(): boolean {
    return this.timeline.getSnapshot().left;
  }

  /** Why nothing can be sent; undefined if it can. */
  get closedBecause(): string | undefined {
    const { conversation, left } = this.timeline.getSnapshot();
    if (left) return "you're no longer in this channel";
    if (this.group?.readOnly) return 'an admin made this channel read-only';
    if (this.group) return rightsIn(this.group).post ? undefined : 'only moderators can post here';
    if (conversation?.closed) return "this person's account was deleted";
    return this.isBlocked ? 'you blocked this person (Ctrl-G to unblock)' : undefined;
  }

  /** This is a conversation with somebody whom the person blocks. */
  get isBlocked(): boolean {
    const { conversation } = this.timeline.getSnapshot();
    if (!conversation || conversation.group) return false;
    return conversation.members.some(({ accountId }) => this.parts.model.blocked.has(accountId));
  }

  /** Whether a message in a group stands folded, because the person blocks its sender. */
  isFolded({ senderId, seq }: Message): boolean {
    return this.group !== undefined && this.parts.model.blocked.has(senderId) && !this.unfolded.has(seq);
  }

  unfold({ seq }: Message): void {
    this.unfolded.add(seq);
  }

  /** `marked`: marks the selected message. */
  blocks(columns: number, marked: boolean): MessageBlocks {
    const snapshot = this.timeline.getSnapshot();
    this.noteFresh(snapshot);
    const selected = marked ? this.scroll.selected : undefined;
    const read = this.readMark.in(snapshot);
    const { words: found } = this.search;
    const key = [
      columns,
      selected,
      this.fresh?.from,
      this.unfolded.size,
      read,
      codeColors.isLoaded,
      ...found,
    ].join(' ');
    const { people, blocked, threads } = this.parts.model;
    const of = [snapshot, people.getSnapshot(), blocked.getSnapshot(), threads.getSnapshot()];
    const kept = this.blocksKept;
    if (!kept || kept.key !== key || kept.of.some((one, i) => one !== of[i])) {
      const options = {
        columns,
        ...this.parts.account,
        fresh: this.fresh,
        selected,
        found,
        read,
        nameOf: people.nameOf,
        threadSeq: this.thread?.threadSeq,
        threadOf: ({ conversationId, seq }: Message) => threads.get(conversationId, seq),
        isFolded: (message: Message) => this.isFolded(message),
      };
      const blocks = new MessageBlocks(snapshot, options);
      this.blocksKept = { key, of, blocks };
      return blocks;
    }
    return kept.blocks;
  }

  /** Scrolls. If messages have to be loaded first, scrolls the rest afterwards. */
  scrollBy(rows: number, blocks: MessageBlocks, height: number): void {
    const missing = this.scroll.scroll(rows, blocks, height);
    const { messages, hasOlder } = this.timeline.getSnapshot();
    const [oldest] = messages;
    this.owed = missing > 0 && hasOlder && oldest ? { rows: missing, first: oldest.seq } : undefined;
  }

  /** Loads messages near the visible ones, and marks visible messages as read. To be called after each drawing. */
  settle(blocks: MessageBlocks, height: number, isSeen: boolean): void {
    const { messages, hasOlder, hasNewer, loading, problem, conversation } = this.timeline.getSnapshot();
    if (this.owed && messages[0] && messages[0].seq < this.owed.first) {
      this.scrollBy(-this.owed.rows, blocks, height);
      this.parts.redraw();
    }
    if (!this.isPlaced && !loading && !problem) this.place(blocks, height);
    if (this.wanted !== undefined && !loading) this.showWanted(blocks, height);
    this.draft.takeMissed();
    const part = this.scroll.part(blocks, height);
    const { count } = blocks;
    if (!loading && !problem && messages.length > 0) {
      if (hasOlder && part.first < ahead) void this.timeline.loadOlder();
      else if (hasNewer && part.last > count - ahead) void this.timeline.loadNewer();
    }
    if (!isSeen || loading) return;
    if (!this.isLookedAt && conversation && !this.thread) {
      this.isLookedAt = true;
      this.parts.model.endMark(conversation.id);
    }
    this.shown.see(blocks, part);
    const seq = this.shown.readUpTo(this.timeline.getSnapshot());
    const hasSkipped = seq < (messages.at(-1)?.seq ?? 0);
    if (hasSkipped !== this.hasSkipped) this.parts.redraw();
    this.hasSkipped = hasSkipped;
    if (seq <= this.marked) return;
    this.marked = seq;
    this.timeline.markRead(seq);
  }

  /** Notes which messages are new. This does not change while the conversation is open. */
  private noteFresh({ conversation }: TimelineSnapshot): void {
    if (this.isPlaced || this.fresh || !conversation || conversation.unreadCount === 0) return;
    this.fresh = { from: conversation.readSeq + 1, to: conversation.headSeq };
  }

  /** Shows the first unread message, unless the person has scrolled already. */
  private place(blocks: MessageBlocks, height: number): void {
    this.isPlaced = true;
    const { fresh, scroll } = this;
    if (!fresh || !scroll.followsEnd) return;
    const { accountId } = this.parts.account;
    const { messages } = this.timeline.getSnapshot();
    const first = messages.find(
      (message) =>
        message.seq >= fresh.from &&
        message.senderId !== accountId &&
        !message.event &&
        !this.isFolded(message),
    );
    if (first) scroll.beginWith(String(first.seq), blocks, height);
    this.parts.redraw();
  }

  private showWanted(blocks: MessageBlocks, height: number): void {
    const id = String(this.wanted);
    if (blocks.find(id) === undefined) return;
    this.wanted = undefined;
    this.scroll.goTo(id, blocks, height);
    this.parts.redraw();
  }

  /** The number of new messages below the visible ones, as far as known. */
  get unseen(): number {
    const { conversation } = this.timeline.getSnapshot();
    return this.scroll.followsEnd ? 0 : (conversation?.unreadCount ?? 0);
  }

  /** Returns to the newest messages. */
  async toEnd(): Promise<void> {
    this.scroll.toEnd();
    if (this.timeline.getSnapshot().hasNewer) await this.timeline.showLatest();
  }

  /** What becomes of the text that is being written. */
  get purposeText(): string {
    const { parts } = this;
    const { purpose } = this.draft;
    if (!purpose) {
      if (this.alsoToGroup) return `to ${this.title} and the channel`;
      const other = parts.drafts.otherOf(this.timeline.conversationId);
      return `${this.isEncrypted ? 'encrypted, ' : ''}to ${this.title}${other ? ' ─ another device has a newer draft: Ctrl-T' : ''}`;
    }
    if (purpose.kind !== 'reply') return 'editing, Esc to cancel';
    return `reply to ${cut(quoteText(purpose.message, parts.model.people.nameOf), 40)}, Esc to cancel`;
  }

  get isEncrypted(): boolean {
    return isEncrypted(this.names.conversationId);
  }

  /** What others do here now: who is writing, or whether the other person is there. */
  get company(): string {
    const { model, account } = this.parts;
    const { conversationId } = this.timeline;
    const key = conversationId && threadKey(conversationId, this.thread?.threadSeq);
    const names = model.writing.in(key).map((person) => printable(model.people.nameOf(person)));
    if (names.length > 0) return typingText(names);
    const { conversation } = this.timeline.getSnapshot();
    if (conversation?.group?.readReceipts === 'required') return 'read receipts required';
    if (!conversation || conversation.group) return '';
    const other = conversation.members.find(({ accountId }) => accountId !== account.accountId);
    if (!other || other.deleted) return '';
    this.unwatch ??= model.presence.watch([other.accountId]);
    return { active: 'online', away: 'away', offline: '' }[model.presence.of(other.accountId)];
  }

  /** Marks all messages as read, including those that were never visible. */
  async markAllRead(): Promise<void> {
    const seq = this.timeline.getSnapshot().conversation?.headSeq ?? 0;
    this.marked = Math.max(this.marked, seq);
    this.timeline.markRead(seq);
    const { model, client } = this.parts;
    if (this.timeline.getSnapshot().conversation?.threadNews && !this.thread)
      await readAllThreads(model, client, this.timeline.conversationId);
  }

  /** Removes the mark of new messages after an answer. */
  forgetFresh(): void {
    this.fresh = undefined;
  }

  async close(): Promise<void> {
    this.unsubscribe();
    this.unwatch?.();
    this.search.stop();
    this.readMark.close();
    this.timeline.close();
    await this.draft.close();
  }
}
