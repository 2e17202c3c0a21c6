import { describe, expect, it } from 'vitest';
import { groupName, parseGroupName } from '../rules/conversation-names.js';
import type { Conversation, Message } from '../types.js';
import { findGroup } from './find-group.js';

describe('the name of a group', () => {
  it.each([
    [{ handle: 'ops', title: 'Operations' }, '#ops'],
    [{ handle: '', title: 'Night shift' }, '#"Night shift"'],
    [{ handle: '', title: 'Family' }, '#"Family"'],
    [{ handle: '', title: 'The "A" team' }, '#"The "A" team"'],
  ])('of %j is %s, and is understood', (group, name) => {
    expect(groupName(group)).toBe(name);
    const { handle, title } = group;
    expect(parseGroupName(name)).toEqual(handle === '' ? { title } : { handle });
  });

  it.each([
    ['#Night shift', { title: 'Night shift' }],
    ['#日本', { title: '日本' }],
    // Otherwise another person could create a group with this handle, and receive the messages for the group
    // with this title.
    ['#Family', { handle: 'Family' }],
    ['ops', { handle: 'ops' }],
  ])('may be written as %s', (name, parsed) => {
    expect(parseGroupName(name)).toEqual(parsed);
  });
});

describe('a group without a handle', () => {
  const titled = (id: string, title: string, memberCount = 1) =>
    ({ id, title, group: { memberCount } }) as Conversation;
  const lastMessage = { sender: 'ben', text: 'See you there' } as Message;
  const pages = [
    [titled('g1', 'Night shift'), { ...titled('g2', 'Choir', 3), lastMessage }],
    [titled('g3', 'choir '), titled('g4', 'Équipe de nuit')],
  ];
  const client = {
    getConversation: () => Promise.reject(new Error('it has no handle')),
    listConversations: ({ pageToken }: { pageToken?: string | undefined } = {}) => {
      const at = Number(pageToken);
      return Promise.resolve({ items: pages[at] ?? [], nextPageToken: at === 0 ? '1' : '' });
    },
  };

  it('is found by its title, unless several have it', async () => {
    expect((await findGroup(client, '#night shift')).id).toBe('g1');
    // Some systems compose accents in another way.
    expect((await findGroup(client, '#équipe de nuit'.normalize('NFD'))).id).toBe('g4');
    await expect(findGroup(client, '#Day shift')).rejects.toMatchObject({ reason: 'GROUP_NOT_FOUND' });
    await expect(findGroup(client, '#"Choir"')).rejects.toMatchObject({
      reason: 'GROUP_AMBIGUOUS',
      message: expect.stringContaining(
        'id:g2 (3 members, last: ben: See you there); id:g3 (1 member)',
      ) as string,
    });
  });
});
