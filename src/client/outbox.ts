import { textWith } from '../model/content/fallback.js';
import type { EditBase } from '../model/edit-base.js';
import { Listeners } from './async/listeners.js';
import { affects, type MessageChange } from './outbox/outbox-change.js';
import { OutboxDelivery, type OutboxEvent, type OutboxDependencies } from './outbox/outbox-delivery.js';
import {
  changeRecord,
  changeView,
  compareItems,
  extrasOf,
  isAtRest,
  newItem,
  view,
  type ChangeEntry,
  type OutboxEntry,
  type OutboxItem,
} from './outbox/outbox-entry.js';
import type { OutboxExtras, OutboxRecord } from './outbox/outbox-storage.js';
import { urgentText } from './outbox/urgent-entry.js';
import { checkText } from './rules/text-validation.js';
import type { Message, OutboxTarget } from './types.js';

/**
 * Keeps messages until a server has stored them. Messages to one conversation are sent one after the other, in the order in
 * which they were added; different conversations are sent to at the same time. Each message is stored exactly once, even if
 * a client or a server fails in between (`first-try.ts` explains why). `OutboxDelivery` does the sending.
 * Edits, deletions and reactions wait in the same queue. An urgent message overtakes entries that are delayed, and its
 * own files too.
 *
 * Several processes may use one storage. If two of them send the same entry, its id prevents a second copy. Each of them
 * sends an entry only after the previous ones are stored, which preserves the order.
 */
export class Outbox {
  private readonly items = new Map<string, OutboxItem>();
  private readonly listeners = new Listeners<OutboxEvent>();
  private snapshot: readonly OutboxEntry[] | undefined;
  private changeSnapshot: readonly ChangeEntry[] | undefined;
  private lastOrder = 0;
  private readonly delivery: OutboxDelivery;
  /** Keys of entries that are being removed. */
  private readonly dropping = new Set<string>();
  /** Resolves once the last addition or edit is done; they run one after the other. */
  private turn: Promise<unknown> = Promise.resolve();

  private constructor(private readonly parts: OutboxDependencies) {
    this.delivery = new OutboxDelivery(this.items, parts, (event) => this.emit(event));
  }

  /** Loads the entries; `start` begins to send them. Throws what the storage throws. */
  static async open(parts: OutboxDependencies): Promise<Outbox> {
    const outbox = new Outbox(parts);
    await outbox.refresh();
    return outbox;
  }

  /** The new messages, in the order in which they were added. The array stays the same until something changes. */
  get entries(): readonly OutboxEntry[] {
    this.snapshot ??= [...this.items.values()].filter(({ record }) => !record.change).map(view);
    return this.snapshot;
  }

  /** The edits, deletions and reactions, like `entries`. */
  get changes(): readonly ChangeEntry[] {
    this.changeSnapshot ??= [...this.items.values()].flatMap((item) =>
      item.record.change
        ? {
            ...changeView(item, item.record.change),
            ...(this.parts.history?.isStale(item.record) && { isStale: true as const }),
          }
        : [],
    );
    return this.changeSnapshot;
  }

  /** Nothing is being sent now. Entries may be refused, or wait for the next attempt, or wait behind such an entry. */
  get idle(): boolean {
    return this.delivery.idle;
  }

  /** Returns a function that removes the listener. */
  on(listener: (event: OutboxEvent) => void): () => void {
    return this.listeners.add(listener);
  }

  start(): void {
    this.delivery.start();
  }

  /**
   * Resolves once nothing is being sent, or after `patience` milliseconds. Call this before `close`, which ends what is
   * being sent.
   */
  async finish(patience: number): Promise<void> {
    await this.turn;
    if (this.idle) return;
    const stop = new AbortController();
    const forget = this.on(() => {
      if (this.idle) stop.abort();
    });
    await this.parts.clock.wait(patience, stop.signal);
    forget();
  }

  /** Stops sending and waits for running work. What is not delivered stays in the storage. Idempotent. */
  async close(): Promise<void> {
    await Promise.all([this.turn, this.delivery.close()]);
  }

  /**
   * Adds a message after all others, including those of other processes. `entries` has it at once. Resolves once it is in the
   * storage. Throws ClientError TEXT_MISSING, TEXT_TOO_LONG or TEXT_INVALID, and what the storage throws; then it is not in
   * `entries` any more.
   *
   * `knownSeq`: the last message number of the conversation that the caller knows. Without it, the outbox asks a server.
   * `clientMessageId`: for callers that may add the same message twice, for instance from two processes. They must give the
   * same `knownSeq` or an earlier one each time. Default: a new id.
   * `files`: their content has to be where `OutboxDependencies.files` finds it. The text may be empty with them.
   */
  async add(
    message: OutboxExtras & {
      readonly target: OutboxTarget;
      readonly text: string;
      readonly knownSeq?: number | undefined;
      readonly clientMessageId?: string | undefined;
    },
  ): Promise<OutboxEntry> {
    const { target, content, knownSeq, clientMessageId, forward, files } = message;
    const text = urgentText(textWith(content, message.text), message);
    if (!forward && !(files?.length && text === '')) checkText(text);
    const { clock, random } = this.parts;
    const key = random.id();
    const item = newItem({
      key,
      order: this.nextOrder(),
      clientMessageId: clientMessageId ?? random.id(),
      target,
      text,
      addTime: clock.time(),
      knownSeq,
      tried: false,
      ...extrasOf(message),
    });
    return this.enqueue(item);
  }

  /**
   * Adds an edit, a deletion, a reaction or a vote, like `add`, and returns its key. `changes` has it at once. An empty text is left
   * to the server, which accepts it for a message with files. `origin`: for numbers that may come from before a rewind.
   */
  async change(
    given: MessageChange,
    origin: Pick<OutboxRecord, 'generation' | 'referents'> = {},
  ): Promise<string> {
    const change = given.kind === 'edit' ? { ...given, text: textWith(given.content, given.text) } : given;
    if (change.kind === 'edit' && change.text !== '') checkText(change.text);
    const { clock, random } = this.parts;
    const key = random.id();
    await this.enqueue(newItem({ ...changeRecord(change, key, this.nextOrder(), clock.time()), ...origin }));
    return key;
  }

  /** The version of a message that the user sees: its last waiting edit, or the stored one. Read it when editing begins. */
  baseOf(message: Message): EditBase {
    const waiting = this.changes.findLast(
      ({ change, state, isStale }) =>
        !isStale && state !== 'refused' && change.kind === 'edit' && affects(change, message),
    );
    return waiting ? { clientEditId: waiting.key } : { editTime: message.editTime };
  }

  /** Sends a refused change again. `base`: after EDIT_CONFLICT, the version that the user has chosen to replace. */
  async retry({ key, change }: ChangeEntry, base?: EditBase): Promise<void> {
    const { generation, referents } = this.items.get(key)?.record ?? {};
    await this.change({ ...change, ...(base && { base }) }, { generation, referents });
    await this.drop(key);
  }

  private enqueue(item: OutboxItem): Promise<OutboxEntry> {
    const { key } = item.record;
    item.record = this.parts.history?.stamp(item.record) ?? item.record;
    item.state = 'held';
    this.items.set(key, item);
    this.changed();
    const added = this.inTurn(async () => {
      try {
        // Entries that other processes have added come first.
        await this.refresh();
        const others = [...this.items.values()].filter(({ state }) => state !== 'held');
        if (others.some(({ record }) => record.order >= item.record.order)) {
          item.record = { ...item.record, order: this.nextOrder() };
          // They are sent in the order in which they are here.
          this.items.delete(key);
          this.items.set(key, item);
        }
        await this.parts.storage.put(item.record);
        item.state = 'waiting';
      } catch (error) {
        this.items.delete(key);
        throw error;
      } finally {
        this.changed();
        this.delivery.pump();
      }
      return view(item);
    });
    item.task = added.then(ignore, ignore);
    return added;
  }

  /**
   * Changes the text of an entry. If a server has stored the entry already without an answer, it gets the new text, too. A
   * refused entry is sent again as a new message, also with the same text. Returns undefined if there is no such entry, or no
   * longer.
   */
  async edit(key: string, text: string): Promise<OutboxEntry | undefined> {
    if (text !== '' || !this.items.get(key)?.record.files) checkText(text);
    return this.inTurn(async () => {
      const item = this.items.get(key);
      if (!item || item.record.change) return undefined;
      item.isHeld = true;
      item.stop.abort();
      await item.task;
      item.isHeld = false;
      if (!this.items.has(key)) return undefined;
      item.state = 'held';
      const edited = this.replaceText(item, text);
      item.task = edited.then(ignore, ignore);
      try {
        return (await edited) ? view(item) : undefined;
      } finally {
        item.state = 'waiting';
        this.changed();
        this.delivery.pump();
      }
    });
  }

  /** Removes an entry. If it has `tried`, a server may have stored it already. Throws what the storage throws. */
  async drop(key: string): Promise<void> {
    const item = this.items.get(key);
    this.dropping.add(key);
    this.items.delete(key);
    this.changed();
    try {
      item?.stop.abort();
      await item?.task;
      await this.parts.storage.remove(key);
      if (item) this.delivery.forgetFiles(item);
    } finally {
      this.dropping.delete(key);
      this.delivery.pump();
    }
  }

  /** Tries again at once what has failed. To be called when a server can be reached again. */
  wake(): void {
    this.delivery.wake();
  }

  /** Takes over what other processes have changed in the storage. Throws what the storage throws. */
  async refresh(): Promise<void> {
    const before = [...this.items.values()];
    const settled = before.filter(isAtRest);
    const sending = before.filter(({ state }) => state === 'sending');
    const records = new Map((await this.parts.storage.load()).map((record) => [record.key, record]));
    // Another process has delivered or dropped what is no longer in the storage.
    for (const item of sending) if (!records.has(item.record.key)) item.stop.abort();
    for (const item of settled) {
      if (!isAtRest(item)) continue;
      const record = records.get(item.record.key);
      if (record) item.record = record;
      else this.items.delete(item.record.key);
    }
    for (const record of records.values()) {
      this.lastOrder = Math.max(this.lastOrder, record.order);
      if (this.items.has(record.key) || this.dropping.has(record.key)) continue;
      this.items.set(record.key, newItem(record));
    }
    const sorted = [...this.items.values()].sort(compareItems);
    this.items.clear();
    for (const item of sorted) this.items.set(item.record.key, item);
    this.changed();
    this.delivery.pump();
  }

  /** Returns false if the entry has been delivered or dropped. */
  private async replaceText(item: OutboxItem, given: string): Promise<boolean> {
    const { storage, random } = this.parts;
    const text = urgentText(given, item.record);
    const kept = await storage.get(item.record.key);
    if (!kept) return false;
    if (!kept.refusal) {
      const earlier = kept.text === text ? kept.earlier : [...(kept.earlier ?? []), kept.text];
      const record = { ...kept, text, earlier };
      await storage.put(record);
      item.record = record;
      return true;
    }
    // Later entries were sent past the refused one, so it moves to the end.
    const fresh = { clientMessageId: random.id(), tried: false, knownSeq: undefined, earlier: undefined };
    const again = { ...kept, ...fresh, text, order: this.nextOrder(), refusal: undefined };
    await storage.put(again);
    item.record = again;
    item.problem = undefined;
    this.items.delete(again.key);
    this.items.set(again.key, item);
    return true;
  }

  private async inTurn<T>(action: () => Promise<T>): Promise<T> {
    const result = this.turn.then(action);
    this.turn = result.catch(ignore);
    return result;
  }

  private nextOrder(): number {
    this.lastOrder = Math.max(this.parts.clock.time(), this.lastOrder + 1);
    return this.lastOrder;
  }

  private changed(): void {
    this.emit({ type: 'changed' });
  }

  private emit(event: OutboxEvent): void {
    this.snapshot = undefined;
    this.changeSnapshot = undefined;
    this.listeners.call(event);
  }
}

const ignore = () => undefined;
