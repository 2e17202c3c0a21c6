import { isWithin } from '../kv/key-codec.js';
import type { Commit, KeyRange } from '../kv/store.js';
import { nameOf } from './final-writes.js';

/** The keys that a commit checks and writes. */
export class Footprint {
  readonly checked: readonly string[];
  readonly written: readonly string[];
  readonly ranges: readonly KeyRange[];

  constructor({ checks, writes }: Commit) {
    this.checked = checks.map(({ key }) => nameOf(key));
    this.written = writes.flatMap((write) => (write.type === 'deleteRange' ? [] : [nameOf(write.key)]));
    this.ranges = writes.flatMap((write) =>
      // Each range is its own object, which identifies it for removal.
      write.type === 'deleteRange' ? [{ start: write.start, end: write.end }] : [],
    );
  }
}

/** Footprints of running commits. They show whether another commit may run in parallel. */
export class Footprints {
  /** Number of running commits that check each key, and that write it. */
  private readonly checked = new Map<string, number>();
  private readonly written = new Map<string, number>();
  private readonly ranges = new Set<KeyRange>();

  add(footprint: Footprint): void {
    for (const name of footprint.checked) change(this.checked, name, 1);
    for (const name of footprint.written) change(this.written, name, 1);
    for (const range of footprint.ranges) this.ranges.add(range);
  }

  remove(footprint: Footprint): void {
    for (const name of footprint.checked) change(this.checked, name, -1);
    for (const name of footprint.written) change(this.written, name, -1);
    for (const range of footprint.ranges) this.ranges.delete(range);
  }

  /**
   * Whether a commit can't run in parallel: it checks or writes a key that a running commit writes, or writes
   * a key that a running one checks.
   */
  conflicts({ checked, written, ranges }: Footprint): boolean {
    return (
      checked.some((name) => this.written.has(name) || this.isInRange(name)) ||
      written.some((name) => this.written.has(name) || this.checked.has(name) || this.isInRange(name)) ||
      ranges.some((range) => this.isTouched(range))
    );
  }

  private isInRange(name: string): boolean {
    if (this.ranges.size === 0) return false;
    const key = Buffer.from(name, 'latin1');
    return [...this.ranges].some((range) => isWithin(key, range));
  }

  private isTouched(range: KeyRange): boolean {
    for (const names of [this.checked, this.written]) {
      for (const name of names.keys()) if (isWithin(Buffer.from(name, 'latin1'), range)) return true;
    }
    return [...this.ranges].some(
      (other) => Buffer.compare(range.start, other.end) < 0 && Buffer.compare(other.start, range.end) < 0,
    );
  }
}

function change(counts: Map<string, number>, name: string, by: number): void {
  const count = (counts.get(name) ?? 0) + by;
  if (count === 0) counts.delete(name);
  else counts.set(name, count);
}
