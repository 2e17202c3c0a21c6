// All figures, in the order of measurement.
import type { Figure } from './figure.js';
import { activity } from './figures/activity.js';
import { backups } from './figures/backups.js';
import { busyGroup } from './figures/busy-group.js';
import { busySites } from './figures/busy-sites.js';
import { capacity } from './figures/capacity.js';
import { changeCosts } from './figures/change-costs.js';
import { checkedStart } from './figures/checked-start.js';
import { clusterBackups } from './figures/cluster-backups.js';
import { clusterCapacity } from './figures/cluster-capacity.js';
import { pageLatency } from './figures/page-latency.js';
import { quietCapacity } from './figures/quiet-capacity.js';
import { clusterLatency } from './figures/cluster-latency.js';
import { clusterSends } from './figures/cluster-sends.js';
import { clusterSizing } from './figures/cluster-sizing.js';
import { clusterThroughput } from './figures/cluster-throughput.js';
import { delivery } from './figures/delivery.js';
import { diskBytes } from './figures/disk-bytes.js';
import { elections } from './figures/elections.js';
import { escalations } from './figures/escalations.js';
import { everyday } from './figures/everyday.js';
import { failoverGap } from './figures/failover-gap.js';
import { files } from './figures/files.js';
import { groupCosts } from './figures/group-costs.js';
import { groupDelivery } from './figures/group-delivery.js';
import { groupResume } from './figures/group-resume.js';
import { heldWriter } from './figures/held-writer.js';
import { idle } from './figures/idle.js';
import { keywords } from './figures/keywords.js';
import { lists } from './figures/lists.js';
import { longLink } from './figures/long-link.js';
import { longRelay } from './figures/long-relay.js';
import { longRun } from './figures/long-run.js';
import { machineSizes } from './figures/machine-sizes.js';
import { moveIn } from './figures/move-in.js';
import { ordinaryDay } from './figures/ordinary-day.js';
import { outageReturn } from './figures/outage-return.js';
import { packScale } from './figures/pack-scale.js';
import { packs } from './figures/packs.js';
import { page } from './figures/page.js';
import { pageRelease } from './figures/page-release.js';
import { pagerImport } from './figures/pager-import.js';
import { partialFailures } from './figures/partial-failures.js';
import { presence } from './figures/presence.js';
import { providerFaults } from './figures/provider-faults.js';
import { push } from './figures/push.js';
import { search } from './figures/search.js';
import { searchSends } from './figures/search-sends.js';
import { sendCost } from './figures/send-cost.js';
import { sends } from './figures/sends.js';
import { sizing } from './figures/sizing.js';
import { startUp } from './figures/start-up.js';
import { stepDowns } from './figures/step-downs.js';
import { subscriberCost } from './figures/subscriber-cost.js';
import { subscriberMemory } from './figures/subscriber-memory.js';
import { threads } from './figures/threads.js';
import { throughput } from './figures/throughput.js';
import { alertStorms } from './figures/alert-storms.js';

export const figures: readonly Figure[] = [
  sends,
  throughput,
  clusterThroughput,
  sendCost,
  longRun,
  idle,
  busyGroup,
  busySites,
  clusterSends,
  everyday,
  sizing,
  clusterSizing,
  machineSizes,
  ordinaryDay,
  clusterLatency,
  delivery,
  failoverGap,
  heldWriter,
  lists,
  subscriberMemory,
  subscriberCost,
  groupDelivery,
  groupCosts,
  groupResume,
  changeCosts,
  threads,
  presence,
  activity,
  keywords,
  push,
  escalations,
  pageLatency,
  alertStorms,
  files,
  longLink,
  longRelay,
  page,
  pageRelease,
  search,
  searchSends,
  diskBytes,
  startUp,
  checkedStart,
  packs,
  packScale,
  capacity,
  clusterCapacity,
  quietCapacity,
  moveIn,
  pagerImport,
  backups,
  clusterBackups,
  elections,
  outageReturn,
  partialFailures,
  stepDowns,
  providerFaults,
];
