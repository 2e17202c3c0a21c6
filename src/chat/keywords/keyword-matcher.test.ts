import { expect, it } from 'vitest';
import { KeywordMatcher } from './keyword-matcher.js';

it.each([
  ['outage', 'An OUTAGE!', true],
  ['outage', 'two outages', false],
  ['outage', 'an _outage_', true],
  ['outage', 'outage_count', false],
  ['release notes', 'the **release**\n notes', true],
  ['release notes', 'notes on the release', false],
  ['café', 'at the Cafe', true],
  ['сбой', 'Опять СБОЙ', true],
  ['障害', '本番で障害が発生', true],
  ['db', '本番DBが停止', true],
  ['c++', 'in C++, too', true],
  ['.*', 'anything', false],
  ['🔥', 'on🔥', true],
])('%s in %j: %s', (keyword, text, isFound) => {
  expect(new KeywordMatcher(['other', keyword]).find('', { text })).toBe(isFound ? keyword : undefined);
});
