// The figure `sizing` for five nodes, over which the people are spread evenly.
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import type { Figure } from '../figure.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { measureSizing, progress } from '../sizing/measure-sizing.js';
import { fillOrganisation } from '../sizing/organisation.js';
import type { Member } from '../sizing/organisation.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { plans, sizing } from './sizing.js';

export const clusterSizing: Figure = {
  id: 'cluster-sizing',
  title: 'People on five nodes',
  about: sizing.about,
  onlyWhenNamed: true,

  async measure({ hosts }, { size }) {
    const plan = plans[size];
    const cluster = await MeasuredCluster.start(5, hosts);
    try {
      progress(`creating ${plan.cluster} people`);
      const members = await fill(cluster, plan.cluster);
      const webAddresses = cluster.nodes.map(({ webAddress }) => webAddress);
      return await measureSizing(members, { webAddresses, pids: cluster.pids }, plan);
    } finally {
      await cluster.close();
    }
  },
};

async function fill(cluster: MeasuredCluster, people: number): Promise<Member[]> {
  const etcd = await EtcdMembers.open([cluster.node(0).dataFolder]);
  try {
    return await fillOrganisation(await EtcdStore.open({ client: etcd.client(0) }), people);
  } finally {
    await etcd.close();
  }
}
