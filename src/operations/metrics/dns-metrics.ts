import { Counter, Gauge, type Registry } from 'prom-client';
import type { NameServerStatus } from '../../node/dns/name-server.js';

/** `status`: undefined while this node has no name server. */
export function addDnsMetrics(registry: Registry, status: () => NameServerStatus | undefined): void {
  const queries: Counter = new Counter({
    name: 'holdfast_dns_queries_total',
    help: 'DNS queries by transport and outcome: the response code, limited (told to use TCP) or dropped',
    labelNames: ['transport', 'outcome'],
    registers: [registry],
    collect() {
      queries.reset();
      for (const [transport, counts] of Object.entries(status()?.counts ?? {}))
        for (const [outcome, count] of Object.entries(counts)) queries.inc({ transport, outcome }, count);
    },
  });
  const gauges = [
    {
      name: 'holdfast_dns_listening_addresses',
      help: 'Addresses on which this node answers DNS queries',
      read: () => status()?.listening.length,
    },
    {
      name: 'holdfast_dns_listen_problems',
      help: 'Addresses on which this node should answer DNS queries, but cannot',
      read: () => status()?.problems.length,
    },
    {
      name: 'holdfast_dns_connections',
      help: 'Open TCP connections to the name server',
      read: () => status()?.connections,
    },
  ];
  for (const { read, ...declaration } of gauges) {
    const gauge: Gauge = new Gauge({
      ...declaration,
      registers: [registry],
      collect: () => gauge.set(read() ?? 0),
    });
  }
}
