import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';

/** Deletions within this many milliseconds share an entry. */
const grain = 3_600_000;
/** Once a list has this many entries, its last one takes all later deletions. */
const maxEntries = 200;

/**
 * Deletions whose data may still be in a place. `time`: when the node learned of the first. `upTo`: the revision that
 * includes them all, or the number of the newest log file at that time.
 */
const pendingSchema = z.object({ time: z.number(), upTo: z.number() });

const recordSchema = z.object({
  memberId: z.string(),
  /** The revision up to which deletions are entered. */
  seen: z.number(),
  /** Identifies the database file. */
  file: z.string(),
  /** Both oldest first. */
  database: z.array(pendingSchema),
  log: z.array(pendingSchema),
});

export type Place = 'database' | 'log';
type Pending = z.infer<typeof pendingSchema>;

/** What a node still has to erase from its member's files. Stored in its folder, so that restarts delay nothing. */
export class ErasureLedger {
  private saved: string;

  private constructor(
    private readonly path: string,
    public record: z.infer<typeof recordSchema>,
  ) {
    this.saved = JSON.stringify(record);
  }

  /** A ledger that is missing or damaged is empty, and belongs to no member. */
  static async read(nodeFolder: string): Promise<ErasureLedger> {
    const path = join(nodeFolder, 'erasure.json');
    const record = await readFile(path, 'utf8')
      .then((text) => recordSchema.parse(JSON.parse(text)))
      .catch(() => ({ memberId: '', seen: 0, file: '', database: [], log: [] }));
    return new ErasureLedger(path, record);
  }

  oldest(place: Place): Pending | undefined {
    return this.record[place][0];
  }

  add(place: Place, time: number, upTo: number): void {
    const entries = this.record[place];
    const last = entries.at(-1);
    if (last && upTo <= last.upTo) return;
    if (last && (time - last.time < grain || entries.length >= maxEntries)) last.upTo = upTo;
    else entries.push({ time, upTo });
  }

  /** Removes the entries that an erasure up to this revision or log file has covered. Returns whether there were any. */
  settle(place: Place, upTo: number): boolean {
    const before = this.record[place];
    this.record[place] = before.filter((entry) => entry.upTo > upTo);
    return this.record[place].length < before.length;
  }

  /** Keeps a clock that was ahead from postponing erasure. */
  limitTimes(now: number): void {
    for (const entry of [...this.record.database, ...this.record.log]) entry.time = Math.min(entry.time, now);
  }

  /** A log that was replaced may have lower numbers. Padding up to the old ones could take gigabytes. */
  limitLog(newest: number): void {
    for (const entry of this.record.log) entry.upTo = Math.min(entry.upTo, newest);
  }

  /** Writes only if something has changed. Throws errors of the file system. */
  async save(): Promise<void> {
    const text = JSON.stringify(this.record);
    if (text !== this.saved) await replaceFile(this.path, `${text}\n`);
    this.saved = text;
  }
}
