import { closeSync, createReadStream, fstatSync, openSync, readSync } from 'node:fs';
import { pipeline } from 'node:stream';
import { crc32, createInflateRaw, inflateRawSync } from 'node:zlib';
import { RandomAccessReader, fromRandomAccessReaderPromise } from 'yauzl';
import { maxRead, tooLarge, type Archive } from './archive.js';
import { decodeName, listFiles, type Listing } from './file-names.js';
import { SourceError } from './source-error.js';

// Years of a team are hundreds of thousands of small files. So yauzl reads only the directory, of which five numbers are kept
// for each file, and small files are read without streams. The layout is that of PKWARE's APPNOTE, section 4.3.7.

type Entry = {
  readonly offset: number;
  readonly packed: number;
  readonly size: number;
  readonly crc: number;
  readonly deflated: boolean;
};

const localHeader = { bytes: 30, signature: 0x04034b50, nameLength: 26, extraLength: 28 };
/** Begins each entry of the directory. */
const directoryEntry = Buffer.from('504b0102', 'hex');
const [stored, deflated] = [0, 8];
/** An extra field in which some programs repeat the name in UTF-8 (section 4.6.9). */
const unicodePath = { id: 0x7075, crc: 1, name: 5 };
const blockBytes = 1 << 20;

/** Throws SourceError. */
export async function openZip(path: string): Promise<Archive> {
  const fd = openSync(path, 'r');
  try {
    const { files, passedOver } = await readDirectory(fd);
    return new ZipArchive(path, fd, files, passedOver);
  } catch (cause) {
    closeSync(fd);
    if (cause instanceof SourceError) throw cause;
    throw new SourceError('is a damaged or incomplete zip file. Download it again.', { cause });
  }
}

async function readDirectory(fd: number): Promise<Listing<Entry>> {
  const options = { decodeStrings: false, autoClose: false };
  const zip = await fromRandomAccessReaderPromise(new BlockReader(fd), fstatSync(fd).size, options);
  const entries: [string, Entry][] = [];
  for await (const entry of zip.eachEntry()) {
    const { data } = entry.extraFields.find(({ id }) => id === unicodePath.id) ?? {};
    const isCurrent =
      data &&
      data.length > unicodePath.name &&
      data.readUInt32LE(unicodePath.crc) === crc32(entry.fileNameRaw);
    const name = decodeName(isCurrent ? data.subarray(unicodePath.name) : entry.fileNameRaw);
    if (name.endsWith('/')) continue;
    const method = entry.compressionMethod;
    if (entry.isEncrypted() || (method !== stored && method !== deflated))
      throw new SourceError(
        `${name}: is encrypted or uses an unsupported compression method. Extract the zip file, and import the folder instead.`,
      );
    const { relativeOffsetOfLocalHeader: offset, compressedSize: packed, uncompressedSize: size } = entry;
    entries.push([name, { offset, packed, size, crc: entry.crc32, deflated: method === deflated }]);
  }
  // macOS counts the entries of a zip file only up to 65,535, and then begins again. yauzl's types are wrong about the cursor.
  if (readAt(fd, Number(zip.readEntryCursor), directoryEntry.length).equals(directoryEntry))
    throw new SourceError(
      'contains more files than its index reports. Extract the zip file, and import the folder instead.',
    );
  return listFiles(entries);
}

/** Answers the many small reads of the directory from one large one. */
class BlockReader extends RandomAccessReader {
  private block: Buffer = Buffer.alloc(0);
  private start = 0;

  constructor(private readonly fd: number) {
    super();
  }

  override read(
    buffer: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (error: Error | null, bytes?: number) => void,
  ): void {
    if (position < this.start || position + length > this.start + this.block.length)
      [this.block, this.start] = [readAt(this.fd, position, Math.max(length, blockBytes)), position];
    const from = position - this.start;
    const bytes = this.block.subarray(from, from + length).copy(buffer, offset);
    queueMicrotask(() => done(null, bytes));
  }
}

class ZipArchive implements Archive {
  readonly names: readonly string[];

  constructor(
    private readonly path: string,
    private readonly fd: number,
    private readonly entries: ReadonlyMap<string, Entry>,
    readonly passedOver: readonly string[],
  ) {
    this.names = [...entries.keys()];
  }

  size(name: string): number | undefined {
    return this.entries.get(name)?.size;
  }

  read(name: string): Buffer {
    const entry = this.entry(name);
    if (Math.max(entry.size, entry.packed) > maxRead) throw tooLarge();
    try {
      const packed = readAt(this.fd, this.startOf(entry), entry.packed);
      const bytes = entry.deflated ? inflateRawSync(packed, { maxOutputLength: entry.size + 1 }) : packed;
      if (bytes.length === entry.size && crc32(bytes) === entry.crc) return bytes;
    } catch (cause) {
      throw damaged('', cause);
    }
    throw damaged('');
  }

  async *stream(name: string): AsyncGenerator<Buffer> {
    const entry = this.entry(name);
    let [size, crc] = [0, 0];
    try {
      for await (const chunk of entry.size === 0 ? [] : this.unpack(entry)) {
        size += chunk.length;
        crc = crc32(chunk, crc);
        // The last part is passed on only if the whole is right.
        if (size > entry.size || (size === entry.size && crc !== entry.crc)) break;
        yield chunk;
      }
    } catch (cause) {
      throw damaged(`${name}: `, cause);
    }
    if (size !== entry.size || crc !== entry.crc) throw damaged(`${name}: `);
  }

  close(): void {
    closeSync(this.fd);
  }

  private unpack(entry: Entry): AsyncIterable<Buffer> {
    const start = this.startOf(entry);
    const packed = createReadStream(this.path, { start, end: start + entry.packed - 1 });
    // Errors reach the reader of the last stream.
    return entry.deflated
      ? pipeline(packed, createInflateRaw({ chunkSize: 256 * 1_024 }), () => undefined)
      : packed;
  }

  private startOf({ offset }: Entry): number {
    const header = readAt(this.fd, offset, localHeader.bytes);
    if (header.readUInt32LE(0) !== localHeader.signature) throw new Error('no local header');
    return (
      offset +
      localHeader.bytes +
      header.readUInt16LE(localHeader.nameLength) +
      header.readUInt16LE(localHeader.extraLength)
    );
  }

  private entry(name: string): Entry {
    const entry = this.entries.get(name);
    if (!entry) throw new Error(`${name} is not in the export`);
    return entry;
  }
}

/** Fewer bytes at the end of the file. */
function readAt(fd: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(fd, bytes, 0, length, position));
}

function damaged(place: string, cause?: unknown): SourceError {
  return new SourceError(`${place}is damaged in the zip file. Download the export again.`, { cause });
}
