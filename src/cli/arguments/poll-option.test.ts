import { expect, it } from 'vitest';
import { findOption } from './poll-option.js';

const options = ['1', '3', '8', 'Pass'].map((text, at) => ({ id: 20 - at, text, votes: 0, own: false }));

it('finds an option by its position or its text', () => {
  expect(['1', '2', '8', 'pass'].map((typed) => findOption(options, typed))).toEqual(options);
  expect(() => findOption(options, '20')).toThrow('no option');
});

it('does not guess if a number is the text of one option and the position of another', () => {
  expect(() => findOption(options, '3')).toThrow('--by');
  expect(findOption(options, '3', 'text').text).toBe('3');
  expect(findOption(options, '3', 'position').text).toBe('8');
});
