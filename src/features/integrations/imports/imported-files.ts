import { cleanFileName } from '../../../model/file-name.js';
import type { FileOutcome, ImportFile } from '../../../model/imports.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { fileIdOf } from '../../../chat/context/ids.js';
import type { FileOptions } from '../../messaging/files/file-options.js';
import { FileQuota } from '../../messaging/files/file-quota.js';
import {
  checkFileSize,
  createFile,
  fileView,
  readFile,
  type StoredFile,
} from '../../messaging/files/stored-file.js';
import { Uploads } from '../../messaging/files/uploads.js';
import { existingProfile } from './existing-profile.js';
import { checkAccounts, hashOfKey, requireValid } from './import-checks.js';

/** Stores files for their authors, part by part. They count towards a person's space, but are not refused for it. */
export class ImportedFiles {
  readonly maxBytes: number;
  private readonly space: FileQuota;
  private readonly uploads: Uploads;

  constructor(
    private readonly context: ChatContext,
    { contents, pictures, limits }: FileOptions,
  ) {
    this.maxBytes = limits.file;
    this.space = new FileQuota(context.store, Infinity);
    this.uploads = new Uploads(context, contents, pictures);
  }

  /** Throws FILE_TOO_LARGE, or the errors of an upload. */
  async store(request: ImportFile): Promise<FileOutcome> {
    const { source, key, owner, size, offset, data } = request;
    checkAccounts([owner]);
    requireValid(Number.isSafeInteger(size));
    checkFileSize(size, this.maxBytes);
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
    const named = { name: cleanFileName(name), kind: null };
    return createFile(store, fileId, {
      ownerId: owner.accountId,
      ...named,
      size,
      keepsDetails: true,
      createTime: now(),
    });
  }
}

async function* only(data: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(data);
}
