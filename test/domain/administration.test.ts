import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { ServiceRole } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Actor } from '../../src/chat/service/staff.js';
import { adminTables } from '../../src/features/workspace/admin/tables.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { Subscriber, allPages, login, password, say, startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const everybody = { pattern: '*', pageSize: 0, pageToken: '' };
const roles = ['owner', 'administrator', 'member', 'guest'] as const;

describe('the last backup', () => {
  it('is the newest one that the service was told of, and never one to come', async () => {
    const { first, nodes } = await startService(2);
    const { clock, chat } = first;
    const ann = actorOf(await joinAs(first, 'ann', 'administrator'));
    const ben = actorOf(await first.join('ben'));
    const { backups } = nodes[1]?.chat ?? chat;
    expect(await backups.get(ann)).toBeUndefined();
    expect(await reasonOf(backups.get(ben))).toBe('ADMINISTRATORS_ONLY');
    expect(await reasonOf(backups.note(ben, clock.now))).toBe('ADMINISTRATORS_ONLY');
    await backups.note(operator, clock.now - 2_000);
    await chat.backups.note(operator, clock.now - 5_000);
    expect(await backups.get(ann)).toBe(clock.now - 2_000);
    await chat.backups.note(ann, clock.now + 86_400_000);
    expect(await backups.get(ann)).toBe(clock.now);
    const query = { username: '', actsOnly: true, pageSize: 2, pageToken: '' };
    const { items } = await chat.auditLog.list(ann, query);
    expect(items).toMatchObject([
      { action: 'backup.create', actor: 'ann' },
      { action: 'backup.create', actor: 'root' },
    ]);
  });
});

describe('roles of the service', () => {
  it('are given by whoever can open the data folder, and by owners', async () => {
    const { first } = await startService();
    const { chat } = first;
    const ann = await first.join('ann');
    await first.join('ben');
    expect(await chat.administration.roleOf(ann.accountId)).toBe('member');
    expect(await reasonOf(chat.administration.list(actorOf(ann), everybody))).toBe('ADMINISTRATORS_ONLY');
    const owner = await chat.administration.setRole(operator, { username: 'ANN', role: 'owner' });
    expect(owner).toMatchObject({ username: 'ann', role: 'owner', state: 'active' });
    expect(await chat.administration.roleOf(ann.accountId)).toBe('owner');
    for (const role of roles) {
      const given = await chat.administration.setRole(actorOf(ann), { username: 'ben', role });
      expect(given.role).toBe(role);
    }
  });

  it('let each do what docs/admin/people.md says, and nothing else', async () => {
    const { first } = await startService();
    const { administration: admin, accounts } = first.chat;
    const people = new Map<ServiceRole, Actor>();
    for (const role of roles) people.set(role, actorOf(await joinAs(first, role, role)));
    let made = 0;
    /** What each of the roles is told that does something to a new account with a role. */
    const outcomes = async (
      subject: ServiceRole,
      act: (actor: Actor, username: string) => Promise<unknown>,
    ) => {
      const found: string[] = [];
      for (const role of roles) {
        const username = `subject${(made += 1)}`;
        await joinAs(first, username, subject);
        found.push(await reasonOf(act(people.get(role) ?? operator, username)));
      }
      return found;
    };
    const [no, ownersOnly] = ['ADMINISTRATORS_ONLY', 'SERVICE_OWNERS_ONLY'];
    const acts: ((actor: Actor, username: string) => Promise<unknown>)[] = [
      (actor, username) => admin.disable(actor, { username }),
      (actor, username) => admin.enable(actor, { username }),
      (actor, username) => admin.endSessions(actor, { username }),
      (actor, username) => admin.delete(actor, { username, freeName: true }),
      (actor, username) => admin.setRole(actor, { username, role: 'guest' }),
    ];
    for (const act of acts) {
      expect(await outcomes('member', act)).toEqual(['none', 'none', no, no]);
      expect(await outcomes('administrator', act)).toEqual(['none', ownersOnly, no, no]);
    }
    const promote = (actor: Actor, username: string) =>
      admin.setRole(actor, { username, role: 'administrator' });
    expect(await outcomes('member', promote)).toEqual(['none', ownersOnly, no, no]);
    const create = (actor: Actor, username: string) =>
      admin.create(actor, { username: `${username}x`, password, role: undefined });
    expect(await outcomes('member', create)).toEqual(['none', 'none', no, no]);
    const list = (actor: Actor) => admin.list(actor, everybody);
    expect(await outcomes('member', list)).toEqual(['none', 'none', no, no]);
    const release = (actor: Actor, username: string) => admin.release(actor, { username });
    expect(await outcomes('member', release)).toEqual(['ACCOUNT_NOT_DELETED', 'ACCOUNT_NOT_DELETED', no, no]);
    expect(await reasonOf(accounts.get('nobody'))).toBe('ACCOUNT_NOT_FOUND');
  });

  it('never leave the service without its last owner', async () => {
    const { first, nodes } = await startService(2);
    const { chat } = first;
    const [ann, ben] = [await joinAs(first, 'ann', 'owner'), await joinAs(first, 'ben', 'owner')];
    // Both take the other's role at once, on different nodes.
    const other = nodes[1] ?? first;
    const outcomes = await Promise.all([
      reasonOf(chat.administration.setRole(actorOf(ann), { username: 'ben', role: 'member' })),
      reasonOf(other.chat.administration.setRole(actorOf(ben), { username: 'ann', role: 'member' })),
    ]);
    expect(outcomes.sort()).toEqual(['ADMINISTRATORS_ONLY', 'none']);
    const all = (await chat.administration.list(operator, everybody)).items;
    const [last] = all.filter(({ role }) => role === 'owner');
    expect(all.filter(({ role }) => role === 'owner')).toHaveLength(1);
    const subject = { username: last?.username ?? '' };
    const caller = subject.username === 'ann' ? ann : ben;
    expect(await reasonOf(chat.administration.disable(operator, subject))).toBe('LAST_SERVICE_OWNER');
    expect(await reasonOf(chat.administration.delete(operator, { ...subject, freeName: false }))).toBe(
      'LAST_SERVICE_OWNER',
    );
    expect(await reasonOf(chat.accounts.delete(caller, { password }))).toBe('LAST_SERVICE_OWNER');
    expect(await reasonOf(chat.administration.setRole(operator, { ...subject, role: 'guest' }))).toBe(
      'LAST_SERVICE_OWNER',
    );
  });

  it('that are taken away while a call is on its way make it fail', async () => {
    const { first, store } = await startService();
    const eve = await joinAs(first, 'eve', 'administrator');
    await first.join('ben');
    // Once its right was looked up, and before it acts.
    let before: (() => Promise<unknown>) | undefined;
    const slow = storeOver(store, {
      commit: async (...commit) => {
        const act = before;
        before = undefined;
        await act?.();
        return store.commit(...commit);
      },
    });
    const { chat } = await startChat({ store: slow });
    before = () => first.chat.administration.setRole(operator, { username: 'eve', role: 'member' });
    expect(await reasonOf(chat.administration.disable(actorOf(eve), { username: 'ben' }))).toBe(
      'ADMINISTRATORS_ONLY',
    );
    expect((await first.chat.accounts.get('ben')).username).toBe('ben');
  });
});

describe('disabling an account', () => {
  it('ends its sessions and streams on every node, and enabling it brings everything back', async () => {
    const { first, nodes } = await startService(2);
    const other = nodes[1] ?? first;
    const [ann, ben] = [await first.join('ann'), await first.join('ben')];
    await say(first.chat, ann, 'ben', 'before');
    const token = async (chat: typeof first.chat) =>
      (await chat.sessions.login({ username: 'ben', password, deviceName: '' })).token;
    const [here, there] = [await token(first.chat), await token(other.chat)];
    await other.chat.sessions.authenticate(here);
    const stream = new Subscriber(other.chat, ben);
    await stream.next();
    await first.chat.administration.disable(operator, { username: 'ben' });
    expect(await reasonOf(first.chat.sessions.authenticate(here))).toBe('SESSION_ENDED');
    await eventually('the other node knows', async () => {
      return (await reasonOf(other.chat.sessions.authenticate(here))) === 'SESSION_ENDED';
    });
    expect(await reasonOf(other.chat.sessions.authenticate(there))).toBe('SESSION_ENDED');
    expect(await reasonOf(stream.until(() => false))).toBe('SESSION_ENDED');
    expect(await reasonOf(token(first.chat))).toBe('ACCOUNT_DISABLED');
    const wrong = { username: 'ben', password: 'something else', deviceName: '' };
    expect(await reasonOf(first.chat.sessions.login(wrong))).toBe('CREDENTIALS_WRONG');
    expect(await reasonOf(first.chat.accounts.get('ben'))).toBe('ACCOUNT_NOT_FOUND');
    expect(await reasonOf(first.chat.accounts.create({ username: 'BEN', password }))).toBe('USERNAME_TAKEN');
    const profile = async () => (await first.chat.profiles.get([ben.accountId]))[0];
    expect(await profile()).toMatchObject({ username: 'ben', disabled: true });
    // Whoever has talked with him finds what was said by his name, on every node.
    const cat = await first.join('cat');
    const read = async (caller: typeof ann) =>
      other.chat.messages.list(caller, {
        ...everybody,
        beforeSeq: undefined,
        afterSeq: undefined,
        target: { username: 'ben' },
      });
    expect((await read(ann)).items.map(({ text }) => text)).toEqual(['before']);
    expect(await reasonOf(read(cat))).toBe('ACCOUNT_NOT_FOUND');
    await other.chat.administration.enable(operator, { username: 'ben' });
    expect(await profile()).not.toHaveProperty('disabled');
    const again = await login(first.chat, 'ben');
    const [conversation] = (await first.chat.conversations.list(again, everybody)).items;
    expect(conversation).toMatchObject({ title: 'ann', unreadCount: 1 });
  });

  it('says so, and not that the password is wrong, while the account is being enabled again', async () => {
    const { first, store } = await startService();
    await first.join('ben');
    const key = tables.account.key('ben');
    const value = (await store.read([{ key }])).results[0]?.[0]?.value ?? new Uint8Array();
    await first.chat.administration.disable(operator, { username: 'ben' });
    // The first of the two steps.
    await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
    expect(await reasonOf(login(first.chat, 'ben'))).toBe('ACCOUNT_DISABLED');
  });

  it('says so to who logs in meanwhile, whatever has been written of it', async () => {
    const { first, store } = await startService();
    await first.join('ben');
    const key = tables.account.key('ben');
    const read = async () => (await store.read([{ key }])).results[0]?.[0]?.value ?? new Uint8Array();
    const enabled = await read();
    await first.chat.administration.disable(operator, { username: 'ben' });
    const disabled = await read();
    await first.chat.administration.enable(operator, { username: 'ben' });
    let reads = 0;
    let last = 0;
    const { chat } = await startChat({
      store: storeOver(store, {
        read: async (...read) => {
          reads += 1;
          if (reads === last)
            await store.commit({ checks: [], writes: [{ type: 'put', key, value: disabled }] });
          return store.read(...read);
        },
      }),
    });
    const outcomes = new Set<string>();
    do {
      await store.commit({ checks: [], writes: [{ type: 'put', key, value: enabled }] });
      reads = 0;
      last += 1;
      outcomes.add(await reasonOf(login(chat, 'ben')));
    } while (reads >= last);
    expect([...outcomes].sort()).toEqual(['ACCOUNT_DISABLED', 'none']);
  });

  it('keeps out who logs in at the same moment', async () => {
    const { first } = await startService();
    for (let round = 0; round < 20; round += 1) {
      const username = `ben${round}`;
      await first.chat.accounts.create({ username, password });
      const logins = Array.from({ length: 5 }, () =>
        first.chat.sessions.login({ username, password, deviceName: '' }),
      );
      const settled = Promise.allSettled(logins);
      await first.chat.administration.disable(operator, { username });
      for (const outcome of await settled) {
        if (outcome.status === 'rejected') continue;
        expect(await reasonOf(first.chat.sessions.authenticate(outcome.value.token))).toBe('SESSION_ENDED');
      }
    }
  });

  it('ends its sessions at once also where another node was quicker to carry it out', async () => {
    const { first, store } = await startService();
    await first.join('ben');
    let quicker: (() => Promise<unknown>) | undefined;
    let tell: (() => void) | undefined;
    let news = Promise.resolve();
    const late = storeOver(store, {
      commit: async (...commit) => {
        const result = await store.commit(...commit);
        const act = quicker;
        quicker = undefined;
        await act?.();
        return result;
      },
      async *changes(after, options) {
        for await (const batch of store.changes(after, options)) {
          await news;
          yield batch;
        }
      },
    });
    const { chat } = await startChat({ store: late });
    const { token } = await chat.sessions.login({ username: 'ben', password, deviceName: '' });
    await chat.sessions.authenticate(token);
    news = new Promise((resolve) => {
      tell = resolve;
    });
    quicker = () => first.chat.administration.disable(operator, { username: 'ben' });
    await chat.administration.disable(operator, { username: 'ben' });
    const outcome = await reasonOf(chat.sessions.authenticate(token));
    tell?.();
    expect(outcome).toBe('SESSION_ENDED');
  });

  it('is finished by another node wherever its own has died', async () => {
    for (let commits = 0, outcome = ''; outcome !== 'none'; commits += 1) {
      const { first, store } = await startService();
      const ben = await first.join('ben');
      const dying = await startChat({ store: dyingAfter(store, commits) });
      outcome = await reasonOf(dying.chat.administration.disable(operator, { username: 'ben' }));
      const begun = commits > 0;
      await eventually('it is done or was never begun', async () => {
        const [orders = []] = (await store.read([adminTables.order.range()])).results;
        return orders.length === 0;
      });
      const [{ state } = { state: '' }] = (await first.chat.administration.list(operator, everybody)).items;
      expect([commits, state]).toEqual([commits, begun ? 'disabled' : 'active']);
      if (begun) expect(await reasonOf(first.chat.sessions.list(ben))).toBe('SESSION_ENDED');
    }
  });
});

describe('deleting and creating accounts for others', () => {
  it('keeps the name until it is released', async () => {
    const { first } = await startService();
    const { administration: admin, accounts } = first.chat;
    await first.join('ben');
    await admin.delete(operator, { username: 'ben', freeName: false });
    expect(await reasonOf(accounts.get('ben'))).toBe('ACCOUNT_NOT_FOUND');
    expect(await reasonOf(accounts.create({ username: 'ben', password }))).toBe('USERNAME_TAKEN');
    expect(await reasonOf(admin.enable(operator, { username: 'ben' }))).toBe('ACCOUNT_NOT_FOUND');
    const listed = await allPages((pageToken) => admin.list(operator, { ...everybody, pageToken }));
    expect(listed).toMatchObject([{ username: 'ben', state: 'reserved' }]);
    await admin.release(operator, { username: 'ben' });
    await first.join('ben');
    await admin.delete(operator, { username: 'ben', freeName: true });
    await first.join('ben');
  });

  it('makes an account once, however many want its name', async () => {
    const { first, nodes } = await startService(3);
    for (let round = 0; round < 10; round += 1) {
      const username = `ben${round}`;
      const request = { username, password, role: undefined };
      const outcomes = await Promise.all([
        ...nodes.map(({ chat }) => reasonOf(chat.administration.create(operator, request))),
        reasonOf(first.chat.accounts.create({ username, password })),
      ]);
      expect(outcomes.sort()).toEqual(['USERNAME_TAKEN', 'USERNAME_TAKEN', 'USERNAME_TAKEN', 'none']);
      await login(first.chat, username);
    }
  });

  it('lets nobody in without a password', async () => {
    const { first } = await startService();
    await first.chat.administration.create(operator, { username: 'ben', password: '', role: 'guest' });
    for (const guess of ['plain ', 'undefined', '']) {
      const reason = await reasonOf(
        first.chat.sessions.login({ username: 'ben', password: guess, deviceName: '' }),
      );
      expect(['CREDENTIALS_WRONG', 'PASSWORD_MISSING']).toContain(reason);
    }
  });
});

it('a full store refuses new accounts as a whole, and goes on with everything else', async () => {
  const { store } = await startService();
  const full = storeOver(store, {
    commit: (commit, options) =>
      commit.reserve ? store.commit(commit, options) : Promise.reject(new StoreError('OUT_OF_SPACE', 'full')),
  });
  const { administration, accounts } = (await startChat({ store: full, sweep: 3_600_000, retry: 1 })).chat;
  await expect(
    administration.create(operator, { username: 'ann', password, role: 'member' }),
  ).rejects.toThrow(expect.objectContaining({ code: 'OUT_OF_SPACE' }) as Error);
  expect(await reasonOf(accounts.get('ann'))).toBe('ACCOUNT_NOT_FOUND');
  await (await startChat({ store })).join('ben');
  const disabled = await administration.disable(operator, { username: 'ben' });
  expect(disabled.state).toBe('disabled');
});
