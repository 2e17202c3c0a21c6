import { expect, it } from 'vitest';
import { t } from '../i18n/translate.js';
import { suggestedHandle, suggestedTitle } from './suggestions.js';

it('calls a group by who is in it', () => {
  expect(suggestedTitle(['ann', 'ben'])).toBe('ann, ben');
  const many = suggestedTitle(Array.from({ length: 40 }, (_, i) => `person${i}`));
  const shown = many.match(/person\d+/g) ?? [];
  expect(shown.slice(0, 2)).toEqual(['person0', 'person1']);
  expect(many).toBe(t('groups.andMore', { names: shown.join(', '), count: 40 - shown.length }));
  expect(many.length).toBeLessThanOrEqual(60);
});

it('makes a handle of a title', () => {
  expect(suggestedHandle('Café: Nachtschicht 2!')).toBe('cafe-nachtschicht-2');
  expect(suggestedHandle('夜')).toBe('');
  expect(suggestedHandle(`${'x'.repeat(31)} y`)).toBe('x'.repeat(31));
});
