import { expect, it } from 'vitest';
import { t } from '../../i18n/translate.js';
import { lengthHint } from './length-hint.js';

it('counts in characters, whatever their bytes', () => {
  expect(lengthHint('a'.repeat(1_100), 100)).toBe(t('conversation.charactersTooLong', { count: 100 }));
  expect(lengthHint('é中😀', 1)).toBe(t('conversation.charactersTooLong', { count: 1 }));
  expect(lengthHint('中'.repeat(100), 4)).toBe(t('conversation.charactersTooLong', { count: 2 }));
  expect(lengthHint('a'.repeat(100), -20)).toBe(t('conversation.charactersLeft', { count: 20 }));
  expect(lengthHint('中'.repeat(100), -20)).toBe(t('conversation.charactersLeft', { count: 6 }));
});
