import { isEncrypted } from '../../model/content/encryption.js';
import { needsDecrypting } from '../rules/encrypted-messages.js';
import type { ChatEvent, Conversation } from '../types.js';
import {
  asListed,
  conversationIdOf,
  newestOf,
  staleAfter,
  withEvent,
  type ConversationCopy,
} from './conversation-copy.js';
import {
  allocate,
  copyLimits,
  copyParts,
  sizeOf,
  storedBytes,
  surplus,
  type CopyPart,
  type IndexEntry,
  type PartName,
  type PartState,
} from './copy-index.js';
import {
  copyNames,
  readCheckpoint,
  readCopy,
  readIndex,
  type Checkpoint,
  type CopyStore,
} from './copy-store.js';

const missing: PartState = { state: 'missing', bytes: 0 };
/** Of conversations that the user has pinned to the top, and of new ones until they are fetched. */
const topRank = Number.MAX_SAFE_INTEGER;

/** Collects changes to the offline copy, and commits them together. Only the index stays in memory. */
export class CopyWriter {
  checkpoint: Checkpoint | undefined;
  isListed = false;
  /** What to fetch next, as of the last commit. */
  next: PartName | undefined;
  private readonly entries = new Map<string, IndexEntry>();
  private readonly changed = new Map<string, ConversationCopy | undefined>();
  private readonly postponed = new Set<string>();
  private writtenIndex = '';
  private budget = 0;

  constructor(
    private readonly store: CopyStore,
    private readonly accountId: string,
  ) {}

  /** Number of conversations. */
  get size(): number {
    return this.entries.size;
  }

  async open(): Promise<void> {
    const { store } = this;
    await store.claim();
    this.checkpoint = await readCheckpoint(store);
    const index = this.checkpoint && (await readIndex(store));
    if (!index) await store.clear();
    this.isListed = index?.isListed ?? false;
    const names = new Set(await store.names());
    for (const entry of index?.entries ?? []) {
      this.entries.set(entry.id, entry);
      // A stored index can name a text that is missing.
      if (entry.conversation.state !== 'missing' && !names.has(copyNames.conversation(entry.id)))
        this.renew(entry.id);
      else if (isEncrypted(entry.id)) await this.markUndecrypted(entry.id);
    }
    // The outbox shares the device's space.
    const available = storedBytes(this.entries.values()) + (await store.freeBytes());
    this.budget = Math.min(copyLimits.bytes, available / 2);
  }

  async get(id: string): Promise<ConversationCopy | undefined> {
    return this.changed.has(id) ? this.changed.get(id) : readCopy(this.store, id);
  }

  /** Adds a conversation, unless events already keep it up to date. */
  add(conversation: Conversation): void {
    const { id } = conversation;
    if ((this.entries.get(id)?.conversation ?? missing).state !== 'missing') return;
    if (!this.entries.has(id)) this.renew(id);
    this.changed.set(id, { conversation: asListed(conversation, this.accountId) });
    this.mark(id, 'conversation', 'stored');
  }

  /** Takes parts that were fetched. */
  async put(id: string, parts: Partial<ConversationCopy>): Promise<void> {
    const { conversation, ...rest } = { ...(await this.get(id)), ...parts };
    if (!conversation) return;
    this.changed.set(id, { conversation, ...rest });
    for (const part of copyParts) if (parts[part]) this.mark(id, part, 'stored');
  }

  remove(id: string): void {
    if (this.entries.delete(id)) this.changed.set(id, undefined);
  }

  /** Moves a conversation behind all others that are to be fetched. */
  postpone(id: string): void {
    this.postponed.add(id);
  }

  async apply(event: ChatEvent): Promise<void> {
    const id = conversationIdOf(event);
    if (id === undefined) {
      if (event.type !== 'resync') return;
      for (const known of this.entries.keys()) this.remove(known);
      this.isListed = false;
    } else if (event.type === 'conversationLeft') this.remove(id);
    else if (event.type === 'resync') this.renew(id);
    else await this.change(id, event);
  }

  /** `checkpoint`: all events up to it were applied. Default: the last one. */
  async commit(checkpoint = this.checkpoint): Promise<void> {
    const isIdle = this.changed.size === 0 && this.writtenIndex !== '' && this.isListed && !this.next;
    if (isIdle && checkpoint?.time === this.checkpoint?.time) return;
    for (const [id, copy] of this.changed) if (copy) this.measure(id, copy);
    for (const id of surplus(this.entries)) this.remove(id);
    for (const name of allocate(this.entries.values(), this.budget).evict) await this.evict(name);
    this.next = allocate(this.entries.values(), this.budget, this.postponed).next;
    if (!this.next) this.postponed.clear();
    const texts = new Map<string, string | undefined>();
    for (const [id, copy] of this.changed)
      texts.set(copyNames.conversation(id), copy && JSON.stringify(copy));
    const index = JSON.stringify({ isListed: this.isListed, entries: [...this.entries.values()] });
    if (index !== this.writtenIndex) texts.set(copyNames.index, index);
    if (texts.size === 0 && checkpoint?.time === this.checkpoint?.time) return;
    await this.store.write(texts.set(copyNames.checkpoint, JSON.stringify(checkpoint)));
    this.changed.clear();
    this.writtenIndex = index;
    this.checkpoint = checkpoint;
  }

  private async change(id: string, event: ChatEvent): Promise<void> {
    const before = await this.get(id);
    if (before) {
      const copy = withEvent(before, event, this.accountId);
      this.changed.set(id, copy);
      const stale = staleAfter(copy, event);
      if (stale) this.mark(id, stale, 'stale');
    } else if (event.type === 'conversation') this.add(event.conversation);
    else if (event.type === 'message') {
      if (!this.entries.has(id)) this.renew(id);
      this.update(id, { rank: event.message.createTime });
    }
  }

  /** The keys for a placeholder may have arrived since. What is readable stays until it is fetched again. */
  private async markUndecrypted(id: string): Promise<void> {
    const { conversation, pins, messages } = (await this.get(id)) ?? {};
    const parts = { conversation: [conversation?.lastMessage], pins, messages };
    for (const part of copyParts) if (parts[part]?.some(needsDecrypting)) this.mark(id, part, 'stale');
  }

  /** Erases the content, which may have deleted messages, and has it fetched again. */
  private renew(id: string): void {
    const rank = this.entries.get(id)?.rank ?? topRank;
    this.entries.set(id, { id, rank, conversation: missing, pins: missing, messages: missing });
    this.changed.set(id, undefined);
  }

  private measure(id: string, whole: ConversationCopy): void {
    const copy = { ...whole, messages: whole.messages && newestOf(whole.messages) };
    this.changed.set(id, copy);
    const { section, activity } = copy.conversation;
    this.update(id, { rank: section === 'pinned' ? topRank : activity });
    for (const part of copyParts)
      if (copy[part])
        this.update(id, { [part]: { ...this.entries.get(id)?.[part], bytes: sizeOf(copy[part]) } });
  }

  private async evict({ id, part }: PartName): Promise<void> {
    const copy = part === 'conversation' ? undefined : await this.get(id);
    this.changed.set(id, copy && { ...copy, [part]: undefined });
    this.mark(id, part, 'missing');
  }

  private mark(id: string, part: CopyPart, state: PartState['state']): void {
    this.update(id, { [part]: { ...this.entries.get(id)?.[part], state } });
  }

  private update(id: string, change: Partial<IndexEntry>): void {
    const entry = this.entries.get(id);
    if (entry) this.entries.set(id, { ...entry, ...change });
  }
}
