import type { Figure } from '../figure.js';
import { compareWithRelease } from '../testbed/release-comparison.js';
import { release } from '../testbed/release.js';
import { MeasuredCluster } from '../testbed/cluster.js';

export const clusterThroughput: Figure = {
  id: 'cluster-throughput',
  title: `Five nodes against ${release.version}`,
  about: '64 people with one message each in flight, over each transport',
  onlyWhenNamed: true,

  measure: ({ sizes, hosts }, { rounds }) =>
    compareWithRelease(sizes, rounds, 4, (program) => MeasuredCluster.start(5, hosts, undefined, program)),
};
