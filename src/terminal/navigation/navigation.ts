import type { ChatModel } from '../../client/chat-model.js';
import type { ChatSession } from '../../client/chat-session.js';
import type { People } from '../../client/people.js';
import type { ThreadName } from '../../client/rpc/thread-client.js';
import { targetOfConversation } from '../../client/rules/conversation-names.js';
import { serverClock } from '../../client/transport/server-clock.js';
import type { Conversation, Message, Target } from '../../client/types.js';
import { OpenConversation } from '../conversation/open-conversation.js';
import type { TerminalDrafts } from '../conversation/terminal-drafts.js';
import type { Panel, PanelOpener } from '../widgets/panel.js';
import { conversationLines, lineFor, type ConversationLine } from './conversation-lines.js';

/** What keys act on. */
export type Focus = 'list' | 'messages' | 'text';

export type NavigationDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly drafts: TerminalDrafts;
  readonly redraw: () => void;
  /** Reports a draft that could not be loaded or saved. */
  readonly onProblem: (error: unknown) => void;
};

/** Where the person is: the chosen line of the list, the open conversation, the panel over both, and the focus. */
export class Navigation {
  focus: Focus = 'list';
  open: OpenConversation | undefined;
  /** Each was opened from the one before it. */
  private panels: readonly { readonly panel: Panel; readonly again: (() => void) | undefined }[] = [];
  /** For panels, which can close themselves or open another one. */
  readonly panelOpener: PanelOpener;
  /** Id of the chosen line. */
  private cursor: string | undefined;
  /** Id of the line that was opened. */
  private openId: string | undefined;
  /** Resolves once the drafts of closed conversations are saved. */
  private closing: Promise<unknown> = Promise.resolve();

  constructor(private readonly parts: NavigationDependencies) {
    this.panelOpener = {
      redraw: parts.redraw,
      close: () => this.closePanel(),
      back: (to) => this.goBack(to),
      show: (panel, again) => this.showPanel(panel, again),
    };
  }

  /** The one that is shown. */
  get panel(): Panel | undefined {
    return this.panels.at(-1)?.panel;
  }

  /** How people are called. */
  get people(): People {
    return this.parts.model.people;
  }

  /** The list of conversations. */
  get lines(): readonly ConversationLine[] {
    const { session, model } = this.parts;
    const { outbox, saved } = session;
    return conversationLines(model.getSnapshot(), {
      outbox: outbox.entries,
      me: saved,
      open: this.open?.names,
      now: serverClock.time(),
      nameOf: model.people.nameOf,
    });
  }

  /** Indexes of the chosen and of the open line; -1 if no line is open. */
  get marks(): { readonly at: number; readonly open: number } {
    const { lines } = this;
    const openAs = this.open?.names;
    const open = lines.findIndex(
      ({ id, target }) =>
        (openAs?.conversationId !== undefined && openAs.conversationId === target.conversationId) ||
        (this.open !== undefined && id === this.openId),
    );
    const at = lines.findIndex(({ id }) => id === this.cursor);
    return { at: at < 0 ? Math.max(0, open) : at, open };
  }

  /** Unread messages that the person wants to know of, in conversations that are not open. */
  get unreadElsewhere(): number {
    const { lines, marks } = this;
    return lines.reduce((sum, { counted }, i) => (i === marks.open ? sum : sum + counted), 0);
  }

  /** Chooses a line further down, or up if negative. */
  moveCursor(by: number): void {
    const { lines, marks } = this;
    this.cursor = lines[Math.max(0, Math.min(lines.length - 1, marks.at + by))]?.id;
  }

  openChosen(): void {
    const line = this.lines[this.marks.at];
    if (line) this.openTarget(line.target);
  }

  /** Opens the conversation above or below the open one. */
  openBeside(by: 1 | -1): void {
    const { lines, marks } = this;
    const next = lines[marks.open < 0 ? 0 : marks.open + by];
    if (next) this.openTarget(next.target);
  }

  /** Opens a conversation, which may have no messages yet. */
  openTarget(target: Target): void {
    this.show(target, undefined);
  }

  /** Opens a conversation that a server has just told, and that the list may not have yet. */
  openTold(conversation: Conversation): void {
    this.openTarget(targetOfConversation(conversation));
    if (this.open) this.open.told = conversation;
  }

  openThread(thread: ThreadName): void {
    this.show({ conversationId: thread.conversationId }, thread);
  }

  /** Returns from a thread to its first message in the group. */
  leaveThread(): void {
    const { thread } = this.open ?? {};
    if (thread) this.openMessage({ conversationId: thread.conversationId, seq: thread.threadSeq });
  }

  /** Shows a message and selects it, an answer in its thread. */
  openMessage({
    conversationId,
    seq,
    threadSeq,
  }: Pick<Message, 'conversationId' | 'seq' | 'threadSeq'>): void {
    this.show({ conversationId }, threadSeq === undefined ? undefined : { conversationId, threadSeq });
    this.focus = 'messages';
    void this.open?.goTo(seq);
  }

  private show(target: Target, thread: ThreadName | undefined): void {
    const { session, model, redraw, onProblem } = this.parts;
    const drafts = thread ? this.parts.drafts.ofThread(thread.threadSeq) : this.parts.drafts;
    this.closePanel();
    const line = lineFor(this.lines, target);
    const id = line?.id ?? target.conversationId ?? `with ${target.username?.toLowerCase() ?? ''}`;
    this.cursor = id;
    this.focus = 'text';
    const isOpen = this.open && (this.openId === id || (line && this.lines[this.marks.open]?.id === id));
    if (isOpen && this.open?.thread?.threadSeq === thread?.threadSeq) return;
    this.closing = Promise.all([this.closing, this.open?.close()]);
    this.openId = id;
    const { client, saved: account } = session;
    const parts = { client, model, drafts, account, redraw, after: this.closing, onProblem };
    this.open = new OpenConversation(line?.target ?? target, parts, thread);
    redraw();
  }

  /** Closes a conversation, if it is the open one. */
  closeConversation(id: string): void {
    if (this.open?.names.conversationId !== id) return;
    this.closing = Promise.all([this.closing, this.open.close()]);
    this.open = undefined;
    this.openId = undefined;
    this.focus = 'list';
    this.parts.redraw();
  }

  /** Moves the focus to the next pane, or to the previous one. */
  moveFocus(by: 1 | -1): void {
    const order: readonly Focus[] = this.open ? ['list', 'messages', 'text'] : ['list'];
    const at = order.indexOf(this.focus);
    this.focus = order[(at + by + order.length) % order.length] ?? 'list';
  }

  showPanel(panel: Panel, again?: () => void): void {
    this.panels = [...this.panels, { panel, again }];
    this.parts.redraw();
  }

  /** Closes all panels. */
  closePanel(): void {
    this.keepPanels(0);
  }

  /** Whether one of the open panels is of this kind. */
  hasPanel(is: (panel: Panel) => boolean): boolean {
    return this.panels.some(({ panel }) => is(panel));
  }

  private goBack(to?: Panel): void {
    const known = this.panels.findIndex(({ panel }) => panel === to);
    const at = known < 0 ? this.panels.length - 2 : known;
    const again = this.panels[at]?.again;
    this.keepPanels(again ? at : at + 1);
    again?.();
  }

  private keepPanels(count: number): void {
    const closed = this.panels.slice(Math.max(0, count));
    this.panels = this.panels.slice(0, Math.max(0, count));
    for (const { panel } of closed) panel.close?.();
    this.parts.redraw();
  }

  /** Resolves once all drafts are saved. */
  async close(): Promise<void> {
    this.closePanel();
    await Promise.all([this.closing, this.open?.close()]);
  }
}
