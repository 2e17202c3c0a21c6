import { cleanFileName } from '../../model/file-name.js';
import { fileSize } from '../../model/file-size.js';
import type { FileOutcome, ImportFile } from '../../model/imports.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { fileIdOf } from '../../chat/context/ids.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { FileQuota } from '../files/file-quota.js';
import { fileView, readFile } from '../files/stored-file.js';
import type { StoredFile } from '../files/stored-file.js';
import type { Uploads } from '../files/uploads.js';
import { tables } from '../../chat/tables/tables.js';
import { fileReasons } from '../files/reasons.js';
import { existingProfile } from './existing-profile.js';
import { checkAccounts, hashOfKey, requireValid } from './import-checks.js';

/** Stores files for their authors, part by part. They count towards a person's space, but are not refused for it. */
export class ImportedFiles {
  private readonly space: FileQuota;

  constructor(
    private readonly context: ChatContext,
    private readonly uploads: Uploads,
    readonly maxBytes: number,
  ) {
    this.space = new FileQuota(context.store, Infinity);
  }

  /** Throws FILE_TOO_LARGE, or the errors of an upload. */
  async store(request: ImportFile): Promise<FileOutcome> {
    const { source, key, owner, size, offset, data } = request;
    checkAccounts([owner]);
    requireValid(Number.isSafeInteger(size));
    if (size > this.maxBytes)
      throw new ChatError(fileReasons.FILE_TOO_LARGE, { about: `More than ${fileSize(this.maxBytes)}` });
    const fileId = fileIdOf(owner.accountId, `import ${hashOfKey(source, key)} ${size}`);
    const file = (await readFile(this.context.store, fileId)) ?? (await this.create(fileId, request));
    const isOpen = file.record.state === 'open';
    let info = fileView(file);
    if (isOpen && file.storedBytes === size) info = await this.uploads.complete(file);
    else if (isOpen && offset + data.length > file.storedBytes && data.length > 0)
      info = await this.uploads.upload(
        { accountId: owner.accountId, sessionId: '' },
        { fileId, offset },
        only(data),
      );
    return { fileId, storedBytes: info.storedBytes, complete: info.complete };
  }

  private async create(fileId: string, { owner, name, size }: ImportFile): Promise<StoredFile> {
    const { store, now } = this.context;
    await this.space.take(owner.accountId, fileId, size, async () => existingProfile(store, owner));
    const value = tables.file.encode({
      ...{ ownerId: owner.accountId, name: cleanFileName(name), type: '', size, width: 0, height: 0 },
      ...{ preview: false, state: 'open', keepsDetails: true, createTime: now(), useTime: 0, kind: null },
    });
    const key = tables.file.key(fileId);
    await store.commit({ checks: [{ key, revision: null }], writes: [{ type: 'put', key, value }] });
    const file = await readFile(store, fileId);
    if (!file) throw new ChatError('CONTENDED');
    return file;
  }
}

async function* only(data: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(data);
}
