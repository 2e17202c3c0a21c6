import { beforeAll } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { storeContract } from '../../src/storage/kv/contract/store-contract.js';
import { EtcdCluster } from '../testkit/etcd/etcd-cluster.js';
import { CommitWire } from '../testkit/network/commit-wire.js';

let cluster: EtcdCluster;
let places = 0;
let leader = 0;

beforeAll(async () => {
  cluster = await EtcdCluster.start(5);
  leader = await cluster.leader();
  return () => cluster.stop();
});

storeContract({
  name: 'etcd',
  capabilities: { feedSurvivesReopen: true },
  createLocation: () => {
    places += 1;
    const prefix = `test${places}/`;
    // Another member each time, so that the leader and those that pass on to it both have their turn.
    const { client } = cluster.member(places % 5);
    return Promise.resolve({
      open: () => EtcdStore.open({ client, prefix }),
      remove: () => Promise.resolve(),
    });
  },
});

storeContract({
  name: "etcd, through the leader's node",
  capabilities: { feedSurvivesReopen: true },
  createLocation: async () => {
    places += 1;
    const prefix = `test${places}/`;
    const { client } = cluster.member((leader + 1) % 5);
    const there = await EtcdStore.open({ client: cluster.member(leader).client, prefix });
    return {
      open: async () => {
        const { line } = new CommitWire((commit, expires) => there.commitHere(commit, expires));
        await eventually('commits are taken', () => line.taking);
        return EtcdStore.open({ client, prefix, leaderNode: line });
      },
      remove: () => there.close(),
    };
  },
});
