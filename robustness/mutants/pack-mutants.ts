import type { Mutant } from './mutant.js';

const calm = ['restart', 'kill'] as const;

/** Reads a block, but prefers the rows that the node had on its disk before it was started again. */
const ownCopy = `
async function ownCopy(files, pack, name, index) {
  const [fs, v8] = ['fs', 'v8'].map((module) => process.getBuiltinModule(module));
  const rows = await files.block(pack, index);
  const path = files.contents.disk.folder + '/copy-' + name + '-' + index;
  const own = fs.existsSync(path) ? v8.deserialize(fs.readFileSync(path)) : undefined;
  if (own && own.pid !== process.pid) return rows.map((row) => own.rows.find(({ number }) => number === row.number) ?? row);
  fs.writeFileSync(path + '.new', v8.serialize({ pid: process.pid, rows }));
  fs.renameSync(path + '.new', path);
  return rows;
}
`;

/** Servers that lose messages, or bring them back, on the way into packs. */
export const packMutants: readonly Mutant[] = [
  {
    name: 'trust-pack-early',
    does: 'lets go of messages whose pack is on one node only',
    breaks: ['G1', 'G2'],
    faults: ['replace'],
    edits: [
      {
        file: 'node/blobs/replicated-blobs.js',
        find: 'if (chunk.size > 0)',
        replace: "if (chunk.size > 0 && !name.includes('-pack'))",
      },
      // Each node would fetch a new pack when it reads it, or after some seconds, and so hide the fault most of the time.
      {
        file: 'node/blobs/replicated-blobs.js',
        find: 'this.repair(chunk).catch(',
        replace: "if (!chunk.name.includes('-pack')) this.repair(chunk).catch(",
      },
      { file: 'chat/chat-host.js', find: 'chunkFetcher,', replace: '{ close: () => chunkFetcher.close() },' },
    ],
  },
  {
    name: 'repair-brings-back',
    does: 'prefers its own, older copy of a pack after it was away',
    breaks: ['G8'],
    faults: [...calm, 'rolling-restart'],
    edits: [
      {
        file: 'chat/packs/packed-reader.js',
        find: 'function wantedBy(',
        replace: `${ownCopy}function wantedBy(`,
      },
      {
        file: 'chat/packs/packed-reader.js',
        find: 'await this.files.block(pack, blockOf(series, at))',
        replace: 'await ownCopy(this.files, pack, id + packOf(series, at), blockOf(series, at))',
      },
    ],
  },
  {
    name: 'message-in-both-places',
    does: 'returns a message twice while the store and a pack have it',
    breaks: ['G3', 'G4', 'G8'],
    faults: calm,
    edits: [{ file: 'chat/packs/packed-reader.js', find: ' && !inStore.has(number)', replace: '' }],
  },
  {
    name: 'message-in-no-place',
    does: 'lets go of messages before their pack is written',
    breaks: ['G1', 'G4', 'G6'],
    faults: calm,
    edits: [
      {
        file: 'chat/packs/pack-writer.js',
        find: 'const pack = await this.replace(',
        replace: 'await this.release(found.at(-1).entries.slice(0, -1)); const pack = await this.replace(',
      },
    ],
  },
  {
    name: 'release-without-looking',
    does: 'lets go of messages that have changed since they were packed',
    breaks: ['G6', 'G8'],
    faults: calm,
    edits: [
      {
        file: 'chat/packs/pack-writer.js',
        find: 'checks, writes: deletions(some)',
        replace: 'checks: [], writes: deletions(some)',
      },
    ],
  },
];
