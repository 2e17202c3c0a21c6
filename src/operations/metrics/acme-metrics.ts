import { Gauge, type Registry } from 'prom-client';
import { isWildcard } from '../../adapters/acme/certificate-authority.js';
import type { Acme, CertificateStatus } from '../../node/acme/acme.js';

/** The public certificates that this node shows. */
export function addAcmeMetrics(registry: Registry, acme: Acme | undefined): void {
  const overdue: Gauge = new Gauge({
    name: 'holdfast_acme_overdue_certificates',
    help: 'Public certificates that are due for renewal, or missing for the public URL or its zone',
    registers: [registry],
    collect: () => overdue.set(acme?.overdue ?? 0),
  });
  if (!acme) return;
  const gauges = [
    {
      name: 'holdfast_acme_expiry_timestamp_seconds',
      help: 'Unix time when a public certificate expires, or 0 if there is none. The scope label is url, zone (the wildcard) or node',
      labelNames: ['name', 'scope'],
      read: (status: CertificateStatus) => status.expireTime / 1_000,
    },
    {
      name: 'holdfast_acme_failures',
      help: 'Consecutive failed attempts to get a public certificate',
      labelNames: ['name', 'scope'],
      read: (status: CertificateStatus) => status.failures,
    },
  ];
  for (const { read, ...declaration } of gauges) {
    const gauge: Gauge = new Gauge({
      ...declaration,
      registers: [registry],
      collect() {
        for (const status of acme.status().certificates)
          gauge.set({ name: status.name, scope: scopeOf(status) }, read(status));
      },
    });
  }
}

function scopeOf({ name, shared }: CertificateStatus): string {
  if (isWildcard(name)) return 'zone';
  return shared ? 'url' : 'node';
}
