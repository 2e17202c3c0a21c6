import './cheap-passwords.js';
import { expect, it } from 'vitest';
import { Argon2Hasher } from '../../../src/adapters/passwords/argon2-hasher.js';

it('reaches the threads that hash passwords, and right ones stay right', async () => {
  const hasher = new Argon2Hasher();
  const stored = await hasher.hash('correct horse');
  expect(stored).toMatch(/^\$argon2id\$v=19\$m=8,t=1,p=1\$/);
  expect(await hasher.verify(stored, 'correct horse')).toBe(true);
  expect(await hasher.verify(stored, 'wrong horse')).toBe(false);
});
