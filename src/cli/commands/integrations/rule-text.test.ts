import { expect, it } from 'vitest';
import { formatRule, parseRule } from './rule-text.js';

it('reads conditions and an action in any order', () => {
  expect(parseRule('wait:5m Info,warning team!="Data \\"Eng\\"" off-hours url=/a?b=* resolve:2h')).toEqual({
    severities: ['warning', 'info'],
    labels: [
      { name: 'team', value: 'Data "Eng"', negated: true },
      { name: 'url', value: '/a?b=*', negated: false },
    ],
    hours: 'off',
    action: 'waitForRecovery',
    waitSeconds: 300,
    resolveAfterSeconds: 7_200,
  });
});

it.each([
  'page',
  'critical,error working-hours page resolve:1d',
  'env="" "Alarm Name"!="a=b \\\\" wait:working-hours',
  'wait:45s',
])('prints %s as it was typed', (text) => {
  expect(formatRule(parseRule(text))).toBe(text);
});

it.each([
  '',
  'warning',
  'page post',
  'warning info post',
  'warn post',
  'wait:soon',
  'env="a post',
  '=a post',
])('refuses "%s"', (text) => {
  expect(() => parseRule(text)).toThrow();
});
