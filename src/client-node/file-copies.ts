import { constants, createReadStream } from 'node:fs';
import { chmod, copyFile, open, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { systemRandom } from '../client/async/random.js';
import { waitingKind } from '../client/files/waiting-kind.js';
import type { PersistedBlobs, WaitingFile } from '../client/outbox/outbox-files.js';
import { makeFolder } from '../platform/folder/make-folder.js';
import { FileOnDisk } from './file-on-disk.js';
import { isMissing, namesIn } from './private-file.js';
import { accountPath } from './state-folder.js';
import { unusableFile } from './unusable-file.js';

/** No service accepts larger files. */
const maxBytes = 2 * 1_024 ** 3;
/** Milliseconds after which a copy without a message counts as abandoned. */
const leftAlone = 3_600_000;

/** `name`: default: that of the original. */
type Details = Partial<Pick<WaitingFile, 'name' | 'keepDetails'>>;

/**
 * Copies of the files that wait in an account's outbox. People can change or delete the originals at once. On some disks a
 * copy takes no space of its own. Throws ClientError FILE_UNUSABLE.
 */
export class FileCopies implements PersistedBlobs<FileOnDisk> {
  private readonly folder: string;

  constructor(stateFolder: string, accountId: string) {
    this.folder = join(accountPath(stateFolder, 'outbox', accountId), 'files');
  }

  /** Copies a file. The result is for `Outbox.add`. */
  async add(path: string, details: Details = {}): Promise<WaitingFile> {
    const file = { name: basename(path), ...details };
    const before = await statOf(path);
    // A pipe, such as <(command) in a shell, can only be read once.
    if (before.isFIFO()) return this.receive(createReadStream(path), file);
    if (before.isDirectory()) throw unusableFile(path, 'it is a folder; put it in a zip or tar file first');
    if (!before.isFile()) throw unusableFile(path, 'it is not a file');
    if (before.size > maxBytes) throw tooLarge(path);
    return this.create(path, file, async (copy) => {
      await copyFile(path, copy, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
      await chmod(copy, 0o600);
      const after = await statOf(path);
      if (after.mtimeMs !== before.mtimeMs || after.size !== before.size)
        throw unusableFile(
          path,
          'it changed while it was being read; try again when nothing is writing to it',
        );
    });
  }

  /** Copies what a stream has. */
  async receive(
    content: AsyncIterable<Uint8Array>,
    file: Details & { readonly name: string },
  ): Promise<WaitingFile> {
    return this.create(file.name, file, async (copy) => {
      const handle = await open(copy, 'wx', 0o600);
      try {
        let size = 0;
        for await (const chunk of content) {
          size += chunk.length;
          if (size > maxBytes) throw tooLarge(file.name);
          await handle.writeFile(chunk);
        }
      } finally {
        await handle.close();
      }
    });
  }

  async get(id: string): Promise<FileOnDisk | undefined> {
    const path = this.path(id);
    try {
      return new FileOnDisk(path, (await stat(path)).size);
    } catch (cause) {
      if (isMissing(cause)) return undefined;
      throw unusableFile(path, cause);
    }
  }

  async remove(id: string): Promise<void> {
    await rm(this.path(id), { force: true });
  }

  async sync(id: string): Promise<void> {
    const file = await open(this.path(id));
    try {
      await file.sync();
    } finally {
      await file.close();
    }
  }

  /** Deletes what processes have left that died before they added a message. `entries`: the whole outbox. */
  async tidy(entries: readonly { readonly files?: readonly WaitingFile[] | undefined }[]): Promise<void> {
    const used = new Set(entries.flatMap(({ files = [] }) => files.map((file) => file.clientFileId)));
    for (const id of await namesIn(this.folder)) {
      if (used.has(id)) continue;
      const found = await stat(this.path(id)).catch(() => undefined);
      if (found && Date.now() - found.mtimeMs > leftAlone) await this.remove(id);
    }
  }

  private async create(
    shown: string,
    file: Details & { readonly name: string },
    write: (copy: string) => Promise<void>,
  ): Promise<WaitingFile> {
    const clientFileId = systemRandom.id();
    const copy = this.path(clientFileId);
    try {
      await makeFolder(this.folder);
      await write(copy);
      const ordinary = waitingKind(file) && { kind: null };
      return { ...file, ...ordinary, clientFileId, size: (await stat(copy)).size };
    } catch (cause) {
      await this.remove(clientFileId);
      throw unusableFile(shown, cause);
    }
  }

  private path(id: string): string {
    if (!/^[\w-]+$/.test(id)) throw unusableFile(id, 'it is not a file ID');
    return join(this.folder, id);
  }
}

async function statOf(path: string) {
  return stat(path).catch((cause: unknown) => {
    throw unusableFile(path, cause);
  });
}

function tooLarge(path: string) {
  return unusableFile(path, 'it is larger than the maximum of 2 GB');
}
