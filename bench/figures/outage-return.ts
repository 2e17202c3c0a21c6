// How soon a page rings once the network is back (bench/README.md#the-end-of-an-outage).
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { waysOf } from '../../harness/network.js';
import { chooseCases, type Figure } from '../figure.js';
import { Row, limits } from '../report/row.js';
import { median } from '../report/statistics.js';
import { number } from '../report/text.js';
import type { MeasuredCluster } from '../testbed/cluster.js';
import { leaderOf, withFaultyCluster } from '../testbed/faulty-cluster.js';
import { PagingTeam } from '../testbed/paging-team.js';
import { turn } from '../testbed/turn.js';

/** Seconds. The baseline's result depends on where the outage ends between two of TCP's retries, so it's repeated. */
const baseline = { outage: 3, repeats: 7 };
const outages = [35, 70, 300];
/** Milliseconds between two outages. */
const pause = 12_000;

const allCases = [{ name: 'all-links' }, { name: 'one-node' }] as const;

export const outageReturn: Figure = {
  id: 'outage-return',
  title: 'The end of an outage',
  about: 'five hosts: time from the return of the network until a page rings',
  onlyWhenNamed: true,

  async measure({ hosts = { delay: 0 } }, { cases, logs, report }) {
    for (const { name } of chooseCases(allCases, cases))
      await withFaultyCluster(hosts, logs && join(logs, name), async (cluster) => {
        for (const row of await measureCase(cluster, name)) report(row);
      });
    return [];
  },
};

async function measureCase(cluster: MeasuredCluster, name: string): Promise<Row[]> {
  const { nodes, network } = cluster;
  const cutOff = name === 'one-node' ? [turn(cluster.others(await leaderOf(cluster)), 0)] : nodes;
  const ways = nodes
    .flatMap((node) => waysOf(node.number, nodes.length).filter(([from]) => from === node.number))
    .filter((way) => cutOff.some((node) => way.includes(node.number)));
  const team = new PagingTeam(nodes, cutOff);
  try {
    const { responder } = await team.prepare();
    await team.page(responder);
    const ringAfter = async (seconds: number): Promise<number> => {
      await sleep(pause);
      await Promise.all(ways.map(async ([from, to]) => network.block(from, to)));
      await sleep(seconds * 1_000);
      await Promise.all(ways.map(async ([from, to]) => network.unblock(from, to)));
      const { start, end } = await team.page(responder);
      return (end - start) / 1_000;
    };
    const short: number[] = [];
    while (short.length < baseline.repeats) short.push(await ringAfter(baseline.outage));
    const rows: Row[] = [];
    for (const seconds of outages) {
      const floor = `after ${baseline.outage} s`;
      const row = new Row({
        name: `${name}: after ${seconds} s`,
        unit: 's',
        floor,
        aims: limits('atMost', 2, 1.2),
      });
      row.add(await ringAfter(seconds), median(short));
      row.note(floor, short.map((time) => number(time)).join(', '));
      rows.push(row);
    }
    return rows;
  } finally {
    team.close();
  }
}
