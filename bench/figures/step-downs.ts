// Checks that no node is blamed, and the leader stays, while all nodes are equally slow.
import { join } from 'node:path';
import { partialFaults } from '../../harness/partial-faults.js';
import { chooseCases, type Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { unfitNodes, withFaultyCluster } from '../testbed/faulty-cluster.js';
import { People } from '../testbed/people.js';
import { closedLoop } from '../testbed/rate.js';

const allCases = [
  { name: 'full-load', inFlight: 256, delay: 0, faultyDisks: false },
  { name: 'slow-disks', inFlight: 10, delay: 0, faultyDisks: true },
  { name: 'long-links', inFlight: 10, delay: 100, faultyDisks: false },
];

export const stepDowns: Figure = {
  id: 'step-downs',
  title: 'Needless step-downs',
  about: 'five hosts, 10 minutes each of full load, equally slow disks, and 100 ms between all nodes',
  onlyWhenNamed: true,

  async measure(_testbed, { cases, logs, size, minutes = size === 'small' ? 0.1 : 10, report }) {
    for (const { name, inFlight, delay, faultyDisks } of chooseCases(allCases, cases)) {
      await withFaultyCluster({ delay: 0, faultyDisks }, logs && join(logs, name), async (cluster) => {
        const people = await People.join(cluster, 0);
        try {
          const term = await people.members.term();
          const numbers = cluster.nodes.map(({ number }) => number);
          const ways = numbers.flatMap((from) =>
            cluster.others(from).map(({ number }) => [from, number] as const),
          );
          await Promise.all(ways.map(async (way) => cluster.network.slow(...way, delay)));
          if (faultyDisks)
            await Promise.all(numbers.map(async (node) => partialFaults['slow-syncs'](cluster, node)));
          const { done } = await closedLoop(inFlight, minutes * 60, async (worker) => people.send(worker));

          const common = { unit: `in ${minutes} min`, aims: [{ of: 'worst', atMost: 0 }] } as const;
          const unfit = new Row({ ...common, name: `${name}: nodes logged as unfit` });
          unfit.add(unfitNodes(cluster).length);
          report(unfit);
          const changes = new Row({ ...common, name: `${name}: handovers and elections` });
          changes.add((await people.members.term()) - term);
          changes.note('messages', done);
          changes.note('refused', people.refused);
          report(changes);
        } finally {
          await people.close();
        }
      });
    }
    return [];
  },
};
