import { expect, it } from 'vitest';
import { t } from '../i18n/translate.js';
import { usernameProblem } from './credential-rules.js';

const invalid = (hasSpaces: boolean, example = '') =>
  t('welcome.usernameInvalid', { hasSpaces, hasExample: example !== '', example });

it('names the space in a username, and nothing else where there is none', () => {
  expect(usernameProblem('Dora Fox')).toBe(invalid(true, 'Dora.Fox'));
  expect(usernameProblem('dora!')).toBe(invalid(false));
  expect(usernameProblem('dora.fox')).toBeUndefined();
});

it('offers a username that is like the refused one', () => {
  expect(usernameProblem('María')).toBe(invalid(false, 'Maria'));
  expect(usernameProblem('Dora Fox')).toContain('Dora.Fox');
  expect(usernameProblem('夜')).toBe(invalid(false));
});
