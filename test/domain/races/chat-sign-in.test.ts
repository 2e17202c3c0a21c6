// A request's commit is on its way while a rival completes on another node.
import { assert, describe, expect, it } from 'vitest';
import { SecondStepNeeded } from '../../../src/chat/auth/second-factor/second-step.js';
import { requireInvitationsIfNew, readSettings } from '../../../src/chat/service/service-settings.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import { transact } from '../../../src/chat/store-access/transaction.js';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { taskRecord } from '../../../src/chat/tasks/unfinished-tasks.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { minute } from '../../testkit/domain/bots.js';
import { startRaces } from '../../testkit/domain/races.js';
import { login, password, startChat } from '../../testkit/domain/test-chat.js';
import { appCode } from '../../testkit/external/authenticator-app.js';
import { MemoryStore } from '../../testkit/store/memory-store.js';
import { storeOver } from '../../testkit/store/store-over.js';

describe('wrong passwords', () => {
  const mistype = async (node: Chat, username = 'ann') =>
    reasonOf(node.sessions.login({ username, password: 'a wrong one', deviceName: '', origin: 'cafe' }));

  it.each<[string, number, (node: Chat) => Promise<unknown>]>([
    ['another node counts the fifth', 4, mistype],
    [
      'the owner signs in elsewhere',
      5,
      async (node) => node.sessions.login({ username: 'ann', password, deviceName: '', origin: 'home' }),
    ],
  ])('all count toward the delay while %s', async (_, count, request) => {
    const { chat, slow, race } = await startRaces();
    await race(
      tables.logins,
      async () => request(slow),
      async () => {
        for (let i = 0; i < count; i += 1) await mistype(chat);
      },
    );
    expect(await mistype(chat)).toBe('LOGIN_DELAYED');
  });

  it('leave no row of a deleted account that has never signed in', async () => {
    const { chat, slow, store, race } = await startRaces();
    const { id } = await chat.accounts.create({ username: 'cat', password });
    await race(
      tables.logins,
      async () => mistype(slow, 'cat'),
      async () => chat.administration.delete(operator, { username: 'cat', freeName: true }),
    );
    expect(await store.count(partitions.user.of(id))).toBe(0);
  });
});

describe('an authenticator app', () => {
  it('stays set up while its owner enters the password again', async () => {
    const { chat, slow, clock, ann, race } = await startRaces();
    const { secret, setup } = await chat.secondFactors.startCodes(ann, '');
    await race(
      tables.factors,
      async () => slow.secondFactors.prove(ann, { password }),
      async () => chat.secondFactors.confirmCodes(ann, { setup, code: appCode(secret, clock.now) }),
    );
    expect(await chat.secondFactors.isOn(ann.accountId)).toBe(true);
  });

  it("can be confirmed although two nodes have created the service's secret", async () => {
    const { chat, slow, clock, ann, ben, race } = await startRaces();
    let offer = { secret: '', setup: '' };
    await race(
      tables.linkSecret,
      async () => slow.secondFactors.startCodes(ben, ''),
      async () => (offer = await chat.secondFactors.startCodes(ann, '')),
    );
    const answer = { setup: offer.setup, code: appCode(offer.secret, clock.now) };
    expect(await reasonOf(chat.secondFactors.confirmCodes(ann, answer))).toBe('none');
  });
});

it('opens one session with one ticket, also on a remembered device', async () => {
  const { chat, slow, clock, ann, race } = await startRaces();
  const { secret, setup } = await chat.secondFactors.startCodes(ann, '');
  await chat.secondFactors.confirmCodes(ann, { setup, code: appCode(secret, clock.now) });
  clock.now += minute;
  const first = { username: 'ann', password, deviceName: '' };
  const { remembered: device } = await chat.sessions.login({
    ...first,
    second: { code: appCode(secret, clock.now), remember: true },
  });
  const needed = await chat.sessions.login(first).catch((error: unknown) => error);
  assert(needed instanceof SecondStepNeeded);
  const { ticket } = needed.step;
  const finish = (node: Chat) => async () =>
    node.sessions.login({ username: '', password: '', deviceName: 'Phone', ticket, second: { device } });
  await race(tables.session, finish(slow), finish(chat));
  expect((await chat.sessions.list(ann)).filter(({ deviceName }) => deviceName === 'Phone')).toHaveLength(1);
});

it('remembers a new browser while another one is forgotten', async () => {
  const { chat, slow, ann, race } = await startRaces();
  const from = async (id: string, deviceName = id) => {
    const device = { client: 'browser', browser: '', system: '', id, network: '' } as const;
    await chat.sessions.login({ username: 'ann', password, deviceName, device });
    const session = (await chat.sessions.list(ann)).find((one) => one.deviceName === deviceName);
    assert(session);
    return session;
  };
  const { id } = await from('laptop');
  await race(
    tables.devices,
    async () => slow.sessions.revoke(ann, id),
    async () => from('phone'),
  );
  expect((await from('phone', 'again')).isNew ?? false).toBe(false);
});

it("completes an account's interrupted deletion despite a new password", async () => {
  const { chat, slow, store, clock, ben, race } = await startRaces();
  const deletion = taskRecord({ kind: 'delete', folded: 'ben', keepSession: '', passwordHash: '' });
  await race(
    tables.task,
    async () => slow.accounts.changePassword(ben, { oldPassword: password, newPassword: password }),
    // A node stores the deletion, and crashes.
    async () => transact(store, (tx) => tx.put(tables.task.at(ben.accountId), deletion)),
  );
  await startChat({ store, clock, alone: true });
  expect(await reasonOf(login(chat, 'ben'))).toBe('CREDENTIALS_WRONG');
  expect(await store.count(partitions.user.of(ben.accountId))).toBe(0);
});

it('keeps sign-up closed while another node of a new service starts', async () => {
  const store = new MemoryStore();
  await raiseSchema(store);
  const slowStore = storeOver(store, {
    async commit(commit, options) {
      const { chat } = await startChat({ store, isMyTurn: () => false });
      await chat.settings.update(operator, { registration: 'closed' });
      return store.commit(commit, options);
    },
  });
  await requireInvitationsIfNew(slowStore);
  expect(await readSettings(store)).toMatchObject({ registration: 'closed' });
});

it('keeps an entry of the audit log that is added while an account is deleted', async () => {
  const { chat, slow, race } = await startRaces();
  await race(
    tables.logHead,
    async () => slow.administration.delete(operator, { username: 'ben', freeName: true }),
    undefined,
    async () => chat.settings.update(operator, { logDays: 400 }),
  );
  await chat.settings.update(operator, { logDays: 500 });
  const query = { username: '', actsOnly: true, pageSize: 10, pageToken: '' };
  const { items } = await chat.auditLog.list(operator, query);
  expect(items.flatMap(({ subject, after }) => (subject === 'logDays' ? after : []))).toEqual(['500', '400']);
});
