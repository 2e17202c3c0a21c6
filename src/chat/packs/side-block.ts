// A block of side rows is a table, compressed with Brotli. Its columns are the parts of the keys, the revisions and the
// fields of the records. Most cells are numbers that are close to the one above or to one on their left, so each column
// stores differences from the neighbour that makes them smallest. Rows that fit no table are stored as they are.
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { pack, unpack } from 'msgpackr';
import { decodeKey, encodeKey, type KeyPart } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Revision } from '../../storage/kv/store.js';
import { latin1 } from './side-keys.js';

export type SideRow = { readonly suffix: string; readonly revision: Revision; readonly value: Uint8Array };

type Column = readonly unknown[];
/** `keyParts`: 0 if keys and values are stored as they are. `widths`: the number of cells in each row. */
type Table = [keyParts: number, widths: number[], bases: number[], columns: Column[]];

/** The base of a column is one of these, or the index of an earlier column. */
const [noBase, rowAbove] = [-2, -1];
/** Number of rows from which the base of a column is chosen. */
const sampleRows = 48;

/** Decodes the block again, because it will be the only copy of its rows. Throws StoreError. */
export function encodeSideBlock(rows: readonly SideRow[]): Buffer {
  let cause: unknown;
  for (const layOut of [asFields, asBytes]) {
    try {
      const bytes = compress(layOut(rows));
      const again = decodeSideBlock(bytes);
      if (again.length === rows.length && rows.every((row, i) => isSame(row, again[i]))) return bytes;
    } catch (error) {
      cause = error;
    }
  }
  throw new StoreError('CORRUPT', 'a new pack does not give back what was put into it', { cause });
}

export function decodeSideBlock(bytes: Uint8Array): SideRow[] {
  const [keyParts, widths, bases, columns] = unpack(brotliDecompressSync(bytes)) as Table;
  let above: Column = [];
  return widths.map((width, i) => {
    const cells: unknown[] = [];
    for (let at = 0; at < width; at += 1)
      cells.push(add(columns[at]?.[i], baseOf(bases[at] ?? noBase, at, cells, above)));
    above = cells;
    const revision = cells[0] as Revision;
    if (keyParts === 0)
      return { suffix: latin1(cells[1] as Uint8Array), revision, value: cells[2] as Uint8Array };
    const key = encodeKey(cells.slice(1, 1 + keyParts) as KeyPart[]);
    return { suffix: latin1(key), revision, value: pack(cells.slice(1 + keyParts)) };
  });
}

/** Sorts in place. */
export function sortRows(rows: SideRow[], reverse = false): SideRow[] {
  return rows.sort((a, b) => (a.suffix < b.suffix === reverse ? 1 : -1));
}

function asFields(rows: readonly SideRow[]): Table {
  const parts = rows.map(({ suffix }) => decodeKey(Buffer.from(suffix, 'latin1')));
  const cells = rows.map(({ revision, value }, i) => [
    revision,
    ...(parts[i] ?? []),
    ...(unpack(value) as Column),
  ]);
  return tableOf(parts[0]?.length ?? 0, cells);
}

function asBytes(rows: readonly SideRow[]): Table {
  const cells = rows.map(({ suffix, revision, value }) => [
    revision,
    Buffer.from(suffix, 'latin1'),
    Buffer.from(value),
  ]);
  return tableOf(0, cells);
}

function tableOf(keyParts: number, rows: readonly Column[]): Table {
  const widths = rows.map(({ length }) => length);
  const column = (some: readonly Column[], at: number, base: number) =>
    some.map((cells, i) => subtract(cells[at] ?? null, baseOf(base, at, cells, some[i - 1] ?? [])));
  const sample = rows.slice(0, sampleRows);
  const bases = Array.from({ length: Math.max(0, ...widths) }, (_, at) => {
    const costs = Array.from({ length: at - noBase }, (__, i) => bitsOf(column(sample, at, noBase + i)));
    return noBase + costs.indexOf(Math.min(...costs));
  });
  return [keyParts, widths, bases, bases.map((base, at) => column(rows, at, base))];
}

/** Undefined: the cell is stored as it is. A list counts as its last number. */
function baseOf(base: number, at: number, cells: Column, above: Column): number | undefined {
  if (base === noBase) return undefined;
  const cell = base === rowAbove ? above[at] : cells[base];
  const last: unknown = Array.isArray(cell) ? cell.at(-1) : cell;
  return typeof last === 'number' ? last : 0;
}

function isNumberList(cell: unknown): cell is readonly number[] {
  return Array.isArray(cell) && cell.every((one) => typeof one === 'number');
}

function subtract(cell: unknown, base: number | undefined): unknown {
  if (base === undefined) return cell;
  if (typeof cell === 'number') return cell - base;
  return isNumberList(cell) ? cell.map((one, i) => one - (cell[i - 1] ?? base)) : cell;
}

function add(cell: unknown, base: number | undefined): unknown {
  if (base === undefined) return cell;
  if (typeof cell === 'number') return cell + base;
  let sum = base;
  return isNumberList(cell) ? cell.map((one) => (sum += one)) : cell;
}

function bitsOf(cell: unknown): number {
  if (typeof cell === 'number') return Math.log2(1 + Math.abs(cell)) + (cell < 0 ? 2 : 0);
  return Array.isArray(cell) ? cell.reduce((sum: number, one) => sum + bitsOf(one), 0) : 0;
}

function compress(table: Table): Buffer {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 5, [constants.BROTLI_PARAM_LGWIN]: 18 };
  return brotliCompressSync(pack(table), { params });
}

function isSame(row: SideRow, other: SideRow | undefined): boolean {
  return (
    row.suffix === other?.suffix &&
    row.revision === other.revision &&
    Buffer.compare(row.value, other.value) === 0
  );
}
