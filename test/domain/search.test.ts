import { readFile, readdir } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { IndexerOptions } from '../../src/features/messaging/search/indexer.js';
import { SearchIndexError, type SearchIndex } from '../../src/features/messaging/search/search-index.js';
import type { SearchRequest } from '../../src/features/messaging/search/search-request.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const startSearching = async () => startChat({ search: { index: directIndex() } });

async function search(chat: Chat, caller: Caller, query: string, more: Partial<SearchRequest> = {}) {
  return chat.search.find(caller, { query, pageSize: 0, pageToken: '', ...more });
}

async function texts(chat: Chat, caller: Caller, query: string, more: Partial<SearchRequest> = {}) {
  return (await search(chat, caller, query, more)).hits.map(({ message }) => message.text);
}

describe('word forms', () => {
  const all = [
    'We deployed the payment',
    'Deploying payments',
    'a redeployed paymaster',
    'She retries, saving it',
  ];
  const [deployed, deploying, redeployed, retries] = all;

  it.each([
    ['deploying payments', [deploying, deployed], [deploying]],
    ['"deploying" payments', [deploying], [deploying]],
    ['"deploying payments"', [deploying], [deploying]],
    ['deploying*', [deploying], [deploying]],
    ['deployed', [redeployed, deploying, deployed], [redeployed, deployed]],
    ['payments -deploying', [deployed], []],
    ['RETRY saved', [retries], []],
    ['retrying OR payments', [retries, deploying, deployed], [deploying]],
    ['retrying OR saved', [retries], []],
    ['pays', [], []],
    ['its', [], []],
  ])('%s finds them only if the request asks for that', async (query, withForms, asTyped) => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    for (const text of all) await say(chat, ann, 'ann', text);
    expect(await texts(chat, ann, query, { wordForms: true })).toEqual(withForms);
    expect(await texts(chat, ann, query)).toEqual(asTyped);
  });

  it('are marked, and rank below the words as typed', async () => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    for (const text of ['deploying', 'Café: DEPLOYED, deploys, deployer']) await say(chat, ann, 'ann', text);
    const { hits } = await search(chat, ann, 'deploying', { wordForms: true, bestFirst: true });
    expect(hits.map(({ excerpt }) => excerpt.flatMap(({ text, found }) => (found ? text : [])))).toEqual([
      ['deploying'],
      ['DEPLOYED', 'deploys', 'deployer'],
    ]);
  });

  it('find each other, however the stemmer spells their stem', async () => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    const families = [
      'run runs running',
      'try tries tried trying',
      'use used using',
      'die died dying',
      'happy happiness',
      'possible possibility',
      'migrate migrating migration',
    ].map((words) => words.split(' '));
    for (const word of families.flat()) await say(chat, ann, 'ann', word);
    for (const family of families)
      for (const word of family)
        expect(await texts(chat, ann, word, { wordForms: true }), word).toEqual(family.toReversed());
  });
});

describe('words', () => {
  it.each([
    ['schiff', 'Die Donaudampfschifffahrt ist lang'],
    ['東京', '明日は東京に行きます'],
    ['cafe', 'Meet me at the CAFÉ'],
    ['café', 'Meet me at the cafe'],
    ['flag_check', 'run flag_check.exe now'],
    ['check.exe', 'run flag_check.exe now'],
    ['strasse', 'Hauptstraße 5'],
    ['ho', 'hold on'],
    ['x', 'press x to quit'],
    ['한국', '저는 한국어를 배워요'],
    ['привет', 'ПРИВЕТ всем'],
    ['👍', 'fine 👍 thanks'],
    ['.*', 'use .* here'],
    ["o'; drop", "o'; drop table words"],
    ['"hold on"', 'please hold  on a moment'],
    ['--force', 'push --force'],
    ['rm -rf', 'never run `rm -rf /`'],
    ['"-v"', 'add -v'],
    ['-v', 'add -v'],
    ['-Wall -O2', 'gcc -O2 -Wall'],
    ['-v OR --verbose', 'add -v'],
    ['this OR', 'this or that'],
    ['after:2001 OR gate', 'an OR gate'],
    ['error in: parser', 'error in: parser'],
    ['fixed in: #42', 'fixed in: #42'],
    ['From: eve@example.org', 'From: eve@example.org'],
    ['-1', 'it returns -1'],
    ['char*', 'a char* here'],
    ['thing*', 'two things'],
    ['ａｂｃ', 'the abc'],
  ])('finds %s in "%s"', async (query, text) => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    await join('ben');
    await say(chat, ann, 'ben', text);
    await say(chat, ann, 'ben', 'something else');
    expect(await texts(chat, ann, query)).toEqual([text]);
  });

  it.each(['"', '""', ' ', '"  "'])('refuses %j, which has no words', async (query) => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    await expect(search(chat, ann, query)).rejects.toMatchObject({ reason: 'QUERY_MISSING' });
  });
});

describe('filters', () => {
  it('finds groups by their titles, but only those of the caller', async () => {
    const { chat, join } = await startSearching();
    const [ann, ben] = [await join('ann'), await join('ben')];
    const groups = [
      [ann, 'Night shift'],
      [ann, 'night Shift'],
      [ann, 'Küche'],
      [ben, 'Night shift'],
      [ben, 'Wages'],
    ] as const;
    for (const [i, [caller, title]] of groups.entries())
      await write(chat, caller, (await chat.groups.create(caller, groupOf({ title }))).id, `ship ${i}`);
    expect((await texts(chat, ann, 'in:#"night shift" ship')).sort()).toEqual(['ship 0', 'ship 1']);
    expect(await texts(chat, ann, 'ship in:#küche')).toEqual(['ship 2']);
    expect(await texts(chat, ann, 'ship in:küche')).toEqual(['ship 2']);
    await expect(search(chat, ann, 'in:wages')).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
    await expect(search(chat, ann, 'in:#"Wages"')).rejects.toMatchObject({ reason: 'GROUP_NOT_FOUND' });
  });

  async function talk() {
    const { chat, join, clock } = await startSearching();
    const [ann, ben] = [await join('ann'), await join('ben')];
    for (const name of ['cleo', 'dan']) await join(name);
    const group = await chat.groups.create(
      ann,
      groupOf({ usernames: ['ben', 'cleo'], handle: 'ops', join: 'open' }),
    );
    clock.now = Date.UTC(2026, 2, 1, 12);
    await say(chat, ann, 'ben', 'ship one');
    clock.now = Date.UTC(2026, 2, 2, 12);
    await say(chat, ben, 'ann', 'ship two https://example.org/');
    clock.now = Date.UTC(2026, 2, 3, 12);
    await write(chat, ben, group.id, 'ship three');
    return { chat, ann, group, clock };
  }

  it.each([
    ['ship', ['ship three', 'ship two https://example.org/', 'ship one']],
    ['ship from:ben', ['ship three', 'ship two https://example.org/']],
    ['from:me', ['ship one']],
    ['from:@ann from:ben', ['ship three', 'ship two https://example.org/', 'ship one']],
    ['from:cleo', []],
    ['in:ben', ['ship two https://example.org/', 'ship one']],
    ['in:#OPS ship', ['ship three']],
    ['in:OPS ship', ['ship three']],
    ['has:link', ['ship two https://example.org/']],
    ['has:file', []],
    ['in:dan', []],
    ['ship -two -"ship three"', ['ship one']],
    ['ship (one OR thr*)', ['ship three', 'ship one']],
    ['-from:ben', ['ship one']],
    ['from: ann OR from:cleo', ['ship one']],
    ['ship -in:ben', ['ship three']],
    ['-in:#ops -has:link -has:file -in:thread', ['ship one']],
    ['has:file OR has:link', ['ship two https://example.org/']],
    ['-before:2026-03-02 -after:2026-03-02', ['ship two https://example.org/']],
    ['-on:2026-03-02', ['ship three', 'ship one']],
    ['before:2026-03-02', ['ship one']],
    ['after:2026-03-02', ['ship three']],
    ['on:2026-03-02 ship', ['ship two https://example.org/']],
  ])('%s', async (query, found) => {
    const { chat, ann } = await talk();
    expect(await texts(chat, ann, query)).toEqual(found);
  });

  it.each([
    ['from:ann OR -from:ben', 'QUERY_OR_INVALID'],
    ['has:file OR from:ben', 'QUERY_OR_INVALID'],
    ['on:2025 OR on:2026', 'QUERY_OR_INVALID'],
    ['ship -from:nobody', 'ACCOUNT_NOT_FOUND'],
  ])('refuse %s', async (query, reason) => {
    const { chat, ann } = await talk();
    await expect(search(chat, ann, query)).rejects.toMatchObject({ reason });
  });

  it('exclude a group by its id, and highlight only what is wanted', async () => {
    const { chat, ann, group } = await talk();
    const { hits } = await search(chat, ann, `sh* one OR three -two -in:${group.id}`, { bestFirst: true });
    expect(hits.map(({ excerpt }) => excerpt.flatMap(({ text, found }) => (found ? [text] : [])))).toEqual([
      ['sh', 'one'],
    ]);
  });

  it('refuse names that do not exist', async () => {
    const { chat, ann } = await talk();
    await expect(search(chat, ann, 'from:nobody')).rejects.toMatchObject({
      reason: 'ACCOUNT_NOT_FOUND',
      message: expect.stringContaining('nobody: ') as string,
    });
    await expect(search(chat, ann, 'in:#nowhere')).rejects.toMatchObject({ reason: 'GROUP_NOT_FOUND' });
  });

  it('can be fields, too', async () => {
    const { chat, ann, group } = await talk();
    expect(await texts(chat, ann, '', { conversationId: group.id })).toEqual(['ship three']);
    const times = { since: Date.UTC(2026, 2, 2), until: Date.UTC(2026, 2, 3) };
    expect(await texts(chat, ann, 'ship', times)).toEqual(['ship two https://example.org/']);
  });
});

describe('results', () => {
  it('put whole words as they were typed first, if asked', async () => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    await join('ben');
    for (const text of ['a Resumé', 'a resume', 'a Resume', 'resumes', 'presumed'])
      await say(chat, ann, 'ben', text);
    const best = await texts(chat, ann, 'Resume', { bestFirst: true });
    expect(best).toEqual(['a Resume', 'a resume', 'a Resumé', 'presumed', 'resumes']);
  });

  it('come in pages, the latest first, over conversations with the same times', async () => {
    const { chat, join } = await startSearching();
    const ann = await join('ann');
    const names = ['ben', 'cleo', 'dan'];
    for (const name of names) await join(name);
    for (let i = 0; i < 30; i += 1) await say(chat, ann, names[i % 3] ?? '', `number ${i}`);
    const found: string[] = [];
    let pages = 0;
    for (let pageToken = ''; ; pages += 1) {
      const page = await search(chat, ann, 'number', { pageSize: 7, pageToken });
      found.push(...page.hits.map(({ message }) => message.text));
      pageToken = page.nextPageToken;
      if (pageToken === '') break;
    }
    expect(pages).toBe(4);
    expect(new Set(found).size).toBe(30);
  });
});

describe('the index', () => {
  it('reads what it misses by itself: new, changed, deleted, and what was there before', async () => {
    const { chat, store, clock, join } = await startChat();
    const [ann] = [await join('ann'), await join('ben')];
    for (let i = 0; i < 1_200; i += 100)
      await Promise.all(Array.from({ length: 100 }, (_, n) => say(chat, ann, 'ben', `early ${i + n}`)));
    const index = directIndex();
    const missing: number[] = [];
    const search = { index, first: 1, delay: 1, onMissing: (messages: number) => missing.push(messages) };
    const late = await startChat({ store, clock, search });
    const { conversationId } = await say(chat, ann, 'ben', 'last');
    await expect
      .poll(() => index.database.parts([conversationId])[0])
      .toMatchObject({ first: 1, last: 1_201 });
    expect(missing[0]).toBeGreaterThan(100);
    await expect.poll(() => missing.at(-1)).toBe(0);
    await late.chat.messages.delete(ann, { conversationId, seqs: [1_201], forEveryone: true });
    await expect.poll(() => index.database.parts([conversationId])[0]).toMatchObject({ changes: 1 });
    const query = {
      conversations: [{ id: conversationId, last: 1_201, lastTime: clock.now, changes: 1, readable: [1] }],
    };
    const found = index.database.find({ ...query, terms: ['last'], has: [], limit: 10, revision: 0 }, false);
    expect(found.places).toEqual([]);
  });

  it('takes a flood of messages from the feed without delay, and does not rewrite itself for them', async () => {
    const index = directIndex();
    const merge = vi.spyOn(index, 'merge');
    const { chat, store, join } = await startChat({ search: { index, first: 1, delay: 3_600_000 } });
    await eventually('the first run is over', () => merge.mock.calls.length > 0);
    const ann = await join('ann');
    const { conversationId } = await say(chat, ann, 'ann', 'needle');
    expect(await texts(chat, ann, 'needle')).toEqual(['needle']);
    const read = vi.spyOn(store, 'read');
    for (let i = 0; i < 2_000; i += 100)
      await Promise.all(Array.from({ length: 100 }, (_, n) => say(chat, ann, 'ann', `flood ${i + n}`)));
    await eventually(
      'they are indexed',
      () => (index.database.parts([conversationId])[0]?.last ?? 0) >= 2_000,
    );
    const ranges = read.mock.calls.flatMap(([requests]) => requests.filter((one) => 'start' in one));
    expect(ranges.filter(({ start }) => tables.message.has(start))).toEqual([]);
    await chat.close();
    expect(merge).toHaveBeenCalledOnce();
  });

  it('asks another node while it is being built, and else tells what may be missing', async () => {
    const { chat, store, clock, join } = await startChat({ search: { index: directIndex() } });
    const ann = await join('ann');
    await join('ben');
    await say(chat, ann, 'ben', 'needle');
    const broken = { ...directIndex(), write: async () => Promise.reject(new SearchIndexError('full disk')) };
    const alone = await startChat({ store, clock, search: { index: broken } });
    await expect(search(alone.chat, ann, 'needle')).rejects.toMatchObject({ reason: 'SEARCH_UNAVAILABLE' });
    // A node without an index tells the same to another one, which is no unexpected error.
    const without = await startChat({ store, clock });
    const query = { terms: ['needle'], has: [], conversations: [], limit: 1, revision: 0 };
    await expect(without.chat.askIndex(query)).rejects.toMatchObject({ reason: 'SEARCH_UNAVAILABLE' });
    const asking = await startChat({ store, clock, search: { index: broken, askOthers: chat.askIndex } });
    expect(await texts(asking.chat, ann, 'needle')).toEqual(['needle']);
  });

  /** The index is so large that SQLite does not merge it for one deletion. `isOnDisk`: whether it has the secret. */
  async function indexWithSecret(options: IndexerOptions) {
    const folder = await temporaryFolder();
    const index = directIndex(folder);
    const merge = vi.spyOn(index, 'merge');
    const { chat, store, clock, join } = await startChat({ search: { index, delay: 1, ...options } });
    const ann = await join('ann');
    for (let i = 0; i < 20; i += 1) await say(chat, ann, 'ann', `something else ${i}`);
    const { conversationId, seq } = await say(chat, ann, 'ann', 'ωψχ');
    expect(await texts(chat, ann, 'ωψχ')).toEqual(['ωψχ']);
    await index.merge(new AbortController().signal);
    const isOnDisk = async () => {
      const names = await readdir(folder);
      const files = await Promise.all(names.map(async (name) => readFile(joinPath(folder, name))));
      return files.some((bytes) => bytes.includes('ωψχ'));
    };
    expect(await isOnDisk()).toBe(true);
    const deleteSecret = async () => {
      await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
      expect(await texts(chat, ann, 'ωψχ')).toEqual([]);
    };
    return { index, merge, store, clock, isOnDisk, deleteSecret };
  }

  it('loses deleted words from its disk, though nothing else happens (G8)', async () => {
    const { merge, isOnDisk, deleteSecret } = await indexWithSecret({ first: 1, mergeInterval: 500 });
    const merges = merge.mock.calls.length;
    await deleteSecret();
    await eventually('it has merged', () => merge.mock.calls.length > merges);
    await eventually('the words are gone', async () => !(await isOnDisk()));
  });

  it('loses them after a restart, without waiting again (G8)', async () => {
    const { index, store, clock, isOnDisk, deleteSecret } = await indexWithSecret({ first: 3_600_000 });
    await deleteSecret();
    expect(await isOnDisk()).toBe(true);
    await startChat({
      store,
      clock,
      search: { index: { ...index, close: async () => Promise.resolve() }, first: 1 },
    });
    await eventually('the words are gone', async () => !(await isOnDisk()));
  });

  it('tries a failed merge again, and reports an hour of failures', async () => {
    const index = directIndex();
    const merge = vi.spyOn(index, 'merge').mockRejectedValue(new SearchIndexError('full disk'));
    const onStuck = vi.fn<(isStuck: boolean) => void>();
    await startChat({ search: { index, first: 1, delay: 1, onStuck } });
    await eventually('it has tried again', () => merge.mock.calls.length >= 3);
    expect(onStuck).not.toHaveBeenCalledWith(true);
    const real = performance.now.bind(performance);
    const later = vi.spyOn(performance, 'now').mockImplementation(() => real() + 3_600_000);
    onTestFinished(() => later.mockRestore());
    await eventually('it is stuck', () => onStuck.mock.lastCall?.[0] === true);
    merge.mockResolvedValue();
    await eventually('it works again', () => onStuck.mock.lastCall?.[0] === false);
  });
});

it('builds an index that was lost while the server runs', async () => {
  const { chat, store, clock, join } = await startChat();
  const ann = await join('ann');
  await join('ben');
  const { conversationId } = await say(chat, ann, 'ben', 'needle');
  const indexes = [directIndex(), directIndex()];
  const [first, second] = indexes;
  let lose: () => void = () => undefined;
  // The second one takes the place of the first.
  const index = new Proxy({} as SearchIndex, {
    get: (_, name) =>
      name === 'begin'
        ? (_incarnation: string, onEmpty: () => void) => {
            lose = onEmpty;
          }
        : indexes[0]?.[name as keyof SearchIndex],
  });
  await startChat({ store, clock, search: { index, first: 1, delay: 1 } });
  await expect.poll(() => first?.database.parts([conversationId])[0]).toMatchObject({ last: 1 });
  indexes.shift();
  lose();
  await expect.poll(() => second?.database.parts([conversationId])[0]).toMatchObject({ last: 1 });
});

it('finds the other messages if one is damaged', async () => {
  const { chat, store, join } = await startSearching();
  const ann = await join('ann');
  await join('ben');
  const { conversationId } = await say(chat, ann, 'ben', 'first needle');
  await say(chat, ann, 'ben', 'second needle');
  await say(chat, ann, 'ben', 'third needle');
  const key = tables.message.key(conversationId, 2);
  await store.commit({ checks: [], writes: [{ type: 'put', key, value: Buffer.from('damaged') }] });
  expect(await texts(chat, ann, 'needle')).toEqual(['third needle', 'first needle']);
});

it('finds a new message even if the index is slow to start', async () => {
  const index = directIndex();
  const { chat, join } = await startChat({ search: { index } });
  const ann = await join('ann');
  await join('ben');
  await say(chat, ann, 'ben', 'The kettle');
  const now = performance.now.bind(performance);
  vi.spyOn(index, 'find').mockImplementationOnce(async (query, isPatient) => {
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 2_000);
    onTestFinished(() => clock.mockRestore());
    return Promise.resolve(index.database.find(query, isPatient));
  });
  expect(await search(chat, ann, 'kettle')).toMatchObject({
    hits: [{ message: { text: 'The kettle' } }],
    missingBefore: 0,
  });
});
