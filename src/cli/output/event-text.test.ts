import { expect, it } from 'vitest';
import type { Message } from '../../client/types.js';
import { eventText } from './event-text.js';

const ann = { senderId: 'a', sender: 'ann', senderDeleted: false } as Message;
const admin = { ...ann, senderId: '', sender: '' };
const deleted = { ...ann, senderDeleted: true };

it.each([
  [ann, 'created', 'ann created the channel', 'ann created the group'],
  [
    admin,
    'settings',
    'An admin changed the channel settings',
    'an administrator changed the settings of the group',
  ],
  [deleted, 'left', 'A deleted account left', 'a deleted account left'],
  [ann, 'title', 'ann changed the title to "the channel"', 'ann changed the title to "the channel"'],
] as const)('keeps the released wording in piped output: %#', (message, kind, shown, piped) => {
  const event = { kind, members: [], text: 'the channel' };
  expect(eventText(message, event, false)).toBe(shown);
  expect(eventText(message, event, true)).toBe(piped);
});
