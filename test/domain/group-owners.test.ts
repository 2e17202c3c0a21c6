import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import type { Store } from '../../src/storage/kv/store.js';
import { joinAs, operator, startService } from '../testkit/domain/admin.js';
import { groupOf, membersOf, write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';

/** Ann's group with Ben, who joined first, Cat and Dan. */
async function start() {
  const { first } = await startService(2);
  const { chat, join } = first;
  const [ann, ben] = [await join('ann'), await join('ben')];
  await joinAs(first, 'cat', 'guest');
  const dan = await join('dan');
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cat', 'dan'] }));
  const disable = async (username: string) => chat.administration.disable(operator, { username });
  return { chat, ann, ben, dan, id, disable };
}

it('passes a group to somebody who can log in, and is no guest', async () => {
  const { chat, ann, dan, id, disable } = await start();
  await disable('ben');
  await chat.groups.leave(ann, id);
  expect(await membersOf(chat, dan, id)).toEqual(['ben member', 'cat member', 'dan owner']);
});

it('gives a group another owner when the account of its only one is disabled', async () => {
  const { chat, ann, ben, dan, id, disable } = await start();
  await chat.groups.setRole(ann, { conversationId: id, username: 'dan', role: 'moderator' });
  const { headSeq } = await chat.conversations.get(ben, { conversationId: id });
  await disable('ann');
  const all = ['ann owner', 'ben member', 'cat member', 'dan owner'];
  expect(await membersOf(chat, dan, id)).toEqual(all);
  // Once is enough, also when the account is enabled and disabled again.
  await chat.administration.enable(operator, { username: 'ann' });
  await disable('ann');
  expect(await membersOf(chat, dan, id)).toEqual(all);
  expect((await chat.conversations.get(ben, { conversationId: id })).headSeq).toBe(headSeq + 1);
  // The owner who is left can't log in, so the next one takes over.
  await chat.groups.leave(dan, id);
  expect(await membersOf(chat, ben, id)).toEqual(['ann owner', 'ben owner', 'cat member']);
  await write(chat, ben, id, 'all is well');
});

it('keeps an owner when nobody else can run the group', async () => {
  const { chat, ann, ben, dan, id, disable } = await start();
  await chat.groups.leave(dan, id);
  await disable('ben');
  await disable('ann');
  await chat.administration.enable(operator, { username: 'ben' });
  expect(await membersOf(chat, ben, id)).toEqual(['ann owner', 'ben member', 'cat member']);
  expect(ann.accountId).not.toBe('');
});

/** As a program did that gave groups no other owner. */
async function disableOnly(store: Store, username: string): Promise<void> {
  const key = tables.account.key(username);
  const found = await readRow(store, tables.account.at(username));
  if (!found) throw new Error(`there is no ${username}`);
  const value = tables.account.encode({ ...found.record, state: 'disabled' });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
}

it('gives groups another owner once, whose only one was disabled before that was done', async () => {
  const { store, first } = await startService();
  const { chat, join } = first;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await disableOnly(store, 'ann');
  const retention = { first: 1, interval: 5 };
  await startChat({ store, retention });
  await eventually('ben owns the group', async () => (await membersOf(chat, ben, id)).includes('ben owner'));
  const isDone = async () => (await readRow(store, tables.ownersProvided.at())) !== undefined;
  await eventually('it is noted as done', isDone);
});
