// Files of 100 MB on five nodes: how fast one is taken and read, what many at the same time cost a node in
// memory, and how much they delay messages.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Program } from '../../harness/program.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { chunkOf, downloadFile, exchange, uploadFile } from '../testbed/file-load.js';
import { showLog, startProgram, stopProgram } from '../testbed/node-program.js';
import { PeakMemory } from '../testbed/peak-memory.js';
import { callTimes } from '../testbed/rate.js';
import type { ManyTransfers } from '../testbed/transfers-program.js';

const sizes = { full: 100_000_000, medium: 100_000_000, small: 5_000_000 };
/** Number of uploads, and of downloads, at the same time. */
const together = 20;
/** Milliseconds for which messages are sent during the transfers. Most of these take longer. */
const longest = 45_000;

export const files: Figure = {
  id: 'files',
  title: 'Files of 100 MB on five nodes',
  about: 'against the same bytes without Holdfast',

  async measure(testbed, { rounds, size }) {
    const bytes = sizes[size];
    const rows = {
      upload: new Row({
        name: 'uploading a file to five nodes',
        unit: 'MB/s',
        floor: 'writing it three times to the same disk, with fsync',
        aims: [{ of: 'median', atLeast: 0.5 }],
      }),
      download: new Row({
        name: 'downloading it',
        unit: 'MB/s',
        floor: 'Node.js serving a plain file',
        aims: [{ of: 'median', atLeast: 0.7 }],
      }),
      memory: new Row({
        name: `memory of a node above idle, with ${together} uploads and ${together} downloads at a time`,
        unit: 'MB',
        aims: [{ of: 'worst', atMost: 64 }],
      }),
      sends: new Row({
        name: 'a send meanwhile',
        unit: 'ms',
        floor: 'without them',
        aims: [{ of: 'median', atMost: 1.5 }],
      }),
    };
    const { cluster, people } = await testbed.fiveNodes();
    // All messages pass the node that leads, so that it is the worst one for uploads.
    const all = await Promise.all(cluster.nodes.map(async (_, i) => people.members.status(i)));
    const leader = all.findIndex(({ leads }) => leads);
    const [node, reader] = [cluster.node(leader), cluster.node((leader + 1) % all.length)];
    const persons = Array.from({ length: together }, (_, i) => ({
      server: node.webAddress,
      authorization: people.authorization(i),
    }));
    const [first] = persons;
    if (!first) throw new Error('there is nobody');
    const chunk = chunkOf(randomBytes);
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-files-'));
    const rate = (milliseconds: number) => bytes / 1_000 / milliseconds;
    const timed = async (act: () => Promise<unknown>) => {
      const begin = performance.now();
      await act();
      return performance.now() - begin;
    };
    const plain = join(folder, 'plain');
    await write(plain, bytes, chunk);
    const server = await servePlain(plain);
    const load = await startProgram(new URL('../testbed/transfers-program.js', import.meta.url));
    try {
      let fileId = await uploadFile(first, bytes, chunk);
      for (let round = 0; round < rounds; round += 1) {
        const taken = await timed(async () => (fileId = await uploadFile(first, bytes, chunk)));
        const written = await timed(async () => {
          for (const name of ['a', 'b', 'c']) await write(join(folder, name), bytes, chunk);
        });
        rows.upload.add(rate(taken), rate(written));
        const read = await timed(() => downloadFile({ ...first, server: reader.webAddress }, fileId));
        const served = await timed(() => exchange({ ...first, server: server.url }, 'GET', '/'));
        rows.download.add(rate(read), rate(served));
      }
      const send = async () => people.begin(leader + 2).answer;
      for (let round = 0; round < rounds; round += 1) {
        const alone = median(await callTimes(testbed.sizes.calls, send));
        const memory = PeakMemory.watch(node.pid);
        const state = { isOver: false };
        const many: ManyTransfers = { persons, fileId, bytes };
        const transfers = load.ask(many).finally(() => (state.isOver = true));
        // It is awaited below. Until then, a failure would end the whole run.
        transfers.catch(() => undefined);
        const times: number[] = [];
        for (const begin = performance.now(); !state.isOver && performance.now() - begin < longest;)
          times.push(...(await callTimes(1, send)));
        await transfers;
        rows.sends.add(median(times), alone);
        rows.memory.add(memory.end() / 1_000_000);
      }
    } finally {
      await stopProgram(load);
      await server.stop();
      rmSync(folder, { recursive: true });
    }
    return Object.values(rows);
  },
};

async function write(path: string, size: number, chunk: Buffer): Promise<void> {
  const file = await open(path, 'w');
  for (let left = size; left > 0; left -= chunk.length) await file.write(chunk.subarray(0, left));
  await file.sync();
  await file.close();
}

async function servePlain(path: string) {
  const program = fileURLToPath(new URL('../floors/file-program.js', import.meta.url));
  const command = [process.execPath, program, path];
  const server = new Program({ name: program, command, env: process.env, listens: true, onLog: showLog });
  await server.launch();
  const [, address = ''] = await server.printed(/listens on (\S+)/);
  return { url: `http://${address}`, stop: () => stopProgram(server) };
}
