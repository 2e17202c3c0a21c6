import { ConversationSearch } from '../conversation/conversation-search.js';
import type { MentionCompletion } from '../conversation/mention-completion.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import { editWith } from '../input/editor-keys.js';
import type { Key } from '../input/key-parser.js';
import { deleteKey, messageActionOf } from '../input/message-keys.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import type { Layout } from '../navigation/layout.js';
import type { Navigation } from '../navigation/navigation.js';
import type { FilePanels } from '../panels/messages/file-panels.js';
import type { Panels } from '../panels/panels.js';
import type { Look } from '../render/row.js';
import type { MessageBlocks } from '../timeline/message-blocks.js';
import { sentence } from '../widgets/form.js';
import type { MessageActions } from './message-actions.js';
import type { MessageSending } from './message-sending.js';

const messagesHints: readonly Hint[] = [
  ['↑↓', 'choose'],
  [deleteKey.key, deleteKey.hint],
  ['Esc', 'list'],
  ['Tab', 'type'],
  ['/', 'find'],
];
const textHints: readonly Hint[] = [
  ['Enter', 'send'],
  ['Alt-Enter', 'new line'],
  ['Esc', 'messages'],
  ['^P', 'attach'],
  ['^O', 'menu'],
  ['^F', 'search'],
  ['^N', 'find people'],
  ['^S', 'send later'],
  ['Alt-P', 'poll'],
  ['Alt-U', 'urgent'],
];

/** What the conversation keys need of the workspace. */
export interface ConversationWorkspace {
  readonly layout: Layout;
  readonly navigation: Navigation;
  readonly panels: Panels;
  blocksOf(open: OpenConversation): MessageBlocks;
  say(text: string, tone?: Look['tone']): void;
}

/** Follows the hints that are always there. */
const groupHint: Hint = ['^G', 'details'];
const threadHint: Hint = ['^G', 'thread'];

/** Keys that don't work in an encrypted conversation. */
const plainOnly = new Set(['^S', 'Alt-P']);
const pagingKeys = new Set(['pageup', 'pagedown', 'end']);

/** The keys of the open conversation: of its messages, and of the text below them. */
export class ConversationKeys {
  /** Id of the last piece of input that had several lines. */
  private pastedPiece: number | undefined;

  constructor(
    private readonly workspace: ConversationWorkspace,
    private readonly parts: {
      readonly actions: MessageActions;
      readonly sending: MessageSending;
      readonly completion: MentionCompletion;
      readonly files: FilePanels;
    },
  ) {}

  /** False if the key has no meaning here. */
  onKey(open: OpenConversation, key: Key, name: string): boolean {
    if (this.workspace.navigation.focus === 'messages') return this.onMessagesKey(open, name);
    const isUsed = this.onTextKey(open, key, name);
    this.parts.completion.look(open);
    return isUsed;
  }

  /** Searches the open conversation. */
  find(open: OpenConversation): void {
    const { navigation } = this.workspace;
    const { focus } = navigation;
    navigation.focus = 'messages';
    open.find(() => (navigation.focus = focus));
  }

  /** Keys for the field of such a search. False if it is not open, or the key has no meaning there. */
  onSearchKey(open: OpenConversation, key: Key): boolean {
    if (!open.search.isOpen || this.workspace.navigation.focus !== 'messages') return false;
    if (open.search.onKey(key)) return true;
    if (shortcut(key).endsWith('tab')) open.search.isOpen = false;
    return false;
  }

  hintsFor(open: OpenConversation): readonly Hint[] {
    if (open.search.isOpen && this.workspace.navigation.focus === 'messages') return ConversationSearch.hints;
    const { actions, completion } = this.parts;
    const isText = this.workspace.navigation.focus === 'text';
    const all = (isText ? textHints : messagesHints).filter(
      ([key]) => !(open.isEncrypted && plainOnly.has(key)),
    );
    const outside = open.group ? 'channel' : 'conversation';
    const wayOut: Hint = isText ? ['Alt-G', `also to ${outside}`] : ['Esc', outside];
    const own = open.thread ? [wayOut, threadHint] : open.group ? [groupHint] : [];
    const usual = open.thread && !isText ? all.filter(([key]) => key !== 'Esc') : all;
    const hints = [...usual.slice(0, 1), ...own, ...usual.slice(1)];
    if (isText) return [...completion.hints, ...hints];
    const back: readonly Hint[] = open.search.wayBack ? [['Esc', 'results']] : [];
    return [...back, ...actions.hintsFor(open), ...hints];
  }

  private onMessagesKey(open: OpenConversation, name: string): boolean {
    if (this.onPagingKey(open, name)) return true;
    const { messages } = this.workspace.layout;
    const blocks = this.workspace.blocksOf(open);
    const selectable = (id: string) => blocks.isSelectable(id);
    switch (name) {
      case 'up':
      case 'k':
        open.scroll.select(-1, blocks, messages?.rows ?? 1, selectable);
        return true;
      case 'down':
      case 'j':
        open.scroll.select(1, blocks, messages?.rows ?? 1, selectable);
        return true;
      case '/':
        this.find(open);
        return true;
      case 'n':
        return open.search.step('older');
      case 'N':
        return open.search.step('newer');
      case 'home':
        open.scroll.toStart(blocks);
        return true;
      case '?':
        this.workspace.panels.showHelp();
        return true;
      case 'escape':
        if (open.search.wayBack) {
          const { wayBack } = open.search;
          open.search.wayBack = undefined;
          wayBack();
          return true;
        }
        open.search.clear();
        if (open.thread) {
          this.workspace.navigation.leaveThread();
          return true;
        }
        if (open.scroll.selected !== undefined && !open.scroll.followsEnd) void open.toEnd();
        open.scroll.selected = undefined;
        this.workspace.navigation.focus = 'list';
        return true;
      case 'i':
        this.workspace.navigation.focus = 'text';
        return true;
      case 'r':
        open.markAllRead().then(
          () => this.workspace.say('Marked all messages as read.'),
          (error: unknown) => this.workspace.say(sentence(error), 'bad'),
        );
        return true;
      default: {
        const action = messageActionOf(name);
        if (!action) return false;
        if (this.parts.actions.act(action, open, blocks)) this.workspace.navigation.focus = 'text';
        return true;
      }
    }
  }

  private onTextKey(open: OpenConversation, key: Key, name: string): boolean {
    const { editor } = open;
    // Whoever writes goes on from here.
    open.search.wayBack = undefined;
    switch (name) {
      case 'enter':
        if (this.isPasted(key)) {
          editor.insert('\n');
          open.draft.edited();
        } else this.parts.completion.afterwards(() => this.parts.sending.submit(open));
        return true;
      case 'ctrl+p':
        this.parts.files.showSend(open);
        return true;
      case 'ctrl+s':
        this.parts.completion.afterwards(() => this.workspace.panels.scheduled.showSendLater(open));
        return true;
      case 'alt+p':
        this.parts.actions.polls.create(open);
        return true;
      case 'alt+u':
        this.parts.completion.afterwards(() => this.parts.sending.submitUrgent(open));
        return true;
      case 'alt+g':
        open.alsoToGroup = open.thread !== undefined && !open.alsoToGroup;
        return true;
      case 'ctrl+t':
        this.workspace.panels.showOtherDraft();
        return true;
      case 'ctrl+j':
      case 'alt+enter':
      case 'shift+enter':
      case 'ctrl+enter':
        editor.insert('\n');
        open.draft.edited();
        return true;
      case 'up':
        editor.up(this.textColumns);
        return true;
      case 'down':
        editor.down(this.textColumns);
        return true;
      case 'escape':
        if (open.draft.purpose) {
          // What was written as a reply may still be sent as a message.
          const { purpose } = open.draft;
          if (purpose.kind !== 'reply') {
            const isChanged = purpose.kind === 'edit' && editor.text !== purpose.before;
            if (isChanged) open.draft.left = { seq: purpose.seq, text: editor.text, base: purpose.base };
            const more = isChanged ? ' Edit the message again to pick up where you left off.' : '';
            this.workspace.say(`Edit canceled.${more}`);
            editor.set('');
          }
          open.draft.purpose = undefined;
        } else this.workspace.navigation.focus = 'messages';
        return true;
      case 'end':
        // If the cursor is at the end already, End scrolls to the newest message.
        if (editor.isAtLineEnd && !open.scroll.followsEnd) void open.toEnd();
        editor.end();
        return true;
      default:
        if (this.onPagingKey(open, name)) return true;
        if (!editWith(editor, key)) return false;
        open.draft.edited();
        return true;
    }
  }

  /** Lines that arrive together were pasted, so Enter does not send any of them. */
  private isPasted(key: Key): boolean {
    if (key.type !== 'key' || !key.piece) return false;
    if (key.piece.goesOn) this.pastedPiece = key.piece.id;
    return key.piece.id === this.pastedPiece;
  }

  /** The layout computes all rows of the text, which is slow for many characters at once. */
  private get textColumns(): number {
    return this.workspace.layout.text?.columns ?? 80;
  }

  private onPagingKey(open: OpenConversation, name: string): boolean {
    if (!pagingKeys.has(name)) return false;
    const { messages } = this.workspace.layout;
    if (!messages) return false;
    const step = Math.max(1, messages.rows - 2);
    const blocks = this.workspace.blocksOf(open);
    if (name === 'pageup') open.scrollBy(-step, blocks, messages.rows);
    else if (name === 'pagedown') open.scrollBy(step, blocks, messages.rows);
    else if (name === 'end' && this.workspace.navigation.focus === 'messages') void open.toEnd();
    else return false;
    return true;
  }
}
