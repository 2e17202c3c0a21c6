import { expect, it } from 'vitest';
import { JoinError } from './join-error.js';
import { formatJoinToken, parseJoinToken } from './join-token.js';

const token = {
  pin: 'fb'.repeat(32),
  secret: Buffer.alloc(16, 255),
  nodes: ['alpha.example:9889', '[2001:db8::1]:9889'],
};
const text = formatJoinToken(token);

it('is one word that needs no quotes, and survives editors and line wrapping', () => {
  expect(text).toMatch(/^[a-z][\w-]+$/);
  for (const copy of [text, `\uFEFF ${text}\r\n`, text.replaceAll(/.{40}/g, '$&\n')])
    expect(parseJoinToken(copy)).toEqual(token);
});

it('calls every truncated copy incomplete', () => {
  for (let length = 1; length < text.length; length += 1)
    expect(() => parseJoinToken(text.slice(0, length))).toThrow('is incomplete');
});

it('notices a wrong character anywhere', () => {
  const changed = (at: number) => text.slice(0, at) + (text[at] === 'A' ? 'z' : 'A') + text.slice(at + 1);
  for (let at = 0; at < text.length; at += 1) expect(() => parseJoinToken(changed(at))).toThrow(JoinError);
  expect(() => parseJoinToken(changed(60))).toThrow('wrong or extra character');
});

it.each([
  [' \n', 'is empty'],
  ['beta.example', 'not a join token'],
  ['holdfast2_abc', 'newer version'],
  [`${text}.`, 'extra character'],
  [text + text, 'extra character'],
])('explains what else was given (%#)', (given, problem) => {
  expect(() => parseJoinToken(given)).toThrow(problem);
});
