import { accountOfUse, ownPicture } from '../../../chat/attachments/attachments.js';
import type { Core } from '../../../chat/chat-host.js';
import { isId } from '../../../chat/context/ids.js';
import type { Caller, FileInfo } from '../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import type { FilePlace } from '../files/files.js';
import { fileView, readFile } from '../files/stored-file.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { toFile } from '../../../chat/tables/attached-file.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Revision } from '../../../storage/kv/store.js';
import type { FileStore } from '../files/file-store.js';
import { fileReasons } from '../files/reasons.js';
import { stickerReasons } from './reasons.js';
import { StickerNotes, type StickerNote } from './sticker-notes.js';
import { stickerTables } from './tables.js';

/** Stickers that are taken over from notes can exceed this. */
export const maxStickers = 500;
const notesPerCommit = 25;

type Collection = {
  readonly accountId: string;
  /** Latest first. */
  readonly files: readonly FileInfo[];
  readonly lastOrder: number;
  readonly notesSeq: number;
  readonly profile: { readonly revision: Revision };
  readonly head: { readonly revision: Revision } | undefined;
};

/** `added`: false if the person had the sticker already. */
type AddedSticker = { readonly file: FileInfo; readonly added: boolean };

/**
 * A sticker is a row that refers to a file, as a message does, so nothing is copied. Each request first takes over
 * what clients of 0.3 have added to the person's notes. A cursor passes each note once, so removals last. All methods
 * are idempotent.
 */
export class StickerStore {
  private readonly notes: StickerNotes;

  constructor(
    private readonly core: Pick<Core, 'context' | 'attachments' | 'views'>,
    private readonly files: Pick<FileStore, 'get'>,
  ) {
    this.notes = new StickerNotes(core.context.store, core.views);
  }

  /** Throws FILE_NOT_FOUND, FILE_INCOMPLETE, FILE_KIND_INVALID or STICKERS_TOO_MANY. */
  async add(caller: Caller, place: FilePlace): Promise<AddedSticker> {
    return transact(this.core.context.store, async (tx) => {
      const collection = await this.current(caller.accountId);
      const file = await this.find(caller, place);
      if (file.kind?.type !== 'sticker') throw new ChatError(fileReasons.FILE_KIND_INVALID);
      const known = collection.files.find((one) => stickerIdOf(one) === stickerIdOf(file));
      if (known) return { file: known, added: false };
      if (collection.files.length >= maxStickers) throw new ChatError(stickerReasons.STICKERS_TOO_MANY);
      await this.append(tx, collection, [file]);
      return { file, added: true };
    });
  }

  /** Latest first. */
  async list({ accountId }: Caller): Promise<readonly FileInfo[]> {
    return (await this.current(accountId)).files;
  }

  async remove({ accountId }: Caller, stickerId: string): Promise<void> {
    await transact(this.core.context.store, async (tx) => {
      const collection = await this.current(accountId);
      const file = collection.files.find((one) => stickerIdOf(one) === stickerId);
      if (!file) return;
      tx.delete(stickerTables.sticker.at(accountId, file.id));
      tx.useReserve();
      putHead(tx, collection);
    });
  }

  async keepsFile(user: string, fileId: string): Promise<boolean> {
    const accountId = accountOfUse(user);
    if (accountId === undefined) return false;
    return (
      (await readRow(this.core.context.store, stickerTables.sticker.at(accountId, fileId))) !== undefined
    );
  }

  /** For retention: takes over the stickers in a person's notes, and returns the notes that have to stay for now. */
  async rescue(accountId: string): Promise<readonly number[]> {
    const { store, logger } = this.core.context;
    // Neither a full store nor a disabled account may stop retention.
    await this.current(accountId).catch((err: unknown) => {
      if (isRefusal(err, 'SESSION_ENDED')) return;
      logger.warn({ err, accountId }, "could not migrate the stickers in someone's notes to self yet");
    });
    const head = await readRow(store, stickerTables.head.at(accountId));
    const seqs = await this.notes.candidates(accountId, head?.record.notesSeq ?? 0);
    return (await this.notes.among(accountId, seqs)).map(({ seq }) => seq);
  }

  /** `FileStore.get` no longer finds an own upload that an interrupted attempt has marked as used. */
  private async find(caller: Caller, place: FilePlace): Promise<FileInfo> {
    const stored =
      !place.message && isId(place.fileId)
        ? await readFile(this.core.context.store, place.fileId)
        : undefined;
    return stored?.record.ownerId === caller.accountId ? fileView(stored) : this.files.get(caller, place);
  }

  private async current(accountId: string): Promise<Collection> {
    let collection = await this.read(accountId);
    const seqs = await this.notes.candidates(accountId, collection.notesSeq);
    const notes = await this.notes.among(accountId, seqs);
    if (notes.length === 0 && seqs.length < notesPerCommit) return collection;
    const lastSeq = seqs.at(-1) ?? 0;
    while (collection.notesSeq < lastSeq) {
      await this.takeOver(accountId, notes, lastSeq);
      collection = await this.read(accountId);
    }
    return collection;
  }

  /** Takes over the next of `notes`, which are all up to `lastSeq`. */
  private async takeOver(accountId: string, notes: readonly StickerNote[], lastSeq: number): Promise<void> {
    await transact(this.core.context.store, async (tx) => {
      const collection = await this.read(accountId);
      if (collection.notesSeq >= lastSeq) return;
      const next = notes.filter(({ seq }) => seq > collection.notesSeq).slice(0, notesPerCommit);
      const missing = new Map(next.map(({ file }) => [stickerIdOf(file), file]));
      for (const file of collection.files) missing.delete(stickerIdOf(file));
      const notesSeq = next[notesPerCommit - 1]?.seq ?? lastSeq;
      if (missing.size === 0) tx.useReserve();
      await this.append(tx, { ...collection, notesSeq }, [...missing.values()]);
    });
  }

  private async read(accountId: string): Promise<Collection> {
    const { store } = this.core.context;
    const profile = await callerProfile(store, accountId);
    const head = await readRow(store, stickerTables.head.at(accountId));
    const rows = head ? await readRows(store, stickerTables.sticker.range(accountId)) : [];
    const stickers = rows.map(({ record }) => record).sort((a, b) => b.order - a.order);
    return {
      accountId,
      files: stickers.map(({ file }) => toFile(file)),
      lastOrder: stickers[0]?.order ?? 0,
      notesSeq: head?.record.notesSeq ?? 0,
      profile,
      head,
    };
  }

  private async append(tx: Transaction, collection: Collection, files: readonly FileInfo[]): Promise<void> {
    const { accountId, lastOrder } = collection;
    const attached = await this.core.attachments.share(ownPicture(accountId), files);
    for (const [i, file] of attached.entries())
      tx.put(stickerTables.sticker.at(accountId, file[0]), { file, order: lastOrder + i + 1 });
    putHead(tx, collection);
  }
}

/** The commit fails if the stickers have changed since they were read, or the account is gone. */
function putHead(tx: Transaction, { accountId, notesSeq, profile, head }: Collection): void {
  tx.check(tables.profile.at(accountId), profile);
  tx.check(stickerTables.head.at(accountId), head);
  tx.put(stickerTables.head.at(accountId), { notesSeq });
}

function stickerIdOf({ kind }: FileInfo): string | undefined {
  return kind?.type === 'sticker' ? kind.id : undefined;
}
