import { createWriteStream, type WriteStream } from 'node:fs';
import { moment } from '../moment.js';
import type { HistoryRecord } from './record.js';

/** Omits a key from each member of a union on its own. */
type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

/** Appends records to a file or a list, in the order of the calls. */
export class HistoryWriter {
  private readonly target: WriteStream | HistoryRecord[];

  constructor(target: string | HistoryRecord[]) {
    this.target = typeof target === 'string' ? createWriteStream(target, { flags: 'a' }) : target;
  }

  /** Writes the record with the current time, and returns this time. */
  add(record: Without<HistoryRecord, 'at'>): number {
    const at = moment();
    const line = JSON.stringify({ ...record, at });
    // As a copy, because clients go on changing their lists.
    if (Array.isArray(this.target)) this.target.push(JSON.parse(line) as HistoryRecord);
    else this.target.write(`${line}\n`);
    return at;
  }

  async close(): Promise<void> {
    const { target } = this;
    if (Array.isArray(target)) return;
    await new Promise<void>((resolve, reject) => {
      target.once('error', reject);
      target.end(resolve);
    });
  }
}
