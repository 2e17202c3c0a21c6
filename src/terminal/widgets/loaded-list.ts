import { LiveList, type ListChange, type ListModel } from '../../client/state/live-list.js';
import type { Row } from '../render/row.js';
import { sentence } from './form.js';
import { itemRows } from './panel.js';

/** A short list in a panel: loads all its items, and knows which one is chosen and why the last request failed. */
export class LoadedList<T> {
  private failure: string | undefined;
  private at = 0;
  private readonly stop = new AbortController();
  private readonly list: LiveList<T>;

  constructor(
    private readonly redraw: () => void,
    request: (signal: AbortSignal) => Promise<readonly T[]>,
  ) {
    this.list = new LiveList(request, { signal: this.signal, onItems: () => this.moveTo(this.at) });
    this.list.subscribe(redraw);
  }

  /** Undefined until they are loaded. */
  get items(): readonly T[] | undefined {
    return this.list.getSnapshot().items;
  }

  get problem(): string | undefined {
    const { error } = this.list.getSnapshot();
    return this.failure ?? (error && sentence(error));
  }

  get chosen(): T | undefined {
    return this.items?.[this.at];
  }

  /** Aborts when the panel is closed. */
  get signal(): AbortSignal {
    return this.stop.signal;
  }

  /** Moves the choice. Returns false for other keys. */
  onKey(name: string): boolean {
    if (name === 'down' || name === 'j') this.moveTo(this.at + 1);
    else if (name === 'up' || name === 'k') this.moveTo(this.at - 1);
    else return false;
    return true;
  }

  rows(columns: number, height: number, textOf: (item: T) => string): readonly Row[] {
    return itemRows(this.items ?? [], this.at, { columns, height }, textOf);
  }

  async load(): Promise<void> {
    await this.attempt(async () => this.list.load());
  }

  /** Keeps the items current until the panel is closed. */
  follow(model: ListModel, changed: ListChange): void {
    this.list.start(model, changed);
  }

  /** Runs a request. If it fails, `problem` has the reason. */
  async attempt(action: () => Promise<void>): Promise<void> {
    try {
      this.failure = undefined;
      await action();
    } catch (error) {
      this.failure = sentence(error);
    }
    if (!this.signal.aborted) this.redraw();
  }

  /** Ends running work. */
  close(): void {
    this.stop.abort();
  }

  private moveTo(at: number): void {
    this.at = Math.max(0, Math.min((this.items?.length ?? 0) - 1, at));
  }
}
