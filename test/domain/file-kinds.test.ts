import { unpack } from 'msgpackr';
import { expect, it } from 'vitest';
import type { SearchIndex } from '../../src/chat/search/search-index.js';
import { keys } from '../../src/chat/store-keys/keys.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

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

it('stores only the form of 0.3 before schema 6', async () => {
  const store = new MemoryStore();
  await setSchema(store, 5);
  const { ann, upload, send } = await startWithKinds({ store });
  const { id } = await upload(ann, 'a.ogg', voice, 'audio/ogg');
  const { conversationId, seq, files } = await send(ann, 'ben', { fileIds: [id] });
  expect(files).toMatchObject([{ name: oldName, kind: coarse }]);
  const { results } = await store.read([{ key: keys.file(id) }, { key: keys.message(conversationId, seq) }]);
  const [file, message] = results.flat().map(({ value }) => unpack(value) as unknown[]);
  expect(file?.[0]).toBe(1);
  expect(message).toContainEqual([[id, oldName, 'audio/ogg', 9, 0, 0, 0]]);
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
