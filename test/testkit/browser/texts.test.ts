import { expect, it } from 'vitest';
import { argumentsOf, readCatalogue } from '../../../scripts/catalogues.js';
import { pattern, regex, t, textsIn } from './texts.js';

const samples = { string: 'a (b)', number: 1_234, boolean: true };

it.each(['en', 'de'])('a pattern matches its text in %s, with and without the arguments', (language) => {
  // The compiler cannot check the arguments of a key that it does not know.
  const texts = textsIn(language) as unknown as {
    t: (key: string, values: object) => string;
    pattern: (key: string, values?: object) => RegExp;
  };
  const messages = ['client', 'page', 'push'].flatMap((name) => Object.entries(readCatalogue(name, 'en')));
  const unmatched = messages.filter(([key, message]) => {
    const types = Object.entries(argumentsOf(key, message));
    const values = Object.fromEntries(types.map(([name, type]) => [name, samples[type]]));
    const patterns = [texts.pattern(key), texts.pattern(key, values)];
    return !patterns.every((one) => regex`^${one}$`.test(texts.t(key, values)));
  });
  expect(unmatched).toEqual([]);
});

it('a pattern matches only the arguments that it was given', () => {
  const ofAnn = pattern('calls.calling', { name: 'a.n' });
  expect(t('calls.calling', { name: 'a.n' })).toMatch(ofAnn);
  expect(t('calls.calling', { name: 'ann' })).not.toMatch(ofAnn);
  expect(t('common.members', { count: 3 })).not.toMatch(pattern('common.members', { count: 2 }));
});
