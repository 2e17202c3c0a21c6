import { expect, it } from 'vitest';
import { firstWords } from '../../../../model/markup/plain-text.js';
import { titleFrom } from '../../../../chat/commits/threads/thread-title.js';
import { withTitle } from './with-title.js';

it.each(['Pump *2* is down', 'The pumps are down. '.repeat(9)])(
  'does not repeat a title that was taken from %j',
  (text) => {
    const words = firstWords(text, 200);
    expect(withTitle(titleFrom({ text, files: [] }), words, 200)).toBe(words);
  },
);

it('keeps a title with which the text happens to begin', () => {
  expect(withTitle('No', 'Nobody may enter', 200)).toBe('No: Nobody may enter');
});
