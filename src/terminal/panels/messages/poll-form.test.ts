import { expect, it } from 'vitest';
import { pollFrom } from './poll-form.js';

const options = ['Pizza', 'Sushi', 'Soup'].map((text, at) => ({ id: at + 4, text }));
const before = { type: 'poll', question: 'Lunch?', single: false, options } as const;

it.each([
  ['Sushi,Pizza,Soup', '5,4,6'],
  [',Sushi,Hot soup,Salad', '5,6,0'],
  ['Salad,Pizza,Soup', '0,4,6'],
])('keeps votes with their options after an edit to %s', (texts, ids) => {
  const edited = pollFrom(['Lunch?', '', ...texts.split(',')], before);
  expect(edited.options.map(({ id }) => id).join()).toBe(ids);
});

it.each([
  [' ,,a,b', 'question'],
  ['q,maybe,a,b', 'Type y'],
  ['q,,a,', 'at least 2'],
  ['q,,a,a', 'must be different'],
])('refuses the fields %s', (values, problem) => {
  expect(() => pollFrom(values.split(','), undefined)).toThrow(problem);
});

it.each(['Mon,Tue', 'Sun,Mon'])('keeps the votes of two equal options apart after an edit to %s', (texts) => {
  const equal = { ...before, options: [1, 2].map((id) => ({ id, text: 'Mon' })) };
  expect(pollFrom(['Day?', '', ...texts.split(',')], equal).options.map(({ id }) => id)).toEqual([1, 2]);
});
