// A single server or a cluster with an organisation, for as long as a measurement takes.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import type { MeasuredCluster } from '../testbed/cluster.js';
import { startServer } from '../testbed/server.js';
import { progress, type Service } from './measure-sizing.js';
import { fillOrganisation, type Member } from './organisation.js';

type Use<T> = (members: readonly Member[], service: Service) => Promise<T>;

/** A program other than this version's, and the newest schema that it knows. */
export type Version = { readonly program: string; readonly schema: number };

export async function withSingleServer<T>(people: number, use: Use<T>, version?: Version): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
  try {
    const data = join(folder, 'data');
    progress(`creating ${people} people`);
    const members = await fillOrganisation(await LmdbStore.open({ folder: data }), people, version?.schema);
    const { webAddress, program, stop } = await startServer({ data, ...version });
    try {
      return await use(members, { webAddresses: [webAddress], pids: [program.pid], folders: [] });
    } finally {
      await stop();
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Closes the cluster. */
export async function withCluster<T>(
  cluster: MeasuredCluster,
  people: number,
  use: Use<T>,
  version?: Version,
): Promise<T> {
  try {
    progress(`creating ${people} people`);
    const members = await fill(cluster, people, version?.schema);
    const webAddresses = cluster.nodes.map(({ webAddress }) => webAddress);
    const folders = cluster.nodes.map(({ dataFolder }) => dataFolder);
    return await use(members, { webAddresses, pids: cluster.pids, folders });
  } finally {
    await cluster.close();
  }
}

async function fill(cluster: MeasuredCluster, people: number, schema: number | undefined): Promise<Member[]> {
  const etcd = await EtcdMembers.open([cluster.node(0).dataFolder]);
  try {
    return await fillOrganisation(await EtcdStore.open({ client: etcd.client(0) }), people, schema);
  } finally {
    await etcd.close();
  }
}
