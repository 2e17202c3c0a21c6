import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Actor } from '../../src/chat/service/staff.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { inviteeTables } from '../../src/features/identity/email-invitations/tables.js';
import type { InviteRequest } from '../../src/model/content/invitees.js';
import { mailConditions } from '../../src/operations/health/mail-conditions.js';
import { move, zipOf } from '../testkit/data/imports.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { fakeMail, importPeople, person } from '../testkit/domain/invitations.js';
import { start as startWithProvider } from '../testkit/domain/provider-nodes.js';
import { allPages, login, password, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const minute = 60_000;
const day = 86_400_000;
const ended = 'EMAIL_INVITATION_ENDED';

/** Two nodes whose jobs never run, so that the test decides when emails are sent. */
async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { mail, options } = fakeMail();
  const clock = { now: 1_700_000_000_000 };
  const node = async () => startChat({ store, clock, mail: options, isMyTurn: () => false });
  const [first, { chat: other }] = [await node(), await node()];
  const { chat } = first;
  const invite = async (request: InviteRequest, actor: Actor = operator) => {
    const results = await chat.emailInvitations.invite(actor, request);
    await chat.invitationSender.round();
    return results.map(({ outcome }) => outcome);
  };
  const accept = async (code: string, username = '') =>
    reasonOf(other.arrivals.accept({ code, password, username, displayName: 'Ann Lee' }, ''));
  const states = async () => (await chat.emailInvitations.list(operator, {})).items.map(({ state }) => state);
  return { store, first, chat, other, clock, mail, invite, accept, states };
}

describe('an email invitation', () => {
  it('is for a guest if the list says so', async () => {
    const { chat, invite } = await start();
    const list = Buffer.from('email,status\nann@x.org,Member\njo@x.org,Multi-Channel Guest');
    await invite({ people: (await chat.emailInvitations.readList(operator, list)).people });
    const { items } = await chat.emailInvitations.list(operator, {});
    expect(items.map(({ address, role }) => `${address} ${role}`)).toEqual([
      'ann@x.org member',
      'jo@x.org guest',
    ]);
  });

  it('creates one account with a verified address, although sign-up is closed and a scanner has opened it', async () => {
    const { store, chat, mail, invite, accept, states } = await start();
    await chat.settings.update(operator, { registration: 'closed' });
    expect(
      await invite({ people: [person('ann@x.org'), person('ANN@x.org'), person('x')], guest: true }),
    ).toEqual(['new', 'duplicate', 'invalid']);
    expect(await invite({ people: [person('Ann@x.org')] })).toEqual(['invited']);
    expect(await states()).toEqual(['sent']);
    const link = mail.linkTo('ann@x.org');
    expect(JSON.stringify(await readRows(store, inviteeTables.invitee.range()))).not.toContain(
      link.slice(-22),
    );
    expect(await chat.arrivals.look(link)).toMatchObject({ username: 'ann', claims: false });
    expect(await accept(`${link.slice(0, -22)}${'A'.repeat(22)}`, 'eve')).toBe(ended);
    const outcomes = await Promise.all(['ann', 'ann2'].map(async (name) => accept(link, name)));
    expect(outcomes.toSorted()).toEqual([ended, 'none']);
    const ann = await login(chat, outcomes[0] === 'none' ? 'ann' : 'ann2');
    expect(ann.guest).toBe(true);
    expect((await chat.mail.state(ann)).address).toBe('ann@x.org');
    expect(await invite({ people: [person('ann@x.org')], resend: true })).toEqual(['member']);
    expect((await chat.emailInvitations.list(operator, {})).counts).toEqual({ accepted: 1 });
    await chat.accounts.delete(ann, { password });
    expect(await readRows(store, inviteeTables.invitee.range())).toEqual([]);
    expect(await readRows(store, inviteeTables.inviteeByAddress.startingWith())).toEqual([]);
  });

  it('that fails is reported to the operators until it is sent, or for a day', async () => {
    const { other, clock, mail, invite } = await start();
    const conditions = async () => {
      await other.invitationFailures.load();
      return mailConditions('alpha', other).map(({ id }) => id);
    };
    const { respond } = mail;
    mail.respond = async () => Promise.resolve({ result: 'refused', answer: '550 no such user' });
    await invite({ people: [person('ann@x.org')] });
    expect(await conditions()).toEqual(['INVITATION_FAILED']);
    clock.now += day;
    expect(await conditions()).toEqual([]);
    await invite({ people: [person('ann@x.org')], resend: true });
    expect(await conditions()).toEqual(['INVITATION_FAILED']);
    mail.respond = respond;
    await invite({ people: [person('ann@x.org')], resend: true });
    expect(await conditions()).toEqual([]);
  });

  it('survives a taken username, and ends when it is resent, expires, is revoked or the secrets are rotated', async () => {
    const { first, chat, clock, mail, invite, accept, states } = await start();
    await first.join('ben');
    const again = async () => {
      await invite({ people: [person('ann@x.org')], resend: true });
      return mail.linkTo('ann@x.org');
    };
    const old = await again();
    expect(await accept(old, 'ben')).toBe('USERNAME_TAKEN');
    expect(await reasonOf(chat.arrivals.look(old))).toBe('none');
    const second = await again();
    expect(await accept(old, 'ann')).toBe(ended);
    clock.now += 7 * day;
    expect([await accept(second, 'ann'), await states()]).toEqual([ended, ['expired']]);
    const third = await again();
    const report = await chat.secretRotation.run({ endSessions: false, resetTwoFactor: false });
    expect(report.replaced).toContainEqual({ id: 'email_invitations', count: 1 });
    expect([await accept(third, 'ann'), await states()]).toEqual([ended, ['expired']]);
    const fourth = await again();
    const [listed] = (await chat.emailInvitations.list(operator, {})).items;
    await chat.emailInvitations.revoke(operator, listed?.id ?? '');
    expect([await accept(fourth, 'ann'), await states()]).toEqual([ended, []]);
    await again();
    clock.now += 38 * day;
    await chat.invitationSender.prune();
    expect(await states()).toEqual([]);
  });

  it('does not get around required two-factor authentication', async () => {
    const { chat, clock, mail, invite, accept } = await start();
    await chat.settings.update(operator, { secondFactor: 'everybody' });
    await importPeople(chat, { ann: 'ann@x.org' });
    clock.now += 7 * day;
    await invite({ allWaiting: true });
    expect(await accept(mail.linkTo('ann@x.org'))).toBe('none');
    expect(await reasonOf(login(chat, 'ann'))).toBe('SECOND_FACTOR_SETUP_NEEDED');
  });

  it('is paced, and listed in pages', async () => {
    const { chat, clock, mail, invite } = await start();
    await invite({ people: Array.from({ length: 90 }, (_, i) => person(`p${i}@x.org`)) });
    await chat.invitationSender.round();
    expect(mail.emails).toHaveLength(25);
    clock.now += minute;
    await chat.invitationSender.round();
    expect((await chat.emailInvitations.list(operator, {})).counts).toEqual({ sent: 50, queued: 40 });
    const all = await allPages(async (pageToken) =>
      chat.emailInvitations.list(operator, { pageToken, pageSize: 7 }),
    );
    expect(all.map(({ address }) => address).sort()).toEqual(
      Array.from({ length: 90 }, (_, i) => `p${i}@x.org`).sort(),
    );
  });

  it("retries for a day, and then fails with the mail server's reason", async () => {
    const { chat, clock, mail, invite } = await start();
    const list = async () => chat.emailInvitations.list(operator, {});
    mail.respond = async () => Promise.resolve({ result: 'refused', answer: '550 no such user' });
    await invite({ people: [person('a@x.org')] });
    mail.respond = async () => Promise.resolve({ result: 'down', answer: 'connection refused' });
    await invite({ people: [person('b@x.org')] });
    expect(await list()).toMatchObject({
      delay: 'connection refused',
      items: [{ state: 'failed', failure: '550 no such user' }, { state: 'queued' }],
    });
    clock.now += day;
    await chat.invitationSender.round();
    expect((await list()).items[1]).toMatchObject({ state: 'failed', failure: 'connection refused' });
  });

  it('is sent again by another node if its node dies, and both links lead to the one account', async () => {
    const { chat, other, clock, mail, accept, states } = await start();
    const { respond } = mail;
    mail.respond = async () => new Promise(() => undefined);
    await chat.emailInvitations.invite(operator, { people: [person('ann@x.org')] });
    void chat.invitationSender.round();
    await eventually('the first attempt hangs', () => mail.emails.length === 1);
    mail.respond = respond;
    await other.invitationSender.round();
    expect(mail.emails).toHaveLength(1);
    clock.now += 5 * minute;
    await other.invitationSender.round();
    expect(await states()).toEqual(['sent']);
    const [one = '', two = ''] = mail.linksTo('ann@x.org');
    expect(await reasonOf(other.arrivals.look(two))).toBe('none');
    expect([await accept(one, 'ann'), await accept(two, 'ann2')]).toEqual(['none', ended]);
  });
});

describe('an imported account', () => {
  it('is claimed from an invitation, with an address from the import or from an admin', async () => {
    const { chat, mail, invite, accept, states } = await start();
    await invite({ people: [person('ann@x.org')] });
    const early = mail.linkTo('ann@x.org');
    const [annId, benId] = await importPeople(chat, { ann: 'ann@x.org', ben: '', cy: '' });
    expect(await invite({ allWaiting: true })).toEqual(['claim']);
    expect(await invite({ allWaiting: true })).toEqual([]);
    expect(await accept(early, 'ann2')).toBe(ended);
    expect(await invite({ people: [person('ben@x.org', 'Ben'), person('ann@x.org', 'cy')] })).toEqual([
      'claim',
      'ambiguous',
    ]);
    expect(await states()).toEqual(['sent', 'sent', 'noAddress']);
    for (const name of ['ann', 'ben']) expect(await accept(mail.linkTo(`${name}@x.org`))).toBe('none');
    expect([(await login(chat, 'ann')).accountId, (await login(chat, 'ben')).accountId]).toEqual([
      annId,
      benId,
    ]);
    expect(await states()).toEqual(['noAddress']);
  });

  it("gets its address from Slack's export, unless the person has left", async () => {
    const { chat } = await start();
    const user = (name: string, deleted: boolean) => ({
      id: name,
      name,
      deleted,
      profile: { email: `${name}@x.org` },
    });
    await move(
      chat,
      await zipOf({ 'users.json': [user('ann', false), user('old', true)], 'channels.json': [] }),
    );
    const waiting = await chat.emailInvitations.invite(operator, { allWaiting: true, validateOnly: true });
    expect(waiting).toMatchObject([{ username: 'ann', address: 'ann@x.org' }]);
  });

  it('is never taken over once it is in use', async () => {
    const { chat, mail, invite, accept } = await start();
    await importPeople(chat, { ann: 'ann@x.org' });
    await invite({ allWaiting: true });
    await chat.resets.use((await chat.resets.create(operator, 'ann')).code, 'her own password', '');
    expect(await accept(mail.linkTo('ann@x.org'))).toBe(ended);
    expect(await invite({ people: [person('eve@x.org', 'ann')] })).toEqual(['member']);
  });

  it("never gives an admin a role above the admin's own", async () => {
    const { first, chat, mail, invite, accept } = await start();
    const [owner, eve] = [await joinAs(first, 'olga', 'owner'), await joinAs(first, 'eve', 'administrator')];
    await importPeople(chat, { ann: '', ben: '' });
    await invite({ people: [person('eve1@x.org', 'ann'), person('eve2@x.org', 'ben')] }, actorOf(eve));
    await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
    expect(await accept(mail.linkTo('eve1@x.org'))).toBe(ended);
    expect(await invite({ people: [person('eve3@x.org', 'ann')] }, actorOf(eve))).toEqual(['ownersOnly']);
    expect(await invite({ allWaiting: true }, actorOf(owner))).toEqual([]);
    await chat.administration.setRole(operator, { username: 'eve', role: 'member' });
    expect(await accept(mail.linkTo('eve2@x.org'))).toBe(ended);
    await invite({ people: [person('ann@x.org', 'ann')] }, actorOf(owner));
    expect(await accept(mail.linkTo('ann@x.org'))).toBe('none');
  });
});

describe('single sign-on', () => {
  it('claims an unused account once, with a verified address that no other account has', async () => {
    const { identity, one, enter, signIn } = await startWithProvider();
    const addresses = {
      a: 'Ann@example.org',
      b: 'ben@example.org',
      c: 'cy@example.org',
      d: 'cy@example.org',
      e: 'eve@example.org',
    };
    const ids = await importPeople(one, addresses);
    await one.administration.setRole(operator, { username: 'e', role: 'administrator' });
    expect(ids).not.toContain((await enter('ben')).account.id);
    for (const name of ['ann', 'cy', 'eve']) identity.people[name] = { verified: name };
    identity.people.mallory = { verified: 'ann' };
    expect((await enter('ann')).account.id).toBe(ids[0]);
    for (const name of ['cy', 'eve', 'mallory']) expect(ids).not.toContain((await enter(name)).account.id);
    expect(await signIn('ann')).toMatchObject({ account: { id: ids[0] } });
    const { items } = await one.emailInvitations.list(operator, {});
    expect(items.map(({ username }) => username)).toEqual(['b', 'c', 'd', 'e']);
  });

  it('accepts an invitation where passwords and new accounts are off', async () => {
    const { mail, options } = fakeMail();
    const { one, two, prove, signIn } = await startWithProvider({
      passwords: 'owners',
      newAccounts: false,
      mail: options,
    });
    const [id] = await importPeople(one, { imported: 'a@x.org' });
    await one.emailInvitations.invite(operator, { people: [person('a@x.org'), person('b@x.org')] });
    await one.invitationSender.round();
    await eventually('both are sent', () => mail.emails.length === 2);
    const code = mail.linkTo('a@x.org');
    expect(await two.arrivals.look(code)).toMatchObject({ passwordAllowed: false });
    expect(await reasonOf(two.arrivals.accept({ code, password, username: '', displayName: '' }, ''))).toBe(
      'PASSWORDS_OFF',
    );
    expect(await reasonOf(signIn('ann'))).toBe('PERSON_UNKNOWN');
    const finish = async (who: string, invitation: string) =>
      two.signIns.finish({ ...(await prove(who)), username: '', invitation });
    expect(await finish('ann', code)).toMatchObject({ account: { id } });
    expect(await reasonOf(finish('eve', code))).toBe(ended);
    expect(await finish('ben', mail.linkTo('b@x.org'))).toMatchObject({ account: { username: 'ben' } });
  });
});
