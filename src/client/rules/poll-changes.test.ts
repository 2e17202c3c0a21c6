import { expect, it } from 'vitest';
import type { Poll } from '../../model/content/content.js';
import type { Message } from '../types.js';
import { withContent, withMarks, withOwnReaction, withOwnVote } from './message-changes.js';
import { pollIn, unconfirmedContent } from './poll-changes.js';

const poll: Poll = {
  type: 'poll',
  question: 'When?',
  single: true,
  closed: false,
  options: [
    { id: 5, text: 'Now', votes: 2, own: true },
    { id: 1, text: 'Later', votes: 0, own: false },
  ],
};
const messageWith = (part: Partial<Poll> = {}) => withContent({ text: '' } as Message, { ...poll, ...part });
const shown = (message: Message) =>
  pollIn(message)?.options.map(({ votes, own }) => `${votes}${own ? ' own' : ''}`);
const marked = { type: 'messageMarked', conversationId: 'c', seq: 1, pinned: false } as const;
const me = { accountId: 'me', username: 'me' };

it('shows an own vote once, by the rules of the poll', () => {
  const moved = withOwnVote(messageWith(), 1, false);
  expect(shown(moved)).toEqual(['1', '1 own']);
  expect(withOwnVote(moved, 1, false)).toEqual(moved);
  expect(withOwnReaction(messageWith(), '2️⃣', false)).toEqual(moved);
  expect(shown(withOwnVote(messageWith({ single: false }), 1, false))).toEqual(['2 own', '1 own']);
  expect(shown(withOwnVote(messageWith({ closed: true }), 1, false))).toEqual(['2 own', '0']);
  expect(withOwnVote(messageWith(), 9, false)).toEqual(messageWith());
  expect(withOwnVote(messageWith(), 1, true)).toEqual(messageWith());
});

it('follows the ids of an event from before the options were reordered', () => {
  const event = {
    ...marked,
    reactions: [
      { emoji: '1️⃣', count: 7 },
      { emoji: '2️⃣', count: 1 },
    ],
    tallies: [
      { optionId: 1, votes: 7 },
      { optionId: 5, votes: 1 },
    ],
    reacted: [
      { ...me, emoji: '2️⃣', optionId: 5, removed: true },
      { ...me, emoji: '1️⃣', optionId: 1, removed: false },
    ],
  };
  expect(shown(withMarks(messageWith(), event, 'me'))).toEqual(['1', '7 own']);
  expect(shown(withMarks(messageWith(), event, 'other'))).toEqual(['1 own', '7']);
});

it('counts the reactions of a poll that is stored as a text', () => {
  const event = {
    ...marked,
    reactions: [{ emoji: '2️⃣', count: 3 }],
    reacted: [{ ...me, emoji: '2️⃣', removed: false }],
  };
  expect(shown(withMarks(messageWith(), event, 'me'))).toEqual(['0', '3 own']);
});

it.each([{ text: 'Now' }, { id: 5, text: 'At once' }])(
  'moves votes with their option in a waiting edit: %j',
  (option) => {
    const edited = withContent(
      messageWith(),
      unconfirmedContent({ ...poll, options: [{ text: 'Never' }, option] }, poll),
    );
    expect(shown(edited)).toEqual(['0', '2 own']);
    expect(edited.reactions).toEqual([{ emoji: '2️⃣', count: 2, own: true }]);
  },
);
