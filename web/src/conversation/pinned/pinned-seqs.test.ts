import { expect, it } from 'vitest';
import type { ChatEvent } from '../../../../src/client/types.js';
import { PinnedSeqs } from './pinned-seqs.js';

const marked = (seq: number, pinned: boolean, conversationId = 'c'): ChatEvent => ({
  type: 'messageMarked',
  conversationId,
  seq,
  pinned,
  reactions: [],
  reacted: [],
});

it('notices what is pinned and unpinned while the messages are being loaded, and nothing else', () => {
  const pinned = new PinnedSeqs('c');
  expect(pinned.apply(marked(1, false))).toBe(true);
  expect(pinned.apply(marked(1, false, 'other'))).toBe(false);
  pinned.set([{ seq: 1 }]);
  expect(pinned.apply(marked(1, true))).toBe(false);
  expect(pinned.apply(marked(2, false))).toBe(false);
  expect(pinned.apply(marked(2, true, 'other'))).toBe(false);
  expect(pinned.apply(marked(2, true))).toBe(true);
  expect(pinned.apply(marked(2, false))).toBe(true);
  expect(pinned.apply(marked(2, false))).toBe(false);
  expect(pinned.apply({ type: 'messageDeleted', conversationId: 'c', seqs: [1], forEveryone: true })).toBe(
    true,
  );
});
