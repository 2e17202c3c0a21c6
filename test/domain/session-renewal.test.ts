import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import type { Commit } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const hour = 3_600_000;
const day = 24 * hour;

/** Ann's token, and what is written of her session after the login. */
async function start() {
  const store = await LmdbStore.open({ folder: await temporaryFolder() });
  const renewals: Commit[] = [];
  let held: Promise<void> | undefined;
  const watched = storeOver(store, {
    commit: async (commit, options) => {
      const renews = commit.writes.every(({ type, ...write }) => {
        return type === 'put' && 'key' in write && decodeKey(write.key)[2] === 's';
      });
      if (renews) {
        renewals.push(commit);
        await held;
      }
      return store.commit(commit, options);
    },
  });
  const { chat, clock } = await startChat({ store: watched });
  await chat.accounts.create({ username: 'ann', password });
  const login = async () => chat.sessions.login({ username: 'ann', password, deviceName: '' });
  const { token } = await login();
  const caller = await chat.sessions.authenticate(token);
  renewals.length = 0;
  return {
    store: watched,
    chat,
    clock,
    login,
    token,
    caller,
    renewals,
    hold: (until: Promise<void>) => {
      held = until;
    },
    expireTime: async () =>
      (await chat.sessions.list(caller)).find(({ current }) => current)?.expireTime ?? 0,
  };
}

it('a session that is used ends 90 days after its last use, for one write a day', async () => {
  const { chat, clock, login, token, renewals, expireTime } = await start();
  const { token: unused } = await login();
  renewals.length = 0;
  for (let use = 1; use <= 4; use += 1) {
    clock.now += 60 * day;
    await chat.sessions.authenticate(token);
    await eventually('it is renewed', async () => (await expireTime()) === clock.now + 90 * day);
    for (let call = 0; call < 5; call += 1) {
      clock.now += 4 * hour;
      await chat.sessions.authenticate(token);
    }
    expect(renewals).toHaveLength(use);
  }
  await expect(chat.sessions.authenticate(unused)).rejects.toMatchObject({ reason: 'SESSION_EXPIRED' });
  clock.now += 91 * day;
  await expect(chat.sessions.authenticate(token)).rejects.toMatchObject({ reason: 'SESSION_EXPIRED' });
});

it('a session that ends while it is being renewed stays ended, whichever node renews it', async () => {
  const { store, chat, clock, token, caller, renewals, hold } = await start();
  const { chat: other } = await startChat({ store, clock });
  clock.now += 2 * day;
  let release: () => void = () => undefined;
  hold(
    new Promise((resolve) => {
      release = resolve;
    }),
  );
  for (const node of [chat, other]) await node.sessions.authenticate(token);
  await eventually('both renew it', () => renewals.length === 2);
  await chat.sessions.logout(caller);
  release();
  clock.now += 2_000;
  for (const node of [chat, other]) {
    await expect(node.sessions.authenticate(token)).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
  }
  expect((await store.read([{ key: renewals[0]?.checks[0]?.key ?? new Uint8Array() }])).results).toEqual([
    [],
  ]);
});
