import type { Store } from '../../../storage/kv/store.js';
import { directConversationId } from '../../../chat/context/ids.js';
import type { FileInfo } from '../../../chat/context/types.js';
import type { MessageViews } from '../../../chat/message-views/message-views.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { latestFirst } from '../../../chat/tables/latest-first.js';
import { tables } from '../../../chat/tables/tables.js';

export type StickerNote = { readonly seq: number; readonly file: FileInfo };

/** Finds a person's stickers as version 0.3 stores them: notes to oneself that are a sticker and nothing else. */
export class StickerNotes {
  constructor(
    private readonly store: Store,
    private readonly views: MessageViews,
  ) {}

  /** The numbers of later notes with files, ascending. */
  async candidates(accountId: string, afterSeq: number): Promise<readonly number[]> {
    const id = directConversationId(accountId, accountId);
    const rows = await readRows(this.store, tables.filesOfMessage.between([id], [id, latestFirst(afterSeq)]));
    return rows.map(({ parts: [, order] }) => latestFirst(order)).reverse();
  }

  async among(accountId: string, seqs: readonly number[]): Promise<readonly StickerNote[]> {
    if (seqs.length === 0) return [];
    const messages = await this.views.read(accountId, directConversationId(accountId, accountId), seqs);
    const notes = (messages ?? []).flatMap(({ seq, withoutText, files: [file, second] = [] }) =>
      withoutText && !second && file?.kind?.type === 'sticker' ? [{ seq, file }] : [],
    );
    const rows = await read(
      this.store,
      notes.map(({ file }) => tables.file.at(file.id)),
    );
    // A stored kind comes from a newer client, for which such a note is only a message.
    return notes.filter((_, i) => rows[i]?.record.kind === null);
  }
}
