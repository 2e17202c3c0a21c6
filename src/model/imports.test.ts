import { expect, it } from 'vitest';
import { fileNote, notedFile } from './imports.js';
import { plainTextOf } from './markup/plain-text.js';

it.each(['a_b.txt', '*final* _v2_.pdf', '`a`.md', 'Q&amp;A.doc', 'a](https://b.example) c', 'a \\* b'])(
  'shows and finds the name %s in the note about a missing file',
  (name) => {
    expect(plainTextOf(fileNote(name), 100)).toBe(`[File not imported: ${name}]`);
    expect(notedFile(fileNote(name))).toBe(name);
  },
);

it('finds the name in a note without escapes', () => {
  expect(notedFile('[File not imported: *final* _v2_.pdf]')).toBe('*final* _v2_.pdf');
});
