import { expect, it } from 'vitest';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { ListState } from './list-view.js';
import { listed } from './listed.js';

const conversations = [
  { id: 'pinned', activity: 1, section: 'pinned', sectionTime: 10 },
  { id: 'archived', activity: 6, section: 'archive', unreadCount: 1 },
  { id: 'unread', activity: 5, unreadCount: 2 },
  { id: 'marked', activity: 4, markedUnread: true },
  { id: 'threads', activity: 3, group: {}, threadNews: { threadCount: 1 } },
  { id: 'group', activity: 2, group: {} },
].map((one) => ({ unreadCount: 0, ...one }) as unknown as ListedConversation);

const divided = (state: Partial<ListState>) =>
  listed(conversations, { showing: 'all', kept: new Set(), moves: new Map(), ...state });
const shown = (state: Partial<ListState>) => divided(state).shown.map(({ id }) => id);

it('shows what a filter asks for, and archived conversations only in their own list', () => {
  expect(shown({})).toEqual(['pinned', 'unread', 'marked', 'threads', 'group']);
  expect(shown({ showing: 'people' })).toEqual(['pinned', 'unread', 'marked']);
  expect(shown({ showing: 'groups' })).toEqual(['threads', 'group']);
  expect(shown({ showing: 'unread' })).toEqual(['unread', 'marked', 'threads']);
  expect(shown({ showing: 'unread', kept: new Set(['group', 'archived']) })).toEqual([
    'unread',
    'marked',
    'threads',
    'group',
  ]);
  expect(shown({ showing: 'archive' })).toEqual(['archived']);
});

it('puts moved conversations where the servers will have them', () => {
  const pin = ['group', { section: 'pinned', sectionTime: 20 }] as const;
  expect(shown({ moves: new Map([pin]) }).slice(0, 3)).toEqual(['pinned', 'group', 'unread']);
  const unpin = ['pinned', { section: 'main', sectionTime: 20 }] as const;
  expect(shown({ moves: new Map([unpin]) }).at(-1)).toBe('pinned');
});

it('orders by folders, except for pinned and archived conversations', () => {
  const folder = {
    id: 'f',
    name: 'Work',
    collapsed: false,
    conversationIds: ['group', 'archived', 'pinned'],
  };
  const all = listed(conversations, { showing: 'all', kept: new Set(), moves: new Map() }, [folder]);
  expect(all.shown.map(({ id }) => id)).toEqual(['pinned', 'group', 'unread', 'marked', 'threads']);
});

it('has no filters for a few conversations, unless one is chosen', () => {
  expect(divided({}).hasFilters).toBe(false);
  expect(divided({ showing: 'groups' }).hasFilters).toBe(true);
  expect(divided({ moves: new Map([['archived', { section: 'main', sectionTime: 20 }]]) }).hasFilters).toBe(
    true,
  );
});
