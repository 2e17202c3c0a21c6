import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { boxesIn } from './boxes.js';
import { ByteSource, FormatError } from './byte-source.js';
import { itemsIn, mainItem, referencesIn } from './heif-items.js';

/**
 * Hides everything in an HEIC file but its main picture and the tiles of that. libheif before 1.18, as in Debian 12,
 * refuses photos of iOS 18, whose maps of brightness and depth belong to two items. Changes the file in place.
 */
export async function onlyMainPicture(path: string): Promise<void> {
  const file = await open(path, 'r+');
  try {
    const read = (start: number, to: number) => createReadStream(path, { start, end: to - 1 });
    const source = new ByteSource(read, (await file.stat()).size);
    // Programs ignore items and references of unknown types.
    for (const at of await typesOfOthers(source)) await file.write('free', at);
  } finally {
    await file.close();
  }
}

/** Positions of the types of all items and references that the main picture does not need. */
async function typesOfOthers(source: ByteSource): Promise<number[]> {
  const meta = (await boxesIn(source, 0, source.size)).find(({ type }) => type === 'meta');
  const boxes = meta ? await boxesIn(source, meta.body + 4, meta.end) : [];
  const [main, list] = ['pitm', 'iinf'].map((name) => boxes.find(({ type }) => type === name));
  if (!main || !list) throw new FormatError('the file contains no image');
  const references = await referencesIn(source, boxes);
  const parts = new Map(
    references.filter(({ box }) => box.type === 'dimg').map(({ from, to }) => [from, to]),
  );
  const needed = new Set([await mainItem(source, main)]);
  for (const id of needed) for (const part of parts.get(id) ?? []) needed.add(part);
  const items = (await itemsIn(source, list)).filter(({ id }) => !needed.has(id));
  const others = references.filter(({ box, from }) => box.type !== 'dimg' || !needed.has(from));
  return [...items.map(({ typeAt }) => typeAt), ...others.map(({ box }) => box.start + 4)];
}
