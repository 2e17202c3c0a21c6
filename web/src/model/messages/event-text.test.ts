import { expect, it } from 'vitest';
import type { GroupEvent, Message } from '../../../../src/client/types.js';
import { eventTexts } from './event-text.js';

const person = (username: string) => ({ accountId: `id of ${username}`, username, deleted: false });
const event = (sender: string, kind: GroupEvent['kind'], ...members: string[]): Message =>
  ({
    sender,
    senderId: `id of ${sender}`,
    senderDeleted: false,
    event: { kind, members: members.map(person), text: '' },
  }) as unknown as Message;
const texts = (...all: Message[]) => eventTexts(all, 'id of ann');

it('tells of what several did alike in one sentence', () => {
  expect(texts(event('ben', 'joined'), event('cleo', 'joined'), event('dan', 'left'))).toEqual([
    'ben and cleo joined',
    'dan left',
  ]);
  expect(texts(event('ben', 'added', 'cleo'), event('ben', 'added', 'dan', 'eve'))).toEqual([
    'ben added cleo, dan and eve',
  ]);
  const many = Array.from({ length: 30 }, (_, i) => event(`p${i}`, 'joined'));
  expect(texts(...many)[0]).toMatch(/^p0, .*, p8 and 21 others joined$/);
});

it('keeps what happened to one person in order', () => {
  const left = [event('ben', 'joined'), event('ben', 'left'), event('cleo', 'joined')];
  expect(texts(...left)).toEqual(['ben and cleo joined', 'ben left']);
  expect(texts(...left, event('ben', 'joined'))).toEqual(['ben left', 'cleo and ben joined']);
  const removed = [
    event('dan', 'added', 'ben'),
    event('dan', 'removed', 'ben'),
    event('dan', 'added', 'cleo'),
  ];
  expect(texts(...removed)).toEqual(['dan added ben and cleo', 'dan removed ben']);
});

it('speaks to the reader', () => {
  expect(texts(event('ann', 'created', 'ben'))).toEqual(['You created the channel with ben']);
  expect(texts(event('ben', 'added', 'ann', 'cleo'))).toEqual(['ben added you and cleo']);
  expect(texts(event('ben', 'joined'), event('ann', 'joined'))).toEqual(['ben and you joined']);
});

it('calls people by their names, the reader still by none', () => {
  const nameOf = ({ username }: { username: string }) => `${username} B.`;
  const all = [event('ben', 'added', 'ann', 'cleo'), event('ben', 'joined')];
  expect(eventTexts(all, 'id of ann', nameOf)).toEqual(['ben B. added you and cleo B.', 'ben B. joined']);
});
