import { readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { putBackCopy, takeCopy } from '../../harness/disk-faults.js';
import type { KeyValue } from '../../src/cluster/etcd-client/api/mvccpb/kv_pb.js';
import { salvageMember } from '../../src/storage/etcd-files/salvage.js';
import { Keyspace } from '../../src/storage/etcd/keyspace.js';
import { encodeBatch } from '../../src/storage/etcd/txn-codec.js';
import { EngineCluster } from '../testkit/etcd/engine-cluster.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const call = { deadline: 30_000 };
const keyspace = new Keyspace('d/');
const blockBytes = 4_096;
const marker = (write: number, part = 0) => `<write ${write} part ${part}>`;
const plain = (entries: readonly KeyValue[]) =>
  entries.map(({ key, value, modRevision }) => [Buffer.from(key), Buffer.from(value), modRevision].join());

/** Zeroes every block that has this text. */
async function zeroBlocks(path: string, text: string): Promise<void> {
  const bytes = await readFile(path);
  expect(bytes.includes(text)).toBe(true);
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at))
    bytes.fill(0, at - (at % blockBytes), at - (at % blockBytes) + blockBytes);
  await writeFile(path, bytes);
}

it('a salvaged copy is exactly a state that the member has had, and the latest that its files allow', async () => {
  const cluster = await EngineCluster.start(1, { maintenance: { poll: 600_000 } });
  const folder = join(cluster.nodeFolder('node1'), 'etcd');
  const [database, wal] = [join(folder, 'member', 'snap', 'db'), join(folder, 'member', 'wal')];
  /** By revision. */
  const states = new Map<number, { readonly write: number; readonly keys: string[] }>();
  const write = async (from: number, to: number) => {
    const { client } = cluster.get('node1');
    for (let i = from; i <= to; i += 1) {
      // Each commit spans pages of the database.
      const writes = Array.from({ length: 12 }, (_, part) => ({
        type: 'put' as const,
        key: Buffer.from(`${part === 0 ? 0 : i}/${part}`),
        value: Buffer.from(marker(i, part).padEnd(500)),
      }));
      await client.txnBytes(encodeBatch([{ checks: [], writes }], keyspace, i), call);
      const { kvs, header } = await client.range(keyspace.all, call);
      states.set(Number(header?.revision), { write: i, keys: plain(kvs) });
    }
  };
  await write(1, 20);
  await cluster
    .get('node1')
    .client.compact({ revision: BigInt([...states.keys()][9] ?? 0), physical: true }, call);
  await cluster.closeNode('node1');
  const early = await readFile(database);
  await (await cluster.startNode('node1')).whenServing();
  await write(21, 40);
  await cluster.closeNode('node1');
  const log = join(wal, (await readdir(wal)).find((name) => name.endsWith('.wal')) ?? '');
  // Without the zeros that etcd has allocated ahead.
  await writeFile(log, (await readFile(log)).subarray(0, 2 ** 20));
  const intact = join(await temporaryFolder(), 'intact');
  takeCopy(folder, intact);

  const salvage = async (suspectsValues = false) => {
    const result = await salvageMember(folder, { suspectsValues });
    putBackCopy(folder, intact);
    if (!result) return undefined;
    const { copy, basis } = result;
    const [, state] = [...states].findLast(([revision]) => revision <= copy.revision) ?? [];
    const keys = plain(copy.table.range(keyspace.all));
    await copy.close();
    expect(keys).toEqual(state?.keys);
    return `${basis} ${state?.write}`;
  };

  await writeFile(database, early);
  await zeroBlocks(log, marker(5));
  expect(await salvage()).toBe('database-and-log 40');
  await writeFile(database, early);
  await zeroBlocks(log, marker(30, 6));
  expect(await salvage()).toMatch(/^database-and-log 2[89]$/);
  await writeFile(log, (await readFile(log)).subarray(0, 100_000));
  expect(await salvage()).toBe('database 40');
  await rm(wal, { recursive: true });
  expect(await salvage()).toBe('database 40');

  await rm(database);
  expect(await salvage()).toBe('log 40');
  await zeroBlocks(database, marker(5, 1));
  expect(await salvage()).toBe('log 40');
  const wrong = await readFile(database, 'latin1');
  await writeFile(database, wrong.replaceAll(marker(5, 1), marker(6, 1)), 'latin1');
  expect(await salvage(true)).toBe('log 40');

  await rm(wal, { recursive: true });
  await zeroBlocks(database, marker(30, 11));
  expect(await salvage()).toMatch(/^part-of-database 2[89]$/);
  await rm(wal, { recursive: true });
  await zeroBlocks(database, marker(5, 1));
  expect(await salvage()).toBeUndefined();
});
