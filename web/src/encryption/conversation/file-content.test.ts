import { expect, it } from 'vitest';
import { typeOf, withoutMovieDetails } from './file-content.js';

const bytesOf = (text: string) => Uint8Array.from(text, (letter) => letter.codePointAt(0) ?? 0);
const box = (name: string, content: string) =>
  `\0\0\0${String.fromCodePoint(content.length + 8)}${name}${content}`;
const movie = (inside: string) => bytesOf(box('ftyp', 'isom') + box('moov', inside) + box('mdat', 'frames'));

it.each([
  ['\x1a\x45\xdf\xa3', 'video/webm'],
  ['<svg onload="run()">', 'text/plain'],
  ['PK\x03\x04\0', 'application/octet-stream'],
])('%j is %s', (content, type) => {
  expect(typeOf(bytesOf(content))).toBe(type);
});

it("blanks a video's place, and leaves its frames where they are", () => {
  const cleaned = withoutMovieDetails(movie(box('trak', box('udta', '+48+11'))));
  expect(cleaned).toEqual(movie(box('trak', box('free', '\0'.repeat(6)))));
});

it('refuses a video that records positions in a track, or is damaged', () => {
  expect(withoutMovieDetails(movie(box('trak', box('mdia', 'gpmd'))))).toBeUndefined();
  expect(withoutMovieDetails(movie('\0\0\x01\0trak'))).toBeUndefined();
});
