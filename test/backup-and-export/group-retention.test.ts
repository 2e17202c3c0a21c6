import { expect, it } from 'vitest';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { login, startChat } from '../testkit/domain/test-chat.js';

it('how long a group keeps its messages moves with it', async () => {
  const { chat, store, join } = await startChat();
  const ann = await join('ann');
  const { id: conversationId } = await chat.groups.create(ann, groupOf({ handle: 'ops' }));
  // The group then has an event that is of none of its members.
  await chat.holds.setRetention(operator, { handle: 'ops' }, 30);
  const text = await exportText(store);
  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: empty });
  const found = await moved.conversations.get(await login(moved, 'ann'), { conversationId });
  expect(found.group).toMatchObject({ retentionDays: 30, retentionFixed: true });
});
