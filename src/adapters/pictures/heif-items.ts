import { boxesIn, contentOfBox, type Box } from './boxes.js';
import { FormatError, type ByteSource } from './byte-source.js';

/** A picture, a text or another part of an HEIC or AVIF file. Format: ISO/IEC 23008-12. */
export type Item = {
  readonly id: number;
  readonly type: string;
  readonly typeAt: number;
  readonly end: number;
};

/** Says what an item is to others, by the type of its box. */
export type Reference = { readonly box: Box; readonly from: number; readonly to: readonly number[] };

export async function mainItem(source: ByteSource, box: Box): Promise<number> {
  const fields = await contentOfBox(source, box);
  const version = fields.number(1);
  return fields.skip(3).number(version === 0 ? 2 : 4);
}

export async function itemsIn(source: ByteSource, list: Box): Promise<Item[]> {
  const version = (await contentOfBox(source, list)).number(1);
  const entries = await boxesIn(source, list.body + (version === 0 ? 6 : 8), list.end);
  const items: Item[] = [];
  for (const entry of entries) {
    const fields = await contentOfBox(source, entry);
    const own = fields.number(1);
    if (entry.type !== 'infe' || own < 2)
      throw new FormatError('the item list uses an unsupported older format');
    const id = fields.skip(3).number(own === 2 ? 2 : 4);
    const type = fields.skip(2).text(4);
    items.push({ id, type, typeAt: entry.body + fields.at - 4, end: entry.end });
  }
  return items;
}

/** `boxes`: those in `meta`. */
export async function referencesIn(source: ByteSource, boxes: readonly Box[]): Promise<Reference[]> {
  const list = boxes.find(({ type }) => type === 'iref');
  if (!list) return [];
  const width = (await contentOfBox(source, list)).number(1) === 0 ? 2 : 4;
  const references: Reference[] = [];
  for (const box of await boxesIn(source, list.body + 4, list.end)) {
    const fields = await contentOfBox(source, box);
    const from = fields.number(width);
    references.push({ box, from, to: Array.from({ length: fields.number(2) }, () => fields.number(width)) });
  }
  return references;
}
