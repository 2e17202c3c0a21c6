// A busy group whose people are spread over five nodes, against the same cluster and load through one node. That node
// changes with each round, beginning with the leader's, which is the fastest.
import type { Figure } from '../figure.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { failureRows } from '../report/failure-rows.js';
import { Row } from '../report/row.js';
import { median, quantile } from '../report/statistics.js';
import { BusyGroup, people, type BusyRound } from '../testbed/busy-group.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { turn } from '../testbed/turn.js';

const perSecond = 50;

type Pair = { readonly spread: BusyRound; readonly single: BusyRound };

export const busyGroup: Figure = {
  id: 'busy-group',
  title: 'A busy group on five nodes',
  about: `${people} people and ${perSecond} messages a second over all nodes, against all through one`,

  async measure({ hosts, sizes }, { rounds }) {
    const cluster = await MeasuredCluster.start(5, hosts);
    try {
      const { nodes } = cluster;
      const group = await BusyGroup.create(cluster);
      const cold = await group.run(nodes, perSecond, sizes.warmUp / 2);
      const leader = await findLeader(cluster);
      const pairs: Pair[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const spread = await group.run(nodes, perSecond, 2 * sizes.seconds);
        const single = await group.run([turn(nodes, leader + round)], perSecond, 2 * sizes.seconds);
        pairs.push({ spread, single });
      }
      const [acknowledged, delivered] = [
        timeRow('acknowledged', pairs, cold),
        timeRow('delivered', pairs, cold),
      ];
      const last = turn(pairs, rounds - 1);
      delivered.note('cores busy over five nodes', last.spread.cores);
      delivered.note('cores busy through one', last.single.cores);
      delivered.note('refused through one', pairs.flatMap(({ single }) => single.refused).length);
      return [
        acknowledged,
        delivered,
        ...failureRows('busy group', [cold, ...pairs.map(({ spread }) => spread)]),
      ];
    } finally {
      await cluster.close();
    }
  },
};

function timeRow(kind: 'acknowledged' | 'delivered', pairs: readonly Pair[], cold: BusyRound): Row {
  const row = new Row({
    name: `busy group, ${kind}, median`,
    unit: 'ms',
    floor: 'all through one node',
    aims: [{ of: 'median', atMost: 2 }],
  });
  for (const { spread, single } of pairs) row.add(median(spread[kind]), median(single[kind]));
  row.note("all through the leader's node, ms", median(turn(pairs, 0).single[kind]));
  row.note(
    '99th percentile, ms',
    quantile(
      pairs.flatMap(({ spread }) => spread[kind]),
      0.99,
    ),
  );
  row.note('median on cold nodes, ms', median(cold[kind]));
  return row;
}

async function findLeader({ nodes }: MeasuredCluster): Promise<number> {
  const members = await EtcdMembers.open(nodes.map(({ dataFolder }) => dataFolder));
  try {
    for (const { number } of nodes) if ((await members.status(number)).leads) return number;
    throw new Error('no member leads');
  } finally {
    await members.close();
  }
}
