import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { NewEntry } from '../../storage/kv/store.js';

/** Maximum number of bytes that wait to be stored. */
const waitingBytes = 8 * 1_024 * 1_024;

/** Groups new entries into commits, each for one partition and within the limits. */
export class Commits {
  readonly all: { readonly partition: string; readonly entries: NewEntry[]; bytes: number }[] = [];
  private bytes = 0;

  /** Whether to store what has been collected before adding more, to save memory. */
  get full(): boolean {
    return this.bytes >= waitingBytes;
  }

  add({ key, value }: NewEntry): void {
    const partition = decodeKey(key).slice(0, 2).join(' ');
    // The commit contains the key twice: in a check and in a write.
    const bytes = 2 * key.length + value.length;
    const last = this.all.at(-1);
    const fits =
      last?.partition === partition &&
      2 * (last.entries.length + 1) <= limits.commitOperations &&
      last.bytes + bytes <= limits.commitBytes;
    if (fits) {
      last.entries.push({ key, value });
      last.bytes += bytes;
    } else {
      this.all.push({ partition, entries: [{ key, value }], bytes });
    }
    this.bytes += bytes;
  }
}
