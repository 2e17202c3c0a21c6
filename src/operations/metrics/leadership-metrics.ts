import { Counter, Gauge, type Registry } from 'prom-client';
import type { Leadership } from '../../node/leadership/leadership.js';

/** `leadership`: undefined for a single server. */
export function addLeadershipMetrics(
  registry: Registry,
  leadership: Pick<Leadership, 'transfers' | 'isRaftPortBlocked' | 'isFit'> | undefined,
): void {
  new Counter({
    name: 'holdfast_leader_transfers_total',
    help: 'Attempts by this node to transfer leadership, by reason and outcome',
    labelNames: ['reason', 'outcome'],
    registers: [registry],
    collect() {
      this.reset();
      if (!leadership) return;
      for (const [reason, counts] of Object.entries(leadership.transfers))
        for (const [outcome, count] of Object.entries(counts)) this.inc({ reason, outcome }, count);
    },
  });
  new Gauge({
    name: 'holdfast_node_unfit',
    help: '1 if this node is only partly working, or is much slower than the other nodes',
    registers: [registry],
    collect() {
      this.set(leadership?.isFit === false ? 1 : 0);
    },
  });
  new Gauge({
    name: 'holdfast_raft_port_blocked',
    help: '1 if this node has detected that the other nodes cannot reach its Raft port',
    registers: [registry],
    collect() {
      this.set(leadership?.isRaftPortBlocked ? 1 : 0);
    },
  });
}
