import { expect, it } from 'vitest';
import { pushContent } from '../../src/features/messaging/notifications/push/push-content.js';
import type { SearchIndex } from '../../src/features/messaging/search/search-index.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { WriterLink } from '../testkit/network/writer-link.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const voice = { type: 'voice', seconds: 67, waveform: [3, 250] } as const;
const oldName = 'Voice message 1m07s ▁█.ogg';
const coarse = { ...voice, waveform: [0, 255] };

it('keeps kinds through a forward and an export, and goes by the name only for older clients', async () => {
  const { store, ann, ben, upload, send } = await startWithKinds();
  const sent = [
    await upload(ann, 'any', voice, 'audio/ogg'),
    await upload(ann, oldName, undefined, 'audio/ogg'),
    await upload(ann, oldName, { type: 'ordinary' }, 'audio/ogg'),
  ];
  expect(sent.map(({ name, kind }) => [name, kind])).toEqual([
    [oldName, voice],
    [oldName, coarse],
    [oldName, undefined],
  ]);
  const forward = await send(ann, 'ben', { fileIds: sent.map(({ id }) => id) });
  const { conversationId, seq, files } = await send(ben, 'ben', { forward });
  expect(files).toEqual(sent);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat } = await startChat({ store: copy });
  const [imported] = await chat.changes.get(await login(chat, 'ben'), { conversationId, seqs: [seq] });
  expect(imported?.files).toEqual(sent);
});

it('refuses a malformed kind, and content that does not fit', async () => {
  const { ann, upload } = await startWithKinds();
  for (const [kind, type] of [
    [{ ...voice, waveform: [] }, 'audio/ogg'],
    [{ ...voice, waveform: [256] }, 'audio/ogg'],
    [{ ...voice, seconds: 60_000 }, 'audio/ogg'],
    [voice, 'image/png'],
    [{ type: 'sticker', id: 'cat' }, 'image/png'],
    [{ type: 'sticker', id: '00000001', mood: 'yes' }, 'image/png'],
    [{ type: 'sticker', id: '00000001' }, 'text/plain'],
  ] as const)
    await expect(upload(ann, 'a', kind, type)).rejects.toMatchObject({ reason: 'FILE_KIND_INVALID' });
});

it.each([
  ['a new index', []],
  ['an index with fallback words', [oldName, 'Missed call']],
])('finds only what people have written, with %s', async (_, stale) => {
  const direct = directIndex();
  const index: SearchIndex = {
    ...direct,
    write: async (writes) =>
      direct.write(
        writes.map((write) => ({
          ...write,
          put: write.put.map((one) => ({ ...one, texts: [...one.texts, ...stale] })),
        })),
      ),
  };
  const { chat, ann, upload, send } = await startWithKinds({ search: { index } });
  for (const kind of [voice, undefined, { type: 'ordinary' } as const])
    await send(ann, 'ben', { fileIds: [(await upload(ann, oldName, kind, 'audio/ogg')).id] });
  for (const text of ['📞 Missed call', '📊 Lunch?\n1️⃣ Pizza\n2️⃣ Soup']) await send(ann, 'ben', { text });
  const find = async (query: string) =>
    (await chat.search.find(ann, { query, pageSize: 0, pageToken: '' })).hits.map(
      ({ message }) => message.seq,
    );
  expect(await find('voice')).toEqual([3]);
  expect(await find('has:file')).toEqual([3, 2, 1]);
  expect(await find('lunch soup')).toEqual([5]);
  expect(await find('missed')).toEqual([]);
});

it('keeps kinds through the writer on another node, and an edit', async () => {
  const [store, link] = [new MemoryStore(), new WriterLink()];
  await raiseSchema(store);
  const { chat, clock, ann, ben, upload, send } = await startWithKinds({ store, writers: link.options });
  const writer = await startChat({ store, clock });
  await link.connect(writer.chat);
  const files = [
    await upload(ann, 'any', voice, 'audio/ogg'),
    await upload(ann, oldName, { type: 'ordinary' }, 'audio/ogg'),
    await upload(ann, 'plain.png'),
  ];
  const { id: conversationId } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const before = link.outcomes.length;
  const sent = await send(ann, '', { target: { conversationId }, fileIds: files.map(({ id }) => id) });
  const edited = await chat.changes.edit(ann, {
    conversationId,
    seq: sent.seq,
    text: 'hi',
    clientEditId: 'e',
  });
  const [stored] = await writer.chat.changes.get(ben, { conversationId, seqs: [sent.seq] });
  expect([sent.files, edited.files, stored?.files]).toEqual([files, files, files]);
  expect(link.outcomes.slice(before)).toEqual(['done', 'done']);
});

it('notifies of and finds only those titles of topics that people have written', async () => {
  const { chat, ann, upload, send } = await startWithKinds({ search: { index: directIndex() } });
  const { id: conversationId } = await chat.groups.create(ann, groupOf({}));
  await chat.groups.update(ann, { conversationId, topics: true });
  const fileIds = [(await upload(ann, 'any', voice, 'audio/ogg')).id];
  const text = '📊 Lunch?\n1️⃣ Pizza\n2️⃣ Soup';
  for (const [request, pushed] of [
    [{ fileIds }, 'Voice message, 1:07'],
    // The title that version 0.3 makes up.
    [{ fileIds, title: oldName }, 'Voice message, 1:07'],
    [{ fileIds, title: 'My voice' }, 'My voice'],
    [{ text }, 'Poll: Lunch?'],
    [{ text, title: 'Friday' }, 'Poll: Friday: Lunch?'],
  ] as const)
    expect(pushContent(await send(ann, '', { target: { conversationId }, ...request }), true).text).toBe(
      pushed,
    );
  const { hits } = await chat.search.find(ann, { query: 'voice', pageSize: 0, pageToken: '' });
  expect(hits.map(({ message }) => message.title)).toEqual(['My voice']);
});
