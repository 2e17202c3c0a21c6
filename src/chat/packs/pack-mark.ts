import type { Entry, ReadOptions, Store } from '../../storage/kv/store.js';
import type { RowOf } from '../tables/table.js';
import type { Axis } from './pack-keys.js';
import { packTables, type MarkRecord, type Watermark } from './pack-tables.js';
import type { SideRange } from './side-keys.js';

export type Mark = Pick<RowOf<typeof packTables.mark>, 'record' | 'revision'>;

export const emptyMark: MarkRecord = {
  seq: 0,
  turn: 0,
  generation: 0,
  rewritten: [],
  cleared: [],
  lastTombstone: 0,
};

/** Number of rewritten packs that a mark names. */
const maxRewritten = 16;

export function decodeMark(entry: Entry | undefined): Mark | undefined {
  return entry && { record: packTables.mark.decode(entry.value), revision: entry.revision };
}

export async function readMark(
  store: Pick<Store, 'read'>,
  id: string,
  options?: ReadOptions,
): Promise<Mark | undefined> {
  return decodeMark((await store.read([{ key: packTables.mark.key(id) }], options)).results[0]?.[0]);
}

/** Whether packs may have rows of this range, now or before the watermark rises again. */
export function reachesPacks({ kind, low }: SideRange, watermark: Watermark | undefined): boolean {
  return watermark !== undefined && low <= watermark[kind.axis];
}

export function indexName(axis: Axis, number: number): string {
  return `${axis}${number}`;
}

export function withRewritten(mark: MarkRecord, name: string): MarkRecord {
  return {
    ...mark,
    generation: mark.generation + 1,
    rewritten: [name, ...mark.rewritten].slice(0, maxRewritten),
  };
}

/** Whether a pack and its index are certainly the same as in an earlier generation. */
export function isUnchanged(mark: MarkRecord, name: string, generation: number): boolean {
  const age = mark.generation - generation;
  return age >= 0 && age <= mark.rewritten.length && !mark.rewritten.slice(0, age).includes(name);
}
