import type { Network } from '../network.js';
import type { Bed } from './bed.js';
import type { Host } from './host.js';

/** The links of a test bed, by the numbers of the nodes on its hosts. Closes the bed with the cluster. */
export class BedNetwork implements Network {
  /** `delay`: milliseconds in each direction between any two nodes, without faults. `peerPort`: where nodes call each other. */
  constructor(
    readonly bed: Bed,
    private readonly hosts: readonly Host[],
    private readonly delay: number,
    private readonly peerPort: number,
  ) {}

  host(node: number): Host {
    const host = this.hosts[node];
    if (!host) throw new Error(`there is no node ${node}`);
    return host;
  }

  async open(): Promise<void> {
    const sites = this.hosts.map((host) => [host]);
    if (this.delay > 0) await this.bed.delayBetween(sites, this.delay);
  }

  async block(from: number, to: number): Promise<void> {
    await this.bed.cut(this.host(from), this.host(to));
  }

  async unblock(from: number, to: number): Promise<void> {
    await this.bed.heal(this.host(from), this.host(to));
  }

  async hold(from: number, to: number): Promise<void> {
    await this.bed.cut(this.host(from), this.host(to), this.peerPort);
  }

  async release(from: number, to: number): Promise<void> {
    await this.bed.heal(this.host(from), this.host(to), this.peerPort);
  }

  async slow(from: number, to: number, delay: number): Promise<void> {
    await this.bed.delay(this.host(from), this.host(to), this.delay + delay);
  }

  async held(from: number, to: number): Promise<number> {
    return this.bed.affectedPackets(this.host(from), this.host(to));
  }

  async close(): Promise<void> {
    await this.bed.close();
  }
}
