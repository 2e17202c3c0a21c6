import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { build } from 'vite';
import { beforeAll, expect, it } from 'vitest';
import { describeOutboxStorage } from '../../src/client/contract/outbox-storage.js';
import type { OutboxRecord, OutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { TestBrowser } from '../testkit/browser/browser.js';

const folder = fileURLToPath(new URL('../../web/src/session/storage', import.meta.url));
const parts = [
  'database.ts',
  'database-outbox.ts',
  'offline-cache.ts',
  '../../files/transfer/pending-blobs.ts',
].map((name) => join(folder, name));
// Nobody listens here: the browser is answered by the test.
const origin = 'http://127.0.0.1:1';
const html = '<!doctype html><link rel="icon" href="data:,"><script src="/parts.js"></script>';
const browser = TestBrowser.use();
let script = '';
let accounts = 0;

beforeAll(async () => {
  script = await bundle(parts);
});

/** A script that puts what the modules export into `parts`. */
async function bundle(paths: readonly string[]): Promise<string> {
  const name = 'virtual:all-of-them';
  const code = paths.map((path) => `export * from ${JSON.stringify(path)};`).join('\n');
  const result = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [
      {
        name: 'all-of-them',
        resolveId: (id) => (id === name ? id : undefined),
        load: (id) => (id === name ? code : undefined),
      },
    ],
    build: {
      write: false,
      rolldownOptions: {
        input: name,
        preserveEntrySignatures: 'strict',
        output: { format: 'iife', name: 'parts' },
      },
    },
  });
  if (!('output' in result)) throw new Error('vite has built something else');
  return result.output[0].code;
}

/** A tab of a browser, in which the storages of any account can be opened. */
async function openTab(page: Page): Promise<(accountId: string) => OutboxStorage> {
  await page.route(`${origin}/*`, (route) => {
    const isScript = route.request().url().endsWith('.js');
    return isScript
      ? route.fulfill({ contentType: 'text/javascript', body: script })
      : route.fulfill({ contentType: 'text/html', body: html });
  });
  await page.goto(`${origin}/`);
  const call = async <T>(accountId: string, method: keyof OutboxStorage, argument?: unknown): Promise<T> =>
    page.evaluate(
      async (request): Promise<T> => {
        const { openDatabase, DatabaseOutbox } = (globalThis as unknown as { parts: Parts }).parts;
        const outbox = new DatabaseOutbox(await openDatabase(), request.accountId);
        return (await outbox[request.method](request.argument)) as T;
      },
      { accountId, method, argument },
    );
  return (accountId) => ({
    load: () => call<OutboxRecord[]>(accountId, 'load'),
    get: (key) => call<OutboxRecord | undefined>(accountId, 'get', key),
    put: (record) => call(accountId, 'put', record),
    remove: (key) => call(accountId, 'remove', key),
  });
}

type Parts = {
  openDatabase: (patience?: number) => Promise<object>;
  DatabaseOutbox: new (
    database: object,
    accountId: string,
  ) => Record<keyof OutboxStorage, (argument: unknown) => Promise<unknown>>;
};

function newAccount(): string {
  accounts += 1;
  return `account ${accounts}`;
}

describeOutboxStorage('IndexedDB', async () => {
  const { context } = await browser.person();
  const accountId = newAccount();
  return async () => (await openTab(await context.newPage()))(accountId);
});

it('keeps the outboxes of accounts apart, and through the closing of the tab', async () => {
  const { context, page } = await browser.person();
  const [ann, ben] = [newAccount(), newAccount()];
  const record = {
    key: 'a',
    order: 1,
    clientMessageId: 'id',
    target: { username: 'cleo' },
    text: 'hello',
    addTime: 1,
    tried: false,
  };
  const open = await openTab(page);
  await open(ann).put(record);
  expect(await open(ben).load()).toEqual([]);
  await open(ben).put({ ...record, text: 'of ben' });
  await page.close();
  const later = await openTab(await context.newPage());
  expect(await later(ann).load()).toEqual([record]);
  expect(await later(ben).load()).toEqual([{ ...record, text: 'of ben' }]);
});

/** Runs in the page: two tabs of one login, one of which logs out. */
const twoTabs = `(async () => {
  const open = async (accountId) => new parts.OfflineCache().open(accountId);
  const [a, b] = [await open('ann'), await open('ann')];
  const texts = async (kept) => Object.fromEntries(await kept.load());
  await Promise.all([a.load(), b.load()]);
  const results = [
    await a.save(new Map([['one', 'a'], ['two', 'a']]), false),
    await b.save(new Map([['one', 'b']]), false),
    await b.save(new Map([['one', 'b']]), true),
    await a.save(new Map([['two', 'late']]), false),
    await texts(await open('ann')),
  ];
  await new parts.OfflineCache().clear();
  await b.save(new Map([['one', 'after logging out']]), true);
  const next = await open('ann');
  await b.save(new Map([['one', 'of the last login']]), true);
  results.push(await texts(next));
  await next.save(new Map([['one', 'secret']]), false);
  return [...results, await texts(await open('ben'))];
})()`;

it('keeps conversations as one tab has shown them, and nothing after the login', async () => {
  const { page } = await browser.person();
  await openTab(page);
  expect(await page.evaluate(twoTabs)).toEqual([true, false, true, false, { one: 'b' }, {}, {}]);
});

it('gives up on a database that another tab does not let go of', async () => {
  const { context, page } = await browser.person();
  await openTab(page);
  await page.evaluate(keepHold);
  const other = await context.newPage();
  await openTab(other);
  const opening = other.evaluate(async () => {
    const { openDatabase } = (globalThis as unknown as { parts: Parts }).parts;
    await openDatabase(500);
  });
  await expect(opening).rejects.toThrow('does not open');
});

it('goes on when the browser has closed the connection', async () => {
  const { context, page } = await browser.person();
  await openTab(page);
  const tab = await page.evaluateHandle(async (accountId) => {
    const { openDatabase, DatabaseOutbox } = (globalThis as unknown as { parts: Parts }).parts;
    return new DatabaseOutbox(await openDatabase(), accountId);
  }, newAccount());
  const put = async (key: string) =>
    tab.evaluate(async (outbox, record) => outbox.put(record), { key, target: { username: 'ben' } });
  await put('a');
  // Browsers also do this by themselves, but not when a test wants it. This also removes the data.
  const tools = await context.newCDPSession(page);
  await tools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' });
  await Promise.all([put('b'), put('c')]);
  expect(await tab.evaluate(async (outbox) => outbox.load(undefined))).toEqual([
    { key: 'b', target: { username: 'ben' } },
    { key: 'c', target: { username: 'ben' } },
  ]);
});

/** Runs in the page: the database is to go, and a connection to it stays. */
const keepHold = `new Promise((resolve) => {
  indexedDB.open('holdfast', 1).onsuccess = () => {
    indexedDB.deleteDatabase('holdfast').onblocked = () => resolve();
  };
})`;

/** Runs in the page: a file is added while the database for files waits for a deletion, which a connection blocks. */
const blockedFiles = `(async () => {
  await new Promise((resolve) => {
    indexedDB.open('files', 1).onsuccess = ({ target }) => {
      globalThis.held = target.result;
      indexedDB.deleteDatabase('files').onblocked = resolve;
    };
  });
  const contents = new parts.PendingBlobs('files', 1);
  return (await contents.get(await contents.add('a', new Blob(['one'])))).text();
})()`;

/** Runs in the page: the connection is closed without the event for that. */
const closedFiles = `(async () => {
  const contents = new parts.PendingBlobs('other files', 60000);
  await contents.add('a', new Blob(['one']));
  (await contents.database).close();
  return (await contents.get('a')).text();
})()`;

/** Runs in the page: as in Safari's private windows. Another instance stands for a reload. */
const withoutBlobs = `(async () => {
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (value, key) {
    if (value.content instanceof Blob) throw new DOMException('no Blobs', 'UnknownError');
    return put.call(this, value, key);
  };
  const id = await new parts.PendingBlobs('private', 60000).add('a', new Blob(['one'], { type: 'a/b' }));
  const content = await new parts.PendingBlobs('private', 60000).get(id);
  return content?.type === 'a/b' && content.text();
})()`;

it.each([
  ['takes no Blobs', withoutBlobs],
  ['does not open', blockedFiles],
  ['was closed', closedFiles],
])('has the files to send if their database %s', async (_, steps) => {
  const { page } = await browser.person();
  await openTab(page);
  expect(await page.evaluate(steps)).toBe('one');
});

/** Runs in the page: files are two days old. One is chosen, and a message of somebody who has logged out has another. */
const oldFiles = `(async () => {
  const contents = new parts.PendingBlobs('old files', 60000);
  const { now } = Date;
  Date.now = () => now() - 48 * 3600000;
  for (const id of ['waits', 'chosen', 'left']) await contents.add(id, new Blob([id]));
  Date.now = now;
  const outbox = new parts.DatabaseOutbox(await parts.openDatabase(60000), 'ann');
  await outbox.put({ key: 'k', target: { username: 'ben' }, files: [{ clientFileId: 'waits' }] });
  await contents.tidy(['chosen']);
  return [await contents.get('waits'), await contents.get('chosen'), await contents.get('left')].map(Boolean);
})()`;

it("keeps the files of every account's waiting messages, and removes other old ones", async () => {
  const { page } = await browser.person();
  await openTab(page);
  expect(await page.evaluate(oldFiles)).toEqual([true, true, false]);
});
