import { Code } from '@connectrpc/connect';
import { askedDelay, backOff } from '../async/back-off.js';
import type { Clock } from '../async/clock.js';
import type { Random } from '../async/random.js';
import { withTimeout } from '../async/timeout.js';
import { ClientError, hasReason } from '../client-error.js';
import { isFound } from '../rules/conversation-names.js';
import type { Message } from '../types.js';
import { prepareFirstTry } from './first-try.js';
import { affects, type MessageChange } from './outbox-change.js';
import {
  changeRecord,
  changeView,
  compareItems,
  extrasOf,
  newItem,
  view,
  type ChangeEntry,
  type OutboxEntry,
  type OutboxItem,
} from './outbox-entry.js';
import type { OutboxFiles } from './outbox-files.js';
import type { OutboxHistory } from './outbox-history.js';
import { OutboxOrder } from './outbox-order.js';
import type { OutboxSender } from './outbox-sender.js';
import type { OutboxRecord, OutboxStorage } from './outbox-storage.js';
import { currentContent } from './unsent-content.js';
import { filesAfter, isUrgent, urgentWaits } from './urgent-entry.js';

export type OutboxDependencies = {
  readonly storage: OutboxStorage;
  readonly sender: OutboxSender;
  /** Needed for messages with files. */
  readonly files?: OutboxFiles | undefined;
  /** Needed to get over a restore of the service. */
  readonly history?: OutboxHistory | undefined;
  readonly clock: Clock;
  readonly random: Random;
};

export type OutboxEvent =
  /** `entries` or `changes` has changed. */
  | { readonly type: 'changed' }
  /** A server has stored the message, and the entry has left the outbox. */
  | { readonly type: 'stored'; readonly entry: OutboxEntry; readonly message: Message }
  | { readonly type: 'refused'; readonly entry: OutboxEntry }
  /** A server has made the change, and it has left the outbox. `message`: after an edit. */
  | {
      readonly type: 'changeStored';
      readonly changeEntry: ChangeEntry;
      readonly message: Message | undefined;
    }
  | { readonly type: 'changeRefused'; readonly changeEntry: ChangeEntry }
  /** The session is over: nothing more is sent, and the entries are kept for the next session. */
  | { readonly type: 'stopped'; readonly error: ClientError };

const pauses = { first: 500, longest: 30_000 };
/** Maximum of conversations that are sent to at the same time. */
const maxSending = 8;

/** Sends the entries of an outbox, and repeats what fails. */
export class OutboxDelivery {
  private sending = 0;
  private running = false;
  private unsubscribe: (() => void) | undefined;
  /** Ends the pauses after failures. */
  private pausing = new AbortController();

  constructor(
    /** The entries in their order. Delivered ones are removed. */
    private readonly items: Map<string, OutboxItem>,
    private readonly parts: OutboxDependencies,
    private readonly emit: (event: OutboxEvent) => void,
  ) {}

  get idle(): boolean {
    return this.sending === 0;
  }

  start(): void {
    this.running = true;
    this.unsubscribe ??= this.parts.history?.client.rewinds.subscribe(() => {
      // Running attempts have the old numbers.
      for (const item of this.items.values()) item.stop.abort();
      this.wake();
      this.pump();
      this.emit({ type: 'changed' });
    });
    this.pump();
  }

  /** Stops sending, and resolves once nothing is being sent. */
  async close(): Promise<void> {
    this.running = false;
    this.unsubscribe?.();
    this.unsubscribe = undefined;
    const items = [...this.items.values()];
    for (const item of items) item.stop.abort();
    this.pausing.abort();
    await Promise.all(items.map(({ task }) => task));
  }

  /** Ends the pauses after failures. */
  wake(): void {
    this.pausing.abort();
    this.pausing = new AbortController();
  }

  /** Sends every entry that may be sent now. To be called when entries or their states have changed. */
  pump(): void {
    if (!this.running) return;
    const order = new OutboxOrder();
    let started = false;
    let isStalled = false;
    for (const item of this.items.values()) {
      if (item.record.refusal && !this.parts.history?.isStale(item.record)) continue;
      const free = order.admitItem(item) && this.sending < maxSending;
      const starts = item.state === 'waiting' && (free || this.overtakes(item, isStalled));
      isStalled ||= item.problem !== undefined || item.record.files !== undefined;
      if (!starts) continue;
      item.state = 'sending';
      item.stop = new AbortController();
      item.task = this.send(item);
      started = true;
    }
    if (started) this.emit({ type: 'changed' });
  }

  /**
   * An urgent message keeps its place only while the entries before it move. `isStalled`: one of them has failed or has
   * files. A request that hangs shows no problem, so the wait also has a time limit.
   */
  private overtakes(item: OutboxItem, isStalled: boolean): boolean {
    if (!isUrgent(item.record)) return false;
    if (isStalled || item.turnWait === 'over') return true;
    if (!item.turnWait) void this.waitForTurn(item);
    return false;
  }

  private async waitForTurn(item: OutboxItem): Promise<void> {
    item.turnWait = 'running';
    await this.parts.clock.wait(urgentWaits.turn, item.stop.signal);
    item.turnWait = 'over';
    this.pump();
  }

  private async send(item: OutboxItem): Promise<void> {
    const { key } = item.record;
    const { history } = this.parts;
    this.sending += 1;
    let event: OutboxEvent | undefined;
    try {
      if (history?.isStale(item.record)) event = await this.rebase(item, history);
      else {
        event = await this.deliver(item);
        if (item.record.refusal || (!event && history?.isStale(item.record))) item.state = 'waiting';
        else this.items.delete(key);
      }
    } catch (cause) {
      if (item.stop.signal.aborted) item.state = item.isHeld ? 'held' : 'waiting';
      else event = await this.fail(item, problemOf(cause));
    }
    item.sentBytes = undefined;
    this.sending -= 1;
    this.pump();
    if (event) this.emit(event);
    this.emit({ type: 'changed' });
  }

  private async rebase(item: OutboxItem, history: OutboxHistory): Promise<OutboxEvent | undefined> {
    const { storage } = this.parts;
    const { record: before, stop } = item;
    const rebased = await history.rebase(before, stop.signal);
    const kept = await storage.get(before.key);
    stop.signal.throwIfAborted();
    // Another process may have rebased, delivered or edited it meanwhile.
    const isSame =
      kept?.text === before.text && kept.generation === before.generation && kept.tried === before.tried;
    if (isSame) await (rebased ? storage.put(rebased) : storage.remove(before.key));
    this.adopt(item, isSame ? rebased : kept);
    return isSame && rebased?.refusal && !before.refusal ? { type: 'refused', entry: view(item) } : undefined;
  }

  private async deliver(item: OutboxItem): Promise<OutboxEvent | undefined> {
    const { storage, sender, history } = this.parts;
    const { signal } = item.stop;
    const { change } = item.record;
    if (change) {
      const send = () => this.deliverChange(item, change);
      return storage.withLock?.(item.record.key, signal, send) ?? send();
    }
    // Before the first try: until then the entry can be edited, and dropped without a trace.
    const fileIds = await this.uploadInTime(item);
    const record = await prepareFirstTry(storage, sender, item.record, signal);
    if (!record) return undefined;
    item.record = record;
    if (record.refusal || history?.isStale(record)) return undefined;
    // The conversation's id may be known only now, which can allow other entries to be sent.
    this.pump();
    const { key, target, text, clientMessageId, knownSeq = 0 } = record;
    if (!isFound(target)) throw new Error('the first try has not found the group');
    const { files, ...extras } = extrasOf(record);
    const request = {
      target,
      text,
      clientMessageId,
      knownSeq,
      ...extras,
      ...(files && fileIds && { fileIds }),
    };
    let sent = record;
    let message = await this.store(request, sent, signal);
    // Another tab may have edited it meanwhile.
    for (let kept = await storage.get(key); kept && kept.text !== sent.text; kept = await storage.get(key)) {
      sent = kept;
      message = await this.store({ ...request, text: kept.text }, kept, signal);
    }
    history?.sent.add(message, sent);
    if (isEditedElsewhere(message, sent)) {
      // A server refuses this edit, and the user chooses between the texts.
      const { conversationId, seq } = message;
      const edit = {
        generation: sent.generation,
        ...changeRecord(
          { kind: 'edit', conversationId, seq, text: sent.text, base: {} },
          `${key}-edit`,
          sent.order,
          sent.addTime,
        ),
      };
      await this.insert(edit);
    }
    const reply = filesAfter(sent, message);
    if (reply) await this.insert((await storage.get(reply.key)) ?? reply);
    await storage.remove(key);
    if (!reply) this.forgetFiles(item);
    return { type: 'stored', entry: view(item), message };
  }

  /** Adds a record in the place of the entry that it continues. */
  private async insert(record: OutboxRecord): Promise<void> {
    const { items } = this;
    await this.parts.storage.put(record);
    if (items.has(record.key)) return;
    const sorted = [...items.values(), newItem(record)].sort(compareItems);
    items.clear();
    for (const item of sorted) items.set(item.record.key, item);
  }

  private async deliverChange(item: OutboxItem, change: MessageChange): Promise<OutboxEvent | undefined> {
    const { storage, sender, history } = this.parts;
    const { key } = item.record;
    const kept = await storage.get(key);
    if (kept) item.record = kept;
    if (!kept || kept.refusal || history?.isStale(kept)) return undefined;
    if (!sender.change) throw new Error('this program sends no changes');
    let event: OutboxEvent | undefined;
    try {
      if (change.kind !== 'react' || !this.isSuperseded(item, change)) {
        const message = await sender.change(change, key, item.stop.signal);
        if (message) history?.sent.update(message);
        if (change.kind === 'delete') history?.sent.remove(change.conversationId, change.seqs);
        event = { type: 'changeStored', changeEntry: changeView(item, change), message };
      }
    } catch (error) {
      // The next edit gets the same conflict, so the user chooses only once.
      if (problemOf(error).reason !== 'EDIT_CONFLICT' || !this.isSuperseded(item, change)) throw error;
    }
    await storage.remove(key);
    return event;
  }

  /** Whether a later entry toggles the same reaction, or continues the text of this edit. */
  private isSuperseded({ record: { key, order } }: OutboxItem, change: MessageChange): boolean {
    return [...this.items.values()].some(({ record, state }) => {
      const next = record.change;
      if (record.order <= order || state === 'held' || this.parts.history?.isStale(record)) return false;
      if (next?.kind === 'edit') return next.base?.clientEditId === key;
      return (
        next?.kind === 'react' &&
        change.kind === 'react' &&
        affects(next, change) &&
        next.emoji === change.emoji
      );
    });
  }

  /** Stores a message with its last text, also if a server has it already with an earlier one. */
  private async store(
    request: Parameters<OutboxSender['send']>[0],
    record: OutboxRecord,
    signal: AbortSignal,
  ): Promise<Message> {
    const { sender } = this.parts;
    const { text, earlier = [] } = record;
    const texts = [text, ...earlier.toReversed()];
    for (;;) {
      try {
        const attempt = { ...request, text: texts[0] ?? text };
        if (!currentContent(attempt)) delete attempt.content;
        const message = await sender.send(attempt, signal);
        const isOld = earlier.length > 0 && message.text !== text && !message.deleted;
        return isOld && !isEditedElsewhere(message, record)
          ? await sender.edit(message, text, signal)
          : message;
      } catch (error) {
        // This id belongs to a message with another text.
        const isOther = hasReason(error, 'CLIENT_MESSAGE_ID_REUSED');
        if (!isOther || texts.length === 1) throw error;
        texts.shift();
      }
    }
  }

  /** Deletes what is kept of an entry's files. What is left after an error is deleted later. */
  forgetFiles({ record }: OutboxItem): void {
    for (const file of record.files ?? []) this.parts.files?.remove(file).catch(() => undefined);
  }

  /** Undefined if an urgent message goes without its files. The reply with the files resumes the upload, and reports its errors. */
  private async uploadInTime(item: OutboxItem): Promise<readonly string[] | undefined> {
    const { record, stop } = item;
    // An older client may have added an urgent message without a text.
    if (!record.files || !isUrgent(record) || record.text === '') return this.upload(item, stop.signal);
    try {
      const upload = async (signal: AbortSignal) => this.upload(item, signal);
      return await withTimeout(this.parts.clock, urgentWaits.upload, stop.signal, upload);
    } catch {
      stop.signal.throwIfAborted();
      return undefined;
    }
  }

  /** Uploads an entry's files one after the other, and returns their ids. */
  private async upload(item: OutboxItem, signal: AbortSignal): Promise<readonly string[]> {
    const ids: string[] = [];
    let before = 0;
    const { target, files } = item.record;
    // The ID says whether the files must be encrypted.
    const { conversationId } =
      (files && !isFound(target) ? await this.parts.sender.find(target, signal) : target) ?? {};
    for (const file of item.record.files ?? []) {
      if (!this.parts.files) throw new Error('this program keeps no files');
      const onSent = (sent: number) => {
        item.sentBytes = before + sent;
        this.emit({ type: 'changed' });
      };
      ids.push(await this.parts.files.upload(file, { signal, onSent, conversationId }));
      before += file.size;
    }
    return ids;
  }

  private async fail(item: OutboxItem, error: ClientError): Promise<OutboxEvent | undefined> {
    const { reason, message } = error;
    item.problem = { reason, message };
    if (error.sessionOver) {
      item.state = 'waiting';
      const first = this.running;
      this.running = false;
      return first ? { type: 'stopped', error } : undefined;
    }
    const { change } = item.record;
    if (error.final) {
      const record = { ...item.record, refusal: { reason, message } };
      try {
        // Another process may have delivered, dropped or edited the entry meanwhile.
        const kept = await this.parts.storage.get(record.key);
        if (kept?.clientMessageId !== record.clientMessageId || kept.text !== record.text) {
          this.adopt(item, kept);
          return undefined;
        }
        await this.parts.storage.put(record);
        item.record = record;
        item.state = 'waiting';
        if (change) return { type: 'changeRefused', changeEntry: changeView(item, change) };
        return { type: 'refused', entry: view(item) };
      } catch (cause) {
        item.problem = problemOf(cause);
      }
    }
    item.state = 'resting';
    void this.rest(item, error);
    return undefined;
  }

  /** Takes over what another process has made of an entry. */
  private adopt(item: OutboxItem, kept: OutboxRecord | undefined): void {
    if (kept) item.record = kept;
    else this.items.delete(item.record.key);
    item.problem = undefined;
    item.state = 'waiting';
  }

  /** Pauses before the next attempt. Later entries of the conversation wait too. */
  private async rest(item: OutboxItem, { retryDelay }: ClientError): Promise<void> {
    const { clock, random } = this.parts;
    const pause =
      retryDelay === undefined ? backOff(item.failures, pauses, random) : askedDelay(retryDelay, random);
    item.failures += 1;
    await clock.wait(pause, this.pausing.signal);
    if (item.state !== 'resting') return;
    item.state = 'waiting';
    this.pump();
  }
}

/** Whether both the entry and its stored message were edited, the message on another device. */
function isEditedElsewhere(message: Message, { text, earlier = [] }: OutboxRecord): boolean {
  return (
    earlier.length > 0 &&
    message.editTime !== undefined &&
    ![text, ...earlier].includes(message.withoutText ? '' : message.text)
  );
}

/** An error that is no ClientError comes from the storage; the outbox tries again. */
function problemOf(cause: unknown): ClientError {
  if (cause instanceof ClientError) return cause;
  const detail = cause instanceof Error ? cause.message : String(cause);
  return new ClientError(Code.Internal, 'OUTBOX_FAILED', `Can't save to the outbox: ${detail}`, {
    cause,
  });
}
