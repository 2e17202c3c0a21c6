// Searching among many messages, compared with a plain query of SQLite's own full-text search for the same
// texts, without rights, conversations and the messages themselves.
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'libsql';
import { ProcessIndex } from '../../src/adapters/search-index/process-index.js';
import type { Caller } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { readNews } from '../../src/features/messaging/search/index-source.js';
import { conversationIds } from '../../src/chat/store-access/conversation-ids.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { root } from '../root.js';
import { formRows } from '../load/word-forms.js';
import { Filler, nameOf } from '../testbed/fill.js';
import { callTimes } from '../testbed/rate.js';
import { dictionary, numbers, textOf } from '../testbed/texts.js';
import { turn } from '../testbed/turn.js';

const reader = 'reader';
/** People with whom the reader talks, and members of the one large group. */
const friends = 200;
/** Of ten messages, how many are in the group, and how many in conversations of other people. */
const [inGroup, ofOthers] = [3, 1];

const queries: readonly (readonly [string, string])[] = [
  ['a common word', dictionary[2] ?? ''],
  ['a rare word', dictionary[40_000] ?? ''],
  ['a part of a word', (dictionary[3_000] ?? '').slice(1)],
  ['a Chinese word', '一不了'],
  ['two words', `${dictionary[30] ?? ''} ${dictionary[200] ?? ''}`],
];

export const search: Figure = {
  id: 'search',
  title: 'Searching messages',
  about: "among 1,000,000, against SQLite's own full-text search",

  async measure({ sizes: { many, few, calls } }, { rounds }) {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const index = new ProcessIndex({
      folder: join(folder, 'search'),
      program: join(root, 'dist', 'program', 'search-index.js'),
    });
    index.begin('bench', () => undefined);
    const plain = new Database(join(folder, 'plain.db'));
    const store = await LmdbStore.open({ folder: join(folder, 'data') });
    const filler = new Filler(store, { search: { index, first: 2 ** 30 } });
    try {
      await filler.start();
      const { caller, group, bytes } = await fill(filler, many, Math.max(few, many / 100), plain);
      const built = await build(store, index);
      const rows = [indexing(many, built, plainRate(plain)), size(join(folder, 'search'), many, bytes)];
      const all: number[] = [];
      for (const [name, query] of queries) {
        const row = new Row({
          name: `first 20 messages with ${name}`,
          unit: 'ms',
          floor: "SQLite's own query",
          aims: [{ of: 'median', atMost: 2 }],
        });
        const find = async () => filler.chat.search.find(caller, { query, pageSize: 20, pageToken: '' });
        row.note('results', (await find()).hits.length);
        const own = plain.prepare('SELECT rowid FROM texts WHERE texts MATCH ? ORDER BY rowid DESC LIMIT 20');
        const match = query
          .split(' ')
          .map((word) => `"${word}"`)
          .join(' AND ');
        const floor = async () => Promise.resolve(own.all(match));
        await callTimes(10, find);
        for (let round = 0; round < rounds; round += 1) {
          const times = await callTimes(calls / 4, find);
          all.push(...times);
          row.add(slowest(times), slowest(await callTimes(calls / 4, floor)));
        }
        rows.push(row);
      }
      const before = bytesIn(join(folder, 'search'));
      const find = async (query: string, wordForms: boolean) =>
        filler.chat.search.find(caller, { query, wordForms, pageSize: 20, pageToken: '' });
      rows.push(...(await formRows(find, index.pid, rounds)));
      rows.push(growth(bytesIn(join(folder, 'search')) / many, before / many));
      const one = await callTimes(calls, async (i) =>
        filler.chat.search.find(caller, {
          query: turn(dictionary, i * 37),
          pageSize: 20,
          pageToken: '',
          conversationId: group,
        }),
      );
      rows.push(limited('a search in a group, slowest twentieth', 'ms', slowest(one), 50));
      rows.push(limited('any of these searches, slowest twentieth', 'ms', slowest(all), 50));
      rows.push(limited('memory of the process with the index', 'MB', residentBytes(index.pid) / 1e6, 100));
      return rows;
    } finally {
      plain.close();
      await filler.close();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

/** Writes `count` messages. The plain table gets the same texts. */
async function fill(filler: Filler, count: number, members: number, plain: Database.Database) {
  process.stderr.write(`filling a folder with ${count} messages …\n`);
  plain.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
    CREATE TABLE copies (id INTEGER PRIMARY KEY, text TEXT);
    CREATE VIRTUAL TABLE texts USING fts5(text, content='', tokenize='trigram')`);
  const names = Array.from({ length: members }, (_, i) => nameOf(i, members));
  await filler.createAccounts([reader, ...names]);
  const { caller } = await filler.login(reader);
  const group = await filler.createGroup(caller, names);
  const others = await filler.loginAll(names.slice(0, friends));
  const next = numbers(1);
  const texts = Array.from({ length: count }, () => textOf(next));
  await filler.write(count, (i) => {
    const text = turn(texts, i);
    const other: Caller = turn(others, i).caller;
    if (i % 10 < inGroup) return { caller: other, target: { conversationId: group }, text };
    if (i % 10 < inGroup + ofOthers) return { caller: other, target: { username: turn(names, i + 7) }, text };
    return i % 2 === 0
      ? { caller: other, target: { username: reader }, text }
      : { caller, target: { username: turn(names, i % friends) }, text };
  });
  const insert = plain.prepare('INSERT INTO texts (rowid, text) VALUES (?, ?)');
  inBatches(plain, texts, (text, i) => insert.run(i + 1, text));
  return { caller, group, bytes: texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0) };
}

function inBatches(
  plain: Database.Database,
  texts: readonly string[],
  act: (text: string, i: number) => void,
): void {
  for (let at = 0; at < texts.length; at += 1_000) {
    plain.exec('BEGIN');
    texts.slice(at, at + 1_000).forEach((text, i) => act(text, at + i));
    plain.exec('COMMIT');
  }
}

/** Reads all messages from the store into the index, and returns the seconds that it took. */
async function build(store: Store, index: ProcessIndex): Promise<number> {
  const ids: string[] = [];
  for await (const id of conversationIds(store, partitions.conversation.all())) ids.push(id);
  const begin = performance.now();
  const work = async () => {
    while (ids.length > 0) {
      const some = ids.splice(0, 50);
      const { writes, unfinished } = await readNews(store, some, await index.parts(some));
      await index.write(writes);
      ids.unshift(...unfinished);
    }
  };
  // One reads while the other one writes.
  await Promise.all([work(), work()]);
  const seconds = (performance.now() - begin) / 1_000;
  // As the server does when there is nothing more to read.
  await index.merge(new AbortController().signal);
  return seconds;
}

/** Messages a second that SQLite stores without an index. */
function plainRate(plain: Database.Database): number {
  const next = numbers(2);
  const texts = Array.from({ length: 100_000 }, () => textOf(next));
  const insert = plain.prepare('INSERT INTO copies (text) VALUES (?)');
  const begin = performance.now();
  inBatches(plain, texts, (text) => insert.run(text));
  return (texts.length * 1_000) / (performance.now() - begin);
}

function indexing(count: number, seconds: number, plain: number): Row {
  const row = new Row({
    name: 'messages read into a new index',
    unit: 'a second',
    aims: [{ of: 'median', atLeast: 20_000 }],
  });
  row.add(count / seconds);
  row.note('SQLite stores texts without an index', `${Math.round(plain)} a second`);
  return row;
}

function size(folder: string, count: number, bytes: number): Row {
  const row = new Row({
    name: 'size of the index for a message',
    unit: 'bytes',
    floor: 'its text',
    aims: [],
  });
  row.add(bytesIn(folder) / count, bytes / count);
  return row;
}

function growth(after: number, before: number): Row {
  const row = new Row({
    name: 'size of the index for a message, after searches for word forms',
    unit: 'bytes',
    floor: 'before them',
    aims: [{ of: 'median', atMost: 1.25 }],
  });
  row.add(after, before);
  return row;
}

function bytesIn(folder: string): number {
  return readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
}

function limited(name: string, unit: string, value: number, atMost: number): Row {
  const row = new Row({ name, unit, aims: [{ of: 'median', atMost }] });
  row.add(value);
  return row;
}

/** The 95th percentile. */
function slowest(times: readonly number[]): number {
  return times.toSorted((a, b) => a - b)[Math.floor(times.length * 0.95)] ?? NaN;
}

function residentBytes(pid: number | undefined): number {
  const [, pages = '0'] = readFileSync(`/proc/${pid ?? 'self'}/statm`, 'utf8').split(' ');
  return Number(pages) * 4_096;
}
