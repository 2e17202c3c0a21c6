import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { SignedTokens } from '../../src/chat/auth/secrets/signed-tokens.js';
import { tables } from '../../src/chat/tables/tables.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { plainHasher, silentLogger } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const day = 86_400_000;

function start() {
  const inner = new MemoryStore();
  const world = { now: 1_700_000_000_000, isConfirmed: true, isDown: false };
  // A full store, which accepts only what may use the reserve.
  const store: Store = storeOver(inner, {
    commit: async (commit) =>
      world.isDown || !commit.reserve
        ? Promise.reject(new StoreError('OUT_OF_SPACE', 'full'))
        : inner.commit(commit),
  });
  const now = () => world.now;
  const confirmedNow = () => (world.isConfirmed ? world.now : undefined);
  const context = { store, now, confirmedNow, elapsed: now, random: randomBytes };
  const node = () => new SignedTokens({ ...context, hasher: plainHasher, logger: silentLogger });
  return { store, world, node, keyCount: async () => store.count(tables.signingKey.range()) };
}

it('accepts a token on every node, for its purpose and with its own signature only', async () => {
  const { node } = start();
  const signer = node();
  const [token, other] = await Promise.all([signer.seal('file', ['a']), signer.seal('file', ['b'])]);
  expect(await node().open('file', token)).toEqual(['a']);
  expect(await node().open('upload', token)).toBeUndefined();
  const sealed = token.slice(0, token.lastIndexOf('.'));
  for (const forged of [sealed, `${sealed}.`, sealed + other.slice(other.lastIndexOf('.'))])
    expect(await node().open('file', forged)).toBeUndefined();
});

it('refuses a token that is sealed but not signed', async () => {
  const tokens = start().node();
  const token = await tokens.seal('file', ['a']);
  expect(await tokens.open('file', token.slice(0, token.lastIndexOf('.')))).toBeUndefined();
});

it('stores one key a day, keeps it for the longest token, and deletes it by confirmed time', async () => {
  const { world, node, keyCount } = start();
  const signer = node();
  const [first] = await Promise.all([signer.seal('file', ['a']), signer.seal('file', ['b'])]);
  expect(await keyCount()).toBe(1);
  world.now += 15 * day;
  await signer.seal('file', []);
  expect(await node().open('file', first)).toEqual(['a']);
  Object.assign(world, { now: world.now + 2 * day, isConfirmed: false });
  await signer.seal('file', []);
  expect(await keyCount()).toBe(3);
  Object.assign(world, { now: world.now + day, isConfirmed: true });
  await signer.seal('file', []);
  expect(await keyCount()).toBe(3);
  expect(await node().open('file', first)).toBeUndefined();
});

it('signs nothing with a key that could not be stored, and tries again', async () => {
  const { world, node } = start();
  await node().seal('file', []);
  const signer = node();
  world.isDown = true;
  await expect(signer.seal('file', [])).rejects.toThrow('full');
  world.isDown = false;
  expect(await node().open('file', await signer.seal('file', ['a']))).toEqual(['a']);
});

it('ends all tokens with the shared secret', async () => {
  const { store, node } = start();
  const token = await node().seal('file', ['a']);
  await store.commit({
    reserve: true,
    checks: [],
    writes: [{ type: 'delete', key: tables.linkSecret.key() }],
  });
  expect(await node().open('file', token)).toBeUndefined();
});
