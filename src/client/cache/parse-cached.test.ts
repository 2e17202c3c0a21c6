import { expect, it } from 'vitest';
import { parseCached } from './parse-cached.js';

it('types the messages that version 0.3 has cached, and leaves typed ones alone', () => {
  const poll = { text: '📊 When?\n1️⃣ Now\n2️⃣ Later', reactions: [{ emoji: '2️⃣', count: 3, own: true }] };
  const closed = { ...poll, content: { type: 'poll', closed: true } };
  const sticker = { text: '', files: [{ name: 'Sticker 0123abcd.png', type: 'image/png', size: 9 }] };
  const cached = {
    latest: { messages: [poll, closed] },
    quoted: [sticker],
    lastMessage: { text: '📞 Missed call' },
  };
  expect(parseCached(JSON.stringify(cached))).toMatchObject({
    latest: { messages: [{ content: { options: [{ votes: 0 }, { id: 2, votes: 3, own: true }] } }, closed] },
    quoted: [{ files: [{ kind: { type: 'sticker' } }] }],
    lastMessage: { content: { outcome: 'missed' } },
  });
});
