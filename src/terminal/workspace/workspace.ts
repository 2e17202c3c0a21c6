import { hasKeyFiles } from '../../client-node/node-encryption.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import { InteractionClient } from '../../client/rpc/interaction-client.js';
import { DraftFolder } from '../../client-node/draft-folder.js';
import { teamNotes } from '../../client-node/team-notes.js';
import type { ChatSession } from '../../client/chat-session.js';
import type { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import type { OutboxEvent } from '../../client/outbox/outbox-delivery.js';
import { TeamClient } from '../../client/rpc/team-client.js';
import type { Message } from '../../client/types.js';
import { ConversationKeys } from '../actions/conversation-keys.js';
import { ListKeys, listHints } from '../actions/list-keys.js';
import { MessageActions } from '../actions/message-actions.js';
import { MessageSending } from '../actions/message-sending.js';
import { MentionCompletion } from '../conversation/mention-completion.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import { TerminalDrafts } from '../conversation/terminal-drafts.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import type { Logins } from '../login/logins.js';
import { layoutOf, smallest, type Layout } from '../navigation/layout.js';
import { Navigation } from '../navigation/navigation.js';
import { HelpPanel } from '../panels/help-panel.js';
import { FilePanels } from '../panels/messages/file-panels.js';
import { Panels } from '../panels/panels.js';
import type { Look, Row } from '../render/row.js';
import type { MessageBlocks } from '../timeline/message-blocks.js';
import { sentence } from '../widgets/form.js';
import { Attention } from './attention.js';
import { startListNotices } from './list-notices.js';
import { MessageAlerts, type MessageRunner } from './message-alerts.js';
import { UrgentNotice } from './urgent-notice.js';
import { watchRewinds } from './watch-rewinds.js';
import { WorkspaceData } from './workspace-data.js';

/** Milliseconds that what was just submitted may take to reach a server when the person quits. */
const lastSend = 2_000;

export type WorkspaceDependencies = {
  readonly session: ChatSession;
  readonly logins: Logins;
  readonly size: () => { readonly columns: number; readonly rows: number };
  readonly redraw: () => void;
  readonly quit: () => void;
  readonly ring: () => void;
  /** For messages of which the person is notified. */
  readonly run: MessageRunner | undefined;
  /** The login has ended; the error is undefined if the person ended it. */
  readonly onOver: (error: ClientError | undefined) => void;
};

/**
 * The screen of a person who is logged in. `WorkspaceData` loads what it shows, `Navigation` knows what is open, `Panels` opens
 * panels. The workspace divides the screen and passes each key to what has the focus.
 */
export class Workspace {
  readonly data: WorkspaceData;
  readonly navigation: Navigation;
  readonly panels: Panels;
  /** The result of the last action. The next key removes it. */
  notice: { readonly text: string; readonly tone?: Look['tone'] } | undefined;
  private readonly attention: Attention;
  private readonly alarm: MessageAlerts;
  private readonly drafts: TerminalDrafts;
  private readonly completion: MentionCompletion;
  private readonly sending: MessageSending;
  private readonly urgent: UrgentNotice;
  private readonly stop = new AbortController();
  private readonly listKeys: ListKeys;
  private readonly conversationKeys: ConversationKeys;

  constructor(private readonly parts: WorkspaceDependencies) {
    const { session, logins, redraw, quit, onOver } = parts;
    const say = (text: string, tone?: Look['tone']) => this.say(text, tone);
    const onProblem = (error: unknown) => this.say(sentence(error), 'bad');
    this.data = new WorkspaceData(session, { redraw, onProblem, onOver });
    const folder = new DraftFolder(logins.stateFolder, session.saved.accountId);
    const { model } = this.data;
    const field = () => (this.navigation.open?.thread ? undefined : this.navigation.open?.draft);
    this.drafts = new TerminalDrafts({ session, model, folder, field, redraw, onProblem });
    this.navigation = new Navigation({ session, model, drafts: this.drafts, redraw, onProblem });
    this.panels = new Panels(this.navigation, {
      session,
      model,
      drafts: this.drafts,
      logins,
      say,
      quit,
      onKey: (key) => this.onKey(key),
      leave: (action) => this.data.leave(action),
    });
    const { panelOpener } = this.navigation;
    const { client, outbox, saved } = session;
    this.attention = new Attention(client.clock);
    const { accountId, username } = saved;
    this.alarm = new MessageAlerts({
      model,
      accountId,
      username,
      ring: parts.ring,
      run: parts.run,
      isWatched: (id, threadSeq) =>
        this.isWatched && this.shownId === id && this.navigation.open?.thread?.threadSeq === threadSeq,
      onProblem: (problem) => this.say(problem, 'bad'),
    });
    const ownGroups = () =>
      model
        .getSnapshot()
        .conversations.flatMap(({ title, group }) => (group ? [{ title, handle: group.handle }] : []));
    const { people } = model;
    this.completion = new MentionCompletion({
      client,
      teams: TeamClient.of(client),
      commands: InteractionClient.of(client),
      accountId,
      people,
      ownGroups,
      redraw,
      say,
    });
    this.listKeys = new ListKeys(this, quit);
    this.sending = new MessageSending(panelOpener, {
      outbox,
      say,
      quit,
      showHelp: () => this.panels.showHelp(),
    });
    const files = new FilePanels(panelOpener, { session, stateFolder: logins.stateFolder, say });
    const actions = new MessageActions(panelOpener, {
      session,
      files,
      say,
      openThread: (thread) => this.navigation.openThread(thread),
      showMove: (open, message) => this.panels.threads.showMove(open, message),
    });
    const show = (message: Message) => actions.showUrgent(message);
    this.urgent = new UrgentNotice({ client, model, say, show, ring: parts.ring });
    this.conversationKeys = new ConversationKeys(this, {
      actions,
      files,
      sending: this.sending,
      completion: this.completion,
    });
  }

  get username(): string {
    return this.parts.session.saved.username;
  }

  /** All known servers; the one in use comes first. */
  get servers(): readonly string[] {
    return this.parts.session.client.servers;
  }

  start(): void {
    this.parts.session.outbox.on((event) => this.onOutbox(event));
    void this.drafts.start();
    const say = (text: string, tone?: Look['tone']) => this.say(text, tone);
    const hasKeys = async () =>
      hasKeyFiles(this.parts.logins.stateFolder, this.parts.session.saved.accountId);
    startListNotices(
      { client: this.parts.session.client, model: this.data.model, say, hasKeys },
      this.stop.signal,
    );
    this.panels.drill.start({ ring: this.parts.ring, isPaged: () => this.urgent.hasPending });
    this.urgent.start();
    this.panels.notices.start(() => this.parts.redraw());
    this.panels.health.start(() => this.parts.redraw());
    this.data.start();
    const { navigation, data, panels, parts } = this;
    const warn = (text: string) => this.say(text, 'bad');
    watchRewinds(
      { client: parts.session.client, model: data.model, lost: panels.lost, navigation, warn },
      this.stop.signal,
    );
  }

  /** Number of messages that were not sent yet. The next client of this account on this machine sends them. */
  get waiting(): number {
    return this.parts.session.outbox.entries.filter(({ state }) => state !== 'refused').length;
  }

  get unsavedChanges(): number {
    return this.parts.session.outbox.changes.length;
  }

  /** After closing: new texts of sent messages that the outbox could not store. They are kept nowhere. */
  get lostEdits(): readonly string[] {
    return this.sending.lostEdits;
  }

  /** Sends what was submitted, saves drafts, and ends all running work. */
  async close(): Promise<void> {
    this.panels.drill.close();
    this.urgent.close();
    this.panels.notices.close();
    this.panels.health.close();
    this.alarm.close();
    this.stop.abort();
    await this.settleSending();
    this.completion.stop();
    await this.navigation.close();
    // Without a connection, messages wait in the outbox anyway.
    const patience = this.data.connection.isGood ? lastSend : 0;
    await Promise.all([this.drafts.close(), this.parts.session.outbox.finish(patience)]);
    await this.data.close();
  }

  /** A text that can't be kept returns to its field. This comes before drafts are saved, so that it becomes one. */
  private async settleSending(): Promise<void> {
    const stop = new AbortController();
    const settle = async () => {
      await this.completion.settled();
      await this.sending.settled();
      stop.abort();
    };
    void settle();
    await this.parts.session.client.clock.wait(lastSend, stop.signal);
  }

  get layout(): Layout {
    const { columns, rows } = this.parts.size();
    const { focus, open } = this.navigation;
    return layoutOf(columns, this.noticeRow ? rows - 1 : rows, focus, open?.editor);
  }

  /** Has a row of its own above the keys, if the screen has room for it. */
  get noticeRow(): Row | undefined {
    const { notices, health } = this.panels;
    return this.parts.size().rows > smallest.rows ? (notices.row ?? health.row) : undefined;
  }

  get hints(): readonly Hint[] {
    const { panel, focus, open } = this.navigation;
    if (panel) return panel.hints;
    return focus === 'list' || !open ? listHints : this.conversationKeys.hintsFor(open);
  }

  /** How to get help and how to quit, which the last row always shows. A panel has Esc. */
  get lastHints(): readonly Hint[] {
    const { panel, focus } = this.navigation;
    if (panel) return [];
    return [
      // Some terminals keep F1 for themselves.
      [focus === 'text' ? 'F1' : '?', 'help'],
      ['^C', 'quit'],
    ];
  }

  /** The messages as they are shown. The selected one is marked only while keys act on it. */
  blocksOf(open: OpenConversation): MessageBlocks {
    return open.blocks(this.layout.messages?.columns ?? 80, this.navigation.focus === 'messages');
  }

  say(text: string, tone?: Look['tone']): void {
    this.notice = { text, tone };
    this.parts.redraw();
  }

  onKey(key: Key): void {
    const { panel } = this.navigation;
    this.data.model.presence.active();
    this.attention.use();
    this.notice = undefined;
    const name = shortcut(key);
    if (name === 'f1' && !(panel instanceof HelpPanel)) this.panels.showHelp();
    else if (panel) panel.onKey(key);
    else if (!this.onSearchKey(key) && !this.onGlobalKey(name)) this.onPaneKey(key, name);
    this.parts.redraw();
  }

  /** The terminal's window got the focus, or lost it. */
  onFocus(has: boolean): void {
    this.attention.focus(has);
    this.parts.redraw();
  }

  /** Somebody looks at the messages: what is visible of them counts as read. */
  get isWatched(): boolean {
    return this.navigation.panel === undefined && this.attention.isThere;
  }

  /** Id of the conversation whose messages are on the screen. */
  private get shownId(): string | undefined {
    return this.layout.messages && this.navigation.open?.timeline.conversationId;
  }

  /** Marks messages as read and loads more, depending on what is visible. To be called after each drawing. */
  settle(): void {
    const { layout, navigation } = this;
    this.panels.settle();
    const { open, marks, lines } = navigation;
    if (open && layout.messages) {
      open.settle(this.blocksOf(open), layout.messages.rows, this.isWatched);
    }
    if (marks.at > lines.length - 20) void this.data.loadMore();
  }

  /** Tells whom the teams in a message have not reached. */
  private async tellUnreached(message: Message): Promise<void> {
    const notes = await teamNotes(TeamClient.of(this.parts.session.client), message);
    if (notes.length > 0) this.say(notes.join(' '));
  }

  private onOutbox(event: OutboxEvent): void {
    if (event.type === 'stored' && event.message.content?.type === 'urgent')
      void this.urgent.tellUnreachable(event.message);
    else if (event.type === 'stored' && event.message.teams) void this.tellUnreached(event.message);
    if (event.type === 'refused') this.explainRefusal(event.entry);
    if (event.type !== 'changeStored' && event.type !== 'changeRefused') return;
    const { change } = event.changeEntry;
    if (event.type === 'changeRefused') {
      const { conversations } = this.data.model.getSnapshot();
      const title = conversations.find(({ id }) => id === change.conversationId)?.title;
      const where = title ? `the end of the conversation with ${printable(title)}` : 'holdfast outbox';
      this.say(`A change wasn't saved. See ${where}.`, 'bad');
    } else if (change.kind === 'delete')
      this.say(change.forEveryone ? 'Deleted for everyone.' : 'Deleted for you.');
  }

  private explainRefusal({ target: { conversationId }, problem }: OutboxEntry): void {
    if (conversationId === undefined) return;
    if (problem?.reason === 'ENCRYPTION_NOT_SET_UP' || problem?.reason === 'ENCRYPTION_DEVICE_UNAPPROVED')
      this.say('Not sent: this device has no encryption keys. Press Ctrl-O, then x.', 'bad');
    if (problem?.reason !== 'ENCRYPTION_CONFIRMATION_NEEDED') return;
    if (this.shownId === conversationId && !this.navigation.panel)
      this.panels.trust
        .showMembers(conversationId)
        .catch((error: unknown) => this.say(sentence(error), 'bad'));
    else this.say('An encrypted message was not sent. In its conversation, press Ctrl-G, then x.', 'bad');
  }

  private onSearchKey(key: Key): boolean {
    const { open } = this.navigation;
    return open !== undefined && this.conversationKeys.onSearchKey(open, key);
  }

  private onGlobalKey(name: string): boolean {
    switch (name) {
      case 'ctrl+r':
        this.panels.showSearch();
        return true;
      case 'ctrl+f': {
        const { open } = this.navigation;
        if (open) this.conversationKeys.find(open);
        else this.panels.showSearch();
        return true;
      }
      case 'ctrl+n':
        this.panels.showPeople();
        return true;
      case 'ctrl+o':
        this.panels.showMenu();
        return true;
      case 'ctrl+g':
        this.panels.showConversation();
        return true;
      case 'alt+a':
        void this.urgent.showPending();
        return true;
      case 'alt+up':
        this.navigation.openBeside(-1);
        return true;
      case 'alt+down':
        this.navigation.openBeside(1);
        return true;
      case 'tab': {
        const { focus, open } = this.navigation;
        if (focus !== 'text' || !open || !this.completion.complete(open)) this.navigation.moveFocus(1);
        return true;
      }
      case 'shift+tab':
        this.navigation.moveFocus(-1);
        return true;
      default:
        return false;
    }
  }

  private onPaneKey(key: Key, name: string): void {
    const { focus, open } = this.navigation;
    if (focus === 'list') this.listKeys.onKey(name);
    else if (open) this.conversationKeys.onKey(open, key, name);
  }
}
