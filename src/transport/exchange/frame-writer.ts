import { congestedBytes } from './exchange-limits.js';
import type { ExchangeTransport } from './exchange-transport.js';

export interface WriteListener {
  /** Milliseconds that a write may take while something waits for it. */
  readonly slowReader: number;
  onWritten(): void;
  onSlowReader(): void;
}

/** Approximate memory of a frame beside its bytes. */
const frameOverhead = 128;

/** The writers that have got frames in this turn of the event loop. */
let due: FrameWriter[] = [];

function flushDue(): void {
  const writers = due;
  due = [];
  for (const writer of writers) writer.flush();
}

/** Sends the frames of one turn of the event loop in one write, and one write at a time. */
export class FrameWriter {
  /** The memory of the frames that have not left the process. */
  bytes = 0;
  /** Undefined while none waits, because most exchanges are idle. */
  private frames: Uint8Array[] | undefined;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly transport: ExchangeTransport,
    private readonly listener: WriteListener,
  ) {}

  get congested(): boolean {
    return this.bytes >= congestedBytes;
  }

  add(frame: Uint8Array): void {
    if (this.bytes === 0 && due.push(this) === 1) setImmediate(flushDue);
    if (this.frames) this.frames.push(frame);
    else this.frames = [frame];
    this.bytes += frame.length + frameOverhead;
  }

  /** Reports a slow reader unless a write ends in time. */
  expectProgress(): void {
    this.timer ??= setTimeout(() => this.listener.onSlowReader(), this.listener.slowReader).unref();
  }

  /** Drops the frames that wait. */
  close(): void {
    clearTimeout(this.timer);
    this.frames = undefined;
  }

  flush(): void {
    const { frames, transport } = this;
    if (!frames) return;
    let count = 0;
    let size = 0;
    let memory = 0;
    // Small writes show the progress of a slow link.
    for (const { length } of frames) {
      if (size >= congestedBytes) break;
      count += 1;
      size += transport.headerBytes(length) + length;
      memory += length + frameOverhead;
    }
    this.frames = count < frames.length ? frames.splice(count) : undefined;
    const batch = Buffer.allocUnsafe(size);
    let at = 0;
    for (const frame of frames) {
      transport.writeHeader(batch, at, frame.length);
      at += transport.headerBytes(frame.length);
      batch.set(frame, at);
      at += frame.length;
    }
    transport.write(batch, () => this.finishWrite(memory));
  }

  private finishWrite(memory: number): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.bytes -= memory;
    this.flush();
    this.listener.onWritten();
  }
}
