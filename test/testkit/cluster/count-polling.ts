import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { fetchMetrics } from '../../../harness/metrics.js';
import type { ClusterNode } from '../../../harness/cluster-node.js';
import { eventually } from '../../../harness/deadline.js';
import { SocketAddress } from '../../../src/cluster/etcd-supervisor/socket-address.js';

/** Calls to a member that one count spans, which take an idle node about 10 s. */
const span = 10;

/** The calls per second that each node's member gets, and those that the node gets from the others. */
export async function countPolling(nodes: readonly ClusterNode[]) {
  const fromNodes = await Promise.all(nodes.map(countNodeCalls));
  const began = performance.now();
  const counts = await Promise.all(
    nodes.map(async (node) => {
      const before = await readMember(node);
      let after = before;
      const isEnough = async () => (after = await readMember(node)).calls - before.calls >= span;
      await eventually(`${node.id} has called its member`, isEnough, 60_000, 250);
      return { leads: after.leads, etcdCalls: (after.calls - before.calls) / secondsSince(began) };
    }),
  );
  const later = await Promise.all(nodes.map(countNodeCalls));
  // A node whose metrics are read calls each of the others.
  const ownCalls = 2 * (nodes.length - 1);
  return counts.map((count, i) => {
    const calls = (later[i] ?? 0) - (fromNodes[i] ?? 0) - ownCalls;
    return { ...count, nodeCalls: calls / secondsSince(began) };
  });
}

function secondsSince(time: number): number {
  return (performance.now() - time) / 1_000;
}

async function countNodeCalls({ webAddress }: ClusterNode): Promise<number> {
  return sum(await (await fetchMetrics(webAddress)).text(), /^holdfast_calls_total\{.* (\S+)$/gm);
}

async function readMember({ dataFolder }: ClusterNode): Promise<{ calls: number; leads: boolean }> {
  const socket = await SocketAddress.open(dataFolder);
  try {
    const request = get({ socketPath: socket.target.replace('unix:', ''), path: '/metrics', agent: false });
    const page = await text(((await once(request, 'response')) as [IncomingMessage])[0]);
    const calls = sum(page, /^grpc_server_started_total\{.* (\S+)$/gm);
    return { calls, leads: sum(page, /^etcd_server_is_leader (\S+)$/gm) === 1 };
  } finally {
    await socket.close();
  }
}

function sum(page: string, samples: RegExp): number {
  const values = [...page.matchAll(samples)].map(([, value]) => Number(value));
  if (values.length === 0) throw new Error(`no metric matches ${samples.source}`);
  return values.reduce((a, b) => a + b);
}
