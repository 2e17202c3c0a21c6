import { expect, it } from 'vitest';
import type { GroupEvent, Message } from '../../../../src/client/types.js';
import { pageMessages, t } from '../../i18n/translate.js';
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

const you = (place: string, position = 'first') => t('eventPeople.you', { place, position });
const and = (names: string, last: string) => t('people.and', { names, last });
/** English needs none of the arguments for grammar. */
const said = (kind: GroupEvent['kind'], who: string, names = '') =>
  pageMessages.format(`events.${kind}`, { who, names, actor: '', target: '', yourPosition: '' });

it('tells of what several did alike in one sentence', () => {
  expect(texts(event('ben', 'joined'), event('cleo', 'joined'), event('dan', 'left'))).toEqual([
    said('joined', and('ben', 'cleo')),
    said('left', 'dan'),
  ]);
  expect(texts(event('ben', 'added', 'cleo'), event('ben', 'added', 'dan', 'eve'))).toEqual([
    said('added', 'ben', and('cleo, dan', 'eve')),
  ]);
  const many = Array.from({ length: 30 }, (_, i) => event(`p${i}`, 'joined'));
  const nine = 'p0, p1, p2, p3, p4, p5, p6, p7, p8';
  expect(texts(...many)[0]).toBe(said('joined', and(nine, t('people.others', { count: 21 }))));
});

it('keeps what happened to one person in order', () => {
  const left = [event('ben', 'joined'), event('ben', 'left'), event('cleo', 'joined')];
  expect(texts(...left)).toEqual([said('joined', and('ben', 'cleo')), said('left', 'ben')]);
  expect(texts(...left, event('ben', 'joined'))).toEqual([
    said('left', 'ben'),
    said('joined', and('cleo', 'ben')),
  ]);
  const removed = [
    event('dan', 'added', 'ben'),
    event('dan', 'removed', 'ben'),
    event('dan', 'added', 'cleo'),
  ];
  expect(texts(...removed)).toEqual([
    said('added', 'dan', and('ben', 'cleo')),
    said('removed', 'dan', 'ben'),
  ]);
});

it('speaks to the reader', () => {
  expect(texts(event('ann', 'created', 'ben'))).toEqual([said('created', you('start'), 'ben')]);
  expect(texts(event('ben', 'added', 'ann', 'cleo'))).toEqual([
    said('added', 'ben', and(you('object'), 'cleo')),
  ]);
  expect(texts(event('ben', 'joined'), event('ann', 'joined'))).toEqual([
    said('joined', and('ben', you('subject', 'last'))),
  ]);
});

it('calls people by their names, the reader still by none', () => {
  const nameOf = ({ username }: { username: string }) => `${username} B.`;
  const all = [event('ben', 'added', 'ann', 'cleo'), event('ben', 'joined')];
  expect(eventTexts(all, 'id of ann', nameOf)).toEqual([
    said('added', 'ben B.', and(you('object'), 'cleo B.')),
    said('joined', 'ben B.'),
  ]);
});
