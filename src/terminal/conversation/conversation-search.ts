import type { ChatClient } from '../../client/chat-client.js';
import type { Message, SearchHit } from '../../client/types.js';
import { editWith } from '../input/editor-keys.js';
import { Editor } from '../input/editor.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { cellsOf, columnsOf } from '../render/text.js';
import { sentence } from '../widgets/form.js';
import type { View } from '../widgets/panel.js';
import { searchMessages, wordsFound } from './search-messages.js';

const pageSize = 100;
/** Milliseconds after the last key until the request. */
const patience = 120;

export type ConversationSearchDependencies = {
  readonly client: ChatClient;
  readonly conversationId: () => string | undefined;
  readonly redraw: () => void;
  /** Whether a message stands in what is open, and not in a thread or beside it. */
  readonly isHere: (message: Message) => boolean;
  /** Shows a message and selects it. */
  readonly goTo: (seq: number) => void;
};

/**
 * Finds messages of the open conversation, the newest first. While the field is open, it receives the keys. The words that
 * were found stay marked until the person leaves the messages.
 */
export class ConversationSearch {
  /** In the texts of messages. */
  words: readonly string[] = [];
  isOpen = false;
  /** Shows again from where the conversation was opened; undefined if that was not a search. */
  wayBack: (() => void) | undefined;
  private readonly field = new Editor({ multiline: false });
  /** Latest first. */
  private hits: readonly SearchHit[] = [];
  private nextPageToken = '';
  /** Number of the message that is shown. */
  private seq: number | undefined;
  private remark = '';
  private loading = false;
  /** Enter was pressed before the answer. */
  private hurried = false;
  /** The next letter replaces the whole text, as in other programs. */
  private isChosen = false;
  private cancel: () => void = () => undefined;
  private timer: NodeJS.Timeout | undefined;
  private asked = new AbortController();

  constructor(private readonly parts: ConversationSearchDependencies) {}

  static readonly hints: readonly Hint[] = [
    ['↑', 'older'],
    ['↓', 'newer'],
    ['Enter', 'stay here'],
    ['Esc', 'back'],
  ];

  /** Opens the field. `cancel`: returns to where the person was. */
  open(cancel: () => void): void {
    if (this.isOpen) return;
    this.isOpen = true;
    this.isChosen = true;
    this.cancel = cancel;
  }

  /** Takes over what another search has found. */
  take(hit: SearchHit, query: string, wayBack: () => void): void {
    this.clear();
    this.field.set(query);
    this.seq = hit.message.seq;
    this.words = wordsFound([hit]);
    this.wayBack = wayBack;
    void this.ask();
  }

  /** Removes the marks. */
  clear(): void {
    this.stop();
    this.isOpen = false;
    this.words = [];
    this.hits = [];
    this.seq = undefined;
    this.wayBack = undefined;
  }

  /** Goes on to the next older match, or to the next newer one. Returns false if nothing was searched for. */
  step(to: 'older' | 'newer'): boolean {
    if (this.words.length === 0 && this.hits.length === 0) return false;
    void this.move(to);
    return true;
  }

  /** False if the key has no meaning in the field. */
  onKey(key: Key): boolean {
    switch (shortcut(key)) {
      case 'up':
      case 'ctrl+f':
        void this.move('older');
        return true;
      case 'down':
        void this.move('newer');
        return true;
      case 'enter':
        if (this.field.text.trim() === '') this.leave();
        else if (this.loading) this.hurried = true;
        else if (this.hits.length > 0) this.isOpen = false;
        return true;
      case 'escape':
        this.leave();
        return true;
      default:
        if (this.isChosen && key.type !== 'key') this.field.set('');
        this.isChosen = false;
        if (!editWith(this.field, key)) return false;
        this.searchSoon();
        return true;
    }
  }

  /** The field, in one row. */
  view(columns: number): View {
    const shown = (text: string) => cellsOf(text).map((cell) => cell.shown);
    const { text, cursor } = this.field;
    const before = shown(text.slice(0, cursor));
    while (columnsOf(before.join('')) > columns - 3) before.shift();
    const left = before.join('');
    const row = [{ text: '▌ ', bold: true }, { text: left + shown(text.slice(cursor)).join('') }];
    return { rows: [row], cursor: { row: 0, column: 2 + columnsOf(left) } };
  }

  /** What was found, in a few words. */
  get status(): string {
    if (this.field.text.trim() === '') return '';
    if (this.loading) return 'searching…';
    const at = this.hits.findIndex(({ message }) => message.seq === this.seq);
    const count = `${this.hits.length}${this.nextPageToken === '' ? '' : '+'}`;
    const where = this.hits.length === 0 ? 'no results' : at < 0 ? `${count} found` : `${at + 1} of ${count}`;
    return [this.remark === '' || this.hits.length > 0 ? where : '', this.remark].filter(Boolean).join(' ─ ');
  }

  /** Ends running work. */
  stop(): void {
    clearTimeout(this.timer);
    this.asked.abort();
    this.loading = false;
    this.hurried = false;
  }

  private leave(): void {
    this.clear();
    this.cancel();
  }

  private searchSoon(): void {
    this.stop();
    this.seq = undefined;
    this.loading = this.field.text.trim() !== '';
    this.timer = setTimeout(() => void this.ask(), patience);
  }

  private async ask(): Promise<void> {
    this.asked = new AbortController();
    this.hits = [];
    this.nextPageToken = '';
    await this.load();
    const [newest] = this.hits;
    if (this.seq === undefined && newest) this.show(newest);
  }

  private async load(): Promise<void> {
    const { client, conversationId, isHere, redraw } = this.parts;
    const { signal } = this.asked;
    const id = conversationId();
    // Without an id, there are no messages yet.
    this.loading = id !== undefined;
    if (id === undefined) {
      redraw();
      return;
    }
    try {
      const request = { query: this.field.text, conversationId: id, pageSize };
      const page = await searchMessages(client, { ...request, pageToken: this.nextPageToken }, { signal });
      if (signal.aborted) return;
      const here = page.items.filter(({ message }) => isHere(message));
      this.hits = [...this.hits, ...here];
      this.nextPageToken = page.nextPageToken;
      this.remark = page.remark || (here.length < page.items.length ? 'Ctrl-R for more in the channel' : '');
      this.words = wordsFound(this.hits);
    } catch (error) {
      if (signal.aborted) return;
      this.remark = sentence(error);
    }
    this.loading = false;
    if (this.hurried && this.hits.length > 0) this.isOpen = false;
    this.hurried = false;
    redraw();
  }

  private async move(to: 'older' | 'newer'): Promise<void> {
    const { seq } = this;
    if (this.loading || seq === undefined) return;
    const next = () =>
      to === 'older'
        ? this.hits.find(({ message }) => message.seq < seq)
        : this.hits.findLast(({ message }) => message.seq > seq);
    while (to === 'older' && !next() && this.nextPageToken !== '' && !this.asked.signal.aborted) {
      const token = this.nextPageToken;
      await this.load();
      // It has failed.
      if (this.nextPageToken === token) return;
    }
    const hit = next();
    if (hit) this.show(hit);
  }

  private show({ message: { seq } }: SearchHit): void {
    this.seq = seq;
    this.parts.goTo(seq);
  }
}
