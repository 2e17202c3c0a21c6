import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Host } from './bed/host.js';
import { Server, type ServerSetup } from './server.js';

export type NodeSetup = ServerSetup & {
  /** Index in the cluster, from 0. */
  readonly number: number;
  readonly nodeId: string;
  /** On 127.0.0.1, or on `host`. */
  readonly raftPort: number;
  /** For a node on a test bed. */
  readonly host?: Host;
  /** The ports on the real 127.0.0.1 that lead to a node on a test bed. */
  readonly exposed?: { readonly port: number; readonly web_port: number };
  readonly config: {
    readonly port: number;
    readonly web_port: number;
    readonly server_data: string;
    readonly tls?: { readonly ca: string };
  };
};

/** A cluster's node with its etcd member. Both are killed, paused and restarted together. */
export class ClusterNode extends Server {
  constructor(protected readonly node: NodeSetup) {
    super(node);
  }

  get number(): number {
    return this.node.number;
  }

  get id(): string {
    return this.node.nodeId;
  }

  /** Throws unless the node is on a test bed. */
  get host(): Host {
    if (!this.node.host) throw new Error(`${this.id} is not on a test bed`);
    return this.node.host;
  }

  get raftPort(): number {
    return this.node.raftPort;
  }

  /**
   * The configured address, which is known even while the node does not run. The same applies to
   * `webAddress`.
   */
  override get address(): string {
    return `127.0.0.1:${(this.node.exposed ?? this.node.config).port}`;
  }

  override get webAddress(): string {
    const { tls } = this.node.config;
    const { web_port: port } = this.node.exposed ?? this.node.config;
    return `${tls ? 'https' : 'http'}://127.0.0.1:${port}`;
  }

  get dataFolder(): string {
    return join(this.node.config.server_data, this.id);
  }

  /** Deletes the node's data, as if it ran on a new machine. */
  async loseData(): Promise<void> {
    await rm(this.dataFolder, { recursive: true, force: true });
  }
}
