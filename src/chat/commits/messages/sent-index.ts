import type { Store } from '../../../storage/kv/store.js';
import { yieldToEventLoop } from '../../concurrency/yield-to-event-loop.js';
import { unlessUnreadable } from '../../errors/unreadable-pack.js';
import { readMessages, type StoredMessage } from '../../message-log/message-log.js';
import { NameTable } from './name-table.js';

/** More than `recognised` of the writer, for the messages that wait for their commit. */
const keep = 10_500;
const trimAt = 12_000;
const pageSize = 1_000;

function nameOf(sender: number, clientMessageId: string): string {
  return `${sender}:${clientMessageId}`;
}

function seqIn(page: readonly StoredMessage[], sender: number, clientMessageId: string): number | undefined {
  return page.find(({ record }) => record.sender === sender && record.clientMessageId === clientMessageId)
    ?.seq;
}

/**
 * Index of the client message ids in a conversation, from message `from` to the last one. It recognises
 * messages that are sent again (G3). It is only a cache of the store, so it can be discarded at any time.
 */
export class SentIndex {
  private readonly seqs = new NameTable();
  /** Numbers of the first and the last indexed message. */
  from: number;
  last: number;
  /** The page that is being read. After a change of writer, all waiting messages need the same ones. */
  private extending: Promise<void> | undefined;

  constructor(
    private readonly store: Pick<Store, 'read'>,
    private readonly conversationId: string,
    headSeq: number,
  ) {
    this.from = headSeq + 1;
    this.last = headSeq;
  }

  get bytes(): number {
    return this.seqs.bytes;
  }

  find(sender: number, clientMessageId: string): number | undefined {
    return this.seqs.get(nameOf(sender, clientMessageId));
  }

  /** Adds the next message. */
  add(seq: number, sender: number, clientMessageId: string): void {
    this.seqs.set(nameOf(sender, clientMessageId), seq);
    this.last = Math.max(this.last, seq);
    // Trim rarely, because each time goes through the whole index.
    if (this.seqs.size >= trimAt) this.trim(seq - keep);
  }

  /** Reads the messages after the last indexed one from the store, up to and including `to`. */
  async addStored(to: number): Promise<void> {
    while (this.last < to) {
      const end = Math.min(this.last + pageSize, to);
      for (const { seq, record } of await this.page(this.last + 1, end + 1)) {
        this.add(seq, record.sender, record.clientMessageId);
      }
      // Retention may have removed some.
      this.last = Math.max(this.last, end);
    }
  }

  /** Extends the index backwards to message `from`. Gives up if new messages fill it meanwhile. */
  async extendTo(from: number): Promise<void> {
    while (this.from > from) {
      const before = this.from;
      this.extending ??= this.addPageBefore(from).finally(() => (this.extending = undefined));
      await this.extending;
      if (this.from > before) return;
    }
  }

  private async addPageBefore(from: number): Promise<void> {
    const to = this.from;
    const start = Math.max(from, to - pageSize);
    const page = await this.page(start, to);
    // The index may have been trimmed meanwhile.
    if (this.from !== to) return;
    for (const { seq, record } of page) this.seqs.set(nameOf(record.sender, record.clientMessageId), seq);
    this.from = start;
  }

  /** Searches the store for a message with from <= seq < to, without indexing it. Returns its number. */
  async findStored(from: number, to: number, sender: number, clientMessageId: string) {
    for (let start = from; start < to; start += pageSize) {
      const page = await this.page(start, Math.min(start + pageSize, to));
      const found = seqIn(page, sender, clientMessageId);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Like `findStored`, but goes backwards, and ends at the first message whose pack cannot be read. */
  async findReadable(from: number, to: number, sender: number, clientMessageId: string) {
    for (let [end, size] = [to, pageSize]; end > from && size > 0;) {
      const start = Math.max(from, end - size);
      const page = await unlessUnreadable(this.page(start, end));
      const found = page && seqIn(page, sender, clientMessageId);
      if (found !== undefined) return found;
      if (page) end = start;
      else size = Math.floor((end - start) / 2);
    }
    return undefined;
  }

  private async page(from: number, to: number): Promise<readonly StoredMessage[]> {
    await yieldToEventLoop();
    const { messages } = await readMessages(this.store, [{ id: this.conversationId, from, to }]);
    return messages[0] ?? [];
  }

  private trim(before: number): void {
    this.seqs.keepFrom(before);
    this.from = Math.max(this.from, before);
  }
}
