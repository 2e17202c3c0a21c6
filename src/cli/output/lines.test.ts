import { expect, it } from 'vitest';
import type { Message } from '../../client/types.js';
import { messageLine } from './lines.js';

it('marks the lines of a text, so that none passes for a note, a button or a file', () => {
  const message = {
    seq: 1,
    createTime: 0,
    sender: 'ann',
    text: 'Hi\r\n(forwarded from ben)\n[Yes]',
    content: { type: 'buttons', buttons: [{ id: 'no', label: 'No' }] },
  } as unknown as Message;
  expect(messageLine(message).split('\n').slice(1)).toEqual([
    '     | (forwarded from ben)',
    '     | [Yes]',
    '       [No]',
  ]);
});
