import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { login, password, say, startChat, type TestChat } from '../testkit/domain/test-chat.js';

const page = { pageSize: 0, pageToken: '' };

async function textsOf({ chat }: TestChat, username: string, conversationId: string) {
  const caller = await login(chat, username);
  const query = { ...page, target: { conversationId }, beforeSeq: undefined, afterSeq: undefined };
  return (await chat.messages.list(caller, query)).items.map(({ text }) => text);
}

describe('ending the sending of an account', () => {
  it('takes effect at once here, within 1 s elsewhere, and for later logins', async () => {
    const { first, nodes } = await startService(2);
    const other = nodes[1] ?? first;
    await first.join('ann');
    await first.join('eve');
    const { token } = await first.chat.sessions.login({ username: 'eve', password, deviceName: '' });
    const attempt = async ({ chat }: TestChat, text: string, of = token) =>
      reasonOf(chat.sessions.authenticate(of).then((caller) => say(chat, caller, 'ann', text)));
    expect([await attempt(first, '1'), await attempt(other, '2')]).toEqual(['none', 'none']);
    const own = { title: 'Own', usernames: [], clientGroupId: '' };
    const { id: conversationId } = await first.chat.groups.create(
      await first.chat.sessions.authenticate(token),
      own,
    );
    await first.chat.administration.silence(operator, { username: 'eve', silenced: true });
    expect(await attempt(first, '3')).toBe('SILENCED');
    other.clock.now += 1_000;
    expect(await attempt(other, '4')).toBe('SILENCED');
    const later = await other.chat.sessions.login({ username: 'eve', password, deviceName: '' });
    expect(await attempt(other, '5', later.token)).toBe('SILENCED');
    const eve = await first.chat.sessions.authenticate(token);
    const group = { title: 'Rude', usernames: ['ann'], clientGroupId: '' };
    expect(await reasonOf(first.chat.groups.create(eve, group))).toBe('SILENCED');
    const invitation = { conversationId, expireTime: undefined, maxUses: 0, allHistory: false };
    expect(await reasonOf(first.chat.groups.createInvitation(eve, invitation))).toBe('SILENCED');
    expect((await first.chat.conversations.list(eve, page)).items).toHaveLength(1);
    await first.chat.administration.silence(operator, { username: 'eve', silenced: false });
    expect(await attempt(first, '6')).toBe('none');
  });
});

describe('guests', () => {
  it('find no group by its id, and members only open ones', async () => {
    const { first } = await startService();
    const { groups } = first.chat;
    const [ann, ben, gus] = [
      await first.join('ann'),
      await first.join('ben'),
      await joinAs(first, 'gus', 'guest'),
    ];
    const settings = { title: 'Ours', usernames: [], clientGroupId: '' };
    const open = await groups.create(ann, { ...settings, handle: 'ours', join: 'open' });
    const secret = await groups.create(ann, { ...settings, handle: 'secret' });
    const deleted = await groups.create(ann, { ...settings, handle: 'gone', join: 'open' });
    await groups.delete(ann, deleted.id);
    const find = async (caller: typeof ann, conversationId: string) =>
      (await groups.list(caller, { ...page, pattern: '', conversationId })).items;
    expect(await find(ben, open.id)).toMatchObject([{ id: open.id, title: 'Ours', joined: false }]);
    expect(await find(ann, open.id)).toMatchObject([{ joined: true }]);
    const hidden = [secret.id, deleted.id, `g${'a'.repeat(22)}`, 'no id'];
    for (const id of hidden) expect(await find(ben, id)).toEqual([]);
    for (const id of [open.id, ...hidden]) expect(await reasonOf(find(gus, id))).toBe('MEMBERS_ONLY');
  });

  it('are in groups that have invited them, answer, and find nobody', async () => {
    const { first } = await startService();
    const { chat } = first;
    const ann = await first.join('ann');
    const gus = await joinAs(first, 'gus', 'guest');
    const [no, title] = ['MEMBERS_ONLY', 'Ours'];
    expect(await reasonOf(say(chat, gus, 'ann', 'hello'))).toBe(no);
    expect(await reasonOf(chat.groups.create(gus, { title, usernames: [], clientGroupId: '' }))).toBe(no);
    expect(await reasonOf(chat.groups.list(gus, { ...page, pattern: '*' }))).toBe(no);
    const open = { title, handle: 'ours', join: 'open' as const, usernames: [], clientGroupId: '' };
    const group = await chat.groups.create(ann, open);
    expect(await reasonOf(chat.groups.join(gus, { handle: 'ours' }))).toBe(no);
    await chat.groups.addMembers(ann, { conversationId: group.id, usernames: ['gus'], allHistory: false });
    const target = { conversationId: group.id };
    await chat.messages.send(gus, { target, text: 'thanks', clientMessageId: '1', knownSeq: undefined });
    // Who is written to may answer.
    await say(chat, ann, 'gus', 'hi');
    await say(chat, gus, 'ann', 'hello');
  });
});

describe('messages', () => {
  it('are deleted by administrators who cannot read them', async () => {
    const { first } = await startService();
    const { chat } = first;
    const [ann, eve] = [await joinAs(first, 'ann', 'administrator'), await first.join('eve')];
    const ben = await first.join('ben');
    const { conversationId } = await say(chat, eve, 'ben', 'rude');
    await say(chat, eve, 'ben', 'kind');
    const rude = { conversationId, seqs: [1] };
    expect(await reasonOf(chat.moderation.erase(actorOf(eve), rude))).toBe('ADMINISTRATORS_ONLY');
    await chat.moderation.erase(actorOf(ann), rude);
    expect(await textsOf(first, 'ben', conversationId)).toEqual(['kind', '']);
    const missing = { conversationId, seqs: [3] };
    expect(await reasonOf(chat.moderation.erase(actorOf(ann), missing))).toBe('MESSAGE_NOT_FOUND');

    const group = await chat.groups.create(eve, {
      title: 'Ours',
      usernames: ['ben'],
      clientGroupId: '',
    });
    const target = { conversationId: group.id };
    for (const who of [eve, ben, eve])
      await chat.messages.send(who, { target, text: 'rude', clientMessageId: 'x', knownSeq: undefined });
    await chat.moderation.erase(operator, { conversationId: group.id, seqs: [2, 3] });
    const log = await chat.auditLog.list(operator, { ...page, username: 'ben', actsOnly: true });
    expect(log.items).toMatchObject([
      { action: 'message.delete', subject: 'ben', before: `${group.id} 3`, after: 'Ours' },
    ]);
    const ofEve = await chat.auditLog.list(operator, { ...page, username: 'eve', actsOnly: true });
    expect(ofEve.items.map(({ before }) => before)).toEqual([`${group.id} 2`, `${conversationId} 1`]);
  });

  it('go with a deleted account if that is wanted', async () => {
    for (const erase of [false, true]) {
      const { first } = await startService();
      const { chat } = first;
      const [ann, eve] = [await first.join('ann'), await first.join('eve')];
      const { conversationId } = await say(chat, eve, 'ann', 'from eve');
      await say(chat, ann, 'eve', 'from ann');
      const group = await chat.groups.create(ann, { title: 'Ours', usernames: ['eve'], clientGroupId: '' });
      const target = { conversationId: group.id };
      await chat.messages.send(eve, {
        target,
        text: 'in the group',
        clientMessageId: '1',
        knownSeq: undefined,
      });
      await chat.administration.delete(operator, { username: 'eve', freeName: true, erase });
      expect(await textsOf(first, 'ann', conversationId)).toEqual(['from ann', erase ? '' : 'from eve']);
      const inGroup = await textsOf(first, 'ann', group.id);
      expect(inGroup.includes('in the group')).toBe(!erase);
    }
  });
});

describe('passwords', () => {
  it('that everybody has are refused when they are chosen', async () => {
    const { first } = await startService();
    const { chat } = first;
    for (const common of ['password', 'PassWord1', '12345678', 'trustno1', 'iloveyou']) {
      expect(await reasonOf(chat.accounts.create({ username: 'ann', password: common }))).toBe(
        'PASSWORD_COMMON',
      );
    }
    const ann = await first.join('ann');
    const change = { oldPassword: password, newPassword: 'sunshine' };
    expect(await reasonOf(chat.accounts.changePassword(ann, change))).toBe('PASSWORD_COMMON');
    const { code } = await chat.resets.create(operator, 'ann');
    expect(await reasonOf(chat.resets.use(code, 'sunshine', ''))).toBe('PASSWORD_COMMON');
    expect(await reasonOf(chat.resets.use(code, 'a rainy day', ''))).toBe('none');
  });
});

describe('the link for the first owner', () => {
  it('makes one of those who use it the owner, with a new account or an old one', async () => {
    const { first, nodes } = await startService(2);
    const { chat } = first;
    const ann = await first.join('ann');
    const old = (await chat.invitations.offerOwnership()) ?? '';
    const code = (await chat.invitations.offerOwnership()) ?? '';
    expect(await reasonOf(chat.invitations.accept(ann, old, ''))).toBe('SERVICE_INVITATION_ENDED');
    // Also where nobody can make an account.
    await chat.settings.update(operator, { registration: 'closed' });
    const outcomes = await Promise.all([
      reasonOf(chat.invitations.accept(ann, code, '')),
      reasonOf((nodes[1] ?? first).chat.accounts.create({ username: 'ben', password, invitation: code })),
    ]);
    expect(outcomes.sort()).toEqual(['SERVICE_INVITATION_ENDED', 'none']);
    const all = (await chat.administration.list(operator, { ...page, pattern: '*' })).items;
    expect(all.filter(({ role }) => role === 'owner')).toHaveLength(1);
    expect(await chat.invitations.offerOwnership()).toBeUndefined();
  });
});

it('an export brings roles, settings, and what was decided about accounts', async () => {
  const store = await openStore();
  const { chat, join } = await startChat({ store });
  for (const username of ['ann', 'ben', 'cat', 'dan', 'eve']) await join(username);
  const { administration: admin } = chat;
  await admin.setRole(operator, { username: 'ann', role: 'owner' });
  await admin.setRole(operator, { username: 'eve', role: 'guest' });
  await admin.disable(operator, { username: 'ben' });
  await admin.silence(operator, { username: 'cat', silenced: true });
  await admin.delete(operator, { username: 'dan', freeName: false });
  await chat.settings.update(operator, { registration: 'invited', logDays: 30 });
  const ann = await login(chat, 'ann');
  const eve = await login(chat, 'eve');
  for (const text of ['rude', 'ruder']) {
    const { conversationId, seq } = await say(chat, ann, 'eve', text);
    await chat.reports.report(eve, { conversationId, seq, reason: `it is ${text}` });
  }
  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  const other = await startChat({ store: copy });
  const list = { ...page, pattern: '*' };
  expect(await other.chat.administration.list(operator, list)).toEqual(await admin.list(operator, list));
  const reported = await chat.serviceReports.list(operator, page);
  expect(reported.items.map((one) => one.text)).toEqual(['ruder', 'rude']);
  expect(await other.chat.serviceReports.list(operator, page)).toEqual(reported);
  expect(await other.chat.settings.current()).toEqual(await chat.settings.current());
  expect(await reasonOf(login(other.chat, 'ben'))).toBe('ACCOUNT_DISABLED');
  const cat = await login(other.chat, 'cat');
  expect(await reasonOf(say(other.chat, cat, 'ann', 'hi'))).toBe('SILENCED');
  await eventually('an export of it is the same', async () => {
    const again = (await exportText(copy)).split('\n').slice(1, -2);
    return again.join('\n') === text.split('\n').slice(1, -2).join('\n');
  });
});
