import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller } from '../../src/chat/context/types.js';
import { voteLifetime } from '../../src/features/identity/single-sign-on/break-glass/outage-votes.js';
import type { Directory } from '../../src/features/identity/single-sign-on/identities/directory.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { breakGlassTables } from '../../src/features/identity/single-sign-on/break-glass/break-glass-tables.js';
import { breakGlassLimits } from '../../src/model/break-glass.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { start } from '../testkit/domain/provider-nodes.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { SoftPasskey } from '../testkit/external/soft-passkey.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const site = { host: 'chat.example', others: [] };
const named = { username: 'ann', named: true };

async function enrol(chat: Chat, caller: Caller) {
  const key = new SoftPasskey();
  const passkey = key.create(await chat.secondFactors.startPasskey(caller, site));
  await chat.secondFactors.addPasskey(caller, { name: 'Phone', passkey });
  const answer = async () => key.get(await chat.secondFactors.startPasskeyLogin(site));
  const login = async () =>
    chat.sessions.login({
      username: '',
      password: '',
      deviceName: '',
      second: { passkey: await answer(), remember: true },
    });
  return { key, answer, login };
}

/** Oldest first. */
async function auditedSessions(chat: Chat): Promise<string[]> {
  const { items } = await chat.auditLog.list(operator, {
    username: '',
    actsOnly: true,
    pageSize: 0,
    pageToken: '',
  });
  return items
    .filter(({ action }) => /^break-glass\.(login|end)$/.test(action))
    .map(({ action, actor, count }) => `${action} ${actor} ${count}`)
    .reverse();
}

/** Three live voters of five, and a learner. Ann comes from a directory, and is named. */
async function startCluster() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const clock = { now: 1_700_000_000_000 };
  const listed = new Set(['ann']);
  let cutOff: readonly string[] = [];
  const startNode = async (nodeId: string) => {
    const directory: Directory = {
      name: 'Example',
      rules: {},
      newAccounts: true,
      mostLeavers: 0,
      prove: (name) => Promise.resolve({ subject: name, name, displayName: '', groups: [] }),
      present: () => Promise.resolve(listed),
      hasPeople: () => Promise.resolve(true),
      probeOutage: () => Promise.resolve(cutOff.includes(nodeId)),
    };
    const electorate = { nodeId, voters: () => Promise.resolve(new Set(['a', 'b', 'c', 'd', 'e'])) };
    const node = await startChat({
      store,
      clock,
      directory: { directory, every: 20 },
      signIn: { providers: [], passwords: 'owners' },
      outages: { electorate, interval: 3_600_000 },
      isMyTurn: () => nodeId === 'a',
    });
    return node.chat;
  };
  const chat = await startNode('a');
  const other = await startNode('b');
  const nodes = [other, await startNode('c'), await startNode('learner'), chat];
  const downFor = async (...ids: string[]) => {
    cutOff = ids;
    for (const node of nodes) await node.outageMonitor.round();
  };
  const { token } = await chat.sessions.login({
    username: 'ann',
    password: 'of the directory',
    deviceName: '',
  });
  const ann = await chat.sessions.authenticate(token);
  await chat.breakGlass.set(operator, named);
  const use = async (session: { token: string }) =>
    other.sessions.authenticate(session.token, { current: true });
  return { chat, store, clock, ann, token, listed, downFor, use, ...(await enrol(chat, ann)) };
}

it('opens only while a majority of the voters freshly finds the provider down', async () => {
  const { chat, clock, downFor, login } = await startCluster();
  await downFor('a', 'b', 'learner');
  expect([chat.outageMonitor.hasOutage, await reasonOf(login())]).toEqual([false, 'PASSWORDS_OFF']);
  await downFor('a', 'b', 'c');
  expect(chat.outageMonitor.hasOutage).toBe(true);
  await login();
  clock.now += voteLifetime;
  expect([chat.outageMonitor.hasOutage, await reasonOf(login())]).toEqual([false, 'PASSWORDS_OFF']);
});

it('gives a short, audited session that use does not extend, and remembers no device', async () => {
  const { chat, clock, downFor, login, use } = await startCluster();
  await downFor('a', 'b', 'c');
  const session = await login();
  const end = clock.now + breakGlassLimits.sessionLifetime;
  expect(session).toMatchObject({ expireTime: end, remembered: '', recoveryCodes: [] });
  expect(await use(session)).toMatchObject({ breakGlassUntil: end });
  expect(await auditedSessions(chat)).toEqual(['break-glass.login ann 1']);
  clock.now = end;
  expect(await reasonOf(use(session))).toBe('SESSION_EXPIRED');
});

it('answers a drill without extending the session', async () => {
  const { chat, clock, downFor, login, use } = await startCluster();
  await downFor('a', 'b', 'c');
  const session = await login();
  await chat.drills.admin.start(operator, 'one', []);
  expect(await chat.drills.answers.answer(await use(session))).toBe(true);
  clock.now += breakGlassLimits.sessionLifetime;
  expect(await reasonOf(use(session))).toBe('SESSION_EXPIRED');
});

it('ends only break-glass sessions when the provider returns or the name is withdrawn', async () => {
  const { chat, ann, token, downFor, login, use } = await startCluster();
  await downFor('a', 'b', 'c');
  const first = await login();
  await downFor('a', 'b', 'c');
  await use(first);
  await downFor('a');
  expect(await reasonOf(use(first))).toBe('SESSION_ENDED');
  await downFor('a', 'b', 'c');
  const second = await login();
  await chat.breakGlass.set(operator, { ...named, named: false });
  expect(await reasonOf(use(second))).toBe('SESSION_ENDED');
  expect(await reasonOf(login())).toBe('BREAK_GLASS_REFUSED');
  expect(await use({ token })).toEqual(ann);
});

it('needs user verification, and refuses its absence alike for named people and others', async () => {
  const { chat, ann, key, answer, downFor, login } = await startCluster();
  await chat.breakGlass.testPasskey(ann, await answer());
  expect(await chat.breakGlass.list(operator)).toEqual([
    { username: 'ann', hasPasskey: true, passkeyTested: true, eligible: true },
  ]);
  await downFor('a', 'b', 'c');
  key.unlocked = false;
  expect(await reasonOf(chat.breakGlass.testPasskey(ann, await answer()))).toBe('PASSKEY_REFUSED');
  expect(await reasonOf(login())).toBe('PASSKEY_REFUSED');
  await chat.breakGlass.set(operator, { ...named, named: false });
  expect(await reasonOf(login())).toBe('PASSKEY_REFUSED');
});

it('refuses people whom the directory no longer lists, and disabled ones', async () => {
  const { chat, listed, downFor, login } = await startCluster();
  const isEligible = async () => (await chat.breakGlass.list(operator)).some(({ eligible }) => eligible);
  listed.clear();
  await eventually('ann is missed', async () => !(await isEligible()));
  await downFor('a', 'b', 'c');
  expect(await reasonOf(login())).toBe('BREAK_GLASS_REFUSED');
  listed.add('ann');
  await eventually('ann is back', isEligible);
  await chat.administration.disable(operator, { username: 'ann' });
  expect(await reasonOf(login())).toBe('PASSKEY_REFUSED');
});

it('refuses somebody whom a provider last refused without a suspension, until the next sign-in', async () => {
  const { one, identity, enter, refuse } = await start({ suspends: false, recheckInterval: 100 });
  const { caller } = await enter('ann');
  const { login } = await enrol(one, caller);
  await refuse('ann', caller);
  await one.breakGlass.set(operator, named);
  const loginDuring = async (fault: typeof identity.fault) => {
    identity.fault = fault;
    await one.outageMonitor.round();
    return login();
  };
  expect(await reasonOf(loginDuring('down'))).toBe('BREAK_GLASS_REFUSED');
  expect(await reasonOf(loginDuring(undefined))).toBe('PASSWORDS_OFF');
  await enter('ann');
  expect((await loginDuring('down')).account.username).toBe('ann');
});

it.each(['return', 'logout', 'expiry', 'withdrawal', 'disabling'])(
  'audits the end by %s once',
  async (cause) => {
    const { chat, store, clock, downFor, login, use } = await startCluster();
    await downFor('a', 'b', 'c');
    const caller = await use(await login());
    await downFor('a', 'b', 'c');
    expect(await auditedSessions(chat)).toEqual(['break-glass.login ann 1']);
    if (cause === 'return') await downFor();
    if (cause === 'logout') await chat.sessions.logout(caller);
    if (cause === 'expiry') clock.now += breakGlassLimits.sessionLifetime;
    if (cause === 'withdrawal') await chat.breakGlass.set(operator, { ...named, named: false });
    if (cause === 'disabling') await chat.administration.disable(operator, { username: 'ann' });
    await Promise.all([downFor('a', 'b', 'c'), downFor('a', 'b', 'c')]);
    expect(await auditedSessions(chat)).toEqual(['break-glass.login ann 1', 'break-glass.end ann 1']);
    expect(await store.count(breakGlassTables.grant.range())).toBe(cause === 'withdrawal' ? 0 : 1);
  },
);

it('remembers an absence from the directory from before the person was named', async () => {
  const { chat, store, listed, downFor, login } = await startCluster();
  await chat.breakGlass.set(operator, { ...named, named: false });
  listed.clear();
  await eventually('ann is missed', async () => (await store.count(breakGlassTables.refusal.range())) === 1);
  await chat.breakGlass.set(operator, named);
  await downFor('a', 'b', 'c');
  expect(await reasonOf(login())).toBe('BREAK_GLASS_REFUSED');
});

it.each([
  { isExclusive: true, passwords: 'everybody', suspends: true },
  { isExclusive: true, passwords: 'everybody', suspends: false },
  { isExclusive: false, passwords: 'owners', suspends: true },
  { isExclusive: false, passwords: 'owners', suspends: false },
] as const)('refuses leavers of each kind, also after `enable`: %j', async (settings) => {
  const { one, identity, enter } = await start({ ...settings, admits: ['staff'] });
  const usernames = ['ann', 'ben', 'eve'];
  const logins = [];
  for (const username of usernames) {
    identity.people[username] = { groups: ['staff'] };
    logins.push((await enrol(one, (await enter(username)).caller)).login);
    await one.breakGlass.set(operator, { username, named: true });
  }
  await one.signIns.notice('work', await identity.notice({ sub: 'ann' }));
  identity.people.ben = { groups: [] };
  expect(await reasonOf(enter('ben'))).toBe('NOT_ADMITTED');
  identity.fault = 'down';
  await one.outageMonitor.round();
  const expected = ['BREAK_GLASS_REFUSED', 'BREAK_GLASS_REFUSED', 'none'];
  expect(await Promise.all(logins.map(async (login) => reasonOf(login())))).toEqual(expected);
  for (const username of usernames) await one.administration.enable(operator, { username });
  expect(await Promise.all(logins.map(async (login) => reasonOf(login())))).toEqual(expected);
  identity.fault = undefined;
  identity.people.ben = { groups: ['staff'] };
  for (const username of usernames) await enter(username);
  expect((await one.breakGlass.list(operator)).map(({ eligible }) => eligible)).toEqual([true, true, true]);
});

it('exports and backups carry refusals and grants, and deleting the account removes them', async () => {
  const { one, store, identity, enter } = await start({ suspends: false });
  const rowsIn = async (copy: Pick<typeof store, 'count'>) => [
    await copy.count(breakGlassTables.refusal.range()),
    await copy.count(breakGlassTables.grant.range()),
  ];
  await enter('ann');
  await one.signIns.notice('work', await identity.notice({ sub: 'ann' }));
  for (const grants of [0, 1]) {
    await one.breakGlass.set(operator, { ...named, named: grants > 0 });
    const [text, imported, restored] = [await exportText(store), await openStore(), await openStore()];
    await importText(imported, text);
    await restoreText(restored, await backupText(store));
    for (const copy of [imported, restored]) expect(await rowsIn(copy)).toEqual([1, grants]);
    expect(bodyOf(await exportText(imported))).toEqual(bodyOf(text));
  }
  await one.administration.delete(operator, { username: 'ann', freeName: true });
  await expect.poll(async () => rowsIn(store)).toEqual([0, 0]);
});
