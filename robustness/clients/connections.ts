import type { HistoryWriter } from '../history/history-writer.js';
import type { Transport } from '../history/transport-record.js';
import type { Random } from '../random.js';
import { NodeConnection, type NodeAddresses } from './node-connection.js';

/** The connections of a process to all nodes, one for each transport. */
export class Connections {
  private readonly byNode: readonly (readonly NodeConnection[])[];

  constructor(
    nodes: readonly NodeAddresses[],
    transportsOf: (node: number) => readonly Transport[],
    private readonly random: Random,
  ) {
    this.byNode = nodes.map((node, i) =>
      transportsOf(i).map((transport) => new NodeConnection(node, transport)),
    );
  }

  get nodeCount(): number {
    return this.byNode.length;
  }

  /** Over each transport. */
  all(node: number): readonly NodeConnection[] {
    const connections = this.byNode[node];
    if (!connections) throw new Error(`there is no node ${node}`);
    return connections;
  }

  /** Over a random transport. */
  pick(node: number): NodeConnection {
    return this.random.pick(this.all(node));
  }

  /** Records what each connection has carried. */
  close(history: HistoryWriter): void {
    for (const [node, connections] of this.byNode.entries()) {
      for (const connection of connections) {
        history.add({ type: 'traffic', node, transport: connection.transport, ...connection.traffic });
        connection.close();
      }
    }
  }
}
