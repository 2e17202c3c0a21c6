import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { EtcdError } from '../etcd-client/etcd-error.js';
import { Compactions } from './compactions.js';
import { DivergenceCheck } from './divergence-check.js';
import type { PeerClient } from './peer-client.js';

/** Three members that have compacted at revision 10, and are compacting at 20. */
function start(revision: bigint, hashOf: (address: string, revision: bigint) => number | undefined) {
  const state = { checks: 0, diverged: false, asked: [] as bigint[] };
  const compactions = new Compactions(() => 0);
  const finish = (at: number) =>
    compactions.take('finished scheduled compaction', { 'compact-revision': at });
  finish(10);
  compactions.take('compact tree index', {});
  const members = [1n, 2n, 3n].map((ID) => ({ ID, name: `node${ID}`, peerURLs: [`http://node${ID}:1`] }));
  const client = {
    status: async () => Promise.resolve({ header: { revision } }),
    memberList: async () => Promise.resolve({ header: { memberId: 1n }, members }),
    watch() {
      state.checks += 1;
      throw Object.assign(new EtcdError('COMPACTED', 'compacted'), { compactRevision: 20n });
    },
  } as unknown as EtcdClient;
  const peers = {
    versions: async () => Promise.resolve({ etcdserver: '3.5.30' }),
    async hash(address: string, at: bigint) {
      state.asked.push(at);
      const hash = hashOf(address, at);
      return Promise.resolve(hash && { hash, compactRevision: 1 });
    },
  } as unknown as PeerClient;
  const ignore = () => undefined;
  const check = new DivergenceCheck({
    client,
    peers,
    compactions,
    own: 'own',
    interval: 1,
    logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    onDiverged: () => (state.diverged = true),
  });
  check.start();
  onTestFinished(() => check.close());
  const askedLater = async () => {
    const checks = state.checks + 5;
    await eventually('it has checked often', () => state.checks >= checks);
    return state.asked;
  };
  return { state, finish, askedLater };
}

it('asks a cluster that is written to only for hashes that no member would compute', async () => {
  const { finish, askedLater } = start(25n, () => 1);
  finish(20);
  expect(await askedLater()).toEqual([10n, 10n, 10n]);
});

it('asks for the last compaction of an idle cluster after its end, and only once', async () => {
  const { finish, askedLater } = start(20n, (address, at) =>
    address === 'own' || at === 10n ? 1 : undefined,
  );
  expect(await askedLater()).not.toContain(20n);
  finish(20);
  expect(await askedLater()).toEqual([10n, 10n, 10n, 20n, 20n, 20n]);
});

it('finds a difference in the last compaction of an idle cluster', async () => {
  const { state, finish } = start(20n, (address, at) => (address === 'own' && at === 20n ? 2 : 1));
  finish(20);
  await eventually('it has noticed', () => state.diverged);
});
