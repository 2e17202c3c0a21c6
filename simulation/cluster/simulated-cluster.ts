import type { RemoteWriter } from '../../src/chat/writer/forwarding/remote-writer.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import type { OtherNode } from '../../src/features/paging/monitors/node-reports.js';
import type { ForwardingWriter } from '../../src/node/forwarding/forwarding-writer.js';
import { world } from '../world/world.js';
import type { Environment } from './environment.js';
import { openForwarding } from './forwarding.js';
import { SimulatedNode } from './simulated-node.js';

/** Milliseconds until a failed leader is replaced. */
const electionTimeout = 1_000;

/** Starts and fails nodes. Raft isn't simulated: the store stays available to every node that isn't cut off. */
export class SimulatedCluster {
  readonly nodes: SimulatedNode[] = [];
  leader = 0;
  private isProbing = false;
  private optionsOf: (node: SimulatedNode) => ChatOptions = () => ({});

  constructor(
    readonly environment: Environment,
    readonly size: number,
  ) {}

  /** Counts round, so every index is valid. */
  node(index: number): SimulatedNode {
    const node = this.nodes[index % this.size];
    if (!node) throw new Error('the cluster has not been started');
    return node;
  }

  async start(optionsOf: (node: SimulatedNode) => ChatOptions): Promise<void> {
    this.optionsOf = optionsOf;
    for (let index = 0; index < this.size; index += 1) this.boot(index);
    await this.whenHealthy();
  }

  async whenHealthy(): Promise<void> {
    for (const end = world.now + 120_000; !this.nodes.every((node) => node.isHealthy); await world.sleep(50))
      if (world.now > end) throw new Error("a node doesn't start");
  }

  /** `duration`: in milliseconds. `cut`: the node runs, but has no majority. */
  fail(node: SimulatedNode, kind: 'crash' | 'pause' | 'cut', duration: number): void {
    if (node.state === 'dead') return;
    this.environment.trace?.add(
      'fault',
      `FAULT ${kind} of ${node.name} for up to ${Math.round(duration)} ms`,
    );
    if (kind === 'cut') node.link.cutUntil = world.now + duration;
    else node.state = kind === 'crash' ? 'dead' : 'paused';
    if (kind === 'pause') world.after(duration, () => this.resume(node), world.outside);
    if (kind === 'crash') {
      for (const reset of node.onCrash) reset();
      world.after(duration, () => this.boot(node.index), world.outside);
    }
    world.after(
      electionTimeout,
      () => {
        if (!this.node(this.leader).isHealthy) this.elect();
      },
      world.outside,
    );
  }

  resume(node: SimulatedNode): void {
    if (node.state === 'paused') this.environment.trace?.add('fault', `${node.name} wakes up`);
    world.resume(node);
  }

  /** Each node learns the result at its own time, so two can lead for a moment. */
  elect(): void {
    const { random, trace } = this.environment;
    const candidates = this.nodes.filter((node) => node.isHealthy);
    if (candidates.length === 0) return;
    this.leader = random.pick(candidates).index;
    trace?.add('fault', `${this.node(this.leader).name} leads`);
    for (const node of this.nodes) world.after(500 * random.next(), () => node.follow(this.leader), node);
  }

  private boot(index: number): void {
    const node = new SimulatedNode(this.environment, index, this.leader, this.size === 1);
    this.nodes[index] = node;
    const share: ChatOptions['share'] = (shared) => {
      for (const other of this.nodes)
        if (other !== node)
          world.after(this.environment.delay(), () => other.serving?.live.receive(shared), other);
    };
    const start = (): void => {
      const peers = this.size > 1 && {
        writers: { remote: this.remoteWriterOf(node) },
        share,
        otherNodes: this.probesOf(node),
      };
      node.start({ ...peers, ...this.optionsOf(node) }).catch((err: unknown) => {
        node.logger.warn({ err }, 'the node could not start');
        this.fail(node, 'crash', 500);
      });
    };
    world.after(0, start, node);
  }

  /** The reports of the other nodes. A probe takes no time, and fails if either node is cut off. */
  private probesOf(node: SimulatedNode): () => readonly OtherNode[] {
    const reports = new Map<string, OtherNode>();
    return () => {
      // A report reads the reports that its node has, and must not start further probes.
      for (const other of this.isProbing ? [] : this.nodes) {
        if (other.index === node.index) continue;
        this.isProbing = true;
        const heard = { nodeId: other.name, heardTime: Date.now(), hasStopped: false };
        if (other.isHealthy && node.cluster.ready)
          reports.set(other.name, { ...heard, ...other.chat.monitorReport() });
        else if (!reports.has(other.name)) reports.set(other.name, heard);
        this.isProbing = false;
      }
      return [...reports.values()];
    };
  }

  private remoteWriterOf(
    node: SimulatedNode,
  ): (failed?: readonly RemoteWriter[]) => RemoteWriter | undefined {
    let stream: { readonly to: SimulatedNode; readonly writer: ForwardingWriter } | undefined;
    return (failed = []) => {
      const to = this.node(node.leader);
      if (to === node || to.state === 'dead' || !to.serving || !to.cluster.ready || !node.cluster.ready)
        return undefined;
      if (stream?.to !== to) stream = { to, writer: openForwarding(node, to) };
      const { writer } = stream;
      return writer.line.taking && writer.line.takesOperations && !failed.includes(writer)
        ? writer
        : undefined;
    };
  }
}
