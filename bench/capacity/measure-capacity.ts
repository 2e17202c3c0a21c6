// What an old message leaves in the database. A team writes ten periods of messages through the domain into one
// store. Each period ends with packing and compaction. The figure is the slope from the first period to the last.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../harness/deadline.js';
import { EtcdMember } from '../../harness/etcd-member.js';
import { freePorts } from '../../harness/free-port.js';
import { packFileOf } from '../../src/chat/packs/pack-tables.js';
import type { EtcdClient } from '../../src/cluster/etcd-client/etcd-client.js';
import type { BlobStore } from '../../src/storage/blobs/blob-store.js';
import { DiskBlobs } from '../../src/storage/blobs/disk-blobs.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { copyRows } from './copy-rows.js';
import { allAtOnce, type Pace } from './pace.js';
import { noRows, rowCensus, type RowCount } from './row-census.js';
import { Team, type Shape } from './team.js';
import { Row } from '../report/row.js';
import type { Size } from '../testbed/testbed.js';

const periods = 10;
const patient = { deadline: 600_000 };

function times(count: number, members: number, steps: number): Shape[] {
  return Array.from({ length: count }, () => ({ members, steps }));
}

/** In full, a period has 200,192 messages. Medium has fewer conversations of about the same lengths. */
const shapes: Record<Size, readonly Shape[]> = {
  full: [...times(2, 50, 71), ...times(8, 20, 35), ...times(20, 8, 14), ...times(10, 2, 8)],
  medium: [...times(1, 30, 42), ...times(2, 8, 14), ...times(1, 2, 8)],
  small: [...times(1, 8, 4), ...times(1, 2, 2)],
};

/** Bytes in etcd's used pages: after compaction, and after defragmentation too. */
type DatabaseSize = { readonly compacted: number; readonly live: number };
type Point = DatabaseSize & {
  readonly messages: number;
  readonly packs: number;
  readonly kinds: ReadonlyMap<string, RowCount>;
};

/** `engine`: where the team writes. The rows of LMDB are copied to etcd for each measurement. */
export async function measureCapacity(
  size: Size,
  engine: 'etcd' | 'lmdb',
  pace: Pace = allAtOnce,
): Promise<Row[]> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
  const [clientAddress = '', peer = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const peerUrl = `http://${peer}`;
  const member = new EtcdMember({
    name: 'one',
    folder: join(folder, 'etcd'),
    clientAddress,
    peerUrl,
    cluster: `one=${peerUrl}`,
  });
  const { client } = member;
  let team: Team | undefined;
  try {
    member.start();
    await eventually('etcd has a leader', async () => {
      member.requireRunning();
      return client.status({ deadline: 1_000 }).then(
        ({ leader }) => leader !== 0n,
        () => false,
      );
    });
    const etcd = await EtcdStore.open({ client });
    const store = engine === 'etcd' ? etcd : await LmdbStore.open({ folder: join(folder, 'data') });
    const measure = async () => {
      if (store !== etcd) await copyRows(store, etcd);
      return compact(client);
    };
    const blobs = await DiskBlobs.open(join(folder, 'files'));
    team = new Team(store, blobs, shapes[size], pace);
    await team.start();
    const rows = await measureGrowth(team, measure, store, blobs, {
      withUnpacked: engine === 'etcd',
      atMost: pace === allAtOnce ? 8 : 6,
    });
    if (store !== etcd) await etcd.close();
    return rows;
  } finally {
    await team?.close();
    await member.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureGrowth(
  team: Team,
  measure: () => Promise<DatabaseSize>,
  store: Store,
  blobs: BlobStore,
  { withUnpacked, atMost }: { readonly withUnpacked: boolean; readonly atMost: number },
): Promise<Row[]> {
  const old = new Row({
    name: 'database, for an old message',
    unit: 'bytes',
    aims: [{ of: 'worst', atMost }],
  });
  const unpacked = new Row({ name: 'database, for a message before packing', unit: 'bytes', aims: [] });
  const files = new Row({ name: 'pack files, for an old message', unit: 'bytes', aims: [] });
  const began = performance.now();
  const pack = async (): Promise<Point> => {
    await team.pack();
    const { messages } = team;
    const size = await measure();
    let packs = 0;
    for await (const chunk of blobs.list()) if (packFileOf(chunk.name)) packs += chunk.size;
    old.note(`live bytes with ${messages} messages`, size.live);
    const seconds = Math.round((performance.now() - began) / 1_000);
    process.stderr.write(
      `  ${seconds} s: ${messages} messages, ${size.live} live bytes, ${packs} in packs\n`,
    );
    return { ...size, messages, packs, kinds: await rowCensus(store) };
  };
  const empty = await measure();
  await team.writePeriod();
  if (withUnpacked) unpacked.add(((await measure()).live - empty.live) / team.messages);
  const first = await pack();
  let last = first;
  for (let period = 2; period <= periods; period += 1) {
    await team.writePeriod();
    last = await pack();
  }
  const slope = (of: (point: Point) => number): number =>
    (of(last) - of(first)) / (last.messages - first.messages);
  old.add(slope(({ live }) => live));
  old.note(
    'before defragmentation',
    slope(({ compacted }) => compacted),
  );
  files.add(slope(({ packs }) => packs));
  for (const [kind, { rows }] of last.kinds) {
    const before = first.kinds.get(kind) ?? noRows;
    const bytes = slope(({ kinds }) => kinds.get(kind)?.bytes ?? 0);
    if (rows !== before.rows || Math.abs(bytes) >= 0.005 || kind === 'cm')
      old.note(
        `rows, ${kind}`,
        `${before.rows} to ${rows}; keys and values ${bytes.toFixed(2)} bytes a message`,
      );
  }
  for (const [name, count] of Object.entries(team.tally))
    files.note(`${name} in 100 messages`, (100 * count) / last.messages);
  files.note('messages that were read back and compared', await team.check());
  return withUnpacked ? [old, unpacked, files] : [old, files];
}

async function compact(client: EtcdClient): Promise<DatabaseSize> {
  const inUse = async (): Promise<number> => Number((await client.status(patient)).dbSizeInUse);
  const { header } = await client.status(patient);
  await client.compact({ revision: header?.revision ?? 0n, physical: true }, patient);
  const compacted = await inUse();
  await client.defragment(patient);
  return { compacted, live: await inUse() };
}
