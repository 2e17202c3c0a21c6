// Email invitations. A request's commit is on its way while a rival completes on another node.
import { expect, it } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { inviteeTables } from '../../../src/features/identity/email-invitations/tables.js';
import { forgetMail } from '../../../src/features/messaging/notifications/email/forget-mail.js';
import { mailTables } from '../../../src/features/messaging/notifications/email/mail-tables.js';
import { operator } from '../../testkit/domain/admin.js';
import { importPeople, person } from '../../testkit/domain/invitations.js';
import { startRaces } from '../../testkit/domain/races.js';
import { password } from '../../testkit/domain/test-chat.js';
import { storeOver } from '../../testkit/store/store-over.js';

const { invitee, inviteeByAddress, inviteeQueue } = inviteeTables;
const address = 'cat@x.org';

async function start() {
  const world = await startRaces();
  const { chat, slow, store, mail } = world;
  const invite = async (to = person(address), guest = false) =>
    chat.emailInvitations.invite(operator, { people: [to], guest, resend: true });
  return {
    ...world,
    invite,
    list: async () => (await chat.emailInvitations.list(operator, {})).items,
    acceptSlowly: async () => {
      await invite();
      await chat.invitationSender.round();
      await slow.arrivals.accept(
        { code: mail.linkTo(address), password, username: 'cat', displayName: '' },
        '',
      );
    },
    rowsLeft: async () =>
      Promise.all(
        [invitee.range(), inviteeByAddress.startingWith(), inviteeQueue.startingWith()].map(async (range) =>
          store.count(range),
        ),
      ),
  };
}

it("an import doesn't replace an address that an admin has invited", async () => {
  const { chat, slow, race, invite, list } = await start();
  const [id = ''] = await importPeople(chat, { cat: '' });
  await race(
    invitee,
    async () => slow.emailInvitations.noteAddresses(new Map([[id, 'old@x.org']])),
    async () => invite(person(address, 'cat')),
  );
  expect(await list()).toMatchObject([{ address, state: 'queued' }]);
});

it("a rotation of the secrets doesn't bring back a revoked invitation", async () => {
  const { chat, slow, race, invite, list } = await start();
  await invite();
  const id = (await list())[0]?.id ?? '';
  await race(
    invitee,
    async () => slow.emailInvitations.endAll(undefined),
    async () => chat.emailInvitations.revoke(operator, id),
  );
  expect(await list()).toEqual([]);
});

it("an invitation that is given back because its username was taken doesn't replace a newer one", async () => {
  const { race, join, invite, list, acceptSlowly } = await start();
  const reason = await race(
    { has: (key) => invitee.has(key) || tables.account.has(key) },
    acceptSlowly,
    undefined,
    async () => join('cat'),
    async () => invite(person(address), true),
  );
  expect(reason).toBe('USERNAME_TAKEN');
  expect(await list()).toMatchObject([{ address, role: 'guest', state: 'queued' }]);
});

it('nothing stays of the invitation of an account that is deleted as it arrives', async () => {
  const { chat, race, acceptSlowly, rowsLeft } = await start();
  await race(invitee, acceptSlowly, undefined, async () =>
    chat.administration.delete(operator, { username: 'cat', freeName: true }),
  );
  expect(await rowsLeft()).toEqual([0, 0, 0]);
});

it("nothing stays of a leaver's invitation that is sent again as it ends", async () => {
  const { chat, slow, race, invite, rowsLeft } = await start();
  await invite();
  await chat.invitationSender.round();
  await race(invitee, async () => slow.emailInvitations.endNewcomers([address]), invite);
  expect(await rowsLeft()).toEqual([0, 0, 0]);
});

it("nothing stays of an address that is entered as the account's invitation is forgotten", async () => {
  const { chat, slow, race, invite, rowsLeft } = await start();
  const [id = ''] = await importPeople(chat, { cat: 'old@x.org' });
  await race(
    invitee,
    async () => slow.emailInvitations.forget(id),
    async () => invite(person(address, 'cat')),
  );
  expect(await rowsLeft()).toEqual([0, 0, 0]);
});

it('an account that is deleted as it arrives keeps no verified address', async () => {
  const { chat, store, race, acceptSlowly } = await start();
  await race(mailTables.box, acceptSlowly, async () =>
    chat.administration.delete(operator, { username: 'cat', freeName: true }),
  );
  expect(await store.count(mailTables.box.range())).toBe(0);
});

it('an account that is deleted as it enters an address keeps no code for it', async () => {
  const { chat, slow, store, ben, race } = await start();
  await race(
    mailTables.code,
    async () => slow.mail.set(ben, { address, withText: false, language: 'en' }),
    async () => chat.administration.delete(operator, { username: 'ben', freeName: true }),
  );
  expect(await store.count(mailTables.code.range())).toBe(0);
});

it('an account that is deleted as it confirms an address keeps no address', async () => {
  const { chat, slow, store, ben, confirmAddress, lastCode, race } = await start();
  await confirmAddress(ben, 'ben@x.org');
  await chat.mail.set(ben, { address, withText: false, language: 'en' });
  // The confirmation arrives between the two commits that forget the address and the code.
  const commits: (() => void)[] = [];
  const pausing = storeOver(store, {
    async commit(commit, options) {
      await new Promise<void>((resolve) => commits.push(resolve));
      return store.commit(commit, options);
    },
  });
  const forgetting = forgetMail(pausing, ben.accountId);
  await race(
    mailTables.box,
    async () => slow.mail.confirm(ben, lastCode()),
    async () => {
      await eventually('the first commit waits', () => commits.length === 1);
      commits[0]?.();
      await eventually('the second commit waits', () => commits.length === 2);
    },
  );
  commits[1]?.();
  await forgetting;
  expect(await store.count(mailTables.box.range())).toBe(0);
});
