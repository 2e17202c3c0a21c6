import type { ImportedAccount, ImportedMessage } from '../../../model/imports.js';
import type { Store } from '../../../storage/kv/store.js';
import { maxPins } from '../../../chat/commits/messages/log-commit-builder.js';
import { nothingDone } from '../../../chat/commits/messages/message-commit-builder.js';
import type { Time } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { AttachedFile } from '../../../chat/tables/attached-file.js';
import type { PinsRecord } from '../../../chat/tables/change-tables.js';
import { importedId } from '../../../chat/tables/imported-id.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';

/** A person of a request with the number that the conversation has for it. */
export type Numbered = ImportedAccount & { readonly number: number };

/** A message whose files have been connected with the conversation. */
export type ReadyMessage = { readonly message: ImportedMessage; readonly files: readonly AttachedFile[] };

type Annotated = Pick<ImportedMessage, 'reactions' | 'pinned'> & { readonly seq: number };

export const noPins: PinsRecord = { seqs: [], people: [], times: [] };

/** The pins that these messages add to. Valid as long as the conversation's head stays the same. */
export async function readPins(
  store: Store,
  id: string,
  messages: readonly ReadyMessage[],
): Promise<PinsRecord> {
  if (!messages.some(({ message }) => message.pinned)) return noPins;
  return (await readRow(store, tables.pins.at(id)))?.record ?? noPins;
}

/** Builds what imported messages have in groups and in direct conversations alike. */
export class ImportedRows {
  private readonly annotated: Annotated[] = [];
  private readonly pinsBefore: PinsRecord;
  /** Messages for which there was no pin left. */
  unpinned = 0;

  constructor(
    private readonly id: string,
    private readonly people: readonly Numbered[],
    private readonly now: Time,
    private pins: PinsRecord,
  ) {
    this.pinsBefore = pins;
  }

  /** The record of a message that follows one of `lastTime`. */
  record({ message, files }: ReadyMessage, lastTime: Time): MessageRecord {
    const { id, author, text } = message;
    // Retention and searches rely on times that never go backwards.
    const createTime = Math.max(Math.min(message.createTime, this.now), lastTime);
    const isDeleted = text === '' && files.length === 0;
    const isEdited = message.editTime > 0 && !isDeleted;
    // Every field is named: spreading `plainMessage` here makes an import a third slower.
    return {
      sender: this.numberOf(author),
      ordinal: 0,
      createTime,
      clientMessageId: importedId(id),
      text: isDeleted ? null : text,
      appended: null,
      mentions: [],
      event: '',
      subjects: [],
      replyTo: 0,
      answered: 0,
      forwardedFrom: null,
      editTime: isEdited ? Math.max(Math.min(message.editTime, this.now), createTime, 1) : 0,
      files,
      thread: 0,
      alsoToGroup: false,
      title: '',
    };
  }

  numberOf(position: number): number {
    return this.people[position]?.number ?? 0;
  }

  /** Notes the reactions and the pin of a new message. */
  annotate(seq: number, { reactions, pinned }: ImportedMessage, record: MessageRecord): void {
    const { seqs, people: pinners, times } = this.pins;
    const isPinned = pinned && seqs.length < maxPins;
    if (isPinned)
      this.pins = {
        seqs: [...seqs, seq],
        people: [...pinners, record.sender],
        times: [...times, record.createTime],
      };
    else if (pinned) this.unpinned += 1;
    const isPlain = record.replyTo === 0 && record.editTime === 0 && record.files.length === 0;
    if (isPinned || reactions.length > 0 || !isPlain)
      this.annotated.push({ seq, reactions, pinned: isPinned });
  }

  /** Writes the rows, except for those of the messages themselves and their files. */
  finish(tx: Pick<Transaction, 'put'>): void {
    const { id } = this;
    for (const { seq, reactions, pinned } of this.annotated) {
      for (const { emoji, people } of reactions) {
        for (const [i, { accountId, number }] of people.flatMap((one) => this.people[one] ?? []).entries()) {
          const order = i + 1;
          tx.put(tables.reaction.at(id, seq, emoji, order, accountId), { number });
          tx.put(tables.reacted.at(id, accountId, seq, emoji), { order });
        }
      }
      tx.put(tables.annotation.at(id, seq), {
        ...nothingDone,
        pinned,
        emojis: reactions.map(({ emoji }) => emoji),
        counts: reactions.map(({ people }) => people.length),
      });
    }
    if (this.pins !== this.pinsBefore) tx.put(tables.pins.at(id), this.pins);
  }
}
