// A busy group on five nodes in three sites of the test bed. Every link between two nodes has the delay, also within a
// site. Each person sits beside their node, without a delay. The floor is a round trip between two hosts during the
// load, so the ratios are numbers of round trips.
import { fileURLToPath } from 'node:url';
import { BedNetwork } from '../../harness/bed/bed-network.js';
import type { Figure } from '../figure.js';
import { failureRows } from '../report/failure-rows.js';
import { Row } from '../report/row.js';
import { median, quantile } from '../report/statistics.js';
import { root } from '../root.js';
import { BusyGroup, people, type BusyRound } from '../testbed/busy-group.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { releaseWithoutChecksums, releasedProgram } from '../testbed/release.js';
import type { Testbed } from '../testbed/testbed.js';
import { inOrder, turn } from '../testbed/turn.js';

const perSecond = 20;
const sites = ['west', 'west', 'east', 'east', 'north'];
/** Milliseconds in each direction. */
const delay = 30;
const probeProgram = fileURLToPath(new URL('../testbed/round-trip-program.js', import.meta.url));
/** `atMost`: round trips. */
const limits = [
  { name: 'median', part: 0.5, atMost: 4 },
  { name: '99th percentile', part: 0.99, atMost: 7 },
] as const;

type SitesRound = BusyRound & { readonly roundTrips: readonly number[]; readonly routerCores: number };
type WarmSites = { readonly cold: BusyRound; readonly measure: () => Promise<SitesRound> };

export const busySites: Figure = {
  id: 'busy-sites',
  title: 'A busy group across sites',
  about: `${people} people and ${perSecond} messages a second on five nodes, in round trips of ${2 * delay} ms`,
  onlyWhenNamed: true,

  async measure({ sizes }, { rounds }) {
    const floor = releaseWithoutChecksums.version;
    const compared = new Row({
      name: 'sites, a send, median',
      unit: 'ms',
      floor,
      aims: [{ of: 'median', atMost: 1 }],
    });
    const measured: SitesRound[] = [];
    const cold = await withSites(releasedProgram(root, releaseWithoutChecksums), sizes, async (old) =>
      withSites(undefined, sizes, async (current) => {
        for (let round = 0; round < rounds; round += 1) {
          const [released, own] = await inOrder(round, [old, current], async ({ measure }) => measure());
          compared.add(median(own.acknowledged), median(released.acknowledged));
          measured.push(own);
        }
        return current.cold;
      }),
    );
    return [
      compared,
      ...timeRows('acknowledged', measured, cold),
      ...timeRows('delivered', measured, cold),
      ...failureRows('sites', [cold, ...measured]),
      bedRow(measured),
    ];
  },
};

/** `program`: default: this version's. */
async function withSites<T>(
  program: string | undefined,
  sizes: Testbed['sizes'],
  use: (warm: WarmSites) => Promise<T>,
): Promise<T> {
  const cluster = await MeasuredCluster.start(sites.length, { delay, sites }, undefined, program);
  try {
    const { network, nodes } = cluster;
    if (!(network instanceof BedNetwork)) throw new Error('the nodes are not on the test bed');
    const probe = await network.host(0).launch([process.execPath, probeProgram, network.host(2).address]);
    const group = await BusyGroup.create(cluster);
    const cold = await group.run(nodes, perSecond, sizes.warmUp / 2);
    const measure = async (): Promise<SitesRound> => {
      const [printed, cpu, begin] = [probe.output.length, network.bed.routerCpuTime(), performance.now()];
      const round = await group.run(nodes, perSecond, 3.5 * sizes.seconds);
      const roundTrips = probe.output.slice(printed).split('\n').slice(0, -1).map(Number);
      const routerCores = (network.bed.routerCpuTime() - cpu) / (performance.now() - begin);
      return { ...round, roundTrips, routerCores };
    };
    return await use({ cold, measure });
  } finally {
    await cluster.close();
  }
}

function timeRows(kind: 'acknowledged' | 'delivered', rounds: readonly SitesRound[], cold: BusyRound): Row[] {
  const roundTrip = median(rounds.flatMap(({ roundTrips }) => roundTrips));
  const all = rounds.flatMap((round) => round[kind]);
  return limits.map(({ name, part, atMost }) => {
    const row = new Row({
      name: `sites, ${kind}, ${name}`,
      unit: 'ms',
      floor: 'a round trip',
      aims: [{ of: 'median', atMost }],
    });
    for (const round of rounds) row.add(quantile(round[kind], part), median(round.roundTrips));
    row.note('all rounds together, round trips', quantile(all, part) / roundTrip);
    row.note('on cold nodes, round trips', quantile(cold[kind], part) / roundTrip);
    return row;
  });
}

/** What the test bed itself adds. */
function bedRow(rounds: readonly SitesRound[]): Row {
  const row = new Row({
    name: 'sites, a round trip, 99th percentile',
    unit: 'ms',
    floor: 'as configured',
    aims: [],
  });
  for (const { roundTrips } of rounds) row.add(quantile(roundTrips, 0.99), 2 * delay);
  row.note('clients', `${people / sites.length} beside each node, without a delay`);
  row.note('cores busy with the delay', median(rounds.map(({ routerCores }) => routerCores)));
  row.note('other cores busy', turn(rounds, rounds.length - 1).cores);
  return row;
}
