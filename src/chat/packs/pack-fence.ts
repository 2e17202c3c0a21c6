import type { Check, Put, Revision, Store, Write } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import { decodeLogEnd, logEndRows } from '../message-log/log-ends.js';
import { read } from '../store-access/read-rows.js';
import { decodeMark, emptyMark } from './pack-mark.js';
import { packTables, type MarkRecord, type Watermark } from './pack-tables.js';

/** How often a commit begins again because a range tombstone has changed the mark. */
const attempts = 20;

/**
 * The right to pack one conversation. Any packer can take it at any time. Each commit checks the revision of the fence's
 * row and writes the row again, so nothing of an earlier holder is applied afterwards.
 */
export class PackFence {
  /** Another packer has taken over, or the conversation is being deleted. */
  isLost = false;
  private watermark: Watermark = emptyMark;

  private constructor(
    private readonly store: Pick<Store, 'read' | 'commit'>,
    readonly id: string,
    private revision: Revision,
  ) {}

  /** Undefined if the conversation's rows are being deleted, or it has changed this moment. Throws StoreError. */
  static async take(store: Pick<Store, 'read' | 'commit'>, id: string): Promise<PackFence | undefined> {
    const [about, head] = await read(store, logEndRows(id));
    // A deletion removes or changes this row first, then the fence, then the packs.
    if (!about || (!isGroupId(id) && decodeLogEnd(id, about, head)?.over)) return undefined;
    const checks = [{ key: about.key, revision: about.revision }];
    const result = await store.commit({ reserve: true, checks, writes: [fenceRow(id, emptyMark)] });
    return result.ok ? new PackFence(store, id, result.revision) : undefined;
  }

  /** From here on, deletions up to this watermark leave tombstones. Call this before reading the rows to pack. */
  async raise({ seq = 0, turn = 0 }: Partial<Watermark>): Promise<boolean> {
    return this.commitWithMark([], [], (mark) => ({
      ...mark,
      seq: Math.max(mark.seq, seq),
      turn: Math.max(mark.turn, turn),
    }));
  }

  /** Adds one check and one write. Throws StoreError. */
  async commit(checks: readonly Check[], writes: readonly Write[]): Promise<boolean> {
    const row = fenceRow(this.id, this.watermark);
    const result = await this.store.commit({
      reserve: true,
      checks: [...checks, { key: row.key, revision: this.revision }],
      writes: [...writes, row],
    });
    if (result.ok) this.revision = result.revision;
    else
      this.isLost = (await this.store.read([{ key: row.key }])).results[0]?.[0]?.revision !== this.revision;
    return result.ok;
  }

  /** Like `commit`, and changes the mark. */
  async commitWithMark(
    checks: readonly Check[],
    writes: readonly Write[],
    change: (mark: MarkRecord) => MarkRecord,
  ): Promise<boolean> {
    const key = packTables.mark.key(this.id);
    let tried: Revision | null | undefined;
    for (let i = 0; i < attempts && !this.isLost; i += 1) {
      const before = decodeMark((await this.store.read([{ key }])).results[0]?.[0]);
      const revision = before?.revision ?? null;
      if (revision === tried) break;
      tried = revision;
      const mark = change(before?.record ?? emptyMark);
      const put: Put = { type: 'put', key, value: packTables.mark.encode(mark) };
      if (!(await this.commit([...checks, { key, revision }], [...writes, put]))) continue;
      this.watermark = mark;
      return true;
    }
    return false;
  }
}

function fenceRow(id: string, watermark: Watermark): Put {
  return { type: 'put', key: packTables.fence.key(id), value: packTables.fence.encode(watermark) };
}
