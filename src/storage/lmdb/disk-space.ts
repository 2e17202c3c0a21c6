/** Number of bytes that only commits with `reserve` may use. */
export const reservedBytes = 8 * 1_024 * 1_024;
/** After the store was full, this many more bytes must be free before it accepts all commits again. */
const relief = 1_024 * 1_024;
/** The free space is measured again after this many milliseconds, or this many written bytes. */
const lookInterval = 1_000;
const lookBytes = 2 * 1_024 * 1_024;
/** The same within the reserve, because a commit can take several times its bytes in pages. */
const reserveLookBytes = 64 * 1_024;

export type StoreSize = {
  /** Size of the database file. */
  readonly bytes: number;
  /** Bytes of the file that contain data. */
  readonly bytesInUse: number;
  /** Free bytes on the disk. */
  readonly bytesAvailable: number;
};

/**
 * Tracks how much can still be written. When the disk is nearly full, only commits with `reserve` may use the
 * rest.
 */
export class DiskSpace {
  /** Number of bytes free at the last check, minus the commits accepted since. */
  private left = Infinity;
  private unseen = 0;
  /** Time of the next check (`performance.now`). */
  private lookAgain = 0;
  /**
   * A commit was refused. Stays true until there is enough space for larger commits, even if small ones would
   * fit.
   */
  private full = false;

  constructor(private readonly measure: () => Promise<StoreSize>) {}

  /** Measures the free space if the last measurement is too old. Returns whether it did. */
  async look(): Promise<boolean> {
    const now = performance.now();
    const mostUnseen = this.left < reservedBytes ? reserveLookBytes : lookBytes;
    if (now < this.lookAgain && this.unseen < mostUnseen) return false;
    // If the space can't be measured, the disk does not count as full.
    const size = await this.measure().catch(() => undefined);
    this.left = size ? writableBytes(size) : Infinity;
    this.unseen = 0;
    this.full = this.isFull(this.left);
    this.lookAgain = now + lookInterval;
    return true;
  }

  /** Returns whether a commit fits, and reserves its bytes. `share`: of the reserve that it may use, from 0 to 1. */
  take(bytes: number, share: number): boolean {
    const isBeyondShare = share < 1 && this.left - bytes < reservedBytes * (1 - share);
    if (isBeyondShare || (share === 0 && this.full)) {
      this.full = true;
      return false;
    }
    this.left -= bytes;
    this.unseen += bytes;
    return true;
  }

  /** Whether commits are refused with this much free space. */
  isFull(writable: number): boolean {
    return writable < reservedBytes + (this.full ? relief : 0);
  }
}

/** Number of bytes that can still be written: the free space on the disk and in the file. */
export function writableBytes({ bytes, bytesInUse, bytesAvailable }: StoreSize): number {
  return bytesAvailable + bytes - bytesInUse;
}
