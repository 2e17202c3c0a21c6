import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { noOrder } from '../../src/features/workspace/admin/account-orders.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { adminTables } from '../../src/features/workspace/admin/tables.js';
import type { Store } from '../../src/storage/kv/store.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf, membersOf } from '../testkit/domain/group-requests.js';
import { start as startWithProvider } from '../testkit/domain/provider-nodes.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const invite = { maxUses: undefined, expireTime: undefined, role: undefined };

/** ann owns the open default group #general and a private group. */
async function start(store: Store = new MemoryStore()) {
  await raiseSchema(store);
  const node = await startChat({ store, sweep: 10, retry: 10 });
  const { chat, join } = node;
  const [ann, ben] = [await joinAs(node, 'ann', 'owner'), await joinAs(node, 'ben', 'administrator')];
  const { id: general } = await chat.groups.create(ann, groupOf({ handle: 'general', join: 'open' }));
  const { id: secret } = await chat.groups.create(ann, groupOf());
  await chat.setup.update(operator, { defaultGroups: ['#general'] });
  const members = async (id: string) =>
    (await membersOf(chat, ann, id)).map((one) => one.split(' ')[0]).join(' ');
  const settled = async () =>
    eventually('no order is left', async () => (await store.count(adminTables.order.range())) === 0);
  return { store, chat, join, ann, ben, general, secret, members, settled };
}

it('adds new members however they come, and a guest only once it is a member', async () => {
  const { chat, join, general, members } = await start();
  await join('cat');
  const { code } = await chat.invitations.create(operator, invite);
  await chat.accounts.create({ username: 'dan', password, invitation: code });
  await chat.administration.create(operator, { username: 'eve', password, role: undefined });
  await chat.administration.create(operator, { username: 'gus', password: '', role: 'guest' });
  await chat.resets.use((await chat.resets.create(operator, 'gus')).code, password, '');
  expect(await members(general)).toBe('ann cat dan eve');
  await chat.administration.setRole(operator, { username: 'gus', role: 'member' });
  expect(await members(general)).toBe('ann cat dan eve gus');
});

it('adds a prepared account with its first password, but nobody who replaces a password', async () => {
  const { chat, ann, secret, members } = await start();
  await chat.administration.create(operator, { username: 'cat', password: '', role: undefined });
  await chat.setup.update(actorOf(ann), { defaultGroups: [secret] });
  for (const name of ['ben', 'cat'])
    await chat.resets.use((await chat.resets.create(operator, name)).code, password, '');
  expect(await members(secret)).toBe('ann cat');
});

it('adds somebody from a provider at the first sign-in only', async () => {
  const { one, enter } = await startWithProvider();
  const { caller: ann } = await enter('ann');
  await enter('ben');
  const { id } = await one.groups.create(ann, groupOf({ handle: 'general', join: 'open' }));
  await one.setup.update(operator, { defaultGroups: [id] });
  for (const name of ['ben', 'cat']) await enter(name);
  expect(await membersOf(one, ann, id)).toEqual([
    expect.stringMatching(/^ann/),
    expect.stringMatching(/^cat/),
  ]);
});

it('adds an imported member who claims the account, but no imported guest and no bot', async () => {
  const { chat, ann, general, secret, members } = await start();
  const people = ['cat', 'dan', 'gus'].map((username) => ({
    key: username,
    username,
    displayName: '',
    guest: username === 'gus',
    inactive: false,
    mark: '',
    sameAs: '',
  }));
  await chat.imports.as(operator).people({ source: 'slack', people, validateOnly: false });
  await chat.bots.create(ann, { conversationId: secret, name: 'builds' });
  for (const name of ['cat', 'gus'])
    await chat.resets.use((await chat.resets.create(operator, name)).code, password, '');
  expect(await members(general)).toBe('ann cat');
});

it('skips a full group, and joins the next one', async () => {
  const { store, chat, join, ann, general, secret, members } = await start();
  await chat.setup.update(actorOf(ann), { defaultGroups: [general, secret] });
  const key = tables.groupHead.key(general);
  const head = (await readRow(store, tables.groupHead.at(general)))?.record ?? expect.fail();
  const value = tables.groupHead.encode({ ...head, memberCount: 50_000, changes: head.changes + 1 });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  await join('cat');
  expect([await members(general), await members(secret)]).toEqual(['ann', 'ann cat']);
  expect(await store.count(adminTables.order.range())).toBe(0);
});

it('skips a group while it is archived, and refuses to select it', async () => {
  const { chat, join, general, members } = await start();
  await chat.groupAdministration.setReadOnly(operator, { handle: 'general' }, true);
  await join('cat');
  expect((await chat.setup.get(operator)).defaultGroups).toMatchObject([{ effective: false }]);
  expect(await reasonOf(chat.invitations.create(operator, { ...invite, groups: [general] }))).toBe(
    'GROUP_ARCHIVED',
  );
  await chat.groupAdministration.setReadOnly(operator, { handle: 'general' }, false);
  await join('dan');
  expect(await members(general)).toBe('ann dan');
});

it("gives a guest only its invitation's groups", async () => {
  const { chat, ann, general, secret, members } = await start();
  const made = await chat.invitations.create(actorOf(ann), { ...invite, role: 'guest', groups: [secret] });
  expect(made.groupIds).toEqual([secret]);
  await chat.accounts.create({ username: 'gus', password, invitation: made.code });
  expect([await members(general), await members(secret)]).toEqual(['ann', 'ann gus']);
});

it('opens a private group only while whoever selected it owns it', async () => {
  const { chat, join, ann, ben, secret, members } = await start();
  for (const actor of [actorOf(ben), operator]) {
    expect(await reasonOf(chat.setup.update(actor, { defaultGroups: [secret] }))).toBe('GROUP_NOT_FOUND');
    expect(await reasonOf(chat.invitations.create(actor, { ...invite, groups: [secret] }))).toBe(
      'GROUP_NOT_FOUND',
    );
  }
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'], adding: 'all' }));
  const makeBen = async (role: 'owner' | 'moderator') =>
    chat.groups.setRole(ann, { conversationId: id, username: 'ben', role });
  await makeBen('moderator');
  expect(await reasonOf(chat.setup.update(actorOf(ben), { defaultGroups: [id] }))).toBe('OWNERS_ONLY');
  expect(await reasonOf(chat.invitations.create(actorOf(ben), { ...invite, groups: [id] }))).toBe(
    'OWNERS_ONLY',
  );
  await makeBen('owner');
  await chat.setup.update(actorOf(ben), { defaultGroups: [id] });
  const { code } = await chat.invitations.create(actorOf(ben), { ...invite, groups: [id] });
  await chat.setup.update(operator, { defaultGroups: [id, '#general'] });
  await join('cat');
  await makeBen('moderator');
  await chat.accounts.create({ username: 'dan', password, invitation: code });
  expect(await members(id)).toBe('ann ben cat');
  expect((await chat.setup.get(operator)).defaultGroups).toMatchObject([
    { effective: false },
    { effective: true },
  ]);
});

it('signs people up although a default group was deleted or made private', async () => {
  const { chat, join, ann, general, secret, members } = await start();
  await chat.setup.update(actorOf(ann), { defaultGroups: [secret, general] });
  await chat.groups.delete(ann, secret);
  await join('cat');
  await chat.groups.update(ann, { conversationId: general, join: 'invited' });
  await join('dan');
  expect(await members(general)).toBe('ann cat');
});

it('completes the groups of an account after a crash at any commit', async () => {
  for (let commits = 0; commits < 10; commits += 1) {
    const { store, chat, general, members, settled } = await start();
    const dying = await startChat({ store: dyingAfter(store, commits) });
    await reasonOf(dying.chat.accounts.create({ username: 'cat', password }));
    await settled();
    const exists = (await reasonOf(login(chat, 'cat'))) === 'none';
    expect(await members(general)).toBe(exists ? 'ann cat' : 'ann');
    if (commits === 9) expect(exists).toBe(true);
  }
});

it.each(['leave', 'ban'])('does not undo a %s when an order runs again', async (how) => {
  const { store, chat, join, ann, general, members, settled } = await start();
  const cat = await join('cat');
  if (how === 'leave') await chat.groups.leave(cat, general);
  else await chat.groups.removeMember(ann, { conversationId: general, username: 'cat', ban: true });
  const groups = [{ groupId: general, sponsorId: '' }];
  const value = adminTables.order.encode({
    ...noOrder,
    kind: 'create',
    accountId: cat.accountId,
    username: 'cat',
    groups,
  });
  await store.commit({ checks: [], writes: [{ type: 'put', key: adminTables.order.key('cat'), value }] });
  await settled();
  expect(await members(general)).toBe('ann');
});

it('refuses a bad change as a whole', async () => {
  const { chat, general } = await start();
  for (const [change, reason] of [
    [{ name: 'a\nb' }, 'SERVICE_NAME_INVALID'],
    [{ name: 'a'.repeat(101) }, 'SERVICE_NAME_INVALID'],
    [{ defaultGroups: ['nonsense'] }, 'GROUP_NOT_FOUND'],
    [{ defaultGroups: Array.from({ length: 21 }, () => general) }, 'SELECTED_GROUPS_TOO_MANY'],
  ] as const)
    expect(await reasonOf(chat.setup.update(operator, { defaultLayout: 'team', ...change }))).toBe(reason);
  expect(await chat.setup.info()).toEqual({ defaultLayout: 'bubbles' });
});

it('keeps the setup in an export and a backup', async () => {
  const { store, folder } = await storeInFolder();
  const { chat, ann, general, secret } = await start(store);
  const setup = await chat.setup.update(actorOf(ann), {
    name: 'Acme',
    defaultLayout: 'team',
    defaultGroups: [general, secret],
  });
  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [imported, restored])
    expect(await (await startChat({ store: copy })).chat.setup.get(operator)).toEqual(setup);
});
