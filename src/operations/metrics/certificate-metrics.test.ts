import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { makeAuthority, makeNodeCertificate } from '../../cluster/certs/certificate-maker.js';
import { addCertificateMetrics } from './certificate-metrics.js';

it('warns of each certificate and its authority, but not of a short lifetime or a retired authority', async () => {
  const from = new Date('2030-01-01');
  const retired = await makeAuthority('old', { from, days: 1 });
  const authority = await makeAuthority('CA', { from, days: 200 });
  const cert = async (days: number) =>
    Buffer.from((await makeNodeCertificate(authority, ['a.test'], { from, days })).certificate);
  const registry = new Registry();
  let now = 0;
  addCertificateMetrics(registry, {
    grpc: { current: { cert: await cert(8), ca: undefined } },
    raft: {
      current: { cert: await cert(100), ca: Buffer.from(retired.certificate + authority.certificate) },
    },
    acme: undefined,
    now: () => now,
  });
  const expiringAfter = async (days: number) => {
    now = from.getTime() + days * 86_400_000;
    return [...(await registry.metrics()).matchAll(/expiring\{kind="(\w+)"\} 1/g)].map(([, kind]) => kind);
  };
  expect(await expiringAfter(5)).toEqual([]);
  expect(await expiringAfter(7)).toEqual(['tls']);
  expect(await expiringAfter(87)).toEqual(['tls', 'node']);
  expect(await expiringAfter(187)).toEqual(['tls', 'node', 'node_ca']);
  expect(await registry.metrics()).toContain(`seconds{kind="tls"} ${Date.parse('2030-01-09') / 1_000}`);
});
