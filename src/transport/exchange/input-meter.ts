import type { MemoryHold } from '../../rpc/limits/request-memory.js';

/** Counts what a transport's library has read and not yet passed on, such as an unfinished frame. */
export class InputMeter {
  bytes = 0;
  private chunks = 0;

  constructor(private readonly hold: MemoryHold) {
    hold.settle();
  }

  add(bytes: number): void {
    this.bytes += bytes;
    this.chunks += 1;
    this.hold.set(this.bytes, this.chunks);
  }

  remove(bytes: number): void {
    const left = Math.max(0, this.bytes - bytes);
    this.chunks = left === 0 ? 0 : Math.ceil((this.chunks * left) / this.bytes);
    this.bytes = left;
    this.hold.set(left, this.chunks);
  }

  end(): void {
    this.hold.end();
  }
}
