import { randomBytes } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import { chunksOf } from '../../src/chat/packs/pack-tables.js';
import { tables } from '../../src/chat/tables/tables.js';
import { TokenCipher } from '../../src/features/identity/single-sign-on/oidc/token-cipher.js';
import { exportStore } from '../../src/data/export/write/export-store.js';
import { writeExport } from '../../src/data/export/write/write-export.js';
import { signInTables } from '../../src/features/identity/single-sign-on/tables.js';
import { acmeTables } from '../../src/node/acme/acme-tables.js';
import { carryOver } from '../../src/operations/recovery/carry-over.js';
import { takeInventory } from '../../src/operations/recovery/inventory.js';
import { lostText, replaceLostPacks } from '../../src/operations/backup/lost-packs.js';
import { BlobError } from '../../src/storage/blobs/blob-store.js';
import type { Key, Store } from '../../src/storage/kv/store.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { backupText, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { importText, noWait, openStore } from '../testkit/data/transfer.js';
import {
  MemoryContents,
  historyOf,
  newGroup,
  packedText,
  packing,
  sendMany,
} from '../testkit/domain/packs.js';
import { say, startChat } from '../testkit/domain/test-chat.js';

it('lost packs become placeholders, with which the chat, packing and exports go on', async () => {
  const [{ store, folder }, blobs] = [await storeInFolder(), new MemoryContents()];
  const { chat, join } = await startChat({ store, ...packing(blobs) });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const direct = (await say(chat, ann, 'ben', 'hello')).conversationId;
  const group = await newGroup(chat, ann, ['ben']);
  await sendMany(chat, [ann], direct, 9);
  await sendMany(chat, [ann, ben, ben], direct, 2_100);
  await sendMany(chat, [ann], group, 10);
  await chat.threads.setTitle(ann, { conversationId: group, threadSeq: 6, title: 'Pumps' });
  const reply = { text: 'reply', clientMessageId: 'reply', knownSeq: undefined, threadSeq: 7 };
  await chat.messages.send(ben, { ...reply, target: { conversationId: group } });
  await sendMany(chat, [ann, ben], group, 70);
  await chat.packer.survey();
  const poll = { conversationId: group, seq: 8, text: '📊 Lunch?\n1️⃣ Pizza\n2️⃣ Soup' };
  await chat.changes.edit(ann, { ...poll, clientEditId: 'poll' });
  for (const conversationId of [direct, group]) {
    await chat.messages.delete(ann, { conversationId, seqs: [5], forEveryone: true });
    await blobs.remove(
      (await readPacks(store, conversationId)).packs.flatMap(chunksOf).map(({ name }) => name),
    );
  }
  const moment = await LmdbMoment.open(folder);
  onTestFinished(() => moment.close());

  const read = () => {
    throw new BlobError('UNAVAILABLE', 'the bucket does not respond');
  };
  await expect(takeInventory({ moment, blobs: { read } })).rejects.toThrow('the bucket');
  const { lostMessages } = await takeInventory({ moment, blobs });
  expect(lostMessages.filter(({ conversationId }) => conversationId === direct)).toMatchObject([
    { first: 1, last: 2_048, conversation: expect.stringMatching(/ann and ben|ben and ann/) as string },
    { first: 2_049 },
  ]);
  const data = await replaceLostPacks({ moment, blobs }, lostMessages);
  const [target, contents] = [await openStore(), new MemoryContents()];
  await restoreText(target, await backupText(data.moment, { contents: data.blobs }), { contents });
  expect(await packedText(target, contents, group)).not.toContain('Pizza');
  const recovered = (await startChat({ store: target, ...packing(contents) })).chat;
  for (const id of [direct, group]) {
    const history = await historyOf(recovered, ben, id);
    expect(history.find(({ seq }) => seq === 4)?.text).toBe(lostText);
    expect(history.find(({ seq }) => seq === 5)?.text).not.toBe(lostText);
    expect(history.at(-1)?.text).toMatch(/^text/);
    await recovered.messages.delete(ann, { conversationId: id, seqs: [4], forEveryone: true });
    await sendMany(recovered, [ben], id, 40);
  }
  await recovered.packer.survey();
  let text = '';
  const lines = exportStore(target, { now: () => 0, wait: noWait, contents });
  await writeExport(lines, async (part) => Promise.resolve(void (text += part)));
  await importText(await openStore(), text);
});

it("a recovery keeps public certificates and providers' tokens, but no secret of the old cluster", async () => {
  const [old, store] = [await openStore(), await openStore()];
  const put = async (key: Key, value: Uint8Array) =>
    old.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  const get = async (key: Key) => (await store.read([{ key }])).results[0]?.[0]?.value ?? new Uint8Array();
  const cipherOf = (of: Store) => new TokenCipher({ store: of, random: randomBytes });
  const secrets = [
    acmeTables.certificate.key('chat.example'),
    acmeTables.account.key('ca'),
    tables.linkSecret.key(),
  ];
  for (const key of secrets) await put(key, Buffer.from('old'));
  const key = signInTables.session.key('a'.repeat(22), 's');
  const session = { provider: 'work', issuer: 'i', subject: 'ann', sid: '', refreshExpireTime: 0 };
  await put(
    key,
    signInTables.session.encode({ ...session, refreshToken: await cipherOf(old).close('token') }),
  );

  await carryOver(old, store, 'new');
  expect((await Promise.all(secrets.map(get))).map(({ length }) => length)).toEqual([3, 0, 0]);
  const { refreshToken } = signInTables.session.decode(await get(key));
  expect(await cipherOf(store).open(refreshToken)).toBe('token');
  expect(await cipherOf(old).open(refreshToken)).toBeUndefined();
});
