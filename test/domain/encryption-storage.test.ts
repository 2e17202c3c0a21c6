// What exports, backups, holds, deletions and drills do with encrypted conversations and their keys.
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import type { Line } from '../../src/export-format/export-line.js';
import type { Chat } from '../../src/features/create-chat.js';
import { encryptionTables } from '../../src/features/identity/encryption-keys/tables.js';
import { encryptedPlaceholder, encryptionLimits } from '../../src/model/content/encryption.js';
import type { Store } from '../../src/storage/kv/store.js';
import { restoreText } from '../testkit/data/backup.js';
import { MemoryTarget, newSource, snapshotText } from '../testkit/data/repository.js';
import { bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import {
  createEncrypted,
  joinEncrypted,
  keyProof,
  sendEncrypted,
  setUpEncryption,
} from '../testkit/domain/encryption.js';
import { MemoryContents, historyOf, inStore, packedText, packing } from '../testkit/domain/packs.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { storedData } from '../testkit/store/stored-data.js';

const { backupKey } = encryptionTables;

const trustPart = { index: 3, statement: '{}', signature: 'signed' };

/** Of the greatest length, and with characters that JSON escapes. */
const ciphertextOf = (name: string) => `{${name}`.padEnd(encryptionLimits.ciphertextBytes, '"');
const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Line);

async function backUpKey(chat: Chat, caller: Caller, conversationId: string): Promise<void> {
  await chat.keyBackup.put(caller, keyProof, [
    { conversationId, keyId: 'k', firstIndex: 3, data: '{}', identityId: '' },
  ]);
}

/** Ben has a row in every table, and Ann's message has been edited. */
async function start(options: Parameters<typeof startChat>[0] = {}) {
  const world = await startChat(options);
  const { chat } = world;
  const [ann, ben] = [await joinEncrypted(world, 'ann'), await joinEncrypted(world, 'ben')];
  const id = await createEncrypted(chat, ann, ['ben'], { handle: 'breach' });
  await setUpEncryption(chat, ben);
  const { devices, dehydrated } = await chat.encryptionKeys.own(ben);
  const items = [devices[0].device.deviceId, dehydrated?.deviceId ?? '', 'history'].flatMap((inbox) =>
    Array.from({ length: 6 }, (_, i) => ({ accountId: ben.accountId, inbox, content: `key ${i}` })),
  );
  await chat.inboxes.send(ann, id, items);
  await chat.encryptionKeys.putSignature(ben, { keyProof, accountId: ann.accountId, signature: 'signed' });
  await chat.deviceMemory.putTrust(ben, { keyProof, parts: [trustPart], previousSignatures: [] });
  await chat.deviceMemory.advance(ben, [], 'mark');
  await backUpKey(chat, ben, id);
  const { seq } = await sendEncrypted(chat, ann, id, { ciphertext: ciphertextOf('first') });
  const { membersVersion } = await chat.rosters.get(ann, id, 0);
  const encrypted = { ciphertext: ciphertextOf('second'), mentions: [], membersVersion };
  await chat.changes.edit(ann, { conversationId: id, seq, text: '', clientEditId: 'edit', encrypted });
  const remove = async () =>
    chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  return { ...world, ann, ben, id, seq, remove };
}

/** The feature's rows by the names of their tables. */
async function rowsIn(store: Store) {
  const all = await storedData(store);
  const entries = Object.entries(encryptionTables).map(([name, table]) => {
    const rows = all.filter(({ key }) => table.has(key));
    return [name, rows.map(({ key, value }) => Buffer.concat([key, value]).toString('latin1'))] as const;
  });
  return Object.fromEntries(entries);
}

const withoutDevices = {
  device: [],
  deviceMark: [],
  deviceInbox: [],
  deviceItem: [],
  deviceCount: [],
  change: [],
};

describe('an export', () => {
  it('carries all keys but those of devices, and the longest ciphertexts, also as held texts', async () => {
    const { chat, store, ann, id, remove } = await start();
    await sendEncrypted(chat, ann, id, { ciphertext: ciphertextOf('third') });
    await chat.holds.begin(operator, { conversationId: id });
    await remove();
    const [text, rows] = [await exportText(store), await rowsIn(store)];
    expect(Object.values(rows).filter(({ length }) => length === 0)).toEqual([]);
    for (const name of ['first', 'second', 'third'])
      expect(text).toContain(JSON.stringify(ciphertextOf(name)));

    const copy = await openStore();
    await importText(copy, text);
    expect(await rowsIn(copy)).toEqual({
      ...rows,
      ...withoutDevices,
      accountShare: [],
      backupUsage: [],
      trust: [],
    });
    expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
    const moved = (await startChat({ store: copy })).chat;
    expect(await moved.setup.allowsEncryption()).toBe(true);
    expect((await moved.rosters.get(await login(moved, 'ann'), id, 0)).membersVersion).toBeGreaterThan(0);
  });

  it('can be imported if only the conversation is left, and a forbidding workspace stays so', async () => {
    const { chat, store, ann, ben } = await start();
    await chat.setup.allowEncryption(operator, false);
    const ranges = Object.values(encryptionTables).flatMap((table) =>
      [ann, ben].map(({ accountId }) => table.startingWith(accountId)),
    );
    await store.commit({
      checks: [],
      writes: ranges.map(({ start, end }) => ({ type: 'deleteRange', start, end })),
    });
    const [text, copy] = [await exportText(store), await openStore()];
    await importText(copy, text);
    expect(await (await startChat({ store: copy })).chat.setup.allowsEncryption()).toBe(false);
  });

  it('is refused without the roster, with a gap in it, or with a long text in a plain channel', async () => {
    const { store, id } = await start();
    const lines = linesOf(await exportText(store)).slice(0, -1);
    const withoutRoster = lines.filter(({ type }) => type !== 'roster_entry');
    const asPlain = withoutRoster
      .filter(({ type }) => !['backup_key', 'key_inbox_item'].includes(type))
      .map((line) => JSON.parse(JSON.stringify(line).replaceAll(id, id.replace('e2ee', 'open'))) as Line);
    for (const [changed, problem] of [
      [withoutRoster, 'has no roster'],
      [lines.map((line) => (line.type === 'roster_entry' ? { ...line, position: 1 } : line)), 'out of order'],
      [asPlain, 'malformed text'],
    ] as const)
      await expect(importText(await openStore(), sealed(changed))).rejects.toThrow(problem);
  });
});

it('a snapshot in a repository restores all keys but those of devices', async () => {
  const [source, target] = [await newSource({ messages: 0 }), new MemoryTarget()];
  await start({ store: source.store });
  const copy = await openStore();
  await restoreText(copy, await snapshotText(target, (await source.write(target)).name));
  expect(await rowsIn(copy)).toEqual({ ...(await rowsIn(source.store)), ...withoutDevices });
});

it('an account file marks ciphertexts, also held ones, and lists devices without any secret', async () => {
  const { chat, ann, ben, seq, remove } = await start();
  const marked = (name: string) => ({ text: encryptedPlaceholder, ciphertext: ciphertextOf(name) });
  const own = linesOf((await chat.accountFiles.own(ben, '')).text);
  const ofType = (lines: readonly Line[], wanted: string) => lines.filter(({ type }) => type === wanted);
  expect(ofType(own, 'group')).toMatchObject([{ encrypted: true }]);
  expect(ofType(own, 'message')).toMatchObject([marked('second')]);
  expect(ofType(own, 'encryption_device')).toMatchObject([{ approved: true }]);
  expect(Object.keys(ofType(own, 'encryption_identity')[0])).toEqual(['type', 'id', 'public_keys']);

  await chat.holds.begin(operator, { username: 'ann' });
  await remove();
  const held = linesOf((await chat.accountFiles.ofOther(operator, { username: 'ann', pageToken: '' })).text);
  expect(ofType(held, 'account')).toMatchObject([{ id: ann.accountId }]);
  expect(ofType(held, 'message')).toMatchObject([
    { seq, deleted: true, ...marked('second'), earlier: [marked('first')] },
  ]);
});

it('ciphertexts are packed, and erased from packs by an admin and by retention', async () => {
  const contents = new MemoryContents();
  const { chat, store, clock, ann, ben, id, seq } = await start(packing(contents));
  for (let i = 0; i < 70; i += 1)
    await sendEncrypted(chat, ann, id, { ciphertext: ciphertextOf(`later${i}`) });
  const history = await historyOf(chat, ben, id);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBeLessThan(10);
  expect(await historyOf(chat, ben, id)).toEqual(history);
  const stored = async () => {
    await chat.packer.survey();
    const rows = (await storedData(store)).map(({ value }) => Buffer.from(value).toString());
    return [
      ...new Set(`${await packedText(store, contents, id)}${rows.join()}`.match(/\{(first|second|later)/g)),
    ].sort();
  };
  expect(await stored()).toEqual(['{first', '{later', '{second']);
  await chat.moderation.erase(operator, { conversationId: id, seqs: [seq] });
  expect(await stored()).toEqual(['{later']);
  clock.now += 2 * 86_400_000;
  await startChat({
    store,
    clock,
    ...packing(contents),
    retention: { maxAge: 86_400_000, first: 1, interval: 5 },
  });
  await eventually('retention has erased the rest', async () => (await stored()).length === 0);
});

it("a former member's backed-up keys last as long as the conversation or its hold", async () => {
  const { chat, store, ann, ben, id } = await start();
  const keys = async () => store.count(backupKey.startingWith(ben.accountId));
  await chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false });
  await chat.holds.begin(operator, { conversationId: id });
  await chat.groups.delete(ann, id);
  expect(await keys()).toBe(1);
  await chat.holds.end(operator, { conversationId: id });
  await eventually(
    'only the head is left',
    async () => (await store.count(partitions.conversation.of(id))) === 1,
  );
  expect(await keys()).toBe(0);
  await backUpKey(chat, ben, id);
  expect(await keys()).toBe(0);
});

it("deleting an account deletes its keys, and the others' conversation goes on", async () => {
  const { chat, store, ann, ben, id } = await start();
  await chat.accounts.delete(ben, { password });
  expect(await store.count(partitions.user.of(ben.accountId))).toBe(0);
  await sendEncrypted(chat, ann, id);
  await importText(await openStore(), await exportText(store));
});

it('a drill reports who has no usable keys, but only where encryption is allowed and used', async () => {
  const world = await startChat({ isMyTurn: () => false, ...packing(new MemoryContents()) });
  const { chat, join } = world;
  await join('dan');
  const report = async (id: string, to: readonly string[] = []) => {
    await chat.drills.admin.start(operator, id, to);
    const { results } = await chat.drills.admin.results(operator, id);
    return Object.fromEntries(results.map(({ username, encryption }) => [username, encryption]));
  };
  await chat.setup.allowEncryption(operator, true);
  expect(await report('unused')).toEqual({ dan: undefined });
  const ann = await joinEncrypted(world, 'ann');
  await chat.sessions.logout(await joinEncrypted(world, 'ben'));
  expect(await report('used')).toEqual({ ann: 'ready', ben: 'noDevice', dan: 'notSetUp' });
  await createEncrypted(chat, ann, []);
  expect(await report('without-users', ['dan'])).toEqual({ dan: 'notSetUp' });
  await chat.setup.allowEncryption(operator, false);
  expect(await report('forbidden', ['dan'])).toEqual({ dan: undefined });
});

it("another chat's channel is never merged into an encrypted one", async () => {
  const { chat } = await start();
  const place = { source: 'slack', key: 'C1', mergeInto: 'breach' };
  expect(await chat.imports.as(operator).get({ place, afterSeq: 0, handles: [] })).toMatchObject({
    headSeq: 0,
  });
});

it('trusted keys are replaced only by a device that has read them, and within their limits', async () => {
  const { chat, ben } = await start();
  const put = async (change: object, previousSignatures = ['signed']) =>
    chat.deviceMemory.putTrust(ben, { keyProof, parts: [{ ...trustPart, ...change }], previousSignatures });
  expect(await put({ signature: 'blind' }, [])).toEqual({ outdated: true });
  await expect(put({ index: 16 })).rejects.toMatchObject({ reason: 'ENCRYPTION_INVALID' });
  await expect(put({ statement: 'x'.repeat(32_769) })).rejects.toMatchObject({
    reason: 'ENCRYPTION_CONTACTS_TOO_MANY',
  });
  await put({ signature: 'later' });
  const { identityId } = await chat.encryptionKeys.own(ben);
  expect(await chat.deviceMemory.trust(ben, identityId)).toEqual({
    parts: [{ ...trustPart, signature: 'later' }],
    current: true,
  });
});
