import type { Key, KeyRange, Write } from '../../../storage/kv/store.js';
import { ChatError } from '../../errors/chat-error.js';
import { logWrites } from '../../message-log/change-log.js';
import { plainMessage, putMessage, type StoredMessage } from '../../message-log/message-log.js';
import { optionIdsOf } from '../../message-log/votes.js';
import { fileErasures } from '../../tables/attached-file.js';
import type { PinsRecord, AnnotationRecord, VersionRecord } from '../../tables/change-tables.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables } from '../../tables/tables.js';
import { alertKeys, urgentErasures } from './urgent-erasures.js';
import { reactionName, type ReferencedMessages } from './referenced-messages.js';

export const nothingDone: AnnotationRecord = {
  entry: 0,
  versions: 0,
  edits: [],
  pinned: false,
  emojis: [],
  counts: [],
};

/** The annotation of a message that nobody has changed or reacted to. */
export function firstAnnotation({ content }: MessageRecord): AnnotationRecord {
  return content ? { ...nothingDone, optionIds: optionIdsOf(content) } : nothingDone;
}

/**
 * Collects the changes that one commit makes to stored messages. Each operation sees those of the operations
 * before it.
 */
export class MessageCommitBuilder {
  /** Writes by key. Several operations may change the same row, but each is written once. */
  private readonly rows = new Map<string, Write>();
  private readonly messages = new Map<number, StoredMessage>();
  private readonly annotations = new Map<number, AnnotationRecord>();
  private readonly reacted = new Map<string, number | undefined>();
  /** Messages for which this commit has already added a change log entry. */
  private readonly logged = new Set<number>();
  pins: PinsRecord;

  constructor(
    private readonly id: string,
    private readonly named: ReferencedMessages,
  ) {
    this.pins = named.pins;
  }

  get changed(): boolean {
    return this.rows.size > 0 || this.annotations.size > 0;
  }

  get writes(): readonly Write[] {
    const annotations = [...this.annotations].flatMap(([seq, annotation]): Write[] => {
      // Of one that was erased.
      if (annotation === nothingDone) return [];
      return [
        {
          type: 'put',
          key: tables.annotation.key(this.id, seq),
          value: tables.annotation.encode(annotation),
        },
      ];
    });
    return [...this.rows.values(), ...annotations];
  }

  /** Throws MESSAGE_NOT_FOUND. */
  get(seq: number): StoredMessage {
    const message = this.messages.get(seq) ?? this.named.messages.get(seq);
    if (!message) throw new ChatError('MESSAGE_NOT_FOUND');
    return message;
  }

  annotation(seq: number): AnnotationRecord {
    return this.annotations.get(seq) ?? this.named.annotations.get(seq) ?? nothingDone;
  }

  setAnnotation(seq: number, change: Partial<AnnotationRecord>): void {
    this.annotations.set(seq, { ...this.annotation(seq), ...change });
  }

  get changesAny(): boolean {
    return this.messages.size + this.annotations.size > 0;
  }

  /** The message after this commit. Returns `known` itself if the commit does not change it. */
  changedTo<
    Known extends {
      readonly stored: StoredMessage;
      readonly annotation: AnnotationRecord;
      readonly reacted: ReadonlyMap<string, number>;
    },
  >(seq: number, known: Known): Known {
    const [stored, annotation] = [this.messages.get(seq), this.annotations.get(seq)];
    if (!stored && !annotation) return known;
    const reacted = new Map(known.reacted);
    for (const [name, order] of this.reacted) {
      if (!name.includes(` ${seq} `)) continue;
      if (order === undefined) reacted.delete(name);
      else reacted.set(name, order);
    }
    return { ...known, stored: stored ?? known.stored, annotation: annotation ?? known.annotation, reacted };
  }

  /** The position of a person's reaction among those to the message; undefined if there is none. */
  reactionOf(accountId: string, seq: number, emoji: string): number | undefined {
    const name = reactionName(accountId, seq, emoji);
    return this.reacted.has(name) ? this.reacted.get(name) : this.named.reacted.get(name);
  }

  /** `number`: the person's number in the conversation; undefined removes the reaction. */
  setReaction(accountId: string, seq: number, emoji: string, at: { order: number; number?: number }): void {
    const { order, number } = at;
    this.reacted.set(reactionName(accountId, seq, emoji), number === undefined ? undefined : order);
    const [row, own] = [
      tables.reaction.key(this.id, seq, emoji, order, accountId),
      tables.reacted.key(this.id, accountId, seq, emoji),
    ];
    if (number === undefined) {
      this.remove(row);
      this.remove(own);
      return;
    }
    this.put(row, tables.reaction.encode({ number }));
    this.put(own, tables.reacted.encode({ order }));
  }

  setPins(pins: PinsRecord): void {
    this.pins = pins;
    this.put(tables.pins.key(this.id), tables.pins.encode(pins));
  }

  /** Replaces the text of a message and keeps the old one as an earlier version. */
  edit(message: StoredMessage, change: Partial<MessageRecord>): StoredMessage {
    const { seq, record } = message;
    const { versions } = this.annotation(seq);
    const former: VersionRecord = { text: record.text ?? '', time: record.editTime || record.createTime };
    this.put(tables.version.key(this.id, seq, versions + 1), tables.version.encode(former));
    this.setAnnotation(seq, { versions: versions + 1 });
    return this.rewrite(message, change);
  }

  /** The message, if this commit has changed it. */
  rewritten(seq: number): StoredMessage | undefined {
    return this.messages.get(seq);
  }

  rewrite({ seq, record, revision, appended }: StoredMessage, change: Partial<MessageRecord>): StoredMessage {
    const edited = { seq, record: { ...record, ...change, appended }, revision, appended };
    this.messages.set(seq, edited);
    if ('content' in change)
      this.setAnnotation(seq, { optionIds: change.content && optionIdsOf(change.content) });
    this.set({ ...putMessage(this.id, seq, edited.record), ...('text' in change && { erase: true }) });
    return edited;
  }

  /**
   * Deletes the text of a message and its earlier texts. `isHeld`: a legal hold keeps the earlier texts.
   * Reactions are left for `deleteReactions`.
   */
  erase({ seq, record, revision, appended }: StoredMessage, { isHeld = false } = {}): void {
    const erased: MessageRecord = { ...record, ...plainMessage, thread: record.thread, text: null, appended };
    this.messages.set(seq, { seq, record: erased, revision, appended });
    this.set({ ...putMessage(this.id, seq, erased), erase: true });
    if (record.content?.type === 'urgent') {
      for (const key of alertKeys(this.id, seq, record.createTime, record.content)) this.remove(key);
      if (!isHeld) for (const write of urgentErasures(this.id, seq)) this.set(write);
    }
    // A legal hold also keeps the files.
    if (!isHeld) for (const write of fileErasures(this.id, seq, record.files)) this.set(write);
    // An interrupted deletion may have written this copy just after its hold ended.
    if (!isHeld && this.named.copied.has(seq)) this.remove(tables.kept.key(this.id, seq));
    const annotation = this.annotation(seq);
    if (annotation.versions > 0 && !isHeld) this.removeAll(tables.version.range(this.id, seq));
    if (annotation.pinned) this.unpin(seq);
    if (annotation !== nothingDone) this.remove(tables.annotation.key(this.id, seq));
    this.annotations.set(seq, nothingDone);
  }

  unpin(seq: number): void {
    const { seqs, people, times } = this.pins;
    const others = <T>(all: readonly T[]) => all.filter((_, i) => seqs[i] !== seq);
    this.setPins({ seqs: others(seqs), people: others(people), times: others(times) });
  }

  /**
   * Adds an entry to the change log, at most one per message and commit. `number`: the next free number.
   * Returns the number of the message's entry.
   */
  log(seq: number, number: number): number {
    const { entry } = this.annotation(seq);
    if (this.logged.has(seq)) return entry;
    this.logged.add(seq);
    if (entry > 0) this.remove(tables.deletion.key(this.id, entry));
    for (const write of logWrites(this.id, number, { seqs: [seq], changed: true })) this.set(write);
    this.setAnnotation(seq, { entry: number });
    return number;
  }

  /** Adds an entry for deleted messages to the change log. */
  logDeleted(seqs: readonly number[], number: number): void {
    for (const write of logWrites(this.id, number, { seqs, changed: false })) this.set(write);
  }

  put(key: Key, value: Uint8Array): void {
    this.set({ type: 'put', key, value });
  }

  remove(key: Key): void {
    this.set({ type: 'delete', key });
  }

  private removeAll(range: KeyRange): void {
    this.set({ type: 'deleteRange', ...range });
  }

  private set(write: Write): void {
    const key = write.type === 'deleteRange' ? write.start : write.key;
    const name = Buffer.from(key).toString('latin1');
    const earlier = this.rows.get(name);
    const keepsErase = write.type === 'put' && earlier?.type === 'put' && earlier.erase === true;
    // Move a repeated write to the end: a range deletion may have come after the first one.
    this.rows.delete(name);
    this.rows.set(name, keepsErase ? { ...write, erase: true } : write);
  }
}
