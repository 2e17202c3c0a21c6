import type { DnsConfig } from '../../config/dns-config.js';
import type { ClusterZone } from '../dns/cluster-zone.js';
import type { Conditions } from '../conditions/conditions.js';
import { askNode } from './blocked-servers.js';
import { nameServerConditions } from './delegation-conditions.js';
import { DelegationMonitor, type DelegationMonitorDependencies } from './delegation-monitor.js';
import { isReservedName } from './zone-advice.js';

/** Adds the health conditions of a node that answers DNS. The caller closes the monitor. */
export function watchZone(
  zone: ClusterZone,
  conditions: Pick<Conditions, 'watch'>,
  dependencies: Pick<DelegationMonitorDependencies, 'nodeId' | 'observer'> & { readonly settings: DnsConfig },
): DelegationMonitor {
  const { settings } = dependencies;
  const monitor = new DelegationMonitor({
    ...dependencies,
    zone: () => zone.zone(),
    // The addresses in a zone for tests and examples are often made up.
    askNode: async (...request) => isReservedName(settings.zone) || askNode(settings, ...request),
  });
  conditions.watch(() => [
    ...nameServerConditions(dependencies.nodeId, zone.nameServer.status().problems),
    ...monitor.conditions,
  ]);
  monitor.start();
  return monitor;
}
