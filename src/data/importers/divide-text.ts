import { locatedNodes, signsOf } from '../../model/markup/markup-node.js';
import { parseMarkup } from '../../model/markup/parse-markup.js';

/** Bytes that each text leaves for closing a block of code. */
const fenceBytes = 64;

/** Divides a text into texts of at most `maxBytes`. A block of code that is cut is closed, and opened again. */
export function divideText(text: string, maxBytes: number): readonly string[] {
  const texts: string[] = [];
  let rest = text;
  while (Buffer.byteLength(rest) > maxBytes) {
    const [head, tail] = cut(rest, fittingLength(rest, maxBytes - fenceBytes));
    texts.push(head);
    rest = tail;
  }
  return [...texts, rest];
}

/** Ends after a line or a word, if there is one near the limit. */
function fittingLength(text: string, maxBytes: number): number {
  const bytes = Buffer.from(text.slice(0, maxBytes + 1));
  const ends = ['\n', ' '].map((sign) => bytes.lastIndexOf(sign, maxBytes - 1) + 1);
  let end = ends.find((one) => one > maxBytes - 1_000) ?? maxBytes;
  // Not within a character.
  while (((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.subarray(0, end).toString().length;
}

function cut(text: string, at: number): readonly [head: string, tail: string] {
  const plainly = (end: number) => [text.slice(0, end), text.slice(end)] as const;
  const block = locatedNodes(parseMarkup(text)).find(
    ({ node, from, to }) => node.kind === 'block' && from <= at && at < to,
  );
  if (!block) return plainly(at);
  const { node, from: start, to: end } = block;
  const [opening, closing] = signsOf(node);
  if (opening.trim() === '') return plainly(at);
  if (Math.max(opening.length, closing.length) > fenceBytes) return plainly(at);
  if (at <= start + opening.length) return plainly(start);
  if (at >= end - closing.length) return plainly(end);
  return [text.slice(0, at) + closing.trim(), `${opening.trim()}\n${text.slice(at)}`];
}
