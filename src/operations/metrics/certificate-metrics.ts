import type { X509Certificate } from 'node:crypto';
import { Gauge, type Registry } from 'prom-client';
import type { Time } from '../../model/types.js';
import type { Acme } from '../../node/acme/acme.js';
import { parseCertificates, type TlsMaterial } from '../../transport/network/tls-files.js';

type Port = { readonly current: Pick<TlsMaterial, 'cert' | 'ca'> } | undefined;

export type CertificateSources = {
  readonly grpc?: Port;
  readonly raft?: Port;
  readonly acme: Pick<Acme, 'status'> | undefined;
  readonly now: () => Time;
};

/** `notice`: the last part of the lifetime, in milliseconds, before which an automatic renewal has happened. */
export type Expiry = { readonly until: Time; readonly notice: number };

const maxNotice = 14 * 86_400_000;

/** Every certificate that this node uses. Of several of one kind, the first to expire counts. */
export function addCertificateMetrics(registry: Registry, sources: CertificateSources): void {
  const gauges = [
    {
      name: 'holdfast_certificate_expiry_timestamp_seconds',
      help: 'Unix time when a certificate expires, or 0 if there is none. The kind label is acme, tls, tls_ca, node (from raft_tls, init or join) or node_ca',
      labelNames: ['kind'],
      read: (all: readonly Expiry[]) =>
        all.length > 0 ? Math.min(...all.map((one) => one.until)) / 1_000 : 0,
    },
    {
      name: 'holdfast_certificate_expiring',
      help: '1 if a certificate expires within 14 days or, for a short-lived certificate, is in the last quarter of its lifetime',
      labelNames: ['kind'],
      read: (all: readonly Expiry[]) => Number(all.some((one) => isExpiring(one, sources.now()))),
    },
  ];
  for (const { read, ...declaration } of gauges) {
    const gauge: Gauge = new Gauge({
      ...declaration,
      registers: [registry],
      collect() {
        for (const [kind, all] of Object.entries(expiries(sources))) gauge.set({ kind }, read(all));
      },
    });
  }
}

export function isExpiring({ until, notice }: Expiry, now: Time): boolean {
  return until - now < Math.min(notice, maxNotice);
}

/** By kind. */
export function expiries({ grpc, raft, acme }: CertificateSources): Record<string, readonly Expiry[]> {
  return {
    acme: (acme?.status().certificates ?? [])
      .filter(({ expireTime }) => expireTime > 0)
      .map(({ expireTime, renewTime }) => ({ until: expireTime, notice: (expireTime - renewTime) * 0.75 })),
    tls: parse(grpc?.current.cert).map(expiryOf),
    tls_ca: issuer(grpc),
    node: parse(raft?.current.cert).map(expiryOf),
    node_ca: issuer(raft),
  };
}

/** A file of authorities can also have retired ones, and a renewed one beside its predecessor. */
function issuer(port: Port): readonly Expiry[] {
  const chain = parse(port?.current.cert);
  return parse(port?.current.ca)
    .filter((authority) => chain.some((one) => one.checkIssued(authority)))
    .map(expiryOf)
    .sort((a, b) => b.until - a.until)
    .slice(0, 1);
}

const parsed = new WeakMap<Buffer, readonly X509Certificate[]>();

function parse(pem: Buffer | undefined): readonly X509Certificate[] {
  if (!pem) return [];
  const certificates = parsed.get(pem) ?? parseCertificates(pem);
  parsed.set(pem, certificates);
  return certificates;
}

function expiryOf({ validFrom, validTo }: X509Certificate): Expiry {
  const until = Date.parse(validTo);
  return { until, notice: (until - Date.parse(validFrom)) / 4 };
}
