import { expect, it } from 'vitest';
import { oneLine } from './one-line.js';

it('leaves nothing that adds a line, reorders text or controls a terminal', () => {
  expect(oneLine(' a\r\nb\u2028c\u0085d\t')).toBe('a b c d');
  expect(oneLine('\u202eevil\u2066\u061c')).toBe('evil');
  expect(oneLine('\u001b]0;title\u0007\u009b1m')).toBe('␛]0;title␇\\u{9b}1m');
});

it('keeps right-to-left text and emoji readable', () => {
  for (const text of ['שָׁלוֹם', 'مَرْحَبًا', 'می\u200cخواهم', '👩‍👩‍👧 👍🏽 ❤️ 1️⃣ 🇨🇭']) expect(oneLine(text)).toBe(text);
  expect(oneLine('\u200fשלום!\u200f')).toBe('שלום!');
});
