import { expect, it } from 'vitest';
import { legacyContent } from '../../../../src/model/content/legacy.js';
import { pollExcerpt } from './poll-excerpt.js';

const shown = (marked: string) =>
  pollExcerpt(
    marked.split('|').map((text, at) => ({ text, found: at % 2 === 1 })),
    legacyContent({ text: marked.replaceAll('|', '') }),
  )
    .map(({ text, found }) => (found ? `|${text}|` : text))
    .join('');

it('shows the question of a poll, and of its options only those that match', () => {
  expect(shown('🔘 |Lunch|?\n1️⃣ Pizza\n2️⃣ Soup')).toBe('📊 |Lunch|?');
  expect(shown('📊 Lunch?\n1️⃣ Pizza\n2️⃣ Pea |soup|')).toBe('📊 Lunch? · Pea |soup|');
  expect(shown('|Steps|\n1️⃣ Boil\n2️⃣ Serve')).toBe('|Steps|\n1️⃣ Boil\n2️⃣ Serve');
});
