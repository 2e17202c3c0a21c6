import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { BlobReconciler } from '../../src/chat/blob-replication/blob-reconciler.js';
import type { ChatError } from '../../src/chat/errors/chat-error.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { FileCollector } from '../../src/features/messaging/files/file-collector.js';
import { FileQuota } from '../../src/features/messaging/files/file-quota.js';
import { noPictures, type Pictures } from '../../src/features/messaging/files/pictures.js';
import { tables } from '../../src/chat/tables/tables.js';
import { quotaTables } from '../../src/features/messaging/files/tables.js';
import type { Store } from '../../src/storage/kv/store.js';
import { operator } from '../testkit/domain/admin.js';
import { bytesOf, filesOnDisk, inChunks, nothingKept, uploadTo } from '../testkit/domain/files.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';

const hour = 3_600_000;

async function start(limits = { file: 1_000_000, person: 3_000_000 }, pictures: Pictures = noPictures) {
  const files = { ...(await filesOnDisk(limits)), pictures };
  const started = await startChat({ files });
  const { chat, store, clock, join } = started;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const context = {
    store,
    now: () => clock.now,
    elapsed: () => clock.now,
    logger: silentLogger,
    random: (count: number) => randomBytes(count),
    hasher: { hash: async () => Promise.resolve(''), verify: async () => Promise.resolve(false) },
  };
  const space = new FileQuota(store, limits.person);
  const stored = async () => {
    const found: string[] = [];
    for await (const { name } of files.contents.list()) found.push(name);
    return found;
  };
  let sent = 0;
  const send = async (fileIds: string[], username = 'ben') =>
    chat.messages.send(ann, {
      target: { username },
      text: '',
      clientMessageId: `m${(sent += 1)}`,
      knownSeq: undefined,
      fileIds,
    });
  return {
    ...started,
    ann,
    ben,
    send,
    stored,
    context,
    contents: files.contents,
    /** Finds what is unused, and deletes what is still so two hours later. */
    collect: async () => {
      const collector = new FileCollector(context, files.contents, space, nothingKept);
      expect(await collector.collect()).toBe(0);
      clock.now += 2 * hour;
      return collector.collect();
    },
  };
}

it('deletes what no message has any more and what was never sent, and gives the space back', async () => {
  const { chat, clock, store, ann, ben, send, stored, collect } = await start();
  const upload = async () => uploadTo(chat, ann, randomBytes(900_000));
  const [kept, gone, unsent] = [await upload(), await upload(), await upload()];
  await expect(upload()).rejects.toMatchObject({ reason: 'FILE_SPACE_USED' });
  await send([kept.id, gone.id]);
  const { conversationId, seq } = await send([gone.id]);
  const only = await send([kept.id], 'ann');
  expect(await collect()).toBe(0);
  await chat.messages.delete(ann, { conversationId, seqs: [1, seq], forEveryone: true });
  expect(await collect()).toBe(1);
  expect(await stored()).toHaveLength(2);
  clock.now += 24 * hour;
  expect(await collect()).toBe(1);
  await expect(chat.files.get(ann, { fileId: unsent.id })).rejects.toMatchObject({
    reason: 'FILE_NOT_FOUND',
  });
  const message = { conversationId: only.conversationId, seq: only.seq };
  expect(await chat.files.get(ann, { fileId: kept.id, message })).toMatchObject({ id: kept.id });
  // Nobody has to wait for the collector.
  expect(await upload()).toMatchObject({ complete: true });
  expect(await store.count(quotaTables.file.range(ann.accountId))).toBe(2);
  // Forwarding keeps it, also when the first message is gone.
  const forwarded = await chat.messages.send(ann, {
    target: { username: 'ben' },
    text: '',
    clientMessageId: 'f',
    knownSeq: undefined,
    forward: message,
  });
  expect(forwarded).toMatchObject({ files: [{ id: kept.id }], withoutText: true, forwardedFrom: 'ann' });
  await chat.messages.delete(ann, { ...message, seqs: [message.seq], forEveryone: true });
  await collect();
  const place = { conversationId: forwarded.conversationId, seq: forwarded.seq };
  const { read, file } = await chat.files.open(ben, { fileId: kept.id, message: place });
  expect(await bytesOf(read(0, file.size))).toHaveLength(900_000);
});

it('gives up an upload that nobody continues once its owner needs the space', async () => {
  const { chat, clock, ann, stored } = await start();
  const create = async (clientFileId: string) =>
    chat.files.create(ann, { name: 'a', size: 1_000_000, clientFileId, keepDetails: false });
  const [dropped, going] = [await create('dropped'), await create('going')];
  const part = inChunks(randomBytes(500_000));
  await chat.files.upload(ann, { fileId: dropped.id, offset: 0 }, part);
  await create('begun');
  clock.now += 2 * hour;
  await expect(create('more')).rejects.toMatchObject({ reason: 'FILE_SPACE_USED' });
  const next = inChunks(randomBytes(500_000));
  await chat.files.upload(ann, { fileId: going.id, offset: 0 }, next);
  clock.now += 1.5 * hour;
  expect(await create('more')).toMatchObject({ storedBytes: 0 });
  expect(await stored()).toEqual([expect.stringContaining(going.id)]);
  expect(await chat.files.get(ann, { fileId: going.id })).toMatchObject({ storedBytes: 500_000 });
  await expect(chat.files.get(ann, { fileId: dropped.id })).rejects.toMatchObject({
    reason: 'FILE_NOT_FOUND',
  });
});

it('deletes nothing that is being sent at the same moment', async () => {
  const { chat, clock, store, context, contents, ann, send } = await start();
  const file = await uploadTo(chat, ann);
  clock.now += 25 * hour;
  // The message is sent between the collector's look and its deletion.
  const commit = store.commit.bind(store);
  let raced = false;
  const racing = {
    read: store.read.bind(store),
    commit: async (...change: Parameters<typeof commit>) => {
      if (!raced) {
        raced = true;
        await send([file.id]);
      }
      return commit(...change);
    },
  };
  const space = new FileQuota(store, 1e9);
  const collector = new FileCollector(
    { ...context, store: { ...store, ...racing } },
    contents,
    space,
    nothingKept,
  );
  await collector.collect();
  clock.now += 2 * hour;
  expect([await collector.collect(), raced]).toEqual([0, true]);
  expect(await store.count(tables.piece.range(file.id))).toBe(1);
});

it('gives the space of a file back once when two nodes free it at once', async () => {
  const { chat, store, ann } = await start();
  const [file, other] = [await uploadTo(chat, ann), await uploadTo(chat, ann)];
  const free = async (through: Store) => new FileQuota(through, Infinity).free(ann.accountId, file.id);
  const slow = storeOver(store, {
    async read(...request) {
      const snapshot = await store.read(...request);
      await free(store);
      return snapshot;
    },
  });
  await free(slow);
  const sum = await readRow(store, quotaTables.sum.at(ann.accountId));
  expect(sum?.record).toEqual({ files: 1, bytes: other.size });
});

it('keeps the files of messages under a legal hold until it ends', async () => {
  const { chat, ann, send, collect, stored } = await start();
  const { id } = await uploadTo(chat, ann);
  await chat.holds.begin(operator, { username: 'ann' });
  const { conversationId, seq } = await send([id]);
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  expect([await collect(), await stored()]).toEqual([0, [expect.stringContaining(id)]]);
  await chat.holds.end(operator, { username: 'ann' });
  expect([await collect(), await stored()]).toEqual([1, []]);
});

it('lists the files of a conversation, latest first, in pages', async () => {
  const { chat, ann, ben, send } = await start();
  const names = ['1', '2', '3', '4', '5'];
  for (const name of names) await send([(await uploadTo(chat, ann, randomBytes(10), name)).id]);
  const { conversationId } = await send([(await uploadTo(chat, ann, randomBytes(10), 'gone')).id]);
  await chat.messages.delete(ann, { conversationId, seqs: [6], forEveryone: true });
  await chat.messages.delete(ben, { conversationId, seqs: [4], forEveryone: false });
  const found: string[] = [];
  for (let pageToken = ''; ;) {
    const page = await chat.files.list(ben, { conversationId, pageSize: 2, pageToken });
    found.push(...page.items.flatMap(({ files }) => files.map(({ name }) => name)));
    pageToken = page.nextPageToken;
    if (pageToken === '') break;
  }
  expect(found).toEqual(['5', '3', '2', '1']);
});

it('opens links for a while, only as long as their session lasts and the message can be read', async () => {
  const { chat, clock, ann, ben, send } = await start();
  const content = randomBytes(100);
  const { id: fileId } = await uploadTo(chat, ann, content);
  const { conversationId, seq } = await send([fileId]);
  const message = { conversationId, seq };
  const link = async () => (await chat.files.createLink(ben, { fileId, message })).token;
  const refused = async (token: string) =>
    chat.files.openLink(token).then(
      () => '',
      (error: unknown) => (error as ChatError).reason,
    );
  const token = await link();
  expect(await bytesOf((await chat.files.openLink(token)).read(0, 100))).toEqual(content);
  const [values = '', signature = ''] = token.split('.');
  expect(await refused(`${values}A.${signature}`)).toBe('FILE_LINK_ENDED');
  expect(await refused(`${values}.${'A'.repeat(43)}`)).toBe('FILE_LINK_ENDED');
  clock.now += 16 * 60_000;
  expect(await refused(token)).toBe('FILE_LINK_ENDED');
  const second = await link();
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  expect(await refused(second)).toBe('FILE_NOT_FOUND');
  await chat.sessions.logout(ben);
  expect(await refused(second)).toBe('SESSION_ENDED');
});

it('finds damaged copies, and removes what nothing refers to', async () => {
  const { chat, clock, ann, context, contents, stored, store } = await start();
  const { id } = await uploadTo(chat, ann);
  await contents.put(`${'A'.repeat(22)}-${'B'.repeat(11)}`, inChunks(randomBytes(10)));
  const reconciler = new BlobReconciler(context, contents);
  await reconciler.round();
  expect(await stored()).toHaveLength(2);
  clock.now += 2 * hour;
  await reconciler.round();
  expect(await stored()).toEqual([expect.stringContaining(id)]);
  const [[row] = []] = (await store.read([tables.piece.range(id)])).results;
  const piece = tables.piece.decode(row?.value ?? new Uint8Array());
  await contents.remove([piece.name]);
  await expect(reconciler.round()).rejects.toThrow('1 file chunks are missing');
});

it('shows pictures of people to everybody, those of groups to their members, and keeps them', async () => {
  const { chat, ann, ben, join, collect, stored } = await start(undefined, {
    ...noPictures,
    examine: async () => Promise.resolve({ type: 'image/png', width: 1, height: 1, preview: true }),
  });
  const cat = await join('cat');
  const [own, groups, sent] = [
    await uploadTo(chat, ann),
    await uploadTo(chat, ann),
    await uploadTo(chat, ben),
  ];
  expect(await chat.profiles.set(ann, { picture: own.id })).toMatchObject({ picture: own.id });
  const refused = { reason: 'FILE_NOT_FOUND' };
  await expect(chat.profiles.set(ben, { picture: own.id })).rejects.toMatchObject(refused);
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'ops', usernames: ['ben'] }));
  const update = async (picture: string) => chat.groups.update(ann, { conversationId: id, picture });
  expect(await update(groups.id)).toMatchObject({ group: { picture: groups.id } });
  await expect(chat.groups.update(ben, { conversationId: id, picture: sent.id })).rejects.toMatchObject({
    reason: 'MODERATORS_ONLY',
  });
  expect(await chat.files.get(cat, { fileId: own.id, accountId: ann.accountId })).toMatchObject({
    id: own.id,
  });
  expect(await chat.files.get(ben, { fileId: groups.id, groupId: id })).toMatchObject({ id: groups.id });
  for (const place of [
    { fileId: own.id, accountId: ann.accountId },
    { fileId: groups.id, groupId: id },
  ]) {
    const { token } = await chat.files.createLink(ben, place);
    expect((await chat.files.openLink(token)).file).toMatchObject({ id: place.fileId });
  }
  for (const place of [
    { fileId: groups.id, accountId: ann.accountId },
    { fileId: groups.id, groupId: id },
    { fileId: own.id },
  ])
    await expect(chat.files.get(cat, place)).rejects.toThrow(/file doesn't exist|not in this conversation/);
  expect([await collect(), await stored()]).toMatchObject([0, { length: 3 }]);
  await chat.profiles.set(ann, { picture: '' });
  await update('');
  expect([await collect(), await stored()]).toMatchObject([2, { length: 1 }]);
});
