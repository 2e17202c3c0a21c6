import { Gauge, type Registry } from 'prom-client';
import type { ChatReports } from '../../node/status/cluster.js';

const figures = [
  { name: 'holdfast_packed_messages', of: 'messages', help: 'Old messages stored in packs' },
  {
    name: 'holdfast_pack_bytes',
    of: 'bytes',
    help: 'Total size of all packs in bytes, as stored on each node or in the bucket',
  },
  {
    name: 'holdfast_messages_to_pack',
    of: 'waiting',
    help: 'Messages that are due to be packed and still take up space in the database',
  },
] as const;

/** All nodes show the same figures, those of the whole service. */
export function addPackMetrics(registry: Registry, reports: Pick<ChatReports, 'packs'>): void {
  for (const { name, of, help } of figures) {
    const gauge: Gauge = new Gauge({
      name,
      help,
      registers: [],
      collect: () => gauge.set(reports.packs?.[of] ?? 0),
    });
    registry.registerMetric(gauge);
  }
}
