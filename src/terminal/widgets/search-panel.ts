import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { wildcard } from '../../client/input/wildcard.js';
import type { RequestOptions } from '../../client/transport/failover.js';
import type { Page, PageRequest } from '../../client/types.js';
import { editWith } from '../input/editor-keys.js';
import { Editor } from '../input/editor.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { row, type Look, type Row } from '../render/row.js';
import { columnsOf, cut, wrap } from '../render/text.js';
import { sentence } from './form.js';
import { itemRows, tallItemRows, type Panel, type PanelHost, type View } from './panel.js';

const pageSize = 50;
/** Milliseconds after the last key until the request. */
const patience = 120;
/** Milliseconds until a request is repeated that no server could answer. */
const retryAfter = 2_000;

/** Returns the keys that were typed after the choice, once. */
export type QueuedKeys = () => readonly Key[];

export type SearchOptions<T> = {
  readonly title: string;
  readonly hints: readonly Hint[];
  /** Stands before the field. */
  readonly label: string;
  /** Stands below the field; by default what wildcards do. */
  readonly help?: string;
  /** Shown if nothing matches. */
  readonly nothing: string | (() => string);
  /** Shown below what was found; empty if there is nothing to say. */
  readonly remark?: () => string;
  readonly load: (
    request: PageRequest & { readonly pattern: string; readonly text: string },
    options: RequestOptions,
  ) => Promise<Page<T>>;
  /** The name that the patterns are for. */
  readonly nameOf: (item: T) => string;
  /** Whether a text finds something that was found before; by default its pattern, by the name. */
  readonly matches?: (item: T, text: string) => boolean;
  /** What is shown; by default the name. */
  readonly textOf?: (item: T) => string;
  /** The same in several rows, as many for each. */
  readonly rowsOf?: (item: T, columns: number) => readonly Row[];
  /** Throws an Error whose message is shown. */
  readonly choose: (item: T, later: QueuedKeys) => Promise<void> | void;
  /** A text that is used as it is, instead of searching for it. */
  readonly whole?: {
    readonly is: (text: string) => boolean;
    /** Says what Enter does with it. */
    readonly says: string;
    readonly choose: (text: string, later: QueuedKeys) => Promise<void>;
  };
};

/** The pattern for a typed text. Without a wildcard, it matches names that start with the text. */
export function patternOf(typed: string): string {
  // People write '#' before groups and '@' before people, but the names do not have it.
  const text = typed.trim().replace(/^[#@]/, '');
  return isPattern(text) ? text : `${text}*`;
}

/** Whether somebody has typed wildcards. */
export function isPattern(typed: string): boolean {
  return /[*?]/.test(typed);
}

/** Finds something by a pattern for its name, and lets the person choose from what was found. */
export class SearchPanel<T> implements Panel {
  readonly title: string;
  readonly hints: readonly Hint[];
  private readonly field = new Editor({ multiline: false });
  private found: readonly T[] = [];
  private at = 0;
  private nextPageToken = '';
  private loading = false;
  /** It was closed before the answer to what was typed last. */
  private isBehind = false;
  private problem: string | undefined;
  private asked = new AbortController();
  private timer: NodeJS.Timeout | undefined;
  /** Enter was pressed before the first result: the first item found is chosen. */
  private hurried = false;
  /** The choice is being carried out. */
  private busy = false;
  /** Typed while `hurried` or `busy`, for what opens afterwards. */
  private readonly later: Key[] = [];

  constructor(
    private readonly host: PanelHost,
    private readonly options: SearchOptions<T>,
  ) {
    this.title = options.title;
    this.hints = options.hints;
    void this.ask();
  }

  onKey(key: Key): boolean {
    const name = shortcut(key);
    if (name === 'escape') {
      this.host.back();
      return true;
    }
    if (this.hurried || this.busy) {
      this.later.push(key);
      return true;
    }
    switch (name) {
      case 'down':
        return this.move(1);
      case 'up':
        return this.move(-1);
      case 'pagedown':
        return this.move(10);
      case 'pageup':
        return this.move(-10);
      case 'enter':
        this.enter();
        return true;
      default:
        if (!editWith(this.field, key)) return false;
        this.searchSoon();
        return true;
    }
  }

  view(columns: number, height: number): View {
    const label = ` ${this.options.label}: `;
    const typed = cut(printable(this.field.text), Math.max(1, columns - label.length - 1));
    const { help = 'Use * for any characters and ? for one character.' } = this.options;
    const rows: Row[] = [
      [{ text: label, bold: true }, { text: typed }],
      row(cut(` ${help}`, columns), { dim: true }),
      row(''),
    ];
    const status = this.status(columns);
    const { textOf = this.options.nameOf, rowsOf } = this.options;
    const room = { columns, height: height - rows.length - status.length };
    rows.push(
      ...(rowsOf
        ? tallItemRows(this.found, this.at, room, (item) => rowsOf(item, columns - 1))
        : itemRows(this.found, this.at, room, (item) => printable(textOf(item)))),
    );
    rows.push(...status);
    const before = columnsOf(printable(this.field.text.slice(0, this.field.cursor)));
    return { rows, cursor: { row: 0, column: Math.min(label.length + before, columns - 1) } };
  }

  close(): void {
    clearTimeout(this.timer);
    this.asked.abort();
    this.isBehind = this.loading;
    this.loading = false;
    this.hurried = false;
  }

  /** To be called if the panel is shown again after it was closed. What was found may have changed since. */
  resume(): void {
    this.asked = new AbortController();
    if (this.isBehind || this.found.length > 0) void this.ask();
  }

  /** The rows below what was found. */
  private status(columns: number): readonly Row[] {
    const [text, look] = this.said();
    return text === '' ? [] : wrap(text, columns - 1).map((line) => row(` ${line}`, look));
  }

  private said(): readonly [text: string, look?: Look] {
    const { nothing, whole, remark } = this.options;
    if (this.problem !== undefined) return [this.problem, { tone: 'bad' }];
    if (this.busy) return ['One moment…'];
    if (whole?.is(this.text)) return [whole.says, { bold: true }];
    if (this.found.length > 0) return [remark?.() ?? ''];
    if (this.loading) return ['Searching…', { dim: true }];
    return [typeof nothing === 'string' ? nothing : nothing()];
  }

  private get text(): string {
    return this.field.text.trim();
  }

  private enter(): void {
    const { whole, choose } = this.options;
    const { text } = this;
    const chosen = this.found[this.at];
    if (whole?.is(text)) void this.run((later) => whole.choose(text, later));
    else if (chosen === undefined) this.hurried = this.loading;
    else void this.run((later) => choose(chosen, later));
  }

  private async run(action: (later: QueuedKeys) => Promise<void> | void): Promise<void> {
    this.busy = true;
    this.problem = undefined;
    try {
      await action(() => this.later.splice(0));
    } catch (error) {
      this.problem = sentence(error);
      this.later.length = 0;
    }
    this.busy = false;
    this.host.redraw();
  }

  private move(by: number): boolean {
    this.at = Math.max(0, Math.min(this.found.length - 1, this.at + by));
    if (this.at > this.found.length - 20) void this.more();
    return true;
  }

  private searchSoon(): void {
    clearTimeout(this.timer);
    this.asked.abort();
    this.problem = undefined;
    this.at = 0;
    const isWhole = this.options.whole?.is(this.text) ?? false;
    const { nameOf } = this.options;
    const { matches = (item: T, text: string) => wildcard(patternOf(text), nameOf(item)) } = this.options;
    // Filters what is shown until the answer arrives.
    this.found = isWhole ? [] : this.found.filter((item) => matches(item, this.text));
    this.loading = !isWhole;
    if (!isWhole) this.timer = setTimeout(() => void this.ask(), patience);
  }

  private async ask(): Promise<void> {
    this.asked.abort();
    this.asked = new AbortController();
    this.nextPageToken = '';
    this.loading = true;
    await this.read([], this.asked.signal);
  }

  private async more(): Promise<void> {
    if (this.nextPageToken === '' || this.loading) return;
    this.loading = true;
    await this.read(this.found, this.asked.signal);
  }

  private async read(before: readonly T[], signal: AbortSignal): Promise<void> {
    const { text } = this;
    const request = { pattern: patternOf(text), text, pageSize, pageToken: this.nextPageToken };
    try {
      const page = await this.options.load(request, { signal });
      if (signal.aborted) return;
      // The person may have moved to one of those that were shown until now.
      const { nameOf } = this.options;
      const chosen = this.at > 0 ? this.found[this.at] : undefined;
      this.found = [...before, ...page.items];
      const at = this.found.findIndex((item) => chosen !== undefined && nameOf(item) === nameOf(chosen));
      this.at = Math.max(0, at);
      this.nextPageToken = page.nextPageToken;
      this.problem = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.problem = sentence(error);
      const isPassing = error instanceof ClientError && error.worthRepeating;
      if (isPassing && before.length === 0) this.timer = setTimeout(() => void this.ask(), retryAfter);
    }
    this.loading = false;
    const [first] = this.found;
    const { hurried } = this;
    this.hurried = false;
    if (hurried && first !== undefined) void this.run((later) => this.options.choose(first, later));
    else if (hurried) this.later.length = 0;
    this.host.redraw();
  }
}
