import { FileService } from '../../api/holdfast/v1/file_pb.js';
import type { FileKind } from '../../model/content/file-kind.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { encodeFileKind } from '../../wire/content.js';
import type { Clock } from '../async/clock.js';
import { withTimeout } from '../async/timeout.js';
import { ClientError } from '../client-error.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeFile } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import { ServiceClient, unary } from '../rpc/service-client.js';
import type { EncryptionLayer } from '../transport/encryption-gate.js';
import type { Failover, RequestOptions, Services } from '../transport/failover.js';
import type { FileInfo, Page, PageRequest, SentFiles, Time } from '../types.js';
import type { DownloadPart, FilePlace, FileServer, FileTransfer, PreviewSize } from './file-transfer.js';

export type NewFile = {
  readonly name: string;
  /** 1 to 64 visible ASCII characters, new for each file. The same one continues an interrupted upload. */
  readonly clientFileId: string;
  /** Keeps private details in pictures, such as the place where they were taken. Default: false. */
  readonly keepDetails?: boolean | undefined;
  /**
   * Makes a voice message or a sticker. Null: an ordinary file, whatever its name. Default: the name decides.
   */
  readonly kind?: FileKind | null | undefined;
};

/** Encrypts and decrypts the files of encrypted conversations. */
export interface FileCipher {
  upload(
    file: NewFile & { readonly conversationId: string; readonly size: number; read(): Promise<Uint8Array> },
    send: (file: NewFile, bytes: Uint8Array) => Promise<FileInfo>,
    options: RequestOptions,
  ): Promise<FileInfo>;
  download(
    file: { readonly place: FilePlace; readonly preview?: PreviewSize | undefined },
    read: (offset: number) => AsyncIterable<Uint8Array>,
    options: RequestOptions,
  ): Promise<Uint8Array>;
}

/** Milliseconds that a server has to tell how much of a file it has. */
const askDeadline = 10_000;
/** Milliseconds without progress after which another server is used. */
const silence = 30_000;
/** After the last byte, the servers examine a file and copy it to each other. */
const completion = 180_000;

const rpc = FileService.method;

/**
 * Files and pictures: `client.extend((failover) => new FileClient(failover, transfer))`. Methods throw the same
 * errors as those of `ChatClient`.
 */
export class FileClient<Content extends { readonly size: number }> extends ServiceClient {
  constructor(
    failover: Failover,
    private readonly transfer: FileTransfer<Content>,
  ) {
    super(failover);
  }

  /**
   * Uploads a file, if necessary through several servers, and returns it once it can be sent. `patience`
   * applies to each interruption, not to the whole upload.
   *
   * `onProgress`: number of bytes that were sent so far. It can become lower after an interruption.
   * `onBegun`: called with the id of the file, by which an unfinished upload can be deleted.
   * `conversationId`: where the file will be sent. For an encrypted conversation, it is encrypted first.
   */
  async upload(
    request: NewFile & {
      readonly content: Content;
      readonly conversationId?: string | undefined;
      readonly onProgress?: (sent: number) => void;
      readonly onBegun?: (fileId: string) => void;
    },
    options: RequestOptions = {},
  ): Promise<FileInfo> {
    const { conversationId = '', content, onProgress, ...file } = request;
    if (isEncrypted(conversationId)) {
      const { memory } = this.transfer;
      if (!memory) throw new Error("this program can't encrypt files");
      const { size } = content;
      const send = async (sealed: NewFile, bytes: Uint8Array): Promise<FileInfo> => {
        const inProportion = (sent: number): void => onProgress?.(Math.round((sent / bytes.length) * size));
        return this.upload(
          { ...file, ...sealed, content: memory.wrap(bytes), onProgress: inProportion },
          options,
        );
      };
      const read = async (): Promise<Uint8Array> => memory.read(content);
      return (await this.cipher()).upload({ ...file, conversationId, size, read }, send, options);
    }
    let furthest = 0;
    const onSent = (position: number) => {
      furthest = Math.max(furthest, position);
      onProgress?.(position);
    };
    for (;;) {
      const before = furthest;
      try {
        return await this.failover.repeat(
          async (services, { signal }) => this.uploadTo(services, request, onSent, signal),
          { ...options, deadline: Infinity },
        );
      } catch (error) {
        const mayGoOn = error instanceof ClientError && error.worthRepeating && furthest > before;
        if (!mayGoOn || options.signal?.aborted) throw error;
      }
    }
  }

  /** The content of a file, if necessary from several servers. */
  async *download(
    request: { readonly place: FilePlace; readonly preview?: PreviewSize | undefined },
    options: RequestOptions = {},
  ): AsyncGenerator<Uint8Array, undefined> {
    const { place } = request;
    if (!isEncryptedFile(place)) return yield* this.downloadStored(request, 0, options);
    const read = (offset: number): AsyncIterable<Uint8Array> =>
      this.downloadStored({ place }, offset, options);
    yield await (await this.cipher()).download(request, read, options);
    return undefined;
  }

  private async *downloadStored(
    request: { readonly place: FilePlace; readonly preview?: PreviewSize | undefined },
    from: number,
    options: RequestOptions,
  ): AsyncGenerator<Uint8Array, undefined> {
    const { signal } = options;
    for (let offset = from; ;) {
      const { address, chunks, first } = await this.failover.repeat(
        async (services) => {
          const opened = this.downloadFrom(services, { ...request, offset }, signal);
          return { address: services.address, chunks: opened, first: await opened.next() };
        },
        { ...options, deadline: Infinity },
      );
      try {
        for (let chunk = first; !chunk.done; chunk = await chunks.next()) {
          offset += chunk.value.length;
          yield chunk.value;
        }
        return;
      } catch (cause) {
        const error = this.failover.judged(address, cause, signal);
        if (!error.worthRepeating) throw error;
      } finally {
        await chunks.return(undefined);
      }
    }
  }

  async get(place: FilePlace, options: RequestOptions = {}): Promise<FileInfo> {
    return decodeFile(requiredField((await this.repeat(rpc.getFile, { place }, options)).file));
  }

  /**
   * A link for programs that can't send a token, such as a browser's video player. It works for 15 minutes.
   * Where the addresses of servers are not URLs, it is only a path. A file of an encrypted conversation has no link.
   */
  async link(
    place: FilePlace,
    options: RequestOptions = {},
  ): Promise<{ readonly url: string; readonly expireTime: Time }> {
    if (isEncryptedFile(place)) throw new Error('an encrypted file must be downloaded whole');
    const create = unary(rpc.createFileLink, { place });
    return this.failover.repeat(async (server, call) => {
      const { path, expireTime } = await create(server, call);
      const url = this.failover.parts.addresses === 'web' ? `${server.address}${path}` : path;
      return { url, expireTime: decodeTime(expireTime) };
    }, options);
  }

  /** Deletes one of the user's own files that was not sent yet. */
  async delete(fileId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteFile, { fileId }, options);
  }

  /** The files of a conversation, latest message first. */
  async list(
    request: PageRequest & { readonly conversationId: string },
    options: RequestOptions = {},
  ): Promise<Page<SentFiles>> {
    const { messages, nextPageToken } = await this.repeat(rpc.listFiles, request, options);
    const items = messages.map((sent) => ({
      ...pick(sent, 'seq', 'sender', 'createTime'),
      files: sent.files.map(decodeFile),
    }));
    return { items, nextPageToken };
  }

  /** One attempt: asks how much the servers have, and sends the rest. */
  private async uploadTo(
    services: Services,
    request: NewFile & { readonly content: Content; readonly onBegun?: (fileId: string) => void },
    onSent: (position: number) => void,
    signal: AbortSignal | undefined,
  ): Promise<FileInfo> {
    const { clock } = this.failover.parts;
    const { content } = request;
    const server = this.serverOf(services);
    const kind = request.kind === null ? {} : request.kind && encodeFileKind(request.kind);
    const create = unary(rpc.createFile, { ...request, kind, size: content.size });
    const ask = async () => {
      const reply = await withStallTimeout(clock, askDeadline, signal, async (inner) =>
        create(services, { headers: server.headers, signal: inner }),
      );
      return decodeFile(requiredField(reply.file));
    };
    const { id: fileId, storedBytes: offset, ...file } = await ask();
    request.onBegun?.(fileId);
    onSent(offset);
    if (file.complete) return { id: fileId, storedBytes: offset, ...file };
    await withStallTimeout(clock, silence, signal, async (inner, goOn) => {
      const sent = (position: number) => {
        goOn(position < content.size ? silence : completion);
        // On a slow link, a ping waits behind the file.
        if (position > offset) this.failover.parts.servers.answered(server.address);
        onSent(position);
      };
      await this.transfer.upload(server, { fileId, content, offset, onSent: sent, signal: inner });
    });
    const whole = await ask();
    if (!whole.complete) throw ClientError.lost();
    return whole;
  }

  /** One attempt. Ends with an error if nothing comes for some time. */
  private async *downloadFrom(
    services: Services,
    part: Omit<DownloadPart, 'signal'>,
    outer: AbortSignal | undefined,
  ): AsyncGenerator<Uint8Array, undefined> {
    const { clock } = this.failover.parts;
    const stop = new AbortController();
    const { signal } = stop;
    const forward = () => stop.abort(outer?.reason);
    outer?.addEventListener('abort', forward);
    try {
      const source = this.transfer.download(this.serverOf(services), { ...part, signal });
      const chunks = source[Symbol.asyncIterator]();
      for (;;) {
        const next = await withStallTimeout(clock, silence, signal, async (inner) =>
          this.failover.watchdog.during(services.address, inner, async () => chunks.next()),
        );
        if (next.done) return;
        yield next.value;
      }
    } finally {
      outer?.removeEventListener('abort', forward);
      stop.abort();
    }
  }

  private async cipher(): Promise<FileCipher> {
    return ((await this.failover.encryption.layer()) as EncryptionLayer & { readonly files: FileCipher })
      .files;
  }

  private serverOf({ address, transport }: Services): FileServer {
    return { address, transport, headers: this.failover.headers };
  }
}

/** A channel's image isn't encrypted. */
export function isEncryptedFile({ conversationId, seq = 0 }: FilePlace): boolean {
  return isEncrypted(conversationId) && seq > 0;
}

export function encodePlace({ fileId, accountId = '', conversationId = '', seq = 0 }: FilePlace) {
  return { fileId, accountId, conversationId, seq: BigInt(seq) };
}

/**
 * Runs an action that may take any time as long as it makes progress. The action reports progress by calling
 * `goOn` with the milliseconds that it may take until the next call. After that time without a call, this
 * rejects with CONNECTION_LOST. The rest is as in `withTimeout`.
 */
export async function withStallTimeout<T>(
  clock: Clock,
  first: number,
  outer: AbortSignal | undefined,
  action: (signal: AbortSignal, goOn: (limit: number) => void) => Promise<T>,
): Promise<T> {
  const stop = new AbortController();
  const done = new AbortController();
  const forward = () => stop.abort(outer?.reason);
  outer?.throwIfAborted();
  outer?.addEventListener('abort', forward);
  let end = clock.now() + first;
  const goOn = (limit: number) => {
    end = clock.now() + limit;
  };
  const watch = async () => {
    for (let left = first; left > 0; left = end - clock.now()) {
      await clock.wait(left, done.signal);
      if (done.signal.aborted) return;
    }
    // Because of the cause, the server counts as failed even if it answers other calls: another one may do this.
    stop.abort(ClientError.from(new Error('there was no progress')));
  };
  void watch();
  try {
    return await withTimeout(clock, Infinity, stop.signal, (signal) => action(signal, goOn));
  } finally {
    done.abort();
    outer?.removeEventListener('abort', forward);
  }
}
