import { expect, it } from 'vitest';
import type { GroupEvent, Message } from '../types.js';
import { groupEventText } from './group-event-text.js';

const member = (username: string) => ({ accountId: username, username, deleted: username === '' });

it.each([
  ['created', [], {}, 'ana created the channel'],
  ['created', ['ben'], {}, 'ana created the channel with ben'],
  ['joined', [], {}, 'ana joined'],
  ['left', [], {}, 'ana left'],
  ['added', ['ben', 'cleo', 'dan'], {}, 'ana added ben, cleo and dan'],
  ['removed', [''], {}, 'ana removed a deleted account'],
  ['title', [], { text: 'Night shift' }, 'ana changed the title to "Night shift"'],
  ['topic', [], { text: 'who is up' }, 'ana changed the description to "who is up"'],
  ['topic', [], {}, 'ana removed the description'],
  ['settings', [], {}, 'ana changed the channel settings'],
  ['role', ['ben'], { role: 'owner' }, 'ana made ben an owner'],
] as const)('%s %j %j', (kind, names, more, text) => {
  const event: GroupEvent = { kind, members: names.map(member), text: '', ...more };
  expect(groupEventText({ sender: 'ana', senderDeleted: false } as Message, event)).toBe(text);
});

it('counts the names that are too many', () => {
  const members = Array.from({ length: 100 }, (_, i) => member(`p${i}`));
  const text = groupEventText({ sender: '', senderDeleted: true } as Message, {
    kind: 'added',
    members,
    text: '',
  });
  expect(text).toBe('A deleted account added p0, p1, p2, p3, p4, p5, p6, p7, p8 and 91 others');
});
