import type { Core } from '../../../chat/chat-host.js';
import { ownsFile } from '../../../chat/context/reach.js';
import { clientIdPattern } from '../../../model/limits.js';
import { contentOf } from '../../../storage/blobs/read-content.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { fileIdOf } from '../../../chat/context/ids.js';
import type { Caller, FileInfo, Page, SentFiles } from '../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { asRefusal } from './blob-errors.js';
import { FileAccess, requireFileId } from './file-access.js';
import { FileLinks } from './file-links.js';
import type { FileOptions } from './file-options.js';
import type { FileQuota } from './file-quota.js';
import type { FileLink, FilePlace, NewFileRequest, OpenedFile, PreviewPixels, UploadLink } from './files.js';
import { fileReasons } from './reasons.js';
import { listSentFiles, type SentFilesRequest } from './sent-files.js';
import { checkFileSize, createFile, deleteFile, fileView, readFile, type StoredFile } from './stored-file.js';
import { Transfers } from './transfers.js';
import { nameAndKind } from './upload-kind.js';
import { Uploads } from './uploads.js';

/**
 * Milliseconds after the last chunk of an upload when it can be given up, if its owner needs the space. The slowest upload that
 * is permitted (`Pace`) needs less for a chunk.
 */
const silentFor = 3 * 3_600_000;
/** While a file is downloaded, the caller's access is checked again after this many bytes. */
const checkEvery = 8 * 1_024 * 1_024;

/** Files of messages. */
export class FileStore {
  private readonly access: FileAccess;
  private readonly uploads: Uploads;
  private readonly links: FileLinks;
  private readonly transfers = new Transfers();

  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'attachments' | 'sessions' | 'views'>,
    private readonly options: FileOptions,
    private readonly space: FileQuota,
  ) {
    this.access = new FileAccess(core);
    this.uploads = new Uploads(core.context, options.contents, options.pictures);
    this.links = new FileLinks(core.context);
  }

  /** Idempotent for the same `clientFileId`. */
  async create(caller: Caller, request: NewFileRequest): Promise<FileInfo> {
    assertNotSilenced(caller);
    const { store, now } = this.core.context;
    const { size, clientFileId } = request;
    if (clientFileId === '') throw new ChatError(fileReasons.CLIENT_FILE_ID_MISSING);
    if (!clientIdPattern.test(clientFileId)) throw new ChatError(fileReasons.CLIENT_FILE_ID_INVALID);
    checkFileSize(size, this.options.limits.file);
    const reach = caller.reach === 'all' ? caller.reach : undefined;
    const id = fileIdOf(caller.accountId, clientFileId, reach);
    const known = await readFile(store, id);
    if (known) return this.again(known, size);
    const named = nameAndKind(request);
    await this.takeSpace(caller, id, size);
    const file = await createFile(store, id, {
      ownerId: caller.accountId,
      ...named,
      ...(reach && { reach }),
      size,
      keepsDetails: request.keepDetails,
      createTime: now(),
    });
    return size === 0 && file.record.state === 'open' ? this.uploads.complete(file) : this.again(file, size);
  }

  /**
   * Stores bytes that begin at `offset` of the content, and completes the file with the last one. Skips what
   * is stored already. If `bytes` end too early, with or without an error, everything up to there is kept.
   */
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
    const { file, info } = await this.access.find(caller, place);
    return info ?? fileView(file);
  }

  async open(caller: Caller, place: FilePlace, preview?: PreviewPixels): Promise<OpenedFile> {
    const { file, info = fileView(file) } = await this.access.find(caller, place);
    if (file.record.state !== 'complete') throw new ChatError('FILE_INCOMPLETE');
    const content = contentOf(this.options.contents, file.chunks);
    if (preview !== undefined) {
      if (!file.record.preview) throw new ChatError('PREVIEW_NOT_FOUND');
      const { type, size } = file.record;
      const { type: shown, bytes } = await this.options.pictures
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

  /** Returns a token for `openLink`. */
  async createLink(caller: Caller, place: FilePlace): Promise<FileLink> {
    await this.access.find(caller, place);
    return this.links.create(caller, place);
  }

  /** Throws FILE_LINK_ENDED. */
  async openLink(token: string): Promise<OpenedFile> {
    const { caller, place } = await this.links.read(token);
    return this.open(await this.currentReader(caller), place);
  }

  /** Returns a token with which the content of one of the caller's files can be uploaded without a login. */
  async createUploadLink(caller: Caller, fileId: string): Promise<string> {
    return this.links.createUpload(caller, fileId);
  }

  /** Returns the arguments for `upload`. Throws FILE_LINK_ENDED or SESSION_ENDED. */
  async openUploadLink(token: string): Promise<UploadLink> {
    const { caller, fileId } = await this.links.readUpload(token);
    await this.core.sessions.check(caller);
    return { caller: await this.core.sessions.current(caller), fileId };
  }

  /** Deletes a file that was not sent yet. */
  async delete(caller: Caller, fileId: string): Promise<void> {
    requireFileId(fileId);
    if (!(await this.deleteOwn(caller, fileId, ({ record }) => record.useTime === 0)))
      throw new ChatError('FILE_NOT_FOUND');
  }

  async list(caller: Caller, request: SentFilesRequest): Promise<Page<SentFiles>> {
    return listSentFiles(this.core, caller, request);
  }

  /** Gives up abandoned uploads of the caller if there is no space otherwise. */
  private async takeSpace(caller: Caller, fileId: string, size: number): Promise<void> {
    const { accountId } = caller;
    const { space } = this;
    try {
      await space.take(accountId, fileId, size);
    } catch (error) {
      if (!isRefusal(error, fileReasons.FILE_SPACE_USED)) throw error;
      const latest = confirmedTime(this.core.context) - silentFor;
      const isAbandoned = ({ record, chunks }: StoredFile) =>
        record.state === 'open' && Math.max(record.createTime, chunks.at(-1)?.time ?? 0) < latest;
      let isMore = false;
      for (const { id, file } of await space.files(accountId))
        if (file?.record.state === 'open' && (await this.deleteOwn(caller, id, isAbandoned))) isMore = true;
      if (!isMore) throw error;
      await space.take(accountId, fileId, size);
    }
  }

  /** Returns false if the person has no such file, or if it may not be deleted. */
  private async deleteOwn(
    caller: Caller,
    fileId: string,
    mayDelete: (file: StoredFile) => boolean,
  ): Promise<boolean> {
    const { store } = this.core.context;
    const deleted = await optimistically(async () => {
      const file = await readFile(store, fileId);
      if (!file || !ownsFile(caller, file.record) || !mayDelete(file)) return 'kept' as const;
      return (await deleteFile(store, fileId, file)) ? file.chunks : undefined;
    });
    if (deleted === 'kept') return false;
    await this.space.free(caller.accountId, fileId);
    // The reconciler deletes what is left.
    await this.options.contents.remove(deleted.map(({ name }) => name)).catch(() => undefined);
    return true;
  }

  private again(file: StoredFile, size: number): FileInfo {
    // The size of a complete file can differ: private details were removed.
    if (file.record.state === 'open' && file.record.size !== size)
      throw new ChatError(fileReasons.CLIENT_FILE_ID_REUSED);
    return fileView(file);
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
        if (at > from)
          await withReadBarrier(async () => this.access.find(await this.currentReader(caller), place));
        yield* content(at, Math.min(at + checkEvery, to));
      }
    } catch (error) {
      throw asRefusal(error);
    } finally {
      end();
    }
  }

  /** The role may have changed since the link was made or the download began. */
  private async currentReader(caller: Caller): Promise<Caller> {
    const current = await this.core.sessions.current(caller);
    await this.core.sessions.checkReader(current);
    return current;
  }
}
