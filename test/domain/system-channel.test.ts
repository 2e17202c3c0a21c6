import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { plainAccount } from '../../src/chat/tables/account-tables.js';
import { tables } from '../../src/chat/tables/tables.js';
import { exportText, importText } from '../testkit/data/transfer.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { critical, minute, startAlertNode, startAlerts, warning } from '../testkit/domain/system-alerts.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

it('is created when an admin asks for it, and its members follow the roles', async () => {
  const { chat, olga, ben, members } = await startAlerts({ options: { isMyTurn: () => true } });
  expect(await reasonOf(chat.systemAlerts.open(actorOf(ben)))).toBe('ADMINISTRATORS_ONLY');
  expect(await chat.systemAlerts.find()).toBeUndefined();
  expect(await chat.systemAlerts.open(actorOf(olga))).toBe(await chat.systemAlerts.find());
  expect(await members()).toEqual(['adam owner', 'Holdfast[bot] member', 'olga owner']);
  await chat.administration.setRole(operator, { username: 'ben', role: 'administrator' });
  await chat.administration.setRole(operator, { username: 'adam', role: 'member' });
  await expect.poll(members).toEqual(['ben owner', 'Holdfast[bot] member', 'olga owner']);
  await chat.administration.setRole(operator, { username: 'adam', role: 'owner' });
  await chat.administration.disable(operator, { username: 'ben' });
  await expect.poll(members).toEqual(['adam owner', 'Holdfast[bot] member', 'olga owner']);
});

it('refuses to be opened to others or silenced', async () => {
  const { chat, olga } = await startAlerts();
  const { groups } = chat;
  const conversationId = await chat.systemAlerts.open(operator);
  const invitation = { conversationId, expireTime: undefined, maxUses: 0, allHistory: false };
  const reasons = await Promise.all(
    [
      groups.update(olga, { conversationId, join: 'open', handle: 'alerts' }),
      groups.addMembers(olga, { conversationId, usernames: ['ben'], allHistory: true }),
      groups.createInvitation(olga, invitation),
      groups.removeMember(olga, { conversationId, username: 'adam', ban: false }),
      groups.setRole(olga, { conversationId, username: 'adam', role: 'member' }),
      groups.leave(olga, conversationId),
      groups.delete(olga, conversationId),
      chat.groupAdministration.setReadOnly(operator, { conversationId }, true),
    ].map(reasonOf),
  );
  expect(new Set(reasons)).toEqual(new Set(['SYSTEM_CHANNEL_MANAGED']));
  expect(await reasonOf(groups.update(olga, { conversationId, title: 'Ops' }))).toBe('none');
});

it('has a sender that nobody can manage, block or imitate', async () => {
  const { chat, olga, ben } = await startAlerts();
  const { id } = await chat.groups.create(ben, groupOf({}));
  expect(await reasonOf(chat.bots.create(ben, { conversationId: id, name: 'holdfast' }))).toBe(
    'BOT_NAME_TAKEN',
  );
  await chat.bots.create(ben, { conversationId: id, name: 'other' });
  const renamed = chat.bots.update(ben, { conversationId: id, name: 'other', displayName: 'Holdfast' });
  expect(await reasonOf(renamed)).toBe('BOT_NAME_TAKEN');
  const named = { conversationId: await chat.systemAlerts.open(operator), name: 'Holdfast' };
  const username = 'Holdfast[bot]';
  const reasons = await Promise.all(
    [
      chat.bots.createToken(olga, { ...named, scope: 'write', label: '' }),
      chat.bots.remove(olga, named),
      chat.blocks.block(olga, username),
      chat.administration.disable(operator, { username }),
      chat.administration.delete(operator, { username, freeName: true }),
      chat.resets.create(operator, username),
    ].map(reasonOf),
  );
  expect(reasons).toEqual([
    'BOT_NOT_FOUND',
    'BOT_NOT_FOUND',
    ...Array<string>(4).fill('SYSTEM_ACCOUNT_MANAGED'),
  ]);
});

it('takes another name if an older bot has its name', async () => {
  const { store, announce, messages } = await startAlerts();
  const older = { id: 'a'.repeat(22), username: 'holdfast[bot]', passwordHash: '', createTime: 1 };
  await transact(store, (tx) =>
    tx.put(tables.account.at(older.username), { ...plainAccount, ...older, state: 'active' }),
  );
  await announce(warning('A'));
  expect(await messages()).toMatchObject([{ sender: 'Holdfast-2[bot]' }]);
});

it('is repaired after an older version has published, archived or deleted it', async () => {
  const { chat, store, clock, olga, announce, round, lines, channelId } = await startAlerts();
  await announce(warning('A'));
  const id = await channelId();
  await transact(store, async (tx) => {
    const [group, head] = await tx.read([tables.group.at(id), tables.groupHead.at(id)]);
    if (!group || !head) return;
    tx.put(group, { ...group.record, join: 'open', readOnly: true });
    tx.put(head, { ...head.record, changes: head.record.changes + 1 });
  });
  await announce(warning('A'), warning('B'));
  expect(await lines()).toHaveLength(2);
  expect((await chat.conversations.find(olga, id))?.group).toMatchObject({ join: 'invited' });
  await transact(store, async (tx) => {
    const head = await tx.readRow(tables.groupHead.at(id));
    if (head) tx.put(head, { ...head.record, closed: true });
  });
  clock.now += minute;
  await round();
  expect(await channelId()).not.toBe(id);
  expect(await lines()).toEqual(['🟡 Warning: A is wrong.', '🟡 Warning: B is wrong.']);
});

it('reports the end of a condition whose message was deleted', async () => {
  const { chat, olga, announce, lines, messages } = await startAlerts();
  await announce(critical('A'));
  const { conversationId, seq } = (await messages())[0] ?? expect.fail();
  await chat.messages.delete(olga, { conversationId, seqs: [seq], forEveryone: true });
  await announce();
  expect(await lines()).toEqual([expect.stringMatching(/^🟢 Resolved: /)]);
});

it('stays the system channel after an import', async () => {
  const { store, clock, announce, channelId } = await startAlerts();
  await announce(critical('A'));
  await announce();
  const text = await exportText(store);
  const target = new MemoryStore();
  await importText(target, text);
  await raiseSchema(target);
  const imported = await startAlertNode(target, clock);
  await imported.announce(critical('B'));
  expect(await imported.chat.escalations.list()).toMatchObject([{ conversationId: await channelId() }]);
});
