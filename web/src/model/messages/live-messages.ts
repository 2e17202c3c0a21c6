import { Observable } from '../../../../src/client/async/observable.js';
import { ClientError } from '../../../../src/client/client-error.js';
import { withChanges, type MessageChange } from '../../../../src/client/outbox/outbox-change.js';
import { asDeleted, withMarks, withoutSender } from '../../../../src/client/rules/message-changes.js';
import type { ChatEvent, Message } from '../../../../src/client/types.js';

export type MessageName = Pick<Message, 'conversationId' | 'seq'>;

/** `unseen`: the user can't see the message. Undefined: it is not loaded yet. */
export type LiveMessage = Message | 'unseen' | undefined;

type Entry = MessageName & { message: LiveMessage; holders: number };
type Read = (request: { conversationId: string; seqs: readonly number[] }) => Promise<readonly Message[]>;

/** Maximum number of messages per request. */
const together = 100;

/**
 * The current state of messages that are shown outside their timelines. Lists bring messages without their reactions,
 * and hear of no changes, so each message is read once more and then follows the events.
 */
export class LiveMessages {
  private version = 0;
  private readonly view = new Observable(() => this.version);
  readonly subscribe = this.view.subscribe;
  /** Another number after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private readonly entries = new Map<string, Entry>();
  /** Entries that have to be read, and those whose request is under way. */
  private readonly wanted = new Set<Entry>();
  private readonly asked = new Set<Entry>();
  private isDue = false;

  /** `accountId`: the user's. */
  constructor(
    private readonly read: Read,
    private readonly accountId: string,
  ) {}

  get(name: MessageName): LiveMessage {
    return this.entries.get(keyOf(name))?.message;
  }

  /** Keeps a message up to date until the result is called. `listed`: the message as its list has it. */
  hold({ conversationId, seq }: MessageName, listed?: Message): () => void {
    const key = keyOf({ conversationId, seq });
    const known = this.entries.get(key);
    const entry = known ?? { conversationId, seq, message: listed, holders: 0 };
    entry.holders += 1;
    this.entries.set(key, entry);
    if (!known) this.want(entry);
    return () => {
      // A list that changes releases its messages and holds most of them again at once.
      queueMicrotask(() => {
        entry.holders -= 1;
        if (entry.holders > 0) return;
        this.entries.delete(key);
        this.wanted.delete(entry);
      });
    };
  }

  /** Applies an event of any conversation. */
  apply(event: ChatEvent): void {
    switch (event.type) {
      case 'messageChanged':
        this.change(event.message, () => event.message);
        return;
      case 'messageMarked':
        this.change(event, (message) => withMarks(message, event, this.accountId));
        return;
      case 'messageDeleted':
        this.confirm({ ...event, kind: 'delete' });
        return;
      case 'accountDeleted':
        for (const entry of this.entriesIn(event.conversationId))
          this.change(entry, (message) => withoutSender(message, event.accountId));
        return;
      case 'conversationLeft':
        for (const entry of this.entriesIn(event.conversationId)) this.change(entry, () => 'unseen');
        return;
      case 'resync':
        for (const entry of this.entriesIn(event.conversationId)) this.want(entry);
        return;
      default:
    }
  }

  /** A server has made a change of the user. Keeps showing it until its event arrives. `edited`: the result of an edit. */
  confirm(change: MessageChange, edited?: Message): void {
    const { conversationId } = change;
    if (change.kind === 'delete') {
      for (const seq of change.seqs)
        this.change({ conversationId, seq }, (message) =>
          change.forEveryone ? asDeleted(message) : 'unseen',
        );
      return;
    }
    this.change(change, (message) => {
      if (change.kind !== 'edit') return withChanges([message], [change])[0];
      return edited && !message.deleted && (edited.editTime ?? 0) > (message.editTime ?? 0)
        ? edited
        : message;
    });
  }

  /** Reads what is still wanted, with one request for each conversation. */
  retry(): void {
    if (this.isDue || this.wanted.size === 0) return;
    this.isDue = true;
    // Waits for the other messages of the list.
    queueMicrotask(() => {
      this.isDue = false;
      for (const id of new Set(this.waiting().map(({ conversationId }) => conversationId)))
        void this.load(id);
    });
  }

  private waiting(): readonly Entry[] {
    return [...this.wanted].filter((entry) => !this.asked.has(entry));
  }

  private want(entry: Entry): void {
    this.wanted.add(entry);
    this.retry();
  }

  private async load(conversationId: string): Promise<void> {
    const batch = this.waiting()
      .filter((entry) => entry.conversationId === conversationId)
      .slice(0, together);
    for (const entry of batch) {
      this.wanted.delete(entry);
      this.asked.add(entry);
    }
    try {
      const found = await this.read({ conversationId, seqs: batch.map(({ seq }) => seq) });
      // A message that is wanted again has changed meanwhile, and the response may be older.
      for (const entry of batch)
        if (!this.wanted.has(entry)) entry.message = found.find(({ seq }) => seq === entry.seq) ?? 'unseen';
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      // The messages stay as their lists have them.
      if (error.worthRepeating) for (const entry of batch) if (entry.holders > 0) this.wanted.add(entry);
      return;
    } finally {
      for (const entry of batch) this.asked.delete(entry);
    }
    this.changed();
    this.retry();
  }

  private change(name: MessageName, next: (message: Message) => LiveMessage): void {
    const entry = this.entries.get(keyOf(name));
    if (!entry) return;
    if (this.asked.has(entry)) this.wanted.add(entry);
    if (typeof entry.message !== 'object') return;
    entry.message = next(entry.message);
    this.changed();
  }

  /** Undefined: in all conversations. */
  private entriesIn(id: string | undefined): readonly Entry[] {
    return [...this.entries.values()].filter(
      ({ conversationId }) => conversationId === (id ?? conversationId),
    );
  }

  private changed(): void {
    this.version += 1;
    this.view.changed();
  }
}

function keyOf({ conversationId, seq }: MessageName): string {
  return `${conversationId} ${seq}`;
}
