import type { Check, Write } from '../../storage/kv/store.js';
import { accountOfUse, ownPicture } from '../../chat/attachments/attachments.js';
import type { Attachments } from '../../chat/attachments/attachments.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { isId } from '../../chat/context/ids.js';
import type { Caller, FileInfo } from '../../chat/context/types.js';
import { ChatError, isRefusal } from '../../chat/errors/chat-error.js';
import type { FilePlace, Files } from '../files/files.js';
import { fileView, readFile } from '../files/stored-file.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import { callerProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { toFile } from '../../chat/tables/attached-file.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { firstSchemaWith, hasSchema, requireSchema } from '../../chat/store-access/schema.js';
import { fileReasons } from '../files/reasons.js';
import { stickerReasons } from './reasons.js';
import { StickerNotes } from './sticker-notes.js';
import type { StickerNote } from './sticker-notes.js';
import type { AddedSticker, Stickers } from './stickers.js';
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
  /** Fail if the stickers have changed, or the account is gone. */
  readonly checks: readonly Check[];
};

type StickerDependencies = {
  readonly attachments: Attachments;
  readonly files: Pick<Files, 'get'>;
  readonly views: MessageViews;
};

/**
 * A sticker is a row that refers to a file, as a message does, so nothing is copied. Each request first takes over
 * what clients of 0.3 have added to the person's notes. A cursor passes each note once, so removals last.
 */
export class StickerStore implements Stickers {
  private readonly notes: StickerNotes;

  constructor(
    private readonly context: ChatContext,
    private readonly dependencies: StickerDependencies,
  ) {
    this.notes = new StickerNotes(context.store, dependencies.views);
  }

  async add(caller: Caller, place: FilePlace): Promise<AddedSticker> {
    return optimistically(async (): Promise<AddedSticker | undefined> => {
      const collection = await this.current(caller.accountId);
      const file = await this.find(caller, place);
      if (file.kind?.type !== 'sticker') throw new ChatError(fileReasons.FILE_KIND_INVALID);
      const known = collection.files.find((one) => stickerIdOf(one) === stickerIdOf(file));
      if (known) return { file: known, added: false };
      if (collection.files.length >= maxStickers) throw new ChatError(stickerReasons.STICKERS_TOO_MANY);
      return (await this.append(collection, [file])) && { file, added: true };
    });
  }

  async list({ accountId }: Caller): Promise<readonly FileInfo[]> {
    return (await this.current(accountId)).files;
  }

  async remove({ accountId }: Caller, stickerId: string): Promise<void> {
    await optimistically(async () => {
      const collection = await this.current(accountId);
      const file = collection.files.find((one) => stickerIdOf(one) === stickerId);
      return file
        ? this.commit(collection, [{ type: 'delete', key: stickerTables.sticker.key(accountId, file.id) }])
        : true;
    });
  }

  async keepsFile(user: string, fileId: string): Promise<boolean> {
    const accountId = accountOfUse(user);
    if (accountId === undefined) return false;
    return (await readRow(this.context.store, stickerTables.sticker.at(accountId, fileId))) !== undefined;
  }

  /** For retention: takes over the stickers in a person's notes, and returns the notes that have to stay for now. */
  async rescue(accountId: string): Promise<readonly number[]> {
    const { store, logger } = this.context;
    if (await hasSchema(store, firstSchemaWith.fileKinds)) {
      // Neither a full store nor a disabled account may stop retention.
      await this.current(accountId).catch((err: unknown) => {
        if (isRefusal(err, 'SESSION_ENDED')) return;
        logger.warn({ err, accountId }, 'the stickers in the notes of a person could not be taken over yet');
      });
    }
    const head = await readRecord(store, stickerTables.head.key(accountId), stickerTables.head);
    const seqs = await this.notes.candidates(accountId, head?.record.notesSeq ?? 0);
    return (await this.notes.among(accountId, seqs)).map(({ seq }) => seq);
  }

  /** `Files.get` no longer finds an own upload that an interrupted attempt has marked as used. */
  private async find(caller: Caller, place: FilePlace): Promise<FileInfo> {
    const stored =
      !place.message && isId(place.fileId) ? await readFile(this.context.store, place.fileId) : undefined;
    return stored?.record.ownerId === caller.accountId
      ? fileView(stored)
      : this.dependencies.files.get(caller, place);
  }

  private async current(accountId: string): Promise<Collection> {
    await requireSchema(this.context.store, firstSchemaWith.fileKinds);
    let collection = await this.read(accountId);
    const seqs = await this.notes.candidates(accountId, collection.notesSeq);
    const notes = await this.notes.among(accountId, seqs);
    if (notes.length === 0 && seqs.length < notesPerCommit) return collection;
    const lastSeq = seqs.at(-1) ?? 0;
    while (collection.notesSeq < lastSeq) {
      await optimistically(async () => this.takeOver(await this.read(accountId), notes, lastSeq));
      collection = await this.read(accountId);
    }
    return collection;
  }

  /** Takes over the next of `notes`, which are all up to `lastSeq`. Undefined after a conflict. */
  private async takeOver(
    collection: Collection,
    notes: readonly StickerNote[],
    lastSeq: number,
  ): Promise<true | undefined> {
    if (collection.notesSeq >= lastSeq) return true;
    const next = notes.filter(({ seq }) => seq > collection.notesSeq).slice(0, notesPerCommit);
    const missing = new Map(next.map(({ file }) => [stickerIdOf(file), file]));
    for (const file of collection.files) missing.delete(stickerIdOf(file));
    const notesSeq = next[notesPerCommit - 1]?.seq ?? lastSeq;
    return this.append({ ...collection, notesSeq }, [...missing.values()]);
  }

  private async read(accountId: string): Promise<Collection> {
    const { store } = this.context;
    const headKey = stickerTables.head.key(accountId);
    const profile = await callerProfile(store, accountId);
    const head = await readRecord(store, headKey, stickerTables.head);
    const rows = head ? await readRange(store, stickerTables.sticker.range(accountId)) : [];
    const stickers = rows
      .map(({ value }) => stickerTables.sticker.decode(value))
      .sort((a, b) => b.order - a.order);
    return {
      accountId,
      files: stickers.map(({ file }) => toFile(file)),
      lastOrder: stickers[0]?.order ?? 0,
      notesSeq: head?.record.notesSeq ?? 0,
      checks: [profileCheck(accountId, profile), { key: headKey, revision: head?.revision ?? null }],
    };
  }

  private async append(collection: Collection, files: readonly FileInfo[]): Promise<true | undefined> {
    const { accountId, lastOrder } = collection;
    const attached = await this.dependencies.attachments.share(ownPicture(accountId), files);
    const writes = attached.map((file, i): Write => ({
      type: 'put',
      key: stickerTables.sticker.key(accountId, file[0]),
      value: stickerTables.sticker.encode({ file, order: lastOrder + i + 1 }),
    }));
    return this.commit(collection, writes);
  }

  private async commit(
    { accountId, notesSeq, checks }: Collection,
    writes: readonly Write[],
  ): Promise<true | undefined> {
    const head: Write = {
      type: 'put',
      key: stickerTables.head.key(accountId),
      value: stickerTables.head.encode({ notesSeq }),
    };
    const reserve = writes.every(({ type }) => type === 'delete');
    return applied(await this.context.store.commit({ reserve, checks, writes: [...writes, head] }));
  }
}

function stickerIdOf({ kind }: FileInfo): string | undefined {
  return kind?.type === 'sticker' ? kind.id : undefined;
}
