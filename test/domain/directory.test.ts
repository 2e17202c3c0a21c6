import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { DirectoryPerson } from '../../src/chat/auth/sessions/login-sources.js';
import {
  DirectoryError,
  directoryId,
  type Directory,
} from '../../src/features/identity/single-sign-on/identities/directory.js';
import { IdentityLinks } from '../../src/features/identity/single-sign-on/identities/identity-links.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf, membersOf } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** A directory of people by their names, all with the same password. */
class FakeDirectory implements Directory {
  readonly name = 'Example';
  readonly rules = { admins: { role: 'administrator' } } as const;
  readonly newAccounts = true;
  readonly mostLeavers = 20;
  readonly people = new Map<string, DirectoryPerson>();
  isDown = false;
  rounds = 0;

  add(name: string, subject = name, groups: string[] = []): void {
    this.people.set(name, { subject, name, displayName: `${name} in the directory`, groups });
  }

  prove(name: string, typed: string) {
    if (this.isDown) return Promise.reject(new DirectoryError('down'));
    return Promise.resolve(typed === 'of the directory' ? this.people.get(name) : undefined);
  }

  present(subjects: readonly string[]) {
    this.rounds += 1;
    if (this.isDown) return Promise.reject(new DirectoryError('down'));
    const there = Array.from(this.people.values(), ({ subject }) => subject);
    return Promise.resolve(new Set(subjects.filter((subject) => there.includes(subject))));
  }

  groups() {
    return Promise.resolve(
      new Map(Array.from(this.people.values(), (one) => [one.subject, one.groups ?? []])),
    );
  }

  hasPeople() {
    return Promise.resolve(this.people.size > 0);
  }
}

async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const directory = new FakeDirectory();
  const options = { store, directory: { directory, every: 5 } };
  const first = await startChat(options);
  const second = await startChat({ ...options, clock: first.clock, isMyTurn: () => false });
  const login = async (username: string, typed = 'of the directory', at = second) =>
    at.chat.sessions.login({ username, password: typed, deviceName: '' });
  /** Until the directory was asked so often that leavers are gone. */
  const asked = async () => {
    const before = directory.rounds;
    await eventually('the directory was asked again', () => directory.rounds > before + 4);
  };
  return { ...first, directory, login, asked };
}

it('people have one account through every node, whatever the directory calls them', async () => {
  const { chat, directory, login } = await start();
  directory.add('ann', 'id 1', ['admins']);
  const { account } = await login('ann');
  expect(account).toMatchObject({ username: 'ann', displayName: 'ann in the directory' });
  expect(await chat.administration.roleOf(account.id)).toBe('administrator');
  directory.people.clear();
  directory.add('anna', 'id 1');
  expect((await login('anna')).account.id).toBe(account.id);
  expect(await chat.administration.roleOf(account.id)).toBe('member');
  // Somebody else has the name now.
  directory.add('ann', 'id 2');
  await expect(login('ann')).rejects.toMatchObject({ reason: 'DIRECTORY_NAME_TAKEN' });
  for (const wrong of ['wrong password', 'of the directory ']) {
    await expect(login('anna', wrong)).rejects.toMatchObject({ reason: 'CREDENTIALS_WRONG' });
  }
});

it('a new account joins the default groups', async () => {
  const { chat, directory, login, join } = await start();
  const ann = await join('ann');
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'general', join: 'open' }));
  await chat.setup.update(operator, { defaultGroups: [id] });
  directory.add('ben');
  await login('ben');
  expect(await membersOf(chat, ann, id)).toContainEqual(expect.stringMatching(/^ben/));
});

it('an account that was there before is connected after proof of both', async () => {
  const { chat, clock, directory, login, join } = await start();
  const unattended = await join('dan');
  clock.now += 3_600_000;
  const ben = await join('ben');
  directory.add('ben');
  await expect(login('ben')).rejects.toMatchObject({ reason: 'DIRECTORY_NAME_TAKEN' });
  const connect = async (typed: string, caller = ben) =>
    chat.directory.connect(caller, { username: 'ben', password: typed });
  await expect(connect(password)).rejects.toMatchObject({ reason: 'CREDENTIALS_WRONG' });
  await expect(connect('of the directory', unattended)).rejects.toMatchObject({ reason: 'PROOF_NEEDED' });
  await connect('of the directory');
  expect((await login('ben')).account.id).toBe(ben.accountId);
  expect((await login('ben', password)).account.id).toBe(ben.accountId);
  await expect(connect('of the directory', await join('cat'))).rejects.toMatchObject({
    reason: 'LINK_TAKEN',
  });
});

it('leavers are out, and back when they return; a failing or empty directory ends nothing', async () => {
  const { chat, directory, login, asked } = await start();
  for (const name of ['ann', 'ben', 'cat', 'dan', 'eve']) directory.add(name);
  const [ann, ben] = [await login('ann'), await login('ben')];
  for (const name of ['cat', 'dan', 'eve']) await login(name);
  const isIn = async ({ token }: { token: string }) =>
    chat.sessions.authenticate(token).then(
      () => true,
      () => false,
    );
  directory.isDown = true;
  await asked();
  directory.isDown = false;
  const { people } = directory;
  const all = [...people];
  // As with a wrong filter.
  people.clear();
  await asked();
  directory.add('somebody else');
  await asked();
  expect([await isIn(ann), await isIn(ben)]).toEqual([true, true]);
  expect(chat.leaverTroubles()).toEqual(['held']);
  for (const [name, person] of all) if (name !== 'ann') people.set(name, person);
  await eventually('ann is out', async () => !(await isIn(ann)));
  expect(await isIn(ben)).toBe(true);
  await expect(login('ann')).rejects.toMatchObject({ reason: 'CREDENTIALS_WRONG' });
  directory.add('ann');
  expect((await login('ann')).account.id).toBe(ann.account.id);
  directory.isDown = true;
  await expect(login('ann')).rejects.toMatchObject({ reason: 'DIRECTORY_DOWN' });
});

it('takes a role without a new sign-in, unless most admins would lose it', async () => {
  const { chat, directory, login, asked } = await start();
  const names = ['ann', 'ben', 'cat', 'dan'];
  for (const name of names) directory.add(name, name, ['admins']);
  const ids: string[] = [];
  for (const name of names) ids.push((await login(name)).account.id);
  const admins = async () =>
    (await Promise.all(ids.map(async (id) => chat.administration.roleOf(id)))).filter(
      (role) => role !== 'member',
    );
  for (const name of names) directory.add(name);
  await asked();
  expect([(await admins()).length, chat.leaverTroubles()]).toEqual([4, ['held']]);
  for (const name of names.slice(1)) directory.add(name, name, ['admins']);
  await eventually('ann is no admin', async () => (await admins()).length === 3);
  expect(chat.leaverTroubles()).toEqual([]);
});

it('the last owner stays signed in until there is another', async () => {
  const { chat, directory, login, asked } = await start();
  for (const name of ['ann', 'ben']) directory.add(name);
  const [{ token }] = [await login('ann'), await login('ben')];
  const isIn = async () => (await reasonOf(chat.sessions.authenticate(token))) === 'none';
  await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  directory.people.delete('ann');
  await asked();
  expect([await isIn(), chat.leaverTroubles()]).toEqual([true, ['lastOwner']]);
  await chat.administration.setRole(operator, { username: 'ben', role: 'owner' });
  await eventually('ann is out', async () => !(await isIn()));
});

it('leavers whom an administrator has disabled do not keep later leavers in, and stay disabled', async () => {
  const { chat, directory, login, asked } = await start();
  const early = ['cat', 'dan', 'eve'];
  for (const name of ['ann', 'ben', ...early]) directory.add(name);
  const ann = await login('ann');
  await login('ben');
  for (const username of early) {
    await login(username);
    await chat.administration.disable(operator, { username });
  }
  for (const name of ['ann', ...early]) directory.people.delete(name);
  await eventually(
    'ann is out',
    async () => (await reasonOf(chat.sessions.authenticate(ann.token))) !== 'none',
  );
  directory.add('cat');
  await asked();
  expect(await reasonOf(login('cat'))).toBe('ACCOUNT_DISABLED');
});

it('only an owner can take the own account out of what the directory decides', async () => {
  const { chat, store, directory, login } = await start();
  directory.add('ann');
  const ann = await chat.sessions.authenticate((await login('ann')).token);
  await chat.accounts.setFirstPassword(ann, password);
  const [{ id } = { id: '' }] = (await chat.signIns.links(ann)).links;
  expect(await reasonOf(chat.signIns.unlink(ann, id))).toBe('LINK_REQUIRED');
  // The link to an entry that is gone does not take its place.
  const old = { provider: directoryId, issuer: directoryId, subject: 'old', label: 'old', createTime: 0 };
  await new IdentityLinks({ store }).put(ann.accountId, { ...old, username: '', admitted: false });
  expect(await reasonOf(chat.signIns.unlink(ann, id))).toBe('LINK_REQUIRED');
  await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  await chat.signIns.unlink(ann, id);
  expect((await chat.signIns.links(ann)).links).toMatchObject([{ label: 'old' }]);
});

it('somebody who has connected a new entry stays when the old one goes, and can return by either', async () => {
  const { chat, directory, login, asked } = await start();
  directory.add('ann', 'as contractor');
  const ann = await chat.sessions.authenticate((await login('ann')).token);
  directory.add('ann.low', 'as employee');
  await chat.directory.connect(ann, { username: 'ann.low', password: 'of the directory' });
  directory.people.delete('ann');
  await asked();
  expect((await login('ann.low')).account.id).toBe(ann.accountId);

  // She can leave, and come back by either entry.
  directory.add('somebody else');
  for (const [name, subject] of [
    ['ann', 'as contractor'],
    ['ann.low', 'as employee'],
  ] as const) {
    for (const one of ['ann', 'ann.low']) directory.people.delete(one);
    await eventually('ann is disabled', async () => (await reasonOf(chat.accounts.get('ann'))) !== 'none');
    await asked();
    directory.add(name, subject);
    expect((await login(name)).account.id).toBe(ann.accountId);
  }
  await chat.administration.disable(operator, { username: 'ann' });
  directory.add('ann', 'as contractor');
  await asked();
  expect(await reasonOf(login('ann'))).toBe('ACCOUNT_DISABLED');
});
