import { expect, it } from 'vitest';
import type { FileInfo, Message } from '../types.js';
import { filesText, titledExcerpt } from './files-text.js';

const file = (name: string, type: string, kind?: FileInfo['kind']): FileInfo => ({
  id: 'f',
  name,
  type,
  size: 900,
  width: 0,
  height: 0,
  hasPreview: false,
  storedBytes: 900,
  complete: true,
  ...(kind && { kind }),
});
const voice = file('Voice message 1m02s ▁█▃.webm', 'audio/webm', {
  type: 'voice',
  seconds: 62,
  waveform: [0],
});

it('calls voice messages and stickers what they are, and other files by their names', () => {
  const files = [
    voice,
    file('Sticker 3fa9c1d2.webp', 'image/webp', { type: 'sticker', id: '3fa9c1d2' }),
    file('Sticker 3fa9c1d2.png', 'text/html'),
  ];
  expect(filesText(files)).toMatch(/^\[Voice message, 1:02] \[Sticker] \[Sticker 3fa9c1d2\.png, 900/);
  expect(
    filesText([
      file('Sticker 0c70000b.webp', 'image/webp', { type: 'sticker', id: '0c70000b', mood: 'fire' }),
    ]),
  ).toBe('[Sticker: On fire]');
});

it('replaces an excerpt only if it is such a name', () => {
  const message = { files: [voice] } as Partial<Message> as Message;
  const shown = (text: string) => titledExcerpt({ message, excerpt: [{ text, found: true }] })[0]?.text;
  expect([shown(voice.name), shown('listen')]).toEqual(['Voice message, 1:02', 'listen']);
});

it('names a recording in an outbox of 0.3, but no ordinary file with such a name', () => {
  const waiting = { name: voice.name, size: 900, clientFileId: 'w' };
  expect(filesText([waiting])).toBe('[Voice message, 1:02]');
  expect(filesText([{ ...waiting, kind: null }])).toContain(voice.name);
  expect(filesText([file(voice.name, 'audio/webm')])).toContain(voice.name);
});
