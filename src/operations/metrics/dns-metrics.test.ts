import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { addDnsMetrics } from './dns-metrics.js';

it("shows the name server's counts, however often they are read", async () => {
  const registry = new Registry();
  const counts = { udp: { noerror: 5, limited: 2 }, tcp: {} };
  addDnsMetrics(registry, () => ({ port: 53, listening: [], problems: ['Taken.'], connections: 0, counts }));
  await registry.metrics();
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining([
      'holdfast_dns_queries_total{transport="udp",outcome="limited"} 2',
      'holdfast_dns_listen_problems 1',
    ]),
  );
});
