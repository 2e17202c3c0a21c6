import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LRUCache } from 'lru-cache';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { PreviewPixels } from '../../features/messaging/files/files.js';
import type { Examined, Pictures } from '../../features/messaging/files/pictures.js';
import { fileReasons } from '../../features/messaging/files/reasons.js';
import { findHeif } from '../../platform/tools/provide-heif.js';
import type { ReadContent } from '../../storage/blobs/read-content.js';
import { ByteSource } from './byte-source.js';
import { Changes } from './changes.js';
import { cleanContent } from './clean-content.js';
import { kindOf } from './content-kind.js';
import type { DecoderResponse } from './decoder-job.js';
import { Decoder, DecoderError } from './decoder.js';
import { HeifProgram } from './heif-program.js';
import type { PictureLogger } from './picture-logger.js';
import { PreviewFolder } from './preview-folder.js';

/** Limits for pictures of which there are previews. */
const maxPixels = 33_000_000;
const maxBytes = 128 * 1_024 * 1_024;
/** By this many bytes at its beginning, the type of a file is found. */
const startBytes = 65_536;
/** Pictures that contain nothing but the picture, and drawings, which no camera makes. */
const bare = new Set(['image/bmp', 'image/x-icon', 'image/vnd.dwg']);
/** What a browser would run, or take for a page. */
const active = /html|xml|svg|script|flash/;
/** What sharp reads. Its libraries may not decode HEIC, because of patents. */
const decoded = /^image\/(jpeg|png|webp|gif|avif)$/;
const heic = /^image\/hei[cf]$/;

export type FilePicturesOptions = {
  /** For the previews. What is in it is deleted. */
  readonly folder: string;
  /** The PATH of programs that are needed. */
  readonly path: string | undefined;
  readonly logger: PictureLogger;
  readonly decoder?: Decoder;
  /** Searches a program that reads HEIC. */
  readonly findHeif?: () => Promise<string | undefined>;
};

type FileOfPreview = { readonly fileId: string; readonly type: string; readonly size: number };

/**
 * Finds types, removes private details and makes previews. Removing reads only the structure of a file, which
 * happens here. What decodes pictures, or knows hundreds of formats, runs in the decoder's process.
 */
export class FilePictures implements Pictures {
  private readonly making = new Map<string, Promise<Uint8Array>>();
  /** Names of previews that can't be made. */
  private readonly failed = new LRUCache<string, true>({ max: 10_000, ttl: 600_000 });
  private last: Promise<unknown> = Promise.resolve();
  private isWarned = false;

  private constructor(
    private readonly previews: PreviewFolder,
    private readonly decoder: Decoder,
    private readonly heif: HeifProgram,
    private readonly logger: PictureLogger,
  ) {}

  /** Throws errors of the file system. */
  static async open(options: FilePicturesOptions): Promise<FilePictures> {
    const { folder, path, logger, decoder = new Decoder({ path }) } = options;
    const { findHeif: search = async () => findHeif(path) } = options;
    return new FilePictures(
      await PreviewFolder.open(folder),
      decoder,
      new HeifProgram(search, logger),
      logger,
    );
  }

  async examine(
    { size, keepDetails }: { readonly size: number; readonly keepDetails: boolean },
    read: ReadContent,
  ): Promise<Examined> {
    const source = new ByteSource(read, size);
    const start = size === 0 ? Buffer.alloc(0) : (await source.some(0)).subarray(0, startBytes);
    const kind = kindOf(start) ?? { type: await this.typeOf(start) };
    const changes = new Changes(source);
    const found = await cleanContent(kind, source, changes);
    const isPicture = kind.format !== undefined || (kind.type.startsWith('image/') && !bare.has(kind.type));
    if (!found && isPicture && !keepDetails) throw new ChatError(fileReasons.PICTURE_UNREADABLE);
    const { type = kind.type, width, height } = found ?? { width: 0, height: 0 };
    const cleaned = found && !keepDetails ? changes.apply(read) : undefined;
    const preview = width * height > 0 && width * height <= maxPixels && size <= maxBytes;
    return {
      type,
      width,
      height,
      preview: preview && (await this.isReadable(type)),
      ...(cleaned && { cleaned }),
    };
  }

  async preview(file: FileOfPreview, read: ReadContent, pixels: PreviewPixels) {
    return { type: 'image/webp', bytes: await this.remembered(file, read, pixels) };
  }

  /** Ends the decoder's process, if there is one. */
  close(): void {
    this.decoder.close();
  }

  private async typeOf(start: Buffer): Promise<string> {
    const job = { kind: 'type', start } as const;
    const { decoder } = this;
    // It may have died of somebody else's picture.
    const found = await decoder.run(job).catch(async () => decoder.run(job).catch(() => undefined));
    // The library knows a TIFF or a raw photo only if its directory is at the beginning, and most have it at the end.
    const isTiff = ['49492a00', '4d4d002a'].includes(start.toString('hex', 0, 4));
    const [type = ''] = (found?.type ?? (isTiff ? 'image/tiff' : '')).split(';');
    return type === '' || active.test(type) ? 'application/octet-stream' : type;
  }

  private async isReadable(type: string): Promise<boolean> {
    return decoded.test(type) || (heic.test(type) && (await this.heif.find()) !== undefined);
  }

  /** Calls for the same preview at the same time share one attempt. */
  private async remembered(
    file: FileOfPreview,
    read: ReadContent,
    pixels: PreviewPixels,
  ): Promise<Uint8Array> {
    const name = `${file.fileId}-${pixels}`;
    if (this.failed.has(name)) throw new ChatError('PREVIEW_NOT_FOUND');
    const known = this.making.get(name);
    if (known) return known;
    const making = this.previews
      .read(name)
      .then(async (bytes) => bytes ?? this.make(file, read, pixels, name));
    this.making.set(name, making);
    try {
      return await making;
    } finally {
      this.making.delete(name);
    }
  }

  private async make(
    file: FileOfPreview,
    read: ReadContent,
    pixels: PreviewPixels,
    name: string,
  ): Promise<Uint8Array> {
    const heif = heic.test(file.type) ? await this.heif.find() : undefined;
    if (!decoded.test(file.type) && heif === undefined) throw new ChatError('PREVIEW_NOT_FOUND');
    // HEIC takes long to decode, so the small preview is made of the large one.
    const isSmall = heif !== undefined && pixels === 320;
    const large = isSmall ? await this.remembered(file, read, 1_280) : undefined;
    try {
      const bytes = await this.previews.inside(async (folder) => {
        const path = join(folder, 'picture');
        await writeFile(path, large ?? read(0, file.size), { mode: 0o600 });
        const job = { kind: 'shrink', path, pixels, limit: maxPixels } as const;
        const program = heif !== undefined && !large ? { heif } : {};
        return this.inTurn(async () => this.decoder.run({ ...job, ...program }));
      });
      await this.previews.write(name, bytes);
      return bytes;
    } catch (cause) {
      if (cause instanceof DecoderError && !cause.isOurs && heif !== undefined && !large)
        this.heif.failed(cause);
      if (cause instanceof DecoderError && !cause.isOurs) this.failed.set(name, true);
      else if (cause instanceof DecoderError || isOfSystem(cause)) this.warn(cause);
      else throw cause;
      throw new ChatError('PREVIEW_NOT_FOUND', { cause });
    }
  }

  /** Decodes one picture after the other, as each can take much memory. */
  private async inTurn(decode: () => Promise<DecoderResponse>): Promise<Uint8Array> {
    const own = this.last.then(decode);
    this.last = own.catch(() => undefined);
    return (await own).bytes ?? new Uint8Array();
  }

  private warn(error: unknown): void {
    if (this.isWarned) return;
    this.isWarned = true;
    this.logger.warn({ err: error }, 'this server cannot create image previews');
  }
}

/** Whether it is an error of the file system, such as a full disk. */
function isOfSystem(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error;
}
