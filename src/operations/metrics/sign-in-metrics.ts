import { Counter, Gauge, type Registry } from 'prom-client';
import type { ProviderHealth } from '../../adapters/oidc/provider-health.js';

type Watched = { readonly id: string; readonly health: ProviderHealth };

/** How calls to the providers of sign-ins end. */
export function addSignInMetrics(registry: Registry, providers: readonly Watched[]): void {
  if (providers.length === 0) return;
  const calls = new Counter({
    name: 'holdfast_sign_in_provider_calls_total',
    help: 'Requests to an identity provider by outcome: ok, down (no valid response), denied (the person was rejected or canceled) or failed',
    labelNames: ['provider', 'outcome'],
    registers: [registry],
    collect() {
      calls.reset();
      for (const { id, health } of providers) {
        for (const [outcome, count] of Object.entries(health.counts))
          calls.inc({ provider: id, outcome }, count);
      }
    },
  });
  const up = new Gauge({
    name: 'holdfast_sign_in_provider_up',
    help: '0 if the last request to an identity provider got no valid response',
    labelNames: ['provider'],
    registers: [registry],
    collect() {
      for (const { id, health } of providers) up.set({ provider: id }, health.down ? 0 : 1);
    },
  });
}
