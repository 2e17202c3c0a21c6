import { expect, it } from 'vitest';
import { serveHttp } from '../../../test/testkit/etcd/etcd-mirror.js';
import { download } from './download.js';
import { printProgress } from './print-progress.js';

it('gives up on a server that never responds', async () => {
  const url = await serveHttp(() => undefined);
  await expect(download(url, { idleTimeout: 50 })).rejects.toThrow('no data received for 0.05 s');
});

it.each([
  [{ idleTimeout: 100 }, 'no data received for 0.1 s'],
  [{ timeout: 100 }, 'timed out after 0.1 s'],
  [{ maxBytes: 3 }, 'larger than 3 bytes'],
])('ends an unfinished download at %j', async (limit, reason) => {
  const url = await serveHttp((_request, response) => response.write('start'));
  await expect(download(url, limit)).rejects.toThrow(`${url}: ${reason}`);
});

it('fails if the connection breaks', async () => {
  const url = await serveHttp(({ socket }, response) => response.write('start', () => socket.destroy()));
  await expect(download(url)).rejects.toThrow('the connection failed');
});

it('can be cancelled', async () => {
  const url = await serveHttp((_request, response) => response.write('start'));
  const [end, reason] = [new AbortController(), new Error('cancelled')];
  const options = { signal: end.signal, onProgress: () => end.abort(reason), idleTimeout: 3_600_000 };
  await expect(download(url, options)).rejects.toBe(reason);
});

it.each([
  [20e6, 6, 'etcd: 20.0 of 20.0 MB\n'],
  [undefined, 5, 'etcd: 20.0 MB\n'],
])('prints a few lines of progress for a size of %s', (total, count, last) => {
  const lines: string[] = [];
  const onProgress = printProgress('etcd', { write: (line) => lines.push(line) });
  for (let received = 1e5; received <= 20e6; received += 1e5) onProgress({ received, total });
  expect([lines.length, lines.at(-1)]).toEqual([count, last]);
});
