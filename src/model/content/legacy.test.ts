import { expect, it } from 'vitest';
import type { Call } from './content.js';
import { fallbackText } from './fallback.js';
import { legacyContent } from './legacy.js';

it.each<[string, Call]>([
  ['📞 Call', { type: 'call', video: false }],
  ['📞 Missed call', { type: 'call', video: false, outcome: 'missed' }],
  ['📹 Declined video call', { type: 'call', video: true, outcome: 'declined' }],
  ['📹 Video call · 75:02', { type: 'call', video: true, outcome: 'completed', seconds: 4_502 }],
])('writes and reads %s', (text, call) => {
  expect(fallbackText(call)).toBe(text);
  expect(legacyContent({ text })).toEqual(call);
});

it('leaves other messages alone', () => {
  for (const text of ['📞 Call me', '📞 call', '📹 Call', '📞 Missed call · 1:00', 'Call'])
    expect(legacyContent({ text })).toBeUndefined();
  expect(legacyContent({ text: '📞 Call', replyTo: 3 })).toBeUndefined();
});
