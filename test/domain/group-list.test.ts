import { expect, it, vi } from 'vitest';
import { groupRange } from '../../src/chat/store-access/conversation-ids.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { allPages, say } from '../testkit/domain/test-chat.js';

it('shows administrators every group, by words of its title or handle', async () => {
  const { first } = await startService();
  const { chat } = first;
  const root = actorOf(await joinAs(first, 'root', 'administrator'));
  const [ann, ben] = [await first.join('ann'), await first.join('ben')];
  const shift = await chat.groups.create(ann, groupOf({ title: 'Night shift', usernames: ['ben'] }));
  await chat.groups.create(ann, groupOf({ title: 'Operations', handle: 'ops-night' }));
  const over = await chat.groups.create(ann, groupOf({ title: 'Night walk' }));
  await chat.groups.delete(ann, over.id);
  await say(chat, ann, 'ben', 'Good night');
  const find = async (text: string) => {
    const list = async (pageToken: string) => chat.allGroups.list(root, { text, pageSize: 1, pageToken });
    return (await allPages(list)).map(({ title }) => title).sort();
  };
  expect(await find('')).toEqual(['Night shift', 'Operations']);
  expect(await find('night')).toEqual(['Night shift', 'Operations']);
  expect(await find('SHI night')).toEqual(['Night shift']);
  expect(await find('hift')).toEqual([]);

  await chat.holds.begin(root, { conversationId: shift.id });
  await chat.holds.setRetention(root, { conversationId: shift.id }, 30);
  const page = { text: 'shift', pageSize: 0, pageToken: '' };
  expect((await chat.allGroups.list(operator, page)).items).toMatchObject([
    { id: shift.id, handle: '', memberCount: 2, retentionDays: 30, retentionFixed: true, held: true },
  ]);
  expect(await reasonOf(chat.allGroups.list(actorOf(ben), page))).toBe('ADMINISTRATORS_ONLY');
});

it('pages through the groups in order, and reads no range that has all of them', async () => {
  const { first } = await startService();
  const { chat, store } = first;
  const root = actorOf(await joinAs(first, 'root', 'administrator'));
  const ann = await first.join('ann');
  const ids: string[] = [];
  for (let i = 0; i < 30; i += 1)
    ids.push((await chat.groups.create(ann, groupOf({ title: `Group ${i}` }))).id);
  const read = vi.spyOn(store, 'read');
  const found = await allPages((pageToken) =>
    chat.allGroups.list(root, { text: '', pageSize: 7, pageToken }),
  );
  expect(found.map(({ id }) => id)).toEqual(ids.sort());
  expect(read).toHaveBeenCalled();
  expect(read.mock.calls.flatMap(([requests]) => requests)).not.toContainEqual({ ...groupRange(), limit: 1 });
});
