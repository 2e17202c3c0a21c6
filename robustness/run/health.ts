import { ClusterService, NodeHealth, NodeRole } from '../../src/api/holdfast/v1/cluster_pb.js';
import type { Connections } from '../clients/connections.js';
import type { NodeConnection } from '../clients/node-connection.js';

/** Milliseconds until all nodes are healthy. A replaced node has to copy all data. */
const patience = 120_000;
const deadline = 5_000;

/** Checks which nodes each node considers healthy. */
export class Health {
  constructor(
    private readonly connections: Connections,
    private readonly token: string,
  ) {}

  /** Resolves once every node reports over every transport that all nodes are healthy. */
  async all(): Promise<void> {
    const end = performance.now() + patience;
    for (let node = 0; node < this.connections.nodeCount; node += 1) {
      const reports = this.connections.all(node).map(async (connection) => {
        while (!(await this.seesAll(connection))) {
          if (performance.now() > end)
            throw new Error(
              `node${node + 1} does not report all nodes over ${connection.transport}, though all are up`,
            );
          await new Promise((resolve) => setTimeout(resolve, 200));
        }
      });
      await Promise.all(reports);
    }
  }

  private async seesAll(connection: NodeConnection): Promise<boolean> {
    try {
      const options = { token: this.token, deadline };
      const { nodes } = await connection.call(ClusterService.method.getStatus, {}, options);
      const part = nodes.filter(
        ({ health, role }) => health === NodeHealth.HEALTHY && role !== NodeRole.LEARNER,
      );
      return part.length === this.connections.nodeCount;
    } catch {
      return false;
    }
  }
}
