import { expect, it } from 'vitest';
import { usernamesFrom } from './usernames-from.js';

it('makes usernames of what providers call people', () => {
  expect(
    usernamesFrom(['Jürgen Groß', 'j.gross@example.org', 'J.Gross', '王芳', '-_-', 'a'.repeat(40)]),
  ).toEqual(['Jurgen.Gross', 'j.gross', 'a'.repeat(32)]);
});
