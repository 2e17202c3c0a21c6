import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateHybridIdentity, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { expect, it, vi } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { sha256 } from '../../src/data/repository/bytes.js';
import { manifestPath } from '../../src/data/repository/layout.js';
import { chooseSnapshot, listSnapshots } from '../../src/data/repository/list-snapshots.js';
import { encodeManifest, readManifest } from '../../src/data/repository/manifest.js';
import { readSnapshot } from '../../src/data/repository/read-snapshot.js';
import { withScratchFolder } from '../../src/data/repository/scratch-folder.js';
import { compareRestored, verifyDeep } from '../../src/data/repository/verify-deep.js';
import { verifySnapshot } from '../../src/data/repository/verify-snapshot.js';
import { inOrder } from '../../src/data/store-io/in-order.js';
import { inBlocks } from '../../src/storage/blobs/blob-store.js';
import {
  MemoryTarget,
  identity,
  newSource,
  objectPaths,
  recipient,
  snapshotText,
} from '../testkit/data/repository.js';
import { chunksOf } from '../testkit/data/transfer.js';
import { MemoryContents, packing, sendMany } from '../testkit/domain/packs.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function start() {
  const [source, target] = [await newSource(), new MemoryTarget()];
  const file = await source.addFile();
  await source.addFile(200);
  const { name } = await source.write(target);
  const [one = '', two = ''] = await objectPaths(target, name, 'content');
  return { source, target, file, name, one, two };
}

it('a snapshot reads as the backup file, passes a trial restore, and reads files and packs once', async () => {
  const [source, target] = [await newSource({ messages: 0 }), new MemoryTarget()];
  const packs = new MemoryContents();
  vi.spyOn(source.contents, 'put').mockImplementation(packs.put.bind(packs));
  const read = vi.spyOn(source.contents, 'read').mockImplementation(async function* (chunk, from, to) {
    yield* inBlocks(packs.read(chunk, from, to));
  });
  const { chat, join: register } = await startChat({ store: source.store, ...packing(packs) });
  const [ann] = [await register('ann'), await register('ben')];
  const { conversationId } = await say(chat, ann, 'ben', 'hello');
  await sendMany(chat, [ann], conversationId, 70);
  const reaction = { conversationId, seq: 1, emoji: '👍' };
  await chat.changes.react(ann, { ...reaction, remove: false });
  await chat.packer.survey();
  // Leaves tombstones.
  await chat.changes.react(ann, { ...reaction, remove: true });
  await source.addFile(300_000);
  const first = await source.write(target);
  expect((await objectPaths(target, first.name, 'content')).length).toBeGreaterThan(1);
  await chat.messages.delete(ann, { conversationId, seqs: [71], forEveryone: true });
  await chat.close();
  read.mockClear();
  const { name } = await source.write(target);
  expect(read).not.toHaveBeenCalled();
  expect(await snapshotText(target, name)).toBe(await source.backup());
  const scratch = await temporaryFolder();
  const { trailer } = await verifyDeep({ open: () => readSnapshot(target, name, [identity]), scratch });
  expect(trailer.counts).toMatchObject({ accounts: 2, messages: 71 });
  expect(await readdir(scratch)).toEqual([]);
});

it('a new message in every conversation costs a small part, also if the first snapshot was of an empty store', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  await source.write(target);
  const ids = Array.from({ length: 100 }, (_, i) => `talk${i}`);
  await Promise.all(ids.map((id) => source.addMessages(id, 1, 100)));
  const first = await source.write(target);
  await Promise.all(ids.map((id) => source.addMessages(id, 101, 1)));
  expect((await source.write(target)).writtenBytes).toBeLessThan(first.writtenBytes / 30);
  await source.store.commit({
    checks: [],
    writes: [{ type: 'delete', key: tables.message.key('talk0', 1) }],
  });
  const { name, writtenObjects } = await source.write(target);
  // One segment, and the root.
  expect(writtenObjects).toBe(2);
  expect(sha256(await snapshotText(target, name))).toBe(sha256(await source.backup()));
});

it('nothing in the target confirms a guess', async () => {
  const { source, target, file, name } = await start();
  const all = [...target.files].flat().join('');
  for (const text of ['secret', file.id, sha256(file.bytes).slice(0, 32), recipient])
    expect(all).not.toContain(text);
  await source.store.commit({ checks: [], writes: [{ type: 'delete', key: tables.backupSecret.key() }] });
  const other = await source.write(target);
  for (const { fingerprint } of (await readManifest(target, name)).objects)
    expect(target.bytes(manifestPath(other.name)).toString()).not.toContain(fingerprint);
});

it('changed recipients read the whole next snapshot, and their order changes nothing', async () => {
  const { source, target, name: old } = await start();
  const key = await generateHybridIdentity();
  const recipients = [recipient, await identityToRecipient(key)];
  const { name } = await source.write(target, { recipients });
  expect(await snapshotText(target, name, key)).toBe(await source.backup());
  expect((await source.write(target, { recipients: recipients.toReversed() })).writtenObjects).toBe(1);
  await expect(snapshotText(target, old, await generateX25519Identity())).rejects.toThrow(
    `wrong key: snapshot ${old} needs the private key for ${recipient.slice(0, 14)}…`,
  );
  await expect(source.write(target, { recipients: [] })).rejects.toMatchObject({ code: 'BAD_KEY' });
});

it.each<[string, (target: MemoryTarget, one: string, two: string) => unknown]>([
  ['MISSING', (target, one) => target.files.delete(one)],
  ['DAMAGED', (target, one) => target.rot(one)],
  ['TRUNCATED', (target, one) => target.files.set(one, target.bytes(one).subarray(0, 50))],
  ['SWAPPED', (target, one, two) => target.files.set(one, target.bytes(two))],
])('a %s object is named, and the next run writes it again', async (code, harm) => {
  const { source, target, name, one, two } = await start();
  harm(target, one, two);
  await expect(verifySnapshot(target, name)).rejects.toMatchObject({ code });
  await expect(snapshotText(target, name)).rejects.toThrow(one);
  const next = await source.write(target);
  expect(next.repairedObjects).toBe(1);
  expect(await snapshotText(target, next.name)).toBe(await source.backup());
});

it('each run verifies another part of what it reuses, all of it after damage, and notices a missing object at once', async () => {
  const { source, target, name } = await start();
  const paths = (await objectPaths(target, name)).slice(0, -1);
  const get = vi.spyOn(target, 'get');
  for (const path of paths.toSorted()) {
    get.mockClear();
    await source.write(target, { reverifyBytes: 1 });
    expect(get.mock.calls.map(([read]) => read).filter((read) => paths.includes(read))).toEqual([path]);
  }
  for (const path of paths) target.rot(path);
  const { name: last } = await source.write(target, { reverifyBytes: 1 });
  await verifySnapshot(target, last);
  for (const path of await objectPaths(target, last)) target.files.delete(path);
  expect((await source.write(target, { reverifyBytes: 1 })).repairedObjects).toBe(paths.length);
});

it.each<[string, (text: string, other: string) => string]>([
  ['NEWER', (text) => text.replace('"version":2', '"version":3')],
  ['DAMAGED', (text) => text.replace('"generation":0', '"generation":1')],
  ['DAMAGED', (text) => text.replace('"settled"', '"active"')],
  ['TRUNCATED', (text) => text.slice(0, -20)],
  ['TRUNCATED', () => ''],
  ['SWAPPED', (_, other) => other],
])('a %s manifest is not passed over, and stops the rotation but no backup', async (code, change) => {
  const { source, target, name } = await start();
  const path = manifestPath((await source.write(target)).name);
  await target.put(
    path,
    Buffer.from(change(String(target.bytes(path)), String(target.bytes(manifestPath(name))))),
  );
  const verified = chooseSnapshot(target).then(({ snapshot }) => verifySnapshot(target, snapshot.name));
  await expect(verified).rejects.toMatchObject({ code });
  expect((await source.write(target)).writtenObjects).toBe(1);
  const before = target.files.size;
  await expect(source.rotate(target)).rejects.toMatchObject({ code });
  expect(target.files.size).toBe(before);
});

it('the key reveals a manifest that was rewritten with valid checksums', async () => {
  const { target, name } = await start();
  const { snapshot, objects } = await readManifest(target, name);
  const shorter = { snapshot: { ...snapshot, objects: objects.length - 1 }, objects: objects.slice(1) };
  await target.put(manifestPath(name), encodeManifest(shorter));
  await expect(snapshotText(target, name)).rejects.toThrow('its manifest was modified');
  await expect(chooseSnapshot(target, '../other')).rejects.toMatchObject({ code: 'NO_SNAPSHOT' });
});

it('a bad write, file or record makes no snapshot', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  await source.addFile();
  const put = vi.spyOn(target, 'put').mockImplementation(async (name, bytes) => {
    await new MemoryTarget(target.files).put(name, name.endsWith('.age') ? bytes.toReversed() : bytes);
  });
  await expect(source.write(target)).rejects.toThrow('did not return the data that was just written');
  put.mockRestore();
  const contents = { read: () => inOrder([Buffer.alloc(100)]) };
  await expect(source.write(target, { contents })).rejects.toMatchObject({ code: 'CORRUPT' });
  await source.put([{ key: tables.message.key('first', 2), value: Buffer.from('x') }]);
  await expect(source.write(target)).rejects.toMatchObject({ code: 'CORRUPT' });
  expect((await listSnapshots(target)).snapshots).toEqual([]);
  await source.rotate(target);
  expect(target.files.size).toBe(0);
});

it('a lost file is counted, and copied when it is back', async () => {
  const { source, target } = await start();
  const { chunk, bytes } = await source.addFile();
  await source.contents.remove([chunk.name]);
  const { name, snapshot } = await source.write(target);
  expect(snapshot.counts.unreadable).toBe(1);
  expect(await snapshotText(target, name)).toBe(await source.backup());
  await source.contents.put(chunk.name, inOrder([bytes]));
  expect(await snapshotText(target, (await source.write(target)).name)).toBe(await source.backup());
});

it('the comparison finds another file, a further row, and a changed row', async () => {
  const { source } = await start();
  const text = await source.backup();
  const compare = () => compareRestored(chunksOf(text), source.store, source.contents);
  await compare();
  const other = { read: () => inOrder([Buffer.alloc(100)]) };
  await expect(compareRestored(chunksOf(text), source.store, other)).rejects.toThrow('the file on line');
  await source.put([{ key: tables.task.key('more'), value: Buffer.from('x') }]);
  await expect(compare()).rejects.toThrow('number of rows');
  await source.addMessages('first', 2, 1);
  await expect(compare()).rejects.toThrow('the row on line 3');
});

it('scratch folders of failed and killed runs are removed, but not one in use', async () => {
  const parent = await temporaryFolder();
  await withScratchFolder(parent, async (used) => {
    await mkdir(`${used}killed`);
    await writeFile(join(`${used}killed`, 'scratch'), '');
    await expect(withScratchFolder(parent, () => Promise.reject(new Error('failed')))).rejects.toThrow(
      'failed',
    );
    expect((await readdir(parent)).map((name) => join(parent, name))).toEqual([used]);
  });
});
