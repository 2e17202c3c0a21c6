import { Fields, boxesIn, contentOfBox, empty, type Box } from './boxes.js';
import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import { itemsIn, mainItem, referencesIn, type Item } from './heif-items.js';
import type { PictureSize } from './picture-size.js';

/** Items that are pictures, or say how others are put together. All others are texts, Exif, XMP and the like. */
const pictures = new Set('hvc1 lhv1 av01 avc1 vvc1 evc1 jpeg j2k1 unci mski grid iden iovl tmap'.split(' '));
const needed = new Set('hdlr pitm iinf iref iprp iloc idat dinf grpl'.split(' '));
/** Properties with words and times of people. */
const told = new Set(['udes', 'altt', 'crtt', 'mdft', 'uuid']);

/**
 * Cleans the `meta` box of an HEIC or AVIF picture. Its items are stored anywhere in the file, so those to be
 * removed are filled with zeros. Turning and cropping are properties that stay. Format: ISO/IEC 23008-12.
 */
export async function cleanHeif(source: ByteSource, changes: Changes, meta: Box): Promise<PictureSize> {
  const boxes = await boxesIn(source, meta.body + 4, meta.end);
  const find = (type: string) => {
    const box = boxes.find((one) => one.type === type);
    if (!box) throw new FormatError(`the image has no ${type} box`);
    return box;
  };
  for (const box of boxes) if (!needed.has(box.type)) await empty(changes, box);
  const main = await mainItem(source, find('pitm'));
  const items = await itemsIn(source, find('iinf'));
  const references = await referencesIn(source, boxes);
  // They can show what was cut off from the picture later.
  const thumbnails = new Set(references.filter(({ box }) => box.type === 'thmb').map(({ from }) => from));
  const isPrivate = ({ id, type }: Item) => !pictures.has(type) || thumbnails.has(id);
  const removed = new Set(items.filter(isPrivate).map(({ id }) => id));
  if (removed.has(main) || !items.some(({ id }) => id === main))
    throw new FormatError('the file contains no image');
  for (const { id, typeAt, end } of items) {
    // Programs ignore items of unknown types. The item's name follows its type.
    if (removed.has(id)) await changes.replace(typeAt, typeAt + 4, Buffer.from('free'));
    await changes.wipe(typeAt + 4, end);
  }
  const data = boxes.find(({ type }) => type === 'idat');
  for (const { from, to } of await placesOf(source, find('iloc'), removed, data))
    await changes.wipe(from, to);
  return cleanProperties(source, changes, find('iprp'), main);
}

type Place = { readonly from: number; readonly to: number };

/** Where these items are in the file. */
async function placesOf(
  source: ByteSource,
  box: Box,
  ids: ReadonlySet<number>,
  data: Box | undefined,
): Promise<Place[]> {
  const fields = await contentOfBox(source, box);
  const version = fields.number(1);
  const sizes = fields.skip(3).number(2);
  const [offsetSize, lengthSize, baseSize] = [sizes >> 12, (sizes >> 8) & 15, (sizes >> 4) & 15];
  const indexSize = version === 0 ? 0 : sizes & 15;
  const places: Place[] = [];
  for (let left = fields.number(version < 2 ? 2 : 4); left > 0; left -= 1) {
    const id = fields.number(version < 2 ? 2 : 4);
    const method = version === 0 ? 0 : fields.number(2) & 15;
    const isElsewhere = fields.number(2) !== 0;
    const base = fields.number(baseSize);
    for (let extents = fields.number(2); extents > 0; extents -= 1) {
      const offset = fields.skip(indexSize).number(offsetSize);
      const length = fields.number(lengthSize);
      if (!ids.has(id)) continue;
      if (isElsewhere || method > 1 || length === 0) {
        throw new FormatError('the image stores metadata in an unknown location');
      }
      const from = base + offset + (method === 1 ? (data?.body ?? NaN) : 0);
      if (!(from + length <= source.size)) throw new FormatError('an item points outside the file');
      places.push({ from, to: from + length });
    }
  }
  return places;
}

/** Returns the size of the main picture. */
async function cleanProperties(
  source: ByteSource,
  changes: Changes,
  properties: Box,
  main: number,
): Promise<PictureSize> {
  const parts = await boxesIn(source, properties.body, properties.end);
  const container = parts.find(({ type }) => type === 'ipco');
  const all = container ? await boxesIn(source, container.body, container.end) : [];
  for (const box of all) if (told.has(box.type)) await empty(changes, box);
  let [width, height] = [0, 0];
  for (const part of parts) {
    if (part.type !== 'ipma') continue;
    for (const number of propertiesOf(await contentOfBox(source, part), main)) {
      const box = all[number - 1];
      if (!box) continue;
      const fields = await contentOfBox(source, box);
      if (box.type === 'ispe') [width, height] = [fields.skip(4).number(4), fields.number(4)];
      else if (box.type === 'clap') [width, height] = [ratio(fields), ratio(fields)];
      else if (box.type === 'irot' && fields.number(1) % 2 === 1) [width, height] = [height, width];
    }
  }
  return { width, height };
}

function ratio(fields: Fields): number {
  const [numerator, denominator] = [fields.number(4), fields.number(4)];
  return denominator === 0 ? 0 : Math.round(numerator / denominator);
}

/** Numbers of the properties of an item, in their order. The first is 1. */
function propertiesOf(fields: Fields, item: number): number[] {
  const version = fields.number(1);
  const isLong = fields.number(3) % 2 === 1;
  for (let left = fields.number(4); left > 0; left -= 1) {
    const id = fields.number(version === 0 ? 2 : 4);
    const count = fields.number(1);
    const numbers = Array.from({ length: count }, () =>
      isLong ? fields.number(2) & 0x7fff : fields.number(1) & 0x7f,
    );
    if (id === item) return numbers;
  }
  return [];
}
