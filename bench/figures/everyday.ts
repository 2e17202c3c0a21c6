// What people notice on five nodes with little load: 64 people, spread over the nodes, each send one message
// after the other. The floor is bare etcd transactions of the same number of clients. The nodes are new, so
// that only this load has compiled their code.
import { EtcdMembers } from '../floors/etcd-members.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median, quantile } from '../report/statistics.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { cpuTimes, perMessage } from '../testbed/cpu-time.js';
import { EverydayPeople } from '../testbed/everyday-people.js';
import { closedLoop } from '../testbed/rate.js';

const nodes = 5;
const people = 64;
/** Number of messages that each person sends to somebody for the first time. */
const greetings = 10;

export const everyday: Figure = {
  id: 'everyday',
  title: 'Everyday load on five nodes',
  about: `${people} people with one message each on its way, against bare etcd transactions`,

  async measure({ hosts, sizes: { seconds } }, { rounds }) {
    const floor = 'bare Txn, one a message';
    const rate = new Row({
      name: `${people} people on five nodes`,
      unit: 'a second',
      floor,
      aims: [{ of: 'median', atLeast: 1 }],
    });
    const slowest = new Row({
      name: 'the same, 99th percentile',
      unit: 'ms',
      floor,
      aims: [{ of: 'median', atMost: 1.5 }],
    });
    const first = new Row({
      name: `a first message, ${people} at once`,
      unit: 'ms',
      floor: 'the tenth of the same people',
      aims: [{ of: 'median', atMost: 2 }],
    });
    const cluster = await MeasuredCluster.start(nodes, hosts);
    const members = await EtcdMembers.open(cluster.nodes.map(({ dataFolder }) => dataFolder));
    const all = await EverydayPeople.join(cluster.nodes, people, 'gRPC exchange');
    try {
      const costs: Record<'sends' | 'bare', string[]> = { sends: [], bare: [] };
      const measured = async (kind: 'sends' | 'bare', act: (worker: number) => Promise<number>) => {
        const before = cpuTimes(cluster.pids);
        const times: number[] = [];
        const { done, rate: perSecond } = await closedLoop(people, seconds, async (worker) => {
          times.push(await act(worker));
          return 1;
        });
        costs[kind].push(perMessage(before, cpuTimes(cluster.pids), done));
        return { perSecond, tail: quantile(times, 0.99) };
      };
      for (let round = 0; round < rounds; round += 1) {
        const distance = round + 1;
        const greeted = await Promise.all(Array.from({ length: people }, (_, i) => greet(all, i, distance)));
        first.add(
          median(greeted.map(([time = NaN]) => time)),
          median(greeted.map((times) => times.at(-1) ?? NaN)),
        );
        const sent = await measured('sends', (worker) => all.send(worker, distance));
        const bare = await measured('bare', async (worker) => {
          const begin = performance.now();
          await members.append(worker % nodes, worker);
          return performance.now() - begin;
        });
        rate.add(sent.perSecond, bare.perSecond);
        slowest.add(sent.tail, bare.tail);
      }
      for (const [kind, [begin = '', ...later]] of Object.entries(costs)) {
        rate.note(`µs of processor a message, ${kind}, first round`, begin);
        rate.note(`µs of processor a message, ${kind}, last round`, later.at(-1) ?? begin);
      }
      if (all.repeated > 0) rate.note('attempts that were made again', all.repeated);
      return [rate, slowest, first];
    } finally {
      all.close();
      await members.close();
      await cluster.close();
    }
  },
};

/**
 * Returns the milliseconds of the first messages from one person to another, which are sent one after the
 * other.
 */
async function greet(all: EverydayPeople, sender: number, distance: number): Promise<number[]> {
  const times: number[] = [];
  for (let i = 0; i < greetings; i += 1) times.push(await all.send(sender, distance));
  return times;
}
