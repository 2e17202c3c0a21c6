import { expect, it, onTestFinished } from 'vitest';
import { clientMessages } from '../model/i18n/client-messages.js';
import { retentionText } from './display-text/retention-text.js';
import { eventWords, timeWords, translate } from './worded.js';

it.each([
  ['created', ['ana', ''], 'ana created the channel'],
  ['created', ['ana', 'ben'], 'ana created the channel with ben'],
  ['topic', ['ana', ''], 'ana removed the description'],
  ['role', ['ana', 'ben', 'owner'], 'ana made ben an owner'],
])('the released text %s takes its arguments by position', (key, values, expected) => {
  const text = eventWords[key];
  expect(typeof text === 'function' && text(...values)).toBe(expected);
});

const days = (count: unknown) => `${String(count)} dagen`;

it.each([
  ['translate', () => translate({ times: { days } })],
  ['an assignment', () => Object.assign(timeWords, { days })],
])('a program can replace texts of the library by %s', (_, replace) => {
  const times = { ...timeWords };
  onTestFinished(() => {
    translate({ times });
    clientMessages.overrides.clear();
  });
  replace();
  expect(retentionText({ retentionDays: 3, retentionFixed: true })).toBe('3 dagen (set by an admin)');
});
