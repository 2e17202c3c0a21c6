import { expect, it } from 'vitest';
import type { Message } from '../types.js';
import { isNewer } from './conversation-copy.js';

it('takes the later state of an urgent message, which changes without an edit', () => {
  const at = (version: number) => ({ deleted: false, content: { type: 'urgent', version } }) as Message;
  expect([isNewer(at(2), at(1)), isNewer(at(2), at(2)), isNewer(at(1), at(2))]).toEqual([true, false, false]);
});
