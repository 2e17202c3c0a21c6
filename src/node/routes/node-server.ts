import type { Acme } from '../acme/acme.js';
import type { Cluster } from '../status/cluster.js';

/** What the routes of a node find in `call.server`. */
export type NodeServer = {
  readonly cluster: Cluster;
  /** Undefined without `acme` in the configuration. */
  readonly acme?: Acme | undefined;
};
