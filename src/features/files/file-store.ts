import type { Attachments } from '../../chat/attachments/attachments.js';
import { ownPicture } from '../../chat/attachments/attachments.js';
import { ownsFile, reaches } from '../../chat/context/reach.js';
import { fileSize } from '../../model/file-size.js';
import { clientIdPattern } from '../../model/limits.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { contentOf } from '../../storage/blobs/read-content.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { checkConversationId, fileIdOf, isId } from '../../chat/context/ids.js';
import type { Caller, FileInfo, Page, PageRequest, SentFiles } from '../../chat/context/types.js';
import { ChatError, isRefusal } from '../../chat/errors/chat-error.js';
import { previewFor } from '../../chat/membership/access.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import { Paging } from '../../chat/paging/paging.js';
import { assertNotSilenced } from '../../chat/people/restrictions.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically } from '../../chat/store-access/optimistic.js';
import { readAll } from '../../chat/store-access/read-all.js';
import { requireSchema } from '../../chat/store-access/schema.js';
import { latestFirst } from '../../chat/tables/key-ranges.js';
import { asRefusal } from './blob-errors.js';
import { FileLinks } from './file-links.js';
import type { FileQuota } from './file-quota.js';
import type { FilePlace, Files, NewFileRequest, OpenedFile, PreviewPixels, UploadLink } from './files.js';
import type { Pictures } from './pictures.js';
import { fileReasons } from './reasons.js';
import { isGroupsPicture, isPersonsPicture } from './shown-pictures.js';
import { fileView, readFile } from './stored-file.js';
import type { StoredFile } from './stored-file.js';
import { emojiUse } from './tables.js';
import { Transfers } from './transfers.js';
import { nameAndKind } from './upload-kind.js';
import { Uploads } from './uploads.js';

export type FileLimits = {
  /** Maximum size of a file in bytes. */
  readonly file: number;
  /** Maximum of all files of a person in bytes. */
  readonly person: number;
};

export type FileStoreDependencies = {
  readonly contents: BlobStore;
  readonly pictures: Pictures;
  readonly limits: FileLimits;
  readonly space: FileQuota;
  readonly sessions: SessionStore;
  readonly accesses: Accesses;
  readonly attachments: Attachments;
  readonly views: MessageViews;
};

/**
 * Milliseconds after the last chunk of an upload when it can be given up, if its owner needs the space. The slowest upload that
 * is permitted (`Pace`) needs less for a chunk.
 */
const silentFor = 3 * 3_600_000;
/** While a file is downloaded, the caller's access is checked again after this many bytes. */
const checkEvery = 8 * 1_024 * 1_024;

export class FileStore implements Files {
  private readonly uploads: Uploads;
  private readonly links: FileLinks;
  private readonly transfers = new Transfers();

  constructor(
    private readonly context: ChatContext,
    private readonly parts: FileStoreDependencies,
  ) {
    this.uploads = new Uploads(context, parts.contents, parts.pictures);
    this.links = new FileLinks(context);
  }

  async create(caller: Caller, request: NewFileRequest): Promise<FileInfo> {
    assertNotSilenced(caller);
    const { store, now } = this.context;
    const { size, clientFileId } = request;
    if (clientFileId === '') throw new ChatError(fileReasons.CLIENT_FILE_ID_MISSING);
    if (!clientIdPattern.test(clientFileId)) throw new ChatError(fileReasons.CLIENT_FILE_ID_INVALID);
    const { file: most } = this.parts.limits;
    if (size > most)
      throw new ChatError(fileReasons.FILE_TOO_LARGE, { about: `More than ${fileSize(most)}` });
    await requireSchema(store, 3);
    const reach = caller.reach === 'all' ? caller.reach : undefined;
    const id = fileIdOf(caller.accountId, clientFileId, reach);
    const known = await readFile(store, id);
    if (known) return this.again(known, size);
    const named = await nameAndKind(store, request);
    await this.takeSpace(caller, id, size);
    const value = tables.file.encode({
      ownerId: caller.accountId,
      ...named,
      ...(reach && { reach }),
      type: '',
      size,
      width: 0,
      height: 0,
      preview: false,
      state: 'open',
      keepsDetails: request.keepDetails,
      createTime: now(),
      useTime: 0,
    });
    const key = tables.file.key(id);
    await store.commit({ checks: [{ key, revision: null }], writes: [{ type: 'put', key, value }] });
    // A concurrent call may have created it.
    const file = await readFile(store, id);
    if (!file) throw new ChatError('CONTENDED');
    return size === 0 && file.record.state === 'open' ? this.uploads.complete(file) : this.again(file, size);
  }

  async upload(
    caller: Caller,
    request: { readonly fileId: string; readonly offset: number },
    bytes: AsyncIterable<Uint8Array, unknown>,
  ): Promise<FileInfo> {
    assertNotSilenced(caller);
    requireFileId(request.fileId);
    return this.transfers.run(caller.accountId, async () => this.uploads.upload(caller, request, bytes));
  }

  async get(caller: Caller, place: FilePlace): Promise<FileInfo> {
    const { file, info } = await this.find(caller, place);
    return info ?? fileView(file);
  }

  async open(caller: Caller, place: FilePlace, preview?: PreviewPixels): Promise<OpenedFile> {
    const { file, info = fileView(file) } = await this.find(caller, place);
    if (file.record.state !== 'complete') throw new ChatError('FILE_INCOMPLETE');
    const content = contentOf(this.parts.contents, file.chunks);
    if (preview !== undefined) {
      if (!file.record.preview) throw new ChatError('PREVIEW_NOT_FOUND');
      const { type, size } = file.record;
      const { type: shown, bytes } = await this.parts.pictures
        .preview({ fileId: file.id, type, size }, content, preview)
        .catch((error: unknown) => {
          throw asRefusal(error);
        });
      return {
        file: { ...info, type: shown, size: bytes.length, storedBytes: bytes.length },
        read: async function* read(from, to) {
          yield await Promise.resolve(bytes.subarray(from, to));
        },
      };
    }
    const read = (from: number, to: number) => this.transfer(caller, place, content, from, to);
    return { file: info, read };
  }

  async createLink(caller: Caller, place: FilePlace) {
    await this.find(caller, place);
    return this.links.create(caller, place);
  }

  async openLink(token: string): Promise<OpenedFile> {
    const { caller, place } = await this.links.read(token);
    return this.open(await this.currentCaller(caller), place);
  }

  async createUploadLink(caller: Caller, fileId: string): Promise<string> {
    return this.links.createUpload(caller, fileId);
  }

  async openUploadLink(token: string): Promise<UploadLink> {
    const { caller, fileId } = await this.links.readUpload(token);
    return { caller: await this.currentCaller(caller), fileId };
  }

  async delete(caller: Caller, fileId: string): Promise<void> {
    requireFileId(fileId);
    if (!(await this.deleteOwn(caller, fileId, ({ record }) => record.useTime === 0)))
      throw new ChatError('FILE_NOT_FOUND');
  }

  async list(
    caller: Caller,
    request: PageRequest & { readonly conversationId: string },
  ): Promise<Page<SentFiles>> {
    const { conversationId: id } = request;
    checkConversationId(id);
    const paging = new Paging(['files', caller.accountId, id], request, ['number']);
    const { store } = this.context;
    const items: SentFiles[] = [];
    const { start, end } = tables.filesOfMessage.range(id);
    // Also checks that the caller is in the conversation.
    await this.parts.accesses.require(caller, id);
    for (let before = paging.position?.[0]; ;) {
      const from = before === undefined ? start : tables.filesOfMessage.key(id, latestFirst(before - 1));
      const [rows = []] = (await store.read([{ start: from, end, limit: paging.size + 1 }])).results;
      const seqs = rows.map(({ key }) => latestFirst(Number(decodeKey(key)[3])));
      const messages =
        seqs.length === 0 ? [] : ((await this.parts.views.read(caller.accountId, id, seqs)) ?? []);
      for (const { seq, sender, createTime, files } of messages) {
        if (!files) continue;
        const last = items.at(-1);
        if (items.length === paging.size && last) return { items, nextPageToken: paging.tokenAt([last.seq]) };
        items.push({ seq, sender, createTime, files });
      }
      before = seqs.at(-1);
      if (before === undefined || rows.length <= paging.size) return { items, nextPageToken: '' };
    }
  }

  /** Gives up abandoned uploads of the caller if there is no space otherwise. */
  private async takeSpace(caller: Caller, fileId: string, size: number): Promise<void> {
    const { accountId } = caller;
    const { space } = this.parts;
    try {
      await space.take(accountId, fileId, size);
    } catch (error) {
      if (!isRefusal(error, 'FILE_SPACE_USED')) throw error;
      const latest = confirmedTime(this.context) - silentFor;
      const isAbandoned = ({ record, chunks }: StoredFile) =>
        record.state === 'open' && Math.max(record.createTime, chunks.at(-1)?.time ?? 0) < latest;
      let isMore = false;
      for (const id of await this.openFiles(await space.files(accountId)))
        if (await this.deleteOwn(caller, id, isAbandoned)) isMore = true;
      if (!isMore) throw error;
      await space.take(accountId, fileId, size);
    }
  }

  /** Those of the files whose upload is not complete. */
  private async openFiles(ids: readonly string[]): Promise<readonly string[]> {
    const found = await readAll(
      this.context.store,
      ids.map((id) => ({ key: tables.file.key(id) })),
    );
    return ids.filter((_, i) => {
      const entry = found[i]?.[0];
      return entry && tables.file.decode(entry.value).state === 'open';
    });
  }

  /** Returns false if the person has no such file, or if it may not be deleted. */
  private async deleteOwn(
    caller: Caller,
    fileId: string,
    mayDelete: (file: StoredFile) => boolean,
  ): Promise<boolean> {
    const { store } = this.context;
    const deleted = await optimistically(async () => {
      const file = await readFile(store, fileId);
      if (!file || !ownsFile(caller, file.record) || !mayDelete(file)) return 'kept' as const;
      const checks = [{ key: tables.file.key(fileId), revision: file.revision }];
      const writes = [{ type: 'deleteRange' as const, ...partitions.file.of(fileId) }];
      return applied(await store.commit({ reserve: true, checks, writes })) && file.chunks;
    });
    if (deleted === 'kept') return false;
    await this.parts.space.free(caller.accountId, fileId);
    // The reconciler deletes what is left.
    await this.parts.contents.remove(deleted.map(({ name }) => name)).catch(() => undefined);
    return true;
  }

  private again(file: StoredFile, size: number): FileInfo {
    // The size of a complete file can differ: private details were removed.
    if (file.record.state === 'open' && file.record.size !== size)
      throw new ChatError(fileReasons.CLIENT_FILE_ID_REUSED);
    return fileView(file);
  }

  /** `info`: as the message has it, which can have another name. Throws FILE_NOT_FOUND. */
  private async find(
    caller: Caller,
    place: FilePlace,
  ): Promise<{ readonly file: StoredFile; readonly info?: FileInfo }> {
    const { fileId, message } = place;
    requireFileId(fileId);
    const conversationId = message?.conversationId ?? place.groupId;
    if (conversationId !== undefined && !reaches(caller, conversationId))
      throw new ChatError('FILE_NOT_FOUND');
    const info = message && (await this.inMessage(caller, fileId, message));
    const isShown = info !== undefined || (await this.isPicture(caller, place));
    const file = await readFile(this.context.store, fileId);
    const isElsewhere = (place.message ?? place.groupId ?? place.accountId) !== undefined;
    if (!file || !(isShown || (!isElsewhere && (await this.isReadableById(file, caller)))))
      throw new ChatError('FILE_NOT_FOUND');
    return { file, ...(info && { info }) };
  }

  private async isReadableById({ id, record }: StoredFile, caller: Caller): Promise<boolean> {
    return record.useTime === 0
      ? ownsFile(caller, record)
      : (await this.parts.attachments.isKept(emojiUse, id)) ||
          this.parts.attachments.isKept(ownPicture(caller.accountId), id);
  }

  /** The file, if the caller can read this message and it has the file. */
  private async inMessage(
    caller: Caller,
    fileId: string,
    { conversationId, seq }: NonNullable<FilePlace['message']>,
  ): Promise<FileInfo | undefined> {
    checkConversationId(conversationId);
    const [found] =
      (await this.parts.views.read(caller.accountId, conversationId, [seq], previewFor(caller))) ?? [];
    return found?.files?.find(({ id }) => id === fileId);
  }

  private async *transfer(
    caller: Caller,
    place: FilePlace,
    content: ReturnType<typeof contentOf>,
    from: number,
    to: number,
  ): AsyncGenerator<Uint8Array> {
    const end = this.transfers.begin(caller.accountId);
    try {
      for (let at = from; at < to; at += checkEvery) {
        if (at > from) await withReadBarrier(() => this.requireAccess(caller, place));
        yield* content(at, Math.min(at + checkEvery, to));
      }
    } catch (error) {
      throw asRefusal(error);
    } finally {
      end();
    }
  }

  private async requireAccess(caller: Caller, place: FilePlace): Promise<void> {
    await this.find(await this.currentCaller(caller), place);
  }

  /** The role may have changed since the link was made or the download began. */
  private async currentCaller(caller: Caller): Promise<Caller> {
    await this.parts.sessions.check(caller);
    return this.parts.sessions.current(caller);
  }

  /** Everybody who is logged in can see the pictures of people, and members those of their groups. */
  private async isPicture(caller: Caller, { fileId, groupId, accountId }: FilePlace): Promise<boolean> {
    const { store } = this.context;
    if (accountId !== undefined) return isPersonsPicture(store, accountId, fileId);
    if (groupId === undefined) return false;
    await this.parts.accesses.require(caller, groupId);
    return isGroupsPicture(store, groupId, fileId);
  }
}

function requireFileId(id: string): void {
  if (!isId(id)) throw new ChatError('FILE_NOT_FOUND');
}
