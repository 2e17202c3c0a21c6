import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { tables } from '../../src/chat/tables/tables.js';
import { isSuspended } from '../../src/chat/service/suspension.js';
import { IdentityLinks } from '../../src/features/identity/single-sign-on/identities/identity-links.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { deleteRows } from '../../src/chat/store-access/transaction.js';
import { signInTables } from '../../src/features/identity/single-sign-on/tables.js';
import { connect } from '../testkit/client/api-client.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import { start } from '../testkit/domain/provider-nodes.js';
import { password } from '../testkit/domain/test-chat.js';
import { openPorts } from '../testkit/server/chat-ports.js';

/** Ann and Ben are owners with passwords. */
async function withOwners(options: Parameters<typeof start>[0] = {}) {
  const nodes = await start(options);
  const { one, identity, enter } = nodes;
  const [{ caller: ann }, { caller: ben }] = [await enter('ann'), await enter('ben')];
  for (const username of ['ann', 'ben'])
    await one.administration.setRole(operator, { username, role: 'owner' });
  for (const caller of [ann, ben]) await one.accounts.setFirstPassword(caller, password);
  const leave = async (sub: string, node = one) =>
    node.signIns.notice('work', await identity.notice({ sub }));
  const logIn = async (username: string) =>
    reasonOf(one.sessions.login({ username, password, deviceName: '' }));
  return { ...nodes, ann, ben, leave, logIn };
}

it('a suspended owner stays out when the other owner with a password goes, or the role changes', async () => {
  const { one, ann, enter, leave, logIn } = await withOwners();
  await leave('ann');
  await enter('eve');
  await one.administration.setRole(operator, { username: 'eve', role: 'owner' });
  await one.administration.disable(operator, { username: 'ben' });
  expect(await logIn('ann')).toBe('PASSWORDS_OFF');
  expect(await reasonOf(one.administration.enable(actorOf(ann), { username: 'ann' }))).toBe(
    'ADMINISTRATORS_ONLY',
  );
  await one.administration.setRole(operator, { username: 'ann', role: 'administrator' });
  expect(await one.administration.roleOf(ann.accountId)).toBe('member');
});

it('a suspended owner does not count as the owner that the service needs', async () => {
  const { one, ben, leave } = await withOwners();
  await leave('ann');
  const subject = { username: 'ben', role: 'member' } as const;
  expect(await reasonOf(one.administration.setRole(operator, subject))).toBe('LAST_SERVICE_OWNER');
  expect(await reasonOf(one.administration.disable(operator, subject))).toBe('LAST_SERVICE_OWNER');
  expect(await reasonOf(one.accounts.delete(ben, { password }))).toBe('LAST_SERVICE_OWNER');
  await one.administration.disable(operator, { username: 'ann' });
});

it('suspends one of two owners who are refused at once', async () => {
  const { two, leave, logIn } = await withOwners();
  await Promise.all([leave('ann'), leave('ben', two)]);
  expect([await logIn('ann'), await logIn('ben')].sort()).toEqual(['PASSWORDS_OFF', 'none']);
});

it('lists the stored role and the cause, and leaves the link as it is', async () => {
  const { one, store, ann, leave } = await withOwners();
  await leave('ann');
  const { items } = await one.administration.list(operator, { pattern: '*', pageSize: 0, pageToken: '' });
  expect(items[0]).toMatchObject({ role: 'owner', suspension: { provider: 'work', cause: 'logout' } });
  expect(items[1]).not.toHaveProperty('suspension');
  expect(await new IdentityLinks({ store }).of(ann.accountId)).toMatchObject([
    { record: { admitted: true } },
  ]);
});

it('exports and backups carry a suspension, and deleting the account removes it', async () => {
  const { one, store, ann, leave } = await withOwners();
  await leave('ann');
  const [text, imported, restored] = [await exportText(store), await openStore(), await openStore()];
  await importText(imported, text);
  await restoreText(restored, await backupText(store));
  for (const copy of [imported, restored]) expect(await isSuspended(copy, ann.accountId)).toBe(true);
  expect(bodyOf(await exportText(imported))).toEqual(bodyOf(text));
  await one.administration.delete(operator, { username: 'ann', freeName: true });
  await eventually(
    'the suspension is gone',
    async () => (await store.count(tables.suspension.range())) === 0,
  );
});

it.each([
  { refreshLife: 1, suspends: true, expected: false },
  { refreshLife: 3_600, suspends: true, expected: true },
  { refreshLife: 0, suspends: true, expected: true },
  { refreshLife: 3_600, suspends: false, expected: false },
])('a refused token ends its session, and may suspend: %j', async ({ refreshLife, suspends, expected }) => {
  const { one, store, identity, enter, refuse } = await start({ recheckInterval: 100, suspends });
  identity.refreshLife = refreshLife;
  const { caller } = await enter('ann');
  await refuse('ann', caller);
  expect(await one.sessions.list(caller)).toEqual([]);
  expect(await isSuspended(store, caller.accountId)).toBe(expected);
});

it('goes by the expiry of the latest token', async () => {
  const { store, identity, enter, refuse } = await start({ recheckInterval: 100 });
  identity.refreshLife = 1;
  const { caller } = await enter('ann');
  identity.refreshLife = 3_600;
  identity.calls.length = 0;
  await eventually('the token is renewed', async () =>
    Promise.resolve(identity.calls.filter((path) => path === '/token').length > 1),
  );
  await refuse('ann', caller);
  expect(await isSuspended(store, caller.accountId)).toBe(true);
});

it("a notice about a person's last session is a sign-out", async () => {
  const { one, store, identity, enter } = await start();
  identity.twist = (claims) => ({ ...claims, sid: 'a' });
  const { caller } = await enter('ann');
  await one.signIns.notice('work', await identity.notice({ sub: 'ann', sid: 'a' }));
  expect(await one.sessions.list(caller)).toEqual([]);
  expect(await isSuspended(store, caller.accountId)).toBe(false);
});

it.each([true, false])(
  'ends the on-call token of a leaver who has signed out; exclusive: %s',
  async (isExclusive) => {
    const { one, store, enter, refuse } = await start({ recheckInterval: 100, isExclusive });
    const { caller } = await enter('ann');
    const { token } = await one.sessions.opening.openOnCallToken(caller, 'ci');
    await one.sessions.logout(caller);
    const revision = async () => (await readRows(store, signInTables.session.range()))[0]?.revision;
    const before = await revision();
    await eventually('the next check', async () => (await revision()) !== before);
    expect(await reasonOf(one.sessions.authenticate(token, { current: true }))).toBe('none');
    await refuse('ann', caller);
    await eventually('the end of the token', async () => (await one.sessions.list(caller)).length === 0);
    expect(await isSuspended(store, caller.accountId)).toBe(false);
  },
);

it("pauses an on-call token while its owner's provider can't be asked about them", async () => {
  const { one, store, enter } = await start();
  const { caller } = await enter('ann');
  const { token } = await one.sessions.opening.openOnCallToken(caller, 'ci');
  const { onCall } = connect((await openPorts(() => one)).address);
  const use = async () => onCall.listSchedules({}, { headers: { authorization: `Bearer ${token}` } });
  await one.sessions.logout(caller);
  await use();
  // As when the refresh token has expired.
  await deleteRows(store, await readRows(store, signInTables.session.range()));
  await expect(use()).rejects.toThrow('paused');
  await enter('ann');
  await use();
});

it('ends the on-call token of a leaver whom the provider may not suspend', async () => {
  const { one, enter, refuse } = await start({ recheckInterval: 100, isExclusive: false, suspends: false });
  const { caller } = await enter('ann');
  await one.sessions.opening.openOnCallToken(caller, 'ci');
  await refuse('ann', caller);
  expect(await one.sessions.list(caller)).toEqual([]);
});
