// People who write to each other on a cluster, and clients of its etcd members.
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { call, join, messageTo, send, type Sent } from './api.js';
import type { MeasuredCluster } from './cluster.js';
import { closedLoop } from './rate.js';
import { turn } from './turn.js';

const people = 40;
/** Number of connections to each node. */
const lines = 8;
/** Number of workers that warm up the nodes. */
const warming = 256;
const nothing = Buffer.alloc(0);

export class People {
  private readonly callers: Metadata[] = [];
  private readonly messages = Array.from({ length: people }, (_, i) => messageTo(`person${i}`));
  /**
   * Number of refused sends, which don't count as messages. An overloaded machine refuses those that wait too
   * long.
   */
  refused = 0;

  private constructor(
    /** The connections to each node. */
    private readonly connections: readonly (readonly Client[])[],
    /** Clients of the etcd members, to measure floors. */
    readonly members: EtcdMembers,
  ) {}

  /** `warmUp`: seconds of load until the nodes' code is compiled. Nodes with less load need more time. */
  static async join({ nodes }: MeasuredCluster, warmUp: number): Promise<People> {
    const own = { 'grpc.use_local_subchannel_pool': 1 };
    const connections = nodes.map(({ address }) =>
      Array.from({ length: lines }, () => new Client(address, credentials.createInsecure(), own)),
    );
    const members = await EtcdMembers.open(nodes.map(({ dataFolder }) => dataFolder));
    const all = new People(connections, members);
    for (let i = 0; i < people; i += 1) all.callers.push(await join(all.clientOf(i), `person${i}`));
    await closedLoop(warming, warmUp, (worker) => all.send(worker));
    all.refused = 0;
    return all;
  }

  /** The header `authorization` for calls of a person. */
  authorization(person: number): string {
    return String(turn(this.callers, person).get('authorization')[0]);
  }

  /** Sends a message. Each worker uses its own conversation, and always the same node. */
  begin(worker: number): Sent {
    const to = worker + 1 + Math.floor(worker / people);
    return send(this.clientOf(worker), turn(this.messages, to), turn(this.callers, worker));
  }

  /** Calls an empty method on the worker's node. */
  async empty(worker: number): Promise<void> {
    await this.call(worker, '/grpc.health.v1.Health/Check', nothing);
  }

  /** Calls any method on the worker's node. Resolves to the answer's bytes. */
  async call(worker: number, path: string, request: Buffer): Promise<Buffer> {
    return call(this.clientOf(worker), path, request, turn(this.callers, worker));
  }

  /** Resolves to the number of acknowledged messages: 1 or 0. */
  async send(worker: number): Promise<number> {
    try {
      await this.begin(worker).answer;
      return 1;
    } catch {
      this.refused += 1;
      return 0;
    }
  }

  async close(): Promise<void> {
    for (const client of this.connections.flat()) client.close();
    await this.members.close();
  }

  private clientOf(worker: number): Client {
    return turn(turn(this.connections, worker), Math.floor(worker / this.connections.length));
  }
}
