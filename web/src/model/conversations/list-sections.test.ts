import { expect, it } from 'vitest';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { countedUnread } from '../../../../src/client/notifications/notification-level.js';
import { Alphabet } from './alphabet.js';
import { groupName } from './group-chat.js';
import { listSections, type Arrangement } from './list-sections.js';
import { badgeCount } from './listed.js';

const group = { memberCount: 50, mentionCount: 0 };

/** The first one has the latest activity. */
function listOf(...all: readonly ({ id: string } & Record<string, unknown>)[]): ListedConversation[] {
  return all.map(
    (one, at) =>
      ({ title: one.id, unreadCount: 0, activity: 100 - at, ...one }) as unknown as ListedConversation,
  );
}

function arranged(all: readonly ListedConversation[], how: Partial<Arrangement> = {}) {
  const { sections, archived } = listSections(all, {
    folders: [],
    moves: new Map(),
    options: {},
    directLimit: 25,
    openId: undefined,
    now: 0,
    calls: new Map(),
    pagedIds: [],
    alphabet: new Alphabet('en'),
    nameOf: ({ title }) => title,
    ...how,
  });
  const ids = (some: readonly ListedConversation[]) => some.map(({ id }) => id).join(' ');
  const rows = Object.fromEntries(sections.map(({ key, rows: own }) => [key, ids(own)]));
  return { sections, rows, archived: ids(archived) };
}

const folder = { id: 'work', name: 'Work', collapsed: false, conversationIds: ['filed', 'starred', 'old'] };
const mixed = listOf(
  { id: 'starred', group, section: 'pinned' },
  { id: 'ann', section: 'pinned' },
  { id: 'old', section: 'archive' },
  { id: 'filed', group },
  { id: 'general', group },
  { id: 'ben' },
);

it('puts each conversation into one section, and channels before people', () => {
  expect(arranged(mixed, { folders: [folder] })).toMatchObject({
    rows: { favorites: 'starred ann', work: 'filed', channels: 'general', direct: 'ben' },
    archived: 'old',
  });
});

it('lists a private group whose title names its members under direct messages', () => {
  const three = { ...group, join: 'invited', handle: '', posting: 'all', memberCount: 3 };
  const all = listOf(
    { id: 'chat', title: 'Ann Baker, ben, cleo', group: three },
    { id: 'long', title: 'ben, ann, cleo and 2 more', group: { ...three, memberCount: 5 } },
    { id: 'named', title: 'Sales, Europe', group: three },
    { id: 'public', title: 'Tea, cake, gossip', group: { ...three, join: 'open' } },
  );
  expect(arranged(all).rows).toMatchObject({ channels: 'named public', direct: 'chat long' });
  expect(all.map((one) => groupName(one, 'ann', { plainName: () => 'Ann Baker' }))).toEqual([
    'ben, cleo',
    'ben, cleo and 2 more',
    'Sales, Europe',
    'Tea, cake, gossip',
  ]);
});

it('shows moves before the servers have them', () => {
  const moves = new Map([
    ['starred', { section: 'main', sectionTime: 1 }],
    ['filed', { section: 'main', sectionTime: 1, folderId: '' }],
    ['ben', { section: 'main', sectionTime: 1, folderId: 'work' }],
    ['ann', { section: 'main', sectionTime: 1, folderId: 'deleted' }],
  ] as const);
  expect(arranged(mixed, { folders: [folder], moves }).rows).toEqual({
    favorites: '',
    work: 'starred ben',
    channels: 'filed general',
    direct: 'ann',
  });
});

it("sorts by the language's alphabet and by numbers, whatever the activity", () => {
  const all = listOf(...['Zoo', 'team10', 'Ärger', 'team2', 'bar'].map((id) => ({ id, group })));
  const alphabet = new Alphabet('de');
  expect(arranged(all.slice(2), { alphabet }).rows.channels).toBe('Ärger bar team2');
  for (const order of [all, all.toReversed()])
    expect(arranged(order, { alphabet }).rows.channels).toBe('Ärger bar team2 team10 Zoo');
  expect(arranged(all, { alphabet: new Alphabet('sv') }).rows.channels).toBe('bar team2 team10 Zoo Ärger');
});

it('sorts by activity on request, without counting events', () => {
  const all = listOf({ id: 'a', group, activityBeforeEvents: 1 }, { id: 'c', group }, { id: 'b', group });
  expect(arranged(all, { options: { channels: { byActivity: true } } }).rows.channels).toBe('c b a');
});

const busy = listOf(
  { id: 'mention', group: { ...group, mentionCount: 1 }, unreadCount: 1 },
  { id: 'muted', group, unreadCount: 1, notifications: { level: 'mentions' } },
  { id: 'open', group },
  { id: 'read', group },
  { id: 'unread', group, unreadCount: 1 },
  { id: 'urgent', group, lastMessage: { content: { type: 'urgent', state: 'open' } } },
  { id: 'ann', unreadCount: 1 },
  { id: 'ben' },
);

it('keeps the open conversation and those that need the user in a collapsed section', () => {
  const options = { channels: { collapsed: true }, direct: { collapsed: true } };
  const { rows, sections } = arranged(busy, { options, openId: 'open' });
  expect(rows).toMatchObject({ channels: 'mention open urgent', direct: 'ann' });
  expect(sections.map(({ hiddenUnread }) => hiddenUnread)).toEqual([0, 1, 0]);
});

it('filters one section by unread messages', () => {
  const { rows } = arranged(busy, { options: { channels: { onlyUnread: true } }, openId: 'open' });
  expect(rows).toMatchObject({ channels: 'mention open unread urgent', direct: 'ann ben' });
});

it('lists the recent, unread and open direct conversations', () => {
  const all = listOf({ id: 'e' }, { id: 'd' }, { id: 'c' }, { id: 'b', unreadCount: 1 }, { id: 'a' });
  const { rows, sections } = arranged(all, { directLimit: 2, openId: 'a' });
  expect([rows.direct, sections.at(-1)?.hasOlder]).toEqual(['a b d e', true]);
  expect(arranged(all, { directLimit: 5 }).sections.at(-1)?.hasOlder).toBe(false);
});

it('hides neither a waiting urgent message nor a message that was not sent', () => {
  const all = listOf(
    { id: 'read' },
    { id: 'refused', pending: { state: 'refused' } },
    { id: 'urgent', lastMessage: { content: { type: 'urgent', state: 'open' } } },
  );
  expect(arranged(all, { directLimit: 0 }).rows.direct).toBe('refused urgent');
  for (const direct of [{ collapsed: true }, { onlyUnread: true }])
    expect(arranged(all, { options: { direct } }).rows.direct).toBe('refused urgent');
});

it('shows a conversation in which an earlier urgent message waits for the user', () => {
  const all = listOf({ id: 'quiet', group }, { id: 'paged', group });
  const options = { channels: { collapsed: true } };
  expect(arranged(all, { options, pagedIds: ['paged'] }).rows.channels).toBe('paged');
});

it('never hides a conversation with a call', () => {
  const all = listOf({ id: 'quiet', group }, { id: 'talk', group }, { id: 'ann' }, { id: 'ben' });
  const calls = new Map(['talk', 'ben'].map((id) => [id, {}]));
  for (const channels of [{ collapsed: true }, { onlyUnread: true }])
    expect(arranged(all, { calls, directLimit: 0, options: { channels } }).rows).toMatchObject({
      channels: 'talk',
      direct: 'ben',
    });
});

it('counts a direct reply in each place where it is unread, like the page title', () => {
  const [threadNews, lastMessage] = [{ threadCount: 1 }, { threadSeq: 1, alsoToGroup: true }];
  const all = listOf(
    { id: 'both', unreadCount: 1, threadNews, lastMessage },
    { id: 'only the thread is unread', threadNews, lastMessage },
    { id: 'only the conversation is unread', unreadCount: 1, lastMessage },
    { id: 'two messages', unreadCount: 1, threadNews, lastMessage: {} },
  );
  expect(all.map(badgeCount)).toEqual([2, 1, 1, 2]);
  expect(all.map((one) => countedUnread(one, 0))).toEqual(all.map(badgeCount));
});
