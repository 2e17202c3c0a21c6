import { expect, it } from 'vitest';
import { t } from '../i18n/translate.js';
import { choosable } from './choosable.js';

it('says why there is nobody to choose', () => {
  const already = new Set(['ann', 'ben']);
  const all = { already, self: 'ann', isSearch: false };
  expect(choosable(['ben', 'cat', 'ben', 'ann'], all).names).toEqual(['cat']);
  expect(choosable(['ann', 'ben'], all)).toEqual({ names: [], nobody: t('finding.allInGroup') });
  expect(choosable(['ann'], all)).toEqual({ names: [], nobody: t('finding.nobodyFound') });
  expect(choosable(['ben'], { ...all, isSearch: true }).names).toEqual(['ben']);
});
