import { setTimeout as sleep } from 'node:timers/promises';
import { BedNetwork } from '../../harness/bed/bed-network.js';
import { waysOf, type Network, type Way } from '../../harness/network.js';
import { returnLimit } from '../checker/outages.js';
import type { Fault, FaultParts } from './fault.js';

/**
 * Cuts a node off from the other nodes. Clients can still reach it. `cut-out`: only what the node sends is
 * lost. `cut-in`: only what the others send to it is lost.
 */
export function cut({ cluster }: FaultParts, number: number, kind: 'cut' | 'cut-out' | 'cut-in'): Fault {
  const { network } = cluster;
  const ways = waysOf(number, cluster.nodes.length).filter(
    ([from, to]) => kind === 'cut' || (kind === 'cut-out' ? from : to) === number,
  );
  const met = countOn(network, ways);
  return {
    kind,
    nodes: [number],
    stops: true,
    async begin() {
      await met.begin();
      await Promise.all(ways.map(async ([from, to]) => network.block(from, to)));
      return `${ways.length} ways are blocked`;
    },
    async heal() {
      const evidence = await met.told();
      await Promise.all(ways.map(async ([from, to]) => network.unblock(from, to)));
      return evidence;
    },
  };
}

/** Cuts off the leader, the leader and another node, or all nodes, for so long that TCP retries only rarely. */
export function outage({ cluster, random }: FaultParts, leader: number): Fault {
  const { network } = cluster;
  const size = cluster.nodes.length;
  const others = random.pickSome(cluster.others(leader), random.pick([0, 1, size - 1, size - 1]));
  const nodes = [leader, ...others.map(({ number }) => number)];
  const ways = [
    ...new Map(nodes.flatMap((node) => waysOf(node, size)).map((way) => [way.join(), way])).values(),
  ];
  const met = countOn(network, ways);
  return {
    kind: 'outage',
    nodes,
    stops: true,
    lasts: random.int(30_000, 75_000),
    async begin() {
      await met.begin();
      await Promise.all(ways.map(async ([from, to]) => network.block(from, to)));
      return `${ways.length} ways are blocked`;
    },
    async heal() {
      const evidence = await met.told();
      await Promise.all(ways.map(async ([from, to]) => network.unblock(from, to)));
      // No other fault may disturb the time that is judged.
      await sleep(returnLimit + 5_000);
      return evidence;
    },
  };
}

/**
 * Holds back what the other nodes' programs send to the node's, or its responses, and delivers it late. Raft passes, so
 * a leader stays the leader.
 */
export function hold({ cluster, random }: FaultParts, number: number): Fault {
  const { network } = cluster;
  const isInbound = random.chance(0.7);
  const ways = waysOf(number, cluster.nodes.length).filter(
    ([from, to]) => (isInbound ? to : from) === number,
  );
  const met = countOn(network, ways);
  return {
    kind: 'hold',
    nodes: [number],
    // The node can neither store files nor fetch packs.
    stops: true,
    async begin() {
      await met.begin();
      await Promise.all(ways.map(async ([from, to]) => network.hold(from, to)));
      return `${ways.length} ways ${isInbound ? 'to' : 'from'} the program are held`;
    },
    async heal() {
      const evidence = await met.told();
      await Promise.all(ways.map(async ([from, to]) => network.release(from, to)));
      return evidence;
    },
  };
}

/** Blocks the node's inbound Raft port, as a firewall would. Its own connections to the others still work. */
export function blockRaft({ cluster, random }: FaultParts, number: number): Fault {
  const { network } = cluster;
  if (!(network instanceof BedNetwork)) throw new Error('only the test bed blocks a port');
  const { host, raftPort } = cluster.node(number);
  const mode = random.pick(['drop', 'reject', 'close'] as const);
  return {
    kind: 'block-raft',
    nodes: [number],
    stops: true,
    async begin() {
      await network.bed.blockPort(host, raftPort, mode);
      return `port ${raftPort} is blocked: ${mode}`;
    },
    async heal() {
      await network.bed.blockPort(host, raftPort, undefined);
      return `port ${raftPort} is open`;
    },
  };
}

/** Delays everything between the node and the others. */
export function slow({ cluster, random }: FaultParts, number: number): Fault {
  const { network } = cluster;
  const delay = random.int(20, 250);
  const ways = waysOf(number, cluster.nodes.length);
  const met = countOn(network, ways);
  const set = async (milliseconds: number) => {
    await Promise.all(ways.map(async ([from, to]) => network.slow(from, to, milliseconds)));
  };
  return {
    kind: 'slow',
    nodes: [number],
    stops: false,
    async begin() {
      await met.begin();
      await set(delay);
      return `everything takes ${delay} ms longer`;
    },
    async heal() {
      const evidence = await met.told();
      await set(0);
      return evidence;
    },
  };
}

/** Counts the chunks that a fault affects in its own directions, independently of other faults. */
function countOn(network: Network, ways: readonly Way[]) {
  const now = async () => Promise.all(ways.map(async ([from, to]) => network.held(from, to)));
  let before: readonly number[] = [];
  return {
    async begin() {
      before = await now();
    },
    async told() {
      const counts = (await now()).map((count, i) => count - (before[i] ?? 0));
      const sum = counts.reduce((total, count) => total + count, 0);
      return `it met ${sum} chunks of bytes on ${counts.filter((count) => count > 0).length} of ${ways.length} ways`;
    },
  };
}
