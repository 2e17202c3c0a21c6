import { execFileSync } from 'node:child_process';
import { readFile, readdir, truncate, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { SearchIndexError } from '../../features/messaging/search/search-index.js';
import { ProcessIndex } from './process-index.js';

const id = 'conversation';
const count = 300;

async function start({ folder = '', incarnation = 'store', idleTime = 60_000 } = {}) {
  const place = folder || (await temporaryFolder());
  const index = new ProcessIndex({ folder: place, idleTime });
  onTestFinished(async () => index.close());
  const onEmpty = vi.fn<() => void>();
  index.begin(incarnation, onEmpty);
  return { index, folder: place, file: join(place, `${incarnation}.db`), onEmpty };
}

/** Writes some messages, all with the needle. */
async function fill(index: ProcessIndex): Promise<void> {
  const put = Array.from({ length: count }, (_, i) => ({
    seq: i + 1,
    time: i + 1,
    sender: 0,
    hasFile: false,
    texts: [`message ${i} has the needle`],
  }));
  const part = { first: 1, last: count, changes: 0, revision: 1 };
  await index.write([{ id, part, put, remove: [] }]);
}

async function find(index: ProcessIndex): Promise<number> {
  const conversations = [{ id, last: count, lastTime: count, changes: 0, readable: [1] }];
  const query = { terms: ['needle'], has: [], conversations, limit: 1_000, revision: 1 };
  const { places, isCut } = await index.find(query, true);
  // On a busy machine, its time may be over too early.
  return isCut ? find(index) : places.length;
}

function isRunning(pid: number | undefined): boolean {
  return pid !== undefined && existsSync(`/proc/${pid}`);
}

it('gives an error when its process dies during a search, and finds everything with the next one', async () => {
  const { index } = await start();
  await fill(index);
  const pid = index.pid ?? 0;
  process.kill(pid, 'SIGSTOP');
  const searching = find(index);
  process.kill(pid, 'SIGKILL');
  await expect(searching).rejects.toThrow(SearchIndexError);
  expect(await find(index)).toBe(count);
  expect(index.pid).not.toBe(pid);
});

it.each([
  ['overwritten', async (file: string) => writeFile(file, 'no database')],
  ['cut off', async (file: string) => truncate(file, Math.floor((await readFile(file)).length / 2))],
])('builds an index anew that was %s', async (_, damage) => {
  const before = await start();
  await fill(before.index);
  // Then everything is in this one file.
  await before.index.merge(new AbortController().signal);
  await before.index.close();
  await damage(before.file);
  const { index, onEmpty } = await start({ folder: before.folder });
  // The damage may show first when the search comes to it.
  await find(index).catch((error: unknown) => expect(error).toBeInstanceOf(SearchIndexError));
  expect(await index.parts([id])).toEqual([undefined]);
  expect(onEmpty).toHaveBeenCalledOnce();
  await fill(index);
  expect(await find(index)).toBe(count);
});

it('keeps one idle timer when jobs end together, so that no forgotten one ends a busy process', async () => {
  const { index } = await start();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  for (let i = 0; i < 20; i += 1)
    await Promise.all(Array.from({ length: 20 }, async () => index.parts([id])));
  expect(vi.getTimerCount()).toBe(1);
});

it('removes the index of another store', async () => {
  const { index, folder } = await start({ incarnation: 'old' });
  await fill(index);
  await index.close();
  const { index: next } = await start({ folder, incarnation: 'new' });
  expect(await next.parts([id])).toEqual([undefined]);
  expect((await readdir(folder)).filter((name) => !name.startsWith('new.db'))).toEqual([]);
});

it('ends its process when it is closed, after the last answer', async () => {
  const { index } = await start();
  await fill(index);
  const { pid } = index;
  expect(isRunning(pid)).toBe(true);
  const last = find(index);
  await index.close();
  expect(await last).toBe(count);
  expect(isRunning(pid)).toBe(false);
  await expect(find(index)).rejects.toThrow(SearchIndexError);
});

it('ends its process when it is idle, and starts another one for the next search', async () => {
  const { index } = await start({ idleTime: 1 });
  await fill(index);
  const { pid } = index;
  await expect.poll(() => isRunning(pid)).toBe(false);
  expect(await find(index)).toBe(count);
  expect(index.pid).not.toBe(pid);
});

it('is unavailable while the node is out of descriptors, and works again afterward (G19)', async () => {
  const built = new URL('../../../dist/adapters/search-index/process-index.js', import.meta.url);
  const script = `
    import { closeSync, openSync } from 'node:fs';
    import { ProcessIndex } from ${JSON.stringify(built)};
    const index = new ProcessIndex({ folder: process.argv[1] });
    index.begin('store', () => {});
    const held = [];
    try { for (;;) held.push(openSync('/dev/null')); } catch {}
    const problem = await index.known('').catch((error) => error.message);
    for (const descriptor of held) closeSync(descriptor);
    console.log(problem, await index.known(''));
    await index.close();`;
  const command = [process.execPath, '--input-type=module', '-e', script, await temporaryFolder()];
  const output = execFileSync('sh', ['-c', 'ulimit -n 128; exec "$@"', 'sh', ...command], {
    timeout: 20_000,
  });
  expect(String(output)).toBe('the search index process could not be started []\n');
});
