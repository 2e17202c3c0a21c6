import { GFM, parser } from '@lezer/markdown';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { writers } from './formats.js';

const pieces = [
  '\n',
  '\r',
  '\t',
  ' ',
  '`',
  '```',
  '## ',
  '---',
  '<b>',
  '![a](b)',
  'www.a.test',
  '|',
  '\\',
  '\u001b[2J',
  '\u009b',
  '\u202e',
  '\u2028',
];
const texts = fc.array(fc.constantFrom(...pieces)).map((all) => `${all.join('')}x${all.join('')}`);

function written(text: string): string {
  const entry = {
    heading: { label: 'From', value: text },
    fields: [
      { label: '', text },
      { label: 'File', value: text },
    ],
  };
  return writers.markdown.begin(entry) + writers.markdown.entry(entry) + writers.markdown.end('End');
}

function structure(source: string): readonly string[] {
  const names: string[] = [];
  const cursor = parser.configure(GFM).parse(source).cursor();
  while (cursor.next()) if (cursor.name !== 'CodeText') names.push(cursor.name);
  return names;
}

it('no text changes the structure of Markdown or controls a terminal', () => {
  fc.assert(
    fc.property(texts, (text) => {
      expect(structure(written(text))).toEqual(structure(written('x')));
      expect(written(text).replace(/[\n\t]/g, '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    }),
    { seed: 1 },
  );
});
