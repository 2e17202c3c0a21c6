import { Listeners } from '../async/listeners.js';
import type { ChatClient } from '../chat-client.js';
import type { RewindTracker } from '../transport/rewind-tracker.js';
import type { ChatEvent, Message, OutboxTarget, Time } from '../types.js';
import { visibleMessages } from './kept-history.js';
import type { SentKey, SentRecord, SentStorage } from './sent-storage.js';

const maxRecords = 500;
/** Milliseconds for which a message is kept. */
const maxAge = 14 * 86_400_000;

type Origin = Pick<SentRecord, 'forward' | 'quietly' | 'referents' | 'content'> & {
  readonly target: OutboxTarget;
};

/**
 * The messages that this device has sent lately, in case a rewind loses them. It follows their edits and deletions.
 * Writes run in the background, and their failures never affect the chat.
 */
export class SentLog {
  /** Called when a message from before the last rewind has changed. */
  readonly onStaleChange = new Listeners<void>();
  private turn: Promise<void> = Promise.resolve();

  constructor(
    readonly storage: SentStorage,
    private readonly rewinds: RewindTracker,
  ) {}

  add(message: Message, { target, forward, quietly, referents, content }: Origin): void {
    if (message.deleted) return;
    const { conversationId, seq, createTime, clientMessageId, replyTo, threadSeq, alsoToGroup, title } =
      message;
    const record = {
      generation: this.rewinds.generation,
      conversationId,
      seq,
      createTime,
      clientMessageId,
      threadSeq,
      alsoToGroup,
      title,
      forward,
      quietly,
      referents,
      replyTo: replyTo === threadSeq ? undefined : replyTo,
      target: { ...target, conversationId },
      text: ownText(message),
      ...(content && isEscalating(message) && { content }),
      fileNames: message.files?.map(({ name }) => name) ?? [],
    };
    this.write(() => this.storage.put(record));
    this.prune(createTime);
  }

  /** Removes old messages. Call it only after a response, which shows that they are not lost. */
  prune(now: Time): void {
    const { generation } = this.rewinds;
    this.removeKeys((keys) =>
      keys
        .filter((key) => key.generation >= generation)
        .sort((a, b) => b.createTime - a.createTime)
        .filter(({ createTime }, at) => at >= maxRecords || now - createTime > maxAge),
    );
  }

  apply(event: ChatEvent): void {
    if (event.type === 'messageChanged') this.update(event.message);
    if (event.type === 'messageDeleted') this.remove(event.conversationId, event.seqs);
    if (event.type === 'conversationLeft') this.remove(event.conversationId);
  }

  /** Catches up on edits and deletions whose events were missed. `only`: a conversation's id. Returns false if it fails. */
  async refresh(client: ChatClient, signal: AbortSignal, only?: string): Promise<boolean> {
    const { generation } = this.rewinds;
    try {
      await this.turn;
      const keys = (await this.storage.keys()).filter((key) => key.generation === generation);
      keys.sort((a, b) => b.createTime - a.createTime);
      for (const id of new Set(only === undefined ? keys.map((key) => key.conversationId) : [only])) {
        const seqs = keys.flatMap((key) => (key.conversationId === id ? key.seq : []));
        const present = await visibleMessages(client, id, seqs, { signal });
        // What another history lacks is lost, not deleted.
        if (this.rewinds.generation !== generation) break;
        for (const message of present)
          if (message.deleted || message.editTime || message.content?.type === 'urgent') this.update(message);
        this.remove(
          id,
          seqs.filter((seq) => !present.some((one) => one.seq === seq)),
        );
      }
      return true;
    } catch {
      return false;
    }
  }

  update(message: Message): void {
    const key = { ...message, generation: this.rewinds.generation };
    this.write(async () => {
      const record = await this.storage.get(key);
      if (!record) return;
      const { content: _, ...ordinary } = record;
      await (message.deleted
        ? this.storage.remove(key)
        : this.storage.put({ ...(isEscalating(message) ? record : ordinary), text: ownText(message) }));
    });
  }

  /** Without `seqs`: all of the conversation. */
  remove(conversationId: string, seqs?: readonly number[], generation = this.rewinds.generation): void {
    const isMeant = (key: SentKey) =>
      key.generation === generation &&
      key.conversationId === conversationId &&
      (seqs?.includes(key.seq) ?? true);
    this.removeKeys((keys) => keys.filter(isMeant));
    if (generation !== this.rewinds.generation) this.onStaleChange.call();
  }

  /** Takes an edit whose message is lost. It stands for the message if that is not here. Throws errors of the storage. */
  async keepEdit(edit: SentRecord): Promise<void> {
    await this.turn;
    const key = (await this.storage.keys()).find(
      (one) =>
        one.generation === edit.generation &&
        one.conversationId === edit.conversationId &&
        one.seq === edit.seq,
    );
    const record = key && (await this.storage.get(key));
    await this.storage.put({ ...(record ?? edit), text: edit.text });
    this.onStaleChange.call();
  }

  /** The session has ended. `keepLost`: what the servers may have lost stays for the next login, like unsent messages. */
  clear({ keepLost = false } = {}): void {
    const { generation = 0, keptUntil = 0 } = this.rewinds.latest ?? {};
    // In one step if possible, because people close the page right after a logout.
    if (!keepLost || generation === 0) this.write(() => this.storage.clear());
    else
      this.removeKeys((keys) =>
        keys.filter((key) => key.generation === generation || key.createTime < keptUntil),
      );
  }

  /** Resolves once everything is written. */
  async settled(): Promise<void> {
    await this.turn;
  }

  private removeKeys(choose: (keys: readonly SentKey[]) => readonly SentKey[]): void {
    this.write(async () => {
      for (const key of choose(await this.storage.keys())) await this.storage.remove(key);
    });
  }

  private write(action: () => Promise<void>): void {
    this.turn = this.turn.then(action).catch(() => undefined);
  }
}

function ownText({ text, withoutText }: Message): string {
  return withoutText ? '' : text;
}

function isEscalating({ content }: Message): boolean {
  return content?.type === 'urgent' && content.state === 'open';
}
