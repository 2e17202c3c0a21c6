import { expect, it, onTestFinished } from 'vitest';
import type { Message } from '../../src/chat/context/types.js';
import { BarrierStore, withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { LaggingReplica } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

const operator = { kind: 'operator', name: 'root' } as const;
const name = 'oncall';
const notified = ({ mentions = [] }: Message) => mentions.map(({ username }) => username);

/** Ben and Dan are on call. Dan is not in the group. */
async function start(options: Parameters<typeof startChat>[0] = {}) {
  const { chat, join } = await startChat(options);
  const [ann, ben, cat, dan] = [await join('ann'), await join('ben'), await join('cat'), await join('dan')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cat'] }));
  await chat.teams.create(operator, { name, usernames: ['dan', 'Ben'] });
  const set = async (...usernames: string[]) =>
    chat.teams.update(operator, { name, change: 'set', usernames });
  const members = async () => (await chat.teams.get(ann, name)).members.map(({ username }) => username);
  return { chat, join, ann, ben, cat, dan, id, set, members };
}

it('mentions the members in the group, and shows the others nothing until they are added', async () => {
  const { chat, ann, ben, dan, id } = await start();
  const message = await write(chat, ann, id, 'Look, @OnCall.');
  expect(notified(message)).toEqual(['ben']);
  expect(message.teams).toEqual([{ name, accountIds: [ben.accountId], skippedCount: 0 }]);
  const request = { name, conversationId: id, allHistory: false };
  expect(await chat.teams.listAbsent(ann, request)).toEqual(['dan']);
  await expect(textsOf(chat, dan, id)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  await expect(chat.teams.listAbsent(dan, request)).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });
  await chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: true });
  expect(await chat.teams.addToGroup(ann, request)).toEqual(['dan']);
  expect(notified(await write(chat, ann, id, '@oncall'))).toEqual(['dan']);
});

it('keeps the notified people through an edit after the rota has changed', async () => {
  const { chat, ann, id, set } = await start();
  const { seq } = await write(chat, ann, id, '@oncall fier');
  await set('cat');
  const edit = async (text: string, clientEditId: string) =>
    chat.changes.edit(ann, { conversationId: id, seq, text, clientEditId });
  expect(notified(await edit('@oncall fire', 'a'))).toEqual(['ben']);
  expect((await edit('fire', 'b')).teams).toBeUndefined();
  expect(notified(await edit('fire @oncall', 'c'))).toEqual(['cat']);
});

it('sets all members or none, and only for administrators', async () => {
  const { chat, ann, set, members } = await start();
  await expect(set('cat', 'typo')).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
  const actor = { kind: 'account', accountId: ann.accountId, address: '' } as const;
  await expect(chat.teams.delete(actor, name)).rejects.toMatchObject({ reason: 'ADMINISTRATORS_ONLY' });
  expect(await members()).toEqual(['ben', 'dan']);
});

it('never shares a name with an account, also after its deletion', async () => {
  const { chat, join } = await start();
  const create = async (wanted: string) => chat.teams.create(operator, { name: wanted, usernames: [] });
  for (const one of ['Ann', name])
    await expect(create(one)).rejects.toMatchObject({ reason: 'TEAM_NAME_TAKEN' });
  for (const one of ['', 'ALL', 'here', 'channel', 'ops.', 'a b'])
    await expect(create(one)).rejects.toMatchObject({ reason: 'TEAM_NAME_INVALID' });
  await expect(chat.administration.release(operator, { username: name })).rejects.toMatchObject({
    reason: 'TEAM_NAME_TAKEN',
  });
  await chat.teams.delete(operator, name);
  await expect(join('OnCall')).rejects.toMatchObject({ reason: 'USERNAME_TAKEN' });
  await create(name);
  const race = await Promise.allSettled([create('sre'), join('sre')]);
  expect(race.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
});

it('is closed to guests', async () => {
  const { chat, cat, id } = await start();
  const guest = { ...cat, guest: true };
  await expect(chat.teams.list(guest)).rejects.toMatchObject({ reason: 'MEMBERS_ONLY' });
  expect(notified(await write(chat, guest, id, '@oncall'))).toEqual([]);
});

it('loses a deleted account', async () => {
  const { chat, ann, ben } = await start();
  await chat.accounts.delete(ben, { password });
  expect(await chat.teams.list(ann)).toEqual([{ name, memberCount: 1 }]);
});

it('is known at once to a lagging node, which mentions people without a quorum read', async () => {
  const store = new MemoryStore();
  await setSchema(store, 8);
  const { chat, ann, id } = await start({ store });
  const replica = new LaggingReplica(store);
  const lagging = await startChat({ store: new BarrierStore(replica), isMyTurn: () => false });
  const send = async (text: string) =>
    notified(await withReadBarrier(async () => write(lagging.chat, ann, id, text)));
  await send('Hello');
  onTestFinished(replica.holdFeed());
  replica.quorumReads = 0;
  expect(await send('@ben.')).toEqual(['ben']);
  expect(replica.quorumReads).toBe(0);
  await chat.teams.create(operator, { name: 'sre', usernames: ['cat'] });
  expect(await send('@sre')).toEqual(['cat']);
});

it('can be mentioned by a bot', async () => {
  const { chat, id, addBot } = await startBotWorld();
  await chat.teams.create(operator, { name, usernames: ['ben'] });
  expect(notified(await write(chat, (await addBot('alerts')).caller, id, '@oncall'))).toEqual(['ben']);
});

it('is not listed or counted as an account, and stays in exported messages after its deletion', async () => {
  const { store, folder } = await storeInFolder();
  await setSchema(store, 8);
  const { chat, ann, id } = await start({ store });
  await write(chat, ann, id, '@oncall');
  await chat.teams.delete(operator, name);
  const { items } = await chat.administration.list(operator, { pattern: '', pageSize: 50, pageToken: '' });
  expect(items).toHaveLength(4);
  for (const text of [await exportText(store), await backupOf(folder)])
    expect(text).toContain('"accounts":4');
  await chat.administration.release(operator, { username: name });
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain('"teams":[{"name":"oncall"');
});

it('survives an export and a backup', async () => {
  const { store, folder } = await storeInFolder();
  await setSchema(store, 8);
  const { chat, ann, id } = await start({ store });
  await write(chat, ann, id, '@oncall');
  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [imported, restored]) {
    const node = await startChat({ store: copy });
    expect(await node.chat.teams.get('operator', name)).toEqual(await chat.teams.get(ann, name));
    expect(await exportText(copy)).toContain('"teams":[{"name":"oncall"');
  }
});
