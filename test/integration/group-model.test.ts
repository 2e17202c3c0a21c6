import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ChatModel, type ChatModelOptions } from '../../src/client/chat-model.js';
import { ChatSession } from '../../src/client/chat-session.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { BlockClient } from '../../src/client/rpc/block-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { startServer } from '../testkit/server/running-server.js';

async function start(address: string, username: string, options: ChatModelOptions = { groups: true }) {
  const saved = await signUp([address], username);
  const client = clientOf([address]);
  const session = await ChatSession.open({ client, saved, storage: new MemoryOutboxStorage() });
  const model = new ChatModel(session, options);
  model.start();
  onTestFinished(() => model.close());
  await eventually('it is connected', () => model.getSnapshot().connection.state === 'connected');
  await eventually('the list is there', () => model.getSnapshot().loaded);
  return { model, calls: session.client, listed: () => model.getSnapshot().conversations };
}

it('a model shows groups if it is asked to, while the user is a member', async () => {
  const { address } = await startServer();
  const [ann, ben] = [await start(address, 'ann'), await start(address, 'ben')];
  const plain = await start(address, 'cat', {});
  const { id } = await ann.calls.groups.create({ title: 'ben', handle: 'ops', usernames: ['ben', 'cat'] });
  await eventually('both have it', () => ann.listed().length === 1 && ben.listed().length === 1);
  const [timeline, own] = [ben, ann].map(({ model }) => model.open({ conversationId: id }));
  await own?.send('@ben, are you there?');
  await eventually('ben has the message', () => timeline?.getSnapshot().messages.length === 2);
  // The conversation may have been read before the list is told.
  await expect
    .poll(ben.listed)
    .toMatchObject([{ unreadCount: 1, group: { mentionCount: 1, memberCount: 3 } }]);
  expect(timeline?.getSnapshot().messages).toMatchObject([
    { event: { kind: 'created' } },
    { text: '@ben, are you there?', mentions: [{ username: 'ben' }] },
  ]);
  await ann.calls.groups.update({ conversationId: id, topic: 'nights', posting: 'moderators' });
  await eventually('ben knows the settings', () => ben.listed()[0]?.group?.posting === 'moderators');
  expect(ben.listed()[0]?.group?.topic).toBe('nights');

  await ann.calls.groups.removeMember({ conversationId: id, username: 'ben' });
  await eventually('ben has nothing of it', () => timeline?.getSnapshot().left === true);
  expect([ben.listed(), timeline?.getSnapshot().messages]).toEqual([[], []]);
  await ann.calls.groups.addMembers({ conversationId: id, usernames: ['ben'] });
  // Not the removal, which happened while ben was no member.
  const seqs = () => timeline?.getSnapshot().messages.map(({ seq }) => seq) ?? [];
  await expect.poll(seqs).toEqual([1, 2, 3, 4, 6]);
  expect([ben.listed().length, timeline?.getSnapshot().left]).toEqual([1, false]);
  expect(plain.listed()).toEqual([]);
});

it('a model counts nothing of whom the user blocks, on all devices, and says what is reported', async () => {
  const { address } = await startServer();
  const [ann, ben] = [await start(address, 'ann'), await start(address, 'ben')];
  const { id } = await ann.calls.groups.create({ title: 'Ops', usernames: ['ben'] });
  await ann.calls.sendMessage({ target: { username: 'ben' }, text: 'hello', clientMessageId: 'a' });
  const say = async (text: string) => {
    await ann.calls.sendMessage({
      target: { conversationId: id },
      text,
      clientMessageId: text.replace(' ', '-'),
    });
    const shown = () => ben.listed().find((one) => one.id === id);
    await eventually('ben has it', () => shown()?.lastMessage?.text === text);
    return [shown()?.unreadCount, shown()?.group?.mentionCount];
  };
  expect(await say('@ben')).toEqual([1, 1]);
  const [mine, theirs] = [BlockClient.of(ann.calls), BlockClient.of(ben.calls)];
  await theirs.block('ann');
  const annId = ben
    .listed()
    .flatMap(({ members }) => members.find(({ username }) => username === 'ann') ?? []);
  await eventually('the model knows', () => ben.model.blocked.has(annId[0]?.accountId ?? ''));
  await eventually('their conversation is blocked', () => ben.listed().some(({ blocked }) => blocked));
  await eventually('nothing is unread', () => ben.listed().every(({ unreadCount }) => unreadCount === 0));
  expect(await say('@ben again')).toEqual([0, 0]);
  expect((await theirs.list()).items).toMatchObject([{ username: 'ann' }]);

  await theirs.report({ conversationId: id, seq: 2, reason: 'rude' });
  await eventually('ann is told', () => ann.listed().some(({ group }) => group?.reportCount === 1));
  expect((await mine.listReports({ conversationId: id })).items).toMatchObject([
    { message: { text: '@ben' }, reports: [{ reporter: { username: 'ben' }, reason: 'rude' }] },
  ]);
  await mine.dismissReport({ conversationId: id, seq: 2 });
  await eventually('it is done', () => ann.listed().every(({ group }) => group?.reportCount === undefined));

  await theirs.unblock('ann');
  await eventually('both count again', () => !ben.model.blocked.has(annId[0]?.accountId ?? ''));
  await eventually('the conversation is open', () => ben.listed().every(({ blocked }) => !blocked));
});
