import { expect, it } from 'vitest';
import type { ServiceRole } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Actor } from '../../src/chat/service/staff.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password } from '../testkit/domain/test-chat.js';

/** Ann and Ben are owners, Cat is a member. */
async function start() {
  const { first, store } = await startService();
  const { chat } = first;
  const [ann, ben] = [await joinAs(first, 'Ann', 'owner'), await joinAs(first, 'ben', 'owner')];
  const cat = await first.join('cat');
  const invite = async (actor: Actor, role: ServiceRole) =>
    (await chat.invitations.create(actor, { maxUses: undefined, expireTime: undefined, role })).code;
  const reset = async (actor: Actor, username: string) => (await chat.resets.create(actor, username)).code;
  const signUp = async (username: string, invitation: string) =>
    reasonOf(chat.accounts.create({ username, password, invitation }));
  return { chat, store, ann, ben, cat, invite, reset, signUp };
}

it.each(['disabled', 'deleted', 'a member'])('the links of an owner who is %s end', async (fate) => {
  const { chat, ann, ben, invite, reset, signUp } = await start();
  const { administration } = chat;
  await administration.create(operator, { username: 'dan', password: '', role: undefined });
  const [back, takeOver] = [await invite(actorOf(ann), 'owner'), await reset(actorOf(ann), 'cat')];
  await reset(actorOf(ann), 'dan');
  const others = [await invite(actorOf(ben), 'member'), await invite(operator, 'member')];
  const replaced = await reset(actorOf(ben), 'dan');

  if (fate === 'disabled') await administration.disable(operator, { username: 'ann' });
  else if (fate === 'deleted') await administration.delete(operator, { username: 'ann', freeName: false });
  else await administration.setRole(operator, { username: 'ann', role: 'member' });

  expect(await signUp('ann2', back)).toBe('SERVICE_INVITATION_ENDED');
  expect(await reasonOf(chat.resets.use(takeOver, password, ''))).toBe('RESET_ENDED');
  expect(await chat.invitations.list(operator)).toHaveLength(others.length);
  expect(await reasonOf(chat.resets.look(replaced))).toBe('none');
});

it('an owner who becomes an administrator keeps the links that administrators can make', async () => {
  const { chat, ann, invite, reset, signUp } = await start();
  const invitations = [await invite(actorOf(ann), 'owner'), await invite(actorOf(ann), 'member')];
  const resets = [await reset(actorOf(ann), 'ben'), await reset(actorOf(ann), 'cat')];
  await chat.administration.setRole(operator, { username: 'ann', role: 'administrator' });
  expect(await Promise.all(invitations.map((code, i) => signUp(`new${i}`, code)))).toEqual([
    'SERVICE_INVITATION_ENDED',
    'none',
  ]);
  expect(await Promise.all(resets.map((code) => reasonOf(chat.resets.look(code))))).toEqual([
    'RESET_ENDED',
    'none',
  ]);
});

it("an administrator's link does not open the account of somebody who has become an owner", async () => {
  const { chat, ann, reset } = await start();
  const { administration } = chat;
  await administration.setRole(operator, { username: 'ann', role: 'administrator' });
  await administration.create(operator, { username: 'dan', password: '', role: undefined });
  const resets = [await reset(actorOf(ann), 'cat'), await reset(operator, 'dan')];
  for (const username of ['cat', 'dan']) await administration.setRole(operator, { username, role: 'owner' });
  expect(await Promise.all(resets.map((code) => reasonOf(chat.resets.look(code))))).toEqual([
    'RESET_ENDED',
    'none',
  ]);
});

it('more links end than one commit can delete, and none if the change is refused', async () => {
  const { chat, store, ann, ben, invite } = await start();
  const { administration } = chat;
  await invite(actorOf(ann), 'member');
  const [[made] = []] = (await store.read([tables.serviceInvitation.range()])).results;
  const value = made?.value ?? new Uint8Array();
  for (const part of ['a', 'b']) {
    const copies = Array.from({ length: 300 }, (_, i) => tables.serviceInvitation.key(`${part}${i}`));
    await store.commit({ checks: [], writes: copies.map((key) => ({ type: 'put', key, value })) });
  }
  await invite(actorOf(ben), 'member');
  expect(await chat.invitations.list(operator)).toHaveLength(602);
  expect((await administration.disable(operator, { username: 'ann' })).state).toBe('disabled');
  expect(await reasonOf(administration.disable(operator, { username: 'ben' }))).toBe('LAST_SERVICE_OWNER');
  expect(await chat.invitations.list(operator)).toHaveLength(1);
});

it('an invitation to a group does not work while its maker is disabled, or once that is deleted', async () => {
  const { chat, ann, ben, cat } = await start();
  const { id } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  const request = { conversationId: id, expireTime: undefined, maxUses: 0, allHistory: true };
  const { code } = await chat.groups.createInvitation(ann, request);
  const expectEnded = async () => {
    expect(await reasonOf(chat.groups.getInvitation(cat, code))).toBe('INVITATION_ENDED');
    expect(await reasonOf(chat.groups.join(cat, { invitation: code }))).toBe('INVITATION_ENDED');
    expect(await chat.groups.listInvitations(ben, id)).toEqual([]);
  };
  await chat.administration.disable(operator, { username: 'ann' });
  await expectEnded();
  await chat.administration.enable(operator, { username: 'ann' });
  expect(await reasonOf(chat.groups.getInvitation(cat, code))).toBe('none');
  await chat.administration.delete(operator, { username: 'ann', freeName: false });
  await expectEnded();
});

it('the invitations of a disabled person leave room for new ones', async () => {
  const { chat, ann, ben } = await start();
  const { id } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  const request = { conversationId: id, expireTime: undefined, maxUses: 0, allHistory: true };
  for (let i = 0; i < 100; i += 1) await chat.groups.createInvitation(ann, request);
  expect(await reasonOf(chat.groups.createInvitation(ben, request))).toBe('INVITATIONS_TOO_MANY');
  await chat.administration.disable(operator, { username: 'ann' });
  expect(await reasonOf(chat.groups.createInvitation(ben, request))).toBe('none');
});
