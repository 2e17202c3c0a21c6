import { randomUUID } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { IdentityLinks } from '../../src/features/identity/single-sign-on/identities/identity-links.js';
import type { SignInProvider } from '../../src/features/identity/single-sign-on/identities/sign-in-provider.js';
import { signInTables } from '../../src/features/identity/single-sign-on/tables.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { begin, start } from '../testkit/domain/provider-nodes.js';
import { password } from '../testkit/domain/test-chat.js';

it('signs somebody in through three nodes, and takes each step once', async () => {
  const { one, two, three, prove, enter } = await start();
  const { ticket, code, back } = await prove('ann');
  expect(await reasonOf(three.signIns.back('work', back.searchParams, ''))).toBe('SIGN_IN_ENDED');
  expect(await reasonOf(one.signIns.finish({ ticket, code: '', username: '' }))).toBe('SIGN_IN_ENDED');
  const results = await Promise.allSettled(
    [one, two, three].map(async (node) => node.signIns.finish({ ticket, code, username: '' })),
  );
  const done = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  expect(done).toMatchObject([{ state: 'done', account: { username: 'ann' } }]);
  expect((await enter('ann')).account.id).toBe(done[0]?.state === 'done' && done[0].account.id);
});

it('gives nobody an account that is not proven to be theirs', async () => {
  const { one, prove, signIn, enter } = await start();
  const { id } = await one.accounts.create({ username: 'Ann', password });
  expect(await signIn('ann')).toEqual({ state: 'choice', username: 'ann' });
  const { ticket, code } = await prove('ann');
  const link = async (typed: string) =>
    one.signIns.finish({
      ticket,
      code,
      username: '',
      existing: { username: 'ann', password: typed, deviceName: '' },
    });
  expect(await reasonOf(link('guessed'))).toBe('CREDENTIALS_WRONG');
  expect(await link(password)).toMatchObject({ state: 'done', account: { id } });
  expect((await enter('ann')).account.id).toBe(id);
  // Somebody else who has taken over the name and the address at the provider.
  expect((await enter('another ann')).account.id).not.toBe(id);
});

it('lets people without a password delete their account, soon after they have signed in', async () => {
  const { one, enter, advance } = await start();
  const { caller: ann } = await enter('ann');
  advance(40 * 60_000);
  expect(await reasonOf(one.accounts.delete(ann, { password: '' }))).toBe('PROOF_NEEDED');
  expect(await reasonOf(one.accounts.setFirstPassword(ann, password))).toBe('PROOF_NEEDED');
  expect(await reasonOf(one.signIns.begin(begin, ann))).toBe('PROOF_NEEDED');
  const { caller: again } = await enter('ann');
  await one.accounts.delete(again, { password: '' });
  expect(await reasonOf(one.accounts.get('ann'))).not.toBe('none');
  const { id } = await one.accounts.create({ username: 'ben', password });
  const { token } = await one.sessions.login({ username: 'ben', password, deviceName: '' });
  const ben = await one.sessions.authenticate(token);
  expect(await reasonOf(one.accounts.delete(ben, { password: '' }))).toBe('PASSWORD_MISSING');
  expect(ben.accountId).toBe(id);
});

it("a sign-in with a new address doesn't bring back a link that is removed meanwhile", async () => {
  const { store, identity, one, enter, signIn } = await start({ isExclusive: false });
  const { caller: ann } = await enter('ann');
  await one.accounts.setFirstPassword(ann, password);
  const [link] = (await one.signIns.links(ann)).links;
  identity.people.ann = { verified: 'anna' };
  const commit = store.commit.bind(store);
  const held = vi.spyOn(store, 'commit').mockImplementation(async (change, options) => {
    if (change.writes.some((write) => 'key' in write && signInTables.link.has(write.key))) {
      held.mockRestore();
      await one.signIns.unlink(ann, link?.id ?? '');
    }
    return commit(change, options);
  });
  expect(await reasonOf(signIn('ann'))).toBe('SIGN_IN_ENDED');
  expect((await one.signIns.links(ann)).links).toEqual([]);
});

it('adds a provider to an account for the session that asked, and keeps the last way in', async () => {
  const { identity, one, two, enter, prove } = await start({ isExclusive: false });
  const { caller: ann } = await enter('ann');
  const [own] = (await one.signIns.links(ann)).links;
  expect(own).toMatchObject({ provider: 'Example', label: 'ann@example.org' });
  expect(await reasonOf(one.signIns.unlink(ann, own?.id ?? ''))).toBe('LAST_WAY_IN');
  await one.accounts.setFirstPassword(ann, password);
  expect(await reasonOf(one.accounts.setFirstPassword(ann, password))).toBe('PASSWORD_EXISTS');
  await one.signIns.unlink(ann, own?.id ?? '');
  const { caller: ben } = await enter('ben');
  // Ben has got a link with which Ann's account would become his as well.
  const { ticket, url } = await one.signIns.begin(begin, ann);
  identity.next = 'carl';
  const { code = '' } = await two.signIns.back('work', (await identity.visit(url)).searchParams, '');
  expect(await reasonOf(two.signIns.link(ben, { ticket, code }))).toBe('SIGN_IN_ENDED');
  expect(await reasonOf(two.signIns.link(ann, { ticket, code: '' }))).toBe('SIGN_IN_ENDED');
  expect(await reasonOf(two.signIns.finish({ ticket, code, username: '' }))).toBe('SIGN_IN_ENDED');
  await two.signIns.link(ann, { ticket, code });
  expect((await enter('carl')).account.username).toBe('ann');
  expect((await prove('')).error).toBe('SIGN_IN_DENIED');
});

it('signs a program in only through the browser in which a person has agreed', async () => {
  const { identity, one, two, three } = await start();
  identity.next = 'ann';
  const { ticket, typed } = await one.signIns.beginElsewhere(begin);
  expect(await two.signIns.look(typed.toLowerCase())).toMatchObject({
    deviceName: 'a phone',
    provider: 'Example',
  });
  expect(await one.signIns.finish({ ticket, code: '', username: '' })).toEqual({ state: 'waiting' });
  const back = await identity.visit(await two.signIns.confirm(typed, 'the browser', undefined));
  expect(await reasonOf(two.signIns.back('work', back.searchParams, 'another'))).toBe('SIGN_IN_ENDED');
  expect(await two.signIns.back('work', back.searchParams, 'the browser')).toEqual({});
  expect(await three.signIns.finish({ ticket, code: '', username: '' })).toMatchObject({ state: 'done' });
  expect(await reasonOf(two.signIns.look(typed))).toBe('SIGN_IN_CODE_WRONG');
});

it('believes only what the provider says to this service, now', async () => {
  const { identity, prove, enter } = await start();
  await enter('ann');
  const now = Math.floor(Date.now() / 1_000);
  const refused = async (change: Record<string, unknown>) => {
    identity.twist = (claims) => ({ ...claims, ...change });
    return (await prove('ann')).error;
  };
  expect(await refused({ aud: 'another client' })).toBe('SIGN_IN_FAILED');
  expect(await refused({ nonce: 'of another sign-in' })).toBe('SIGN_IN_FAILED');
  expect(await refused({ iss: 'https://elsewhere.example' })).toBe('SIGN_IN_FAILED');
  expect(await refused({ iat: now - 4_000, exp: now - 3_600 })).toBe('SIGN_IN_FAILED');
  // Clocks that differ by five minutes, in both directions.
  expect(await refused({ iat: now - 600, exp: now - 300 })).toBe(undefined);
  expect(await refused({ iat: now + 300, exp: now + 600 })).toBe(undefined);
  identity.twist = (claims) => claims;
  identity.changeKey();
  await enter('ann');
});

it("validates tokens by the service's time, not by the machine's", async () => {
  const { identity, one, prove, enter, advance } = await start();
  await enter('ann');
  const year = 365 * 86_400_000;
  for (const jump of [-year, 2 * year]) {
    const iat = Math.floor((Date.now() + advance(jump)) / 1_000);
    const times = { iat, nbf: iat, exp: iat + 600 };
    identity.twist = (claims) => ({ ...claims, ...times });
    expect((await prove('ann')).error).toBeUndefined();
    await one.signIns.notice('work', await identity.notice({ sid: 'a', ...times }));
  }
  identity.twist = (claims) => claims;
  expect((await prove('ann')).error).toBe('SIGN_IN_FAILED');
  expect(await reasonOf(one.signIns.notice('work', await identity.notice({ sid: 'a' })))).toBe(
    'SIGN_IN_FAILED',
  );
});

it('says that a provider is down, and goes on when it is back', async () => {
  const { identity, one, enter } = await start();
  for (const fault of ['down', 'silent', 'nonsense', 'endless'] as const) {
    identity.fault = fault;
    const reason = fault === 'nonsense' ? 'SIGN_IN_FAILED' : 'SIGN_IN_PROVIDER_DOWN';
    expect([fault, await reasonOf(one.signIns.begin(begin))]).toEqual([fault, reason]);
  }
  identity.fault = undefined;
  await enter('ann');
});

it('lets in whom the groups admit, and only owners with a password', async () => {
  const rules = { bosses: { role: 'owner' as const } };
  const { identity, one, enter, signIn } = await start({
    admits: ['staff'],
    rules,
    passwords: 'owners',
    missingGroups: 'unknown',
  });
  identity.people.ann = { groups: ['staff', 'bosses'] };
  identity.people.ben = { groups: ['guests'] };
  identity.people.eve = { groups: ['staff'] };
  const { caller } = await enter('ann');
  expect(await one.administration.roleOf(caller.accountId)).toBe('owner');
  expect(await reasonOf(signIn('ben'))).toBe('NOT_ADMITTED');
  const { caller: eve } = await enter('eve');
  expect(await reasonOf(one.accounts.setFirstPassword(eve, password))).toBe('PASSWORDS_OFF');
  await one.accounts.setFirstPassword(caller, password);
  await one.sessions.login({ username: 'ann', password, deviceName: '' });
  expect(await reasonOf(one.accounts.create({ username: 'fay', password }))).toBe('PASSWORDS_OFF');
  await one.administration.create(operator, { username: 'fay', password, role: undefined });
  expect(await reasonOf(one.sessions.login({ username: 'fay', password, deviceName: '' }))).toBe(
    'PASSWORDS_OFF',
  );
  // Unknown groups are not none.
  identity.people.eve = {};
  await enter('eve');
  identity.people.eve = { groups: [] };
  expect(await reasonOf(signIn('eve'))).toBe('NOT_ADMITTED');
  identity.people.eve = {};
  expect(await reasonOf(signIn('eve'))).toBe('NOT_ADMITTED');
});

it('takes the role and the sessions of somebody who is no longer admitted', async () => {
  const rules = { staff: { role: 'administrator' as const } };
  const { identity, one, enter, signIn } = await start({ admits: ['staff'], rules });
  identity.people.ann = { groups: ['staff'] };
  const { caller } = await enter('ann');
  expect(await one.administration.roleOf(caller.accountId)).toBe('administrator');
  identity.people.ann = { groups: [] };
  expect(await reasonOf(signIn('ann'))).toBe('NOT_ADMITTED');
  expect(await one.administration.roleOf(caller.accountId)).toBe('member');
  expect(await one.sessions.list(caller)).toEqual([]);
});

it('takes a missing claim for no groups, but not a failed question for it', async () => {
  const rules = { bosses: { role: 'administrator' as const } };
  const { identity, one, enter } = await start({ rules });
  const role = async () => one.administration.roleOf((await enter('ann')).caller.accountId);
  identity.people.ann = { groups: ['bosses'] };
  expect(await role()).toBe('administrator');
  identity.people.ann = {};
  // The token is the last answer before the question.
  identity.twist = (claims) => {
    identity.fault = 'down';
    return claims;
  };
  expect(await role()).toBe('administrator');
  identity.fault = undefined;
  // As Entra says that the groups are too many to list.
  for (const sign of [{ _claim_names: { groups: 'src1' } }, { hasgroups: true }]) {
    identity.twist = (claims) => ({ ...claims, ...sign });
    expect(await role()).toBe('administrator');
  }
  identity.twist = (claims) => claims;
  expect(await role()).toBe('member');
});

it('ends sessions when the provider says so, on every node', async () => {
  const { identity, one, two, enter } = await start();
  const sids: unknown[] = [];
  identity.twist = (claims) => {
    const sid = randomUUID();
    sids.push(sid);
    return { ...claims, sid };
  };
  const [first, second, third] = [await enter('ann'), await enter('ann'), await enter('ann')];
  const { caller: ben } = await enter('ben');
  const sessions = async () => (await one.sessions.list(third.caller)).length;
  const refused = async (message: string) => reasonOf(two.signIns.notice('work', message));
  const about = { sub: 'ann', sid: sids[0] };
  expect(await refused(await identity.notice(about, identity.foreignKey()))).toBe('SIGN_IN_FAILED');
  expect(await refused(await identity.notice({ ...about, aud: 'another client' }))).toBe('SIGN_IN_FAILED');
  expect(await refused(await identity.notice({ ...about, events: {} }))).toBe('SIGN_IN_FAILED');
  expect(await refused(await identity.notice({ ...about, nonce: 'a' }))).toBe('SIGN_IN_FAILED');
  expect(await refused(await identity.notice({}))).toBe('SIGN_IN_FAILED');
  expect(await sessions()).toBe(3);
  const message = await identity.notice(about);
  expect(await refused(message)).toBe('none');
  expect(await refused(message)).toBe('SIGN_IN_FAILED');
  expect((await one.sessions.list(second.caller)).map(({ id }) => id)).not.toContain(first.caller.sessionId);
  expect(await refused(await identity.notice({ sub: 'ann' }))).toBe('none');
  expect(await sessions()).toBe(0);
  expect(await one.sessions.list(ben)).toHaveLength(1);
});

it('puts leavers out, and nobody while the provider is down', async () => {
  const { identity, one, enter } = await start({ recheckInterval: 100 });
  const [{ caller: ann }, { caller: ben }] = [await enter('ann'), await enter('ben')];
  const asked = () => identity.calls.filter((path) => path === '/token').length;
  const askedAgain = async () => {
    const before = asked();
    await eventually('the provider is asked again', () => asked() > before + 4);
  };
  await askedAgain();
  for (const fault of ['down', 'nonsense'] as const) {
    identity.fault = fault;
    await askedAgain();
  }
  identity.fault = undefined;
  identity.people.ben = { disabled: true };
  await eventually('ben is out', async () => (await one.sessions.list(ben)).length === 0);
  await askedAgain();
  expect(await one.sessions.list(ann)).toHaveLength(1);
});

it('leaves a leaver no way in of its own: no password, and no session from before the provider', async () => {
  const { identity, one, two, enter } = await start({ recheckInterval: 100 });
  const { caller: ann } = await enter('ann');
  expect(await reasonOf(one.accounts.setFirstPassword(ann, password))).toBe('PASSWORDS_OFF');

  await one.accounts.create({ username: 'ben', password });
  const logIn = async () => one.sessions.login({ username: 'ben', password, deviceName: '' });
  await logIn();
  const ben = await one.sessions.authenticate((await logIn()).token);
  const { ticket, url } = await one.signIns.begin(begin, ben);
  identity.next = 'ben';
  const { code = '' } = await two.signIns.back('work', (await identity.visit(url)).searchParams, '');
  await two.signIns.link(ben, { ticket, code });
  expect((await one.sessions.list(ben)).map(({ id }) => id)).toEqual([ben.sessionId]);
  expect(await reasonOf(logIn())).toBe('PASSWORDS_OFF');
  const [link] = (await one.signIns.links(ben)).links;
  expect(await reasonOf(one.signIns.unlink(ben, link?.id ?? ''))).toBe('LAST_WAY_IN');

  identity.people.ben = { disabled: true };
  await eventually('ben is out', async () => (await one.sessions.list(ben)).length === 0);
});

it('lets people of an exclusive provider in through no other one, unless they are owners', async () => {
  const staff = { id: 'staff', name: 'Staff', isExclusive: true, rules: {}, admits: [] };
  const { store, one, enter, prove, signIn } = await start({
    isExclusive: false,
    others: [staff as unknown as SignInProvider],
  });
  const { caller: ann } = await enter('ann');
  await one.accounts.setFirstPassword(ann, password);
  const link = {
    provider: 'staff',
    issuer: 'i',
    subject: 's',
    label: '',
    createTime: 0,
    username: '',
    admitted: true,
  };
  await new IdentityLinks({ store }).put(ann.accountId, link);
  expect(await reasonOf(signIn('ann'))).toBe('PROVIDER_EXCLUSIVE');
  expect(await reasonOf(one.signIns.begin(begin, ann))).toBe('PROVIDER_EXCLUSIVE');
  // Neither with the password from before.
  const existing = { username: 'ann', password, deviceName: '' };
  const { ticket, code } = await prove('carl');
  expect(await reasonOf(one.signIns.finish({ ticket, code, username: '', existing }))).toBe(
    'PROVIDER_EXCLUSIVE',
  );
  expect(await one.sessions.list(ann)).toHaveLength(1);
  const bond = (await one.signIns.links(ann)).links.find(({ provider }) => provider === 'Staff');
  expect(await reasonOf(one.signIns.unlink(ann, bond?.id ?? ''))).toBe('LINK_REQUIRED');
  await one.administration.setRole(operator, { username: 'ann', role: 'owner' });
  expect(await signIn('ann')).toMatchObject({ state: 'done' });
});

it("a leaver's role, invitations and links have no effect until the next sign-in", async () => {
  const { one, two, enter, refuse } = await start({ recheckInterval: 100 });
  const [{ caller: ann }, { caller: ben }] = [await enter('ann'), await enter('ben')];
  await one.administration.setRole(operator, { username: 'ann', role: 'administrator' });
  const usual = { maxUses: 5, expireTime: undefined, role: undefined };
  const { code } = await one.invitations.create(actorOf(ann), usual);
  const namesake = await one.invitations.create({ kind: 'operator', name: 'ann' }, usual);
  const reset = await one.resets.create(actorOf(ann), 'ben');
  const effects = async () => [
    await two.administration.roleOf(ann.accountId),
    (await two.administration.list(operator, { pattern: 'ann', pageSize: 0, pageToken: '' })).items[0]?.role,
    await reasonOf(two.accounts.create({ username: 'anna', password, invitation: code })),
    await reasonOf(two.invitations.accept(ben, code, '')),
    await reasonOf(two.resets.look(reset.code)),
  ];
  await refuse('ann', ann);
  const ended = 'SERVICE_INVITATION_ENDED';
  expect(await effects()).toEqual(['member', 'administrator', ended, ended, 'RESET_ENDED']);
  expect(await two.invitations.look(namesake.code)).toBeDefined();
  // Signing out is not leaving.
  const { caller: again } = await enter('ann');
  await one.sessions.revoke(again, again.sessionId);
  expect(await effects()).toEqual(['administrator', 'administrator', 'none', 'none', 'none']);
});

it("takes a leaving owner's password and sessions, but keeps one owner with a password", async () => {
  const { one, enter, refuse } = await start({ recheckInterval: 100 });
  const [{ caller: ann }, { caller: ben }] = [await enter('ann'), await enter('ben')];
  await enter('eve');
  for (const username of ['ann', 'ben', 'eve'])
    await one.administration.setRole(operator, { username, role: 'owner' });
  for (const caller of [ann, ben]) await one.accounts.setFirstPassword(caller, password);
  const logIn = async (username: string) =>
    reasonOf(one.sessions.login({ username, password, deviceName: '' }));
  expect(await logIn('ann')).toBe('none');
  await refuse('ann', ann);
  expect(await one.sessions.list(ann)).toEqual([]);
  await refuse('ben', ben);
  expect([await logIn('ann'), await logIn('ben')]).toEqual(['PASSWORDS_OFF', 'none']);
  expect(await one.administration.enable(operator, { username: 'ann' })).toMatchObject({ role: 'owner' });
  expect(await logIn('ann')).toBe('none');
});

it('suspends for a notice about a person, but not the last owner', async () => {
  const { identity, one, enter } = await start();
  const people = [await enter('ann'), await enter('ben')];
  for (const username of ['ann', 'ben'])
    await one.administration.setRole(operator, { username, role: 'owner' });
  for (const sub of ['ann', 'ben']) await one.signIns.notice('work', await identity.notice({ sub }));
  const roles = async () =>
    Promise.all(people.map(async ({ account }) => one.administration.roleOf(account.id)));
  expect(await roles()).toEqual(['member', 'owner']);
  await one.administration.enable(operator, { username: 'ann' });
  expect(await roles()).toEqual(['owner', 'owner']);
});

it('admits somebody with unknown groups after an expired token, but not after refused groups', async () => {
  const { identity, enter, signIn, refuse } = await start({
    recheckInterval: 100,
    admits: ['staff'],
    missingGroups: 'unknown',
  });
  identity.people.ann = { groups: ['staff'] };
  await refuse('ann', (await enter('ann')).caller);
  identity.people.ann = {};
  await refuse('ann', (await enter('ann')).caller);
  for (const person of [{ groups: [] }, {}]) {
    identity.people.ann = person;
    expect(await reasonOf(signIn('ann'))).toBe('NOT_ADMITTED');
  }
});

it('a provider that is not exclusive suspends only people without a password', async () => {
  const { one, enter, refuse } = await start({ recheckInterval: 100, isExclusive: false });
  const roles: string[] = [];
  for (const username of ['ann', 'ben']) {
    const { caller } = await enter(username);
    await one.administration.setRole(operator, { username, role: 'administrator' });
    if (username === 'ann') await one.accounts.setFirstPassword(caller, password);
    await refuse(username, caller);
    roles.push(await one.administration.roleOf(caller.accountId));
  }
  expect(roles).toEqual(['administrator', 'member']);
});

it("a leaver's invitations to groups work only after the next sign-in", async () => {
  const { one, enter, refuse } = await start({ recheckInterval: 100 });
  const [{ caller: ann }, { caller: ben }] = [await enter('ann'), await enter('ben')];
  const { id: conversationId } = await one.groups.create(ann, groupOf());
  const { code } = await one.groups.createInvitation(ann, {
    conversationId,
    maxUses: 0,
    expireTime: undefined,
    allHistory: true,
  });
  await refuse('ann', ann);
  expect(await reasonOf(one.groups.join(ben, { invitation: code }))).toBe('INVITATION_ENDED');
  await enter('ann');
  await one.groups.join(ben, { invitation: code });
});

it("a leaver's scheduled messages wait for the next sign-in", async () => {
  const { one, enter, refuse, advance } = await start({ recheckInterval: 100 });
  await enter('ben');
  const { caller: ann } = await enter('ann');
  await one.scheduled.schedule(ann, {
    id: 'a',
    target: { username: 'ben' },
    text: 'hello',
    sendTime: Date.now() + 120_000,
  });
  await refuse('ann', ann);
  advance(121_000);
  await one.scheduler.round();
  expect(await one.scheduled.list(ann)).toHaveLength(1);
  await enter('ann');
  await one.scheduler.round();
  expect(await one.scheduled.list(ann)).toEqual([]);
});
