import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { ReadContent } from '../../storage/blobs/read-content.js';

/** What is read at once: the more, the longer the reads go on without a gap, as the content can be far away. */
const windowBytes = { least: 256 * 1_024, most: 4 * 1_024 * 1_024 };
/** Limits for what a file can make this program do. Real pictures and videos stay far below. */
const maxReads = 200_000;
const maxBytes = 16 * 1_024 * 1_024;

/** Number of reads after which others have their turn. */
const patience = 1_000;

/** The content does not have the form that its type requires. */
export class FormatError extends Error {
  override readonly name = 'FormatError';
}

/** The content of a file, for many small reads that mostly go forward. */
export class ByteSource {
  private window: Buffer = Buffer.alloc(0);
  private start = 0;
  private reads = 0;

  constructor(
    private readonly read: ReadContent,
    readonly size: number,
  ) {}

  /** Throws FormatError if the content has fewer bytes. */
  async bytes(at: number, length: number): Promise<Buffer> {
    this.reads += 1;
    if (this.reads > maxReads || length > maxBytes) throw new FormatError('the file has too many parts');
    if (this.reads % patience === 0) await yieldToEventLoop();
    if (at < 0 || length < 0 || at + length > this.size) throw new FormatError('the file is truncated');
    const from = at - this.start;
    if (from >= 0 && from + length <= this.window.length) return this.window.subarray(from, from + length);
    await this.load(at, length);
    return this.window.subarray(0, length);
  }

  /** The bytes from `at` on that can be had at once: at least two, unless the content ends before. */
  async some(at: number): Promise<Buffer> {
    const rest = this.start + this.window.length - at;
    if (at < this.start || rest < Math.min(2, this.size - at)) await this.load(at, 0);
    return this.window.subarray(at - this.start);
  }

  private async load(at: number, least: number): Promise<void> {
    const { length } = this.window;
    const isNext = length > 0 && at > this.start && at <= this.start + length;
    const ahead = isNext ? Math.min(2 * length, windowBytes.most) : windowBytes.least;
    const end = Math.min(at + Math.max(least, ahead), this.size);
    const chunks: Uint8Array[] = [];
    for await (const chunk of this.read(at, end)) chunks.push(Buffer.from(chunk));
    this.window = Buffer.concat(chunks);
    this.start = at;
  }
}
