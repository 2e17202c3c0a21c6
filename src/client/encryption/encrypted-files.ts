// An encrypted file is uploaded as one blob: a header, then the previews and the content, each under a key of its own.
// The keys, the name and the type travel inside the message.
import { Code } from '@connectrpc/connect';
import { Attachment, EncryptedAttachment, initAsync } from '@matrix-org/matrix-sdk-crypto-wasm';
import { encryptedFileName, encryptionLimits } from '../../model/content/encryption.js';
import { cleanFileName } from '../../model/file-name.js';
import { ClientError } from '../client-error.js';
import type { FileCipher, NewFile } from '../files/file-client.js';
import type { FilePlace, PreviewSize } from '../files/file-transfer.js';
import type { RequestOptions } from '../transport/failover.js';
import type { FileInfo } from '../types.js';
import type { Device } from './device.js';
import { encryptionError } from './errors.js';
import type { MessageReader } from './message-reader.js';
import { fileInfoOf, type EncryptedFile, type FilePart } from './payload.js';

/** A file that is uploaded, and waits for its message. */
type Upload = {
  readonly conversationId: string;
  readonly clientFileId: string;
  readonly generation: number;
  readonly time: number;
  readonly file: EncryptedFile;
};

type Sealed = {
  readonly bytes: Uint8Array;
  readonly uploadId: string;
  readonly file: Omit<EncryptedFile, 'id'>;
};

/** Keeps servers from taking random bytes for a known type of file. */
const header = new TextEncoder().encode('Holdfast encrypted file 1\n');
/** Servers delete unsent uploads after a day. */
const uploadLifetime = 20 * 3_600_000;

export class EncryptedFiles implements FileCipher {
  /** The last file whose upload was interrupted. Encrypting it again would give other bytes, and so start over. */
  private interrupted: (Sealed & { readonly clientFileId: string }) | undefined;

  constructor(
    private readonly device: Device,
    private readonly reader: MessageReader,
  ) {}

  async upload(...[request, send, options]: Parameters<FileCipher['upload']>): Promise<FileInfo> {
    const { device } = this;
    const { conversationId, clientFileId, kind, size } = request;
    // A sticker is a plain file in its owner's collection.
    if (kind?.type === 'sticker') throw encryptionError('ENCRYPTION_EXCLUDES');
    if (size > encryptionLimits.fileBytes) throw encryptionError('ENCRYPTION_FILE_TOO_LARGE');
    const { generation } = device.failover.rewinds;
    const done = (await this.uploads()).find(
      (one) =>
        one.clientFileId === clientFileId &&
        one.conversationId === conversationId &&
        one.generation === generation,
    );
    if (done) return fileInfoOf(done.file);
    if (this.interrupted?.clientFileId !== clientFileId)
      this.interrupted = { clientFileId, ...(await this.encrypt(request, await request.read())) };
    const { bytes, uploadId, file: described } = this.interrupted;
    const { id } = await send(
      { name: encryptedFileName, clientFileId: uploadId, keepDetails: true, kind: null },
      bytes,
    );
    this.interrupted = undefined;
    const file = { id, ...described };
    const upload = {
      conversationId,
      clientFileId,
      generation,
      time: device.failover.parts.clock.time(),
      file,
    };
    await device.run(options, async () => device.set('uploads', [...(await this.uploads()), upload]));
    return fileInfoOf(file);
  }

  /** The keys of files for a message. Throws for a file that was uploaded unencrypted. */
  async uploaded(conversationId: string, fileIds: readonly string[]): Promise<EncryptedFile[]> {
    const uploads = fileIds.length > 0 ? await this.uploads() : [];
    return [...new Set(fileIds)].map((id) => {
      const upload = uploads.find((one) => one.file.id === id && one.conversationId === conversationId);
      if (!upload) throw encryptionError('ENCRYPTION_EXCLUDES');
      return upload.file;
    });
  }

  async describe(place: FilePlace, options: RequestOptions): Promise<EncryptedFile> {
    const { conversationId = '', seq = 0, fileId } = place;
    const { payload } = await this.reader.readable(conversationId, seq, options);
    const file = payload.files.find(({ id }) => id === fileId);
    if (!file) throw new ClientError(Code.NotFound, 'FILE_NOT_FOUND', "This file doesn't exist.");
    return file;
  }

  async download(
    { place, preview }: { readonly place: FilePlace; readonly preview?: PreviewSize | undefined },
    read: (offset: number) => AsyncIterable<Uint8Array>,
    options: RequestOptions,
  ): Promise<Uint8Array> {
    const file = await this.describe(place, options);
    const part = preview ? file.previews?.[preview] : file.content;
    if (!part) throw new ClientError(Code.NotFound, 'PREVIEW_NOT_FOUND', 'This file has no preview.');
    const bytes = new Uint8Array(part.size);
    let filled = 0;
    for await (const chunk of part.size > 0 ? read(part.offset) : []) {
      const wanted = chunk.subarray(0, part.size - filled);
      bytes.set(wanted, filled);
      filled += wanted.length;
      if (filled === part.size) break;
    }
    try {
      // It checks the hash, so no byte of a changed file is returned.
      return using(new EncryptedAttachment(bytes, part.key), (attachment) => Attachment.decrypt(attachment));
    } catch {
      throw encryptionError('ENCRYPTION_UNREADABLE');
    }
  }

  private async encrypt({ name, keepDetails = false, kind }: NewFile, plain: Uint8Array): Promise<Sealed> {
    const { host, failover } = this.device;
    const { bytes, type, width, height, previews } = await host.examine({ name, bytes: plain, keepDetails });
    await initAsync();
    const blob = new Uint8Array(
      header.length + bytes.length + (previews ? previews.small.length + previews.large.length : 0),
    );
    blob.set(header);
    let end = header.length;
    const add = (data: Uint8Array): FilePart =>
      using(Attachment.encrypt(data), ({ encryptedData, mediaEncryptionInfo: key = '' }) => {
        const part = { offset: end, size: encryptedData.length, key };
        blob.set(encryptedData, end);
        end += part.size;
        return part;
      });
    const file = {
      name: cleanFileName(name),
      type,
      width,
      height,
      ...(kind?.type === 'voice' && { voice: { seconds: kind.seconds, waveform: [...kind.waveform] } }),
      ...(previews && { previews: { small: add(previews.small), large: add(previews.large) } }),
      content: add(bytes),
    };
    return { bytes: blob, uploadId: failover.parts.random.id(), file };
  }

  private async uploads(): Promise<readonly Upload[]> {
    const now = this.device.failover.parts.clock.time();
    const all = (await this.device.get<readonly Upload[]>('uploads')) ?? [];
    return all.filter(({ time }) => now - time < uploadLifetime);
  }
}

/** Frees the library's copy of a file at once. */
function using<T>(attachment: EncryptedAttachment, use: (attachment: EncryptedAttachment) => T): T {
  try {
    return use(attachment);
  } finally {
    attachment.free();
  }
}
