import { join } from 'node:path';
import { EtcdClient } from '../etcd-client/etcd-client.js';
import { memberStatus, type MemberStatus } from '../etcd-supervisor/member-status.js';
import { SocketAddress } from '../etcd-supervisor/socket-address.js';
import type { ClusterPlan, NodePlan } from './cluster-plan.js';

const deadline = 800;

/** Reads the state of a node's etcd member through the socket in the node's folder. */
export class NodeView {
  private socket: SocketAddress | undefined;
  private client: EtcdClient | undefined;

  constructor(
    private readonly plan: ClusterPlan,
    private readonly node: NodePlan,
  ) {}

  /** Undefined if the member does not answer. */
  async look(): Promise<MemberStatus | undefined> {
    try {
      this.socket ??= await SocketAddress.open(join(this.plan.folder, this.node.id));
      this.client ??= new EtcdClient(this.socket.target);
      return await memberStatus(this.client, { deadline });
    } catch {
      return undefined;
    }
  }

  async close(): Promise<void> {
    this.client?.close();
    await this.socket?.close();
  }
}
