import { expect, it } from 'vitest';
import { sentName, splitName } from './file-name.js';

it('finds the ending of a name', () => {
  const names = ['report.pdf', '.profile', 'a.b.tar.gz', 'notes', 'Dr. No', 'отчёт.док'];
  const endings = ['.pdf', '', '.gz', '', '', '.док'];
  expect(names.map((name) => splitName(name)[1])).toEqual(endings);
  for (const name of names) expect(splitName(name).join('')).toBe(name);
});

it('names what was pasted or photographed after its time', () => {
  const lastModified = new Date(2026, 4, 3, 14, 5, 9).getTime();
  expect(sentName({ name: 'image.png', lastModified })).toBe('Image 2026-05-03 14.05.09.png');
  expect(sentName({ name: 'Harbour.png', lastModified })).toBe('Harbour.png');
});
