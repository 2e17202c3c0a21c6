import assert from 'node:assert/strict';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pack } from 'msgpackr';
import { decodeSideBlock, encodeSideBlock } from '../../src/chat/packs/side-block.js';
import { buildIndex, sideRowsOf } from '../../src/chat/packs/side-index.js';
import { numberPart } from '../../src/chat/packs/side-keys.js';
import { decryptStream, encryptStream } from '../../src/data/repository/age-file.js';
import { parseIdentities, recipientProblem } from '../../src/data/repository/age-keys.js';
import { concat } from '../../src/data/repository/bytes.js';
import { RepositoryError } from '../../src/data/repository/repository-error.js';
import { readMemberFiles } from '../../src/storage/etcd-files/member-files.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { MemoryTarget, identity, newSource, recipient, snapshotText } from '../testkit/data/repository.js';
import { boltFile, entry, segment, snapshot } from '../testkit/etcd/etcd-files.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { anyValue, mutate } from './mutator.js';
import type { Target } from './target.js';

/** What is read from disks and buckets. */
export async function storageTargets(): Promise<Target[]> {
  return [await sideRows(), await repository(), await ageFiles(), await etcdFiles()];
}

function allow(kind: typeof StoreError | typeof RepositoryError): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof kind)) throw error;
  };
}

async function sideRows(): Promise<Target> {
  const rowOf = (seq: number, value: Buffer) => ({ suffix: numberPart(seq), revision: 3 * seq, value });
  const rows = [1, 2, 7].map((seq) => rowOf(seq, pack([1, seq, [seq, 9], 'ann'])));
  const { value: index } = await buildIndex(new Map([['t', rows]]), () => Promise.resolve());
  const files = { blockBytes: () => assert.fail('the pack has no file') };
  return {
    name: 'side rows of packs',
    async run(random) {
      const odd = rows.map(({ value }, i) =>
        rowOf(i, random.below(4) === 0 ? mutate(random, [value]) : pack([1, anyValue(random)])),
      );
      assert.equal(JSON.stringify(decodeSideBlock(encodeSideBlock(odd))), JSON.stringify(odd));
      await sideRowsOf(files, 'id', mutate(random, [Buffer.from(index)]), undefined).catch(allow(StoreError));
    },
  };
}

async function repository(): Promise<Target> {
  const [source, intact] = [await newSource(), new MemoryTarget()];
  await source.addFile();
  const { name } = await source.write(intact);
  const expected = await snapshotText(intact, name);
  return {
    name: 'backup repository',
    async run(random) {
      const [path, bytes] = random.pick([...intact.files]);
      const damaged = new MemoryTarget(new Map(intact.files).set(path, mutate(random, [bytes])));
      await snapshotText(damaged, name).then((text) => assert.equal(text, expected), allow(RepositoryError));
    },
  };
}

async function ageFiles(): Promise<Target> {
  const plain = Buffer.from('a backup');
  const binary = await concat(encryptStream([plain], [recipient]));
  const armored = `-----BEGIN AGE ENCRYPTED FILE-----\n${binary.toString('base64')}\n-----END AGE ENCRYPTED FILE-----\n`;
  const keyFile = Buffer.from(`# public key: ${recipient}\n${identity}\n`);
  return {
    name: 'age files and keys',
    async run(random) {
      recipientProblem(mutate(random, [Buffer.from(recipient)]).toString());
      await Promise.resolve(mutate(random, [keyFile]))
        .then(parseIdentities)
        .catch(allow(RepositoryError));
      const file = mutate(random, [binary, Buffer.from(armored)]);
      await concat(decryptStream([file], [identity])).then(
        (bytes) => assert.deepEqual(bytes, plain),
        allow(RepositoryError),
      );
    },
  };
}

/** Truncating a file instead would wait for the disk. */
async function replace(path: string, bytes: Buffer): Promise<void> {
  await rm(path, { force: true });
  await writeFile(path, bytes);
}

async function etcdFiles(): Promise<Target> {
  const folder = await temporaryFolder();
  for (const name of ['snap', 'wal']) await mkdir(join(folder, 'member', name), { recursive: true });
  const read = async (database: Buffer, wal: Buffer) => {
    await replace(join(folder, 'member', 'snap', 'db'), database);
    await replace(join(folder, 'member', 'wal', '0000000000000000-0000000000000000.wal'), wal);
    const { log, appliedIndex } = await readMemberFiles(folder, {
      put: () => undefined,
      delete: () => undefined,
    });
    return [...log.requestsAfter(appliedIndex)];
  };
  const [database, wal] = [boltFile(), segment(entry(1n, 1n), snapshot(1n, 1n), entry(1n, 2n))];
  const used = [...database.keys()].filter((at) => database[at] !== 0);
  assert.equal((await read(database, wal)).length, 2);
  return {
    name: 'etcd files',
    async run(random) {
      // In place, because pages that have moved are refused at once.
      const damaged = Buffer.from(database);
      damaged[random.pick(used) + random.below(2)] = random.below(random.pick([4, 256]));
      await read(damaged, wal).catch(allow(StoreError));
      await read(database, mutate(random, [wal])).catch(allow(StoreError));
    },
  };
}
