import { expect, it } from 'vitest';
import type { Group, Notifications } from '../../model/types.js';
import { countedUnread, notificationLevel } from './notification-level.js';

const groupOf = (memberCount: number) => ({ memberCount, mentionCount: 2 }) as Group;
const notified = (level: Notifications['level'], until?: number): Notifications =>
  until === undefined ? { level } : { level, until };

it('notifies of everything in conversations of few people, unless that was changed and still is', () => {
  expect(notificationLevel({}, 0)).toBe('all');
  expect(notificationLevel({ group: groupOf(20) }, 0)).toBe('all');
  expect(notificationLevel({ group: groupOf(21) }, 0)).toBe('mentions');
  const muted = { group: groupOf(3), notifications: notified('none', 10) };
  expect([notificationLevel(muted, 9), notificationLevel(muted, 10)]).toEqual(['none', 'all']);
  expect(notificationLevel({ group: groupOf(99), notifications: notified('all') }, 0)).toBe('all');
});

it('counts what its reader wants to know of', () => {
  const unread = { unreadCount: 5, group: groupOf(3) };
  expect(countedUnread(unread, 0)).toBe(5);
  expect(countedUnread({ ...unread, notifications: notified('mentions') }, 0)).toBe(2);
  expect(countedUnread({ ...unread, notifications: notified('none') }, 0)).toBe(0);
  expect(countedUnread({ unreadCount: 5, notifications: notified('mentions') }, 0)).toBe(0);
});
