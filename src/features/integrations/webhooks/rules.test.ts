import { expect, it } from 'vitest';
import { noRules, type AlertFields, type AlertRule } from '../../../model/content/integrations.js';
import { judge } from './rules.js';

const post: AlertRule = {
  severities: [],
  labels: [],
  hours: 'any',
  action: 'post',
  waitSeconds: 0,
  resolveAfterSeconds: 0,
};
const now = 1_000;

/** Each alert passes `count` conditions, and only the last rule matches it. */
function pageTime(
  count: number,
  name: string,
  alerts: readonly AlertFields[],
  pagesByDefault = true,
): number {
  const labels = Array.from({ length: 10 }, (_, i) => ({ name, value: '*b*', negated: i < 9 }));
  const rules = [...Array.from({ length: count / 10 }, () => ({ ...post, labels })), post];
  return judge({ ...noRules, rules }, alerts, now, pagesByDefault).pageTime;
}

const group = (length: number, title: string): readonly AlertFields[] =>
  Array.from({ length }, () => ({ title, labels: [], links: [] }));

it('applies many rules to the largest group that Alertmanager can send', () => {
  expect(pageTime(200, 'title', group(3_000, 'a'.repeat(80)))).toBe(Infinity);
});

it('pages for a request that would take too long to match, if anything can page', () => {
  const tags = Array.from({ length: 20_000 }, () => ({ name: 'tag', value: 'a' }));
  const huge = group(1_000, 'a'.repeat(1_000));
  expect(pageTime(490, 'title', huge)).toBe(now);
  expect(pageTime(490, 'tag', [{ title: '', labels: tags, links: [] }])).toBe(now);
  expect(pageTime(490, 'title', huge, false)).toBe(Infinity);
});
