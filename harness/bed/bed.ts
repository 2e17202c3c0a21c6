import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cpuTime } from '../process-tree.js';
import { Host, type HostOptions } from './host.js';
import { whyNoBed } from './requirements.js';
import { Router, type BlockMode, type LinkLimit } from './router.js';

/**
 * Separate machines on this one, in a network with no way out (docs/development/test-bed.md). Changes of links are in force when
 * their promises resolve, also for open connections.
 */
export class Bed {
  private readonly addresses = new Map<string, string>();
  private readonly hosts = new Map<string, Host>();
  private readonly sharedNames = new Map<string, readonly Host[]>();

  /** `client`: the host that connections through `expose` come from. */
  private constructor(
    private readonly folder: string,
    private readonly router: Router,
    readonly client: Host,
  ) {
    this.hosts.set(client.name, client);
  }

  /** `parent`: where the bed creates its folder. Throws an error that says what this machine lacks. */
  static async start(parent: string = tmpdir()): Promise<Bed> {
    const reason = whyNoBed();
    if (reason !== undefined) throw new Error(reason);
    const folder = await mkdtemp(join(parent, 'holdfast-bed-'));
    let router: Router | undefined;
    try {
      router = await Router.start(folder);
      const client = { name: 'client', address: '10.0.1.1', root: join(folder, 'client'), realClock: true };
      const bed = new Bed(folder, router, await Host.start(client, router));
      await bed.writeHostsFiles();
      return bed;
    } catch (error) {
      await router?.close();
      await rm(folder, { recursive: true, force: true });
      throw error;
    }
  }

  /**
   * Hosts get the addresses 10.0.0.1, 10.0.0.2 and so on. A host with the name of a destroyed one gets that one's address.
   * Rewrites the hosts files of all hosts, so await each call before the next.
   */
  async addHost(name: string, options: HostOptions = {}): Promise<Host> {
    if (this.hosts.get(name)?.isDestroyed === false) throw new Error(`there is a host ${name} already`);
    const address = this.addresses.get(name) ?? `10.0.0.${this.addresses.size + 1}`;
    this.addresses.set(name, address);
    const root = await mkdtemp(join(this.folder, `${name}-`));
    const host = await Host.start({ ...options, name, address, root }, this.router);
    this.hosts.set(name, host);
    await this.writeHostsFiles();
    return host;
  }

  /** A name with several A records, in this order. Destroyed hosts keep theirs. */
  async addName(name: string, hosts: readonly Host[]): Promise<void> {
    this.sharedNames.set(name, hosts);
    await this.writeHostsFiles();
  }

  /** Returns a port on the real 127.0.0.1 that leads to the host's port, by way of `client`. */
  async expose(host: Host, port: number): Promise<number> {
    return this.client.forward(host.address, port);
  }

  /** Delays every packet in one direction by these milliseconds; 0: not at all. */
  async delay(from: Host, to: Host, delay: number): Promise<void> {
    if (!(delay >= 0 && delay < Infinity)) throw new Error(`${delay} is no delay`);
    await this.router.change(from.address, to.address, (link) => ({ ...link, delay }));
  }

  /** Delays each direction between hosts of different sites, so a round trip takes twice `delay`. */
  async delayBetween(sites: readonly (readonly Host[])[], delay: number): Promise<void> {
    const changes = sites.flatMap((site) => {
      const others = sites.filter((other) => other !== site).flat();
      return site.flatMap((from) => others.map(async (to) => this.delay(from, to, delay)));
    });
    await Promise.all(changes);
  }

  /** Silently drops the packets in one direction. `port`: only those from or to this port. */
  async cut(from: Host, to: Host, port: number | 'all' = 'all'): Promise<void> {
    await this.router.change(from.address, to.address, (link) => ({ ...link, cuts: [...link.cuts, port] }));
  }

  /** Undoes one `cut` with the same arguments. Open connections continue with their next retransmission. */
  async heal(from: Host, to: Host, port: number | 'all' = 'all'): Promise<void> {
    await this.router.change(from.address, to.address, ({ cuts, ...link }) => ({
      ...link,
      cuts: cuts.filter((_, index) => index !== cuts.indexOf(port)),
    }));
  }

  /** Limits the packet size or the bandwidth in one direction. Returns a function that lifts this limit. */
  async limit(from: Host, to: Host, limit: LinkLimit): Promise<() => Promise<void>> {
    const own = { ...limit };
    const change = async (...added: LinkLimit[]): Promise<void> =>
      this.router.change(from.address, to.address, ({ limits = [], ...link }) => ({
        ...link,
        limits: [...limits.filter((other) => other !== own), ...added],
      }));
    await change(own);
    return async () => change();
  }

  /** Drops all packets from and to these hosts, whose programs keep running. Returns a function that undoes it. */
  async silence(hosts: readonly Host[]): Promise<() => Promise<void>> {
    const all = [...this.hosts.values()];
    const links = all
      .flatMap((from) => all.map((to) => [from, to] as const))
      .filter(([from, to]) => from !== to && (hosts.includes(from) || hosts.includes(to)));
    await Promise.all(links.map(async (link) => this.cut(...link)));
    return async () => {
      await Promise.all(links.map(async (link) => this.heal(...link)));
    };
  }

  /**
   * Blocks one inbound port for all other hosts. The host's own connections to that port elsewhere still work.
   * `mode`: undefined opens the port again. `from`: blocks it only for these hosts.
   */
  async blockPort(
    host: Host,
    port: number,
    mode: BlockMode | undefined,
    from?: readonly Host[],
  ): Promise<void> {
    const others = from ?? [...this.hosts.values()].filter((other) => other !== host);
    const changes = others.map(async ({ address }) =>
      this.router.change(address, host.address, (link) => ({
        ...link,
        blocked: { ...link.blocked, [port]: mode },
      })),
    );
    await Promise.all(changes);
  }

  /** Number of packets in one direction that were delayed or dropped so far. */
  async affectedPackets(from: Host, to: Host): Promise<number> {
    return this.router.affectedPackets(from.address, to.address);
  }

  /** Milliseconds of processor time that delays and cuts have cost so far. */
  routerCpuTime(): number {
    return cpuTime(this.router.pid);
  }

  /** Kills all processes on the hosts, and deletes the hosts' files. Idempotent. */
  async close(): Promise<void> {
    await this.router.close();
  }

  /** As on Debian and Ubuntu, a host's own name is 127.0.1.1. */
  private async writeHostsFiles(): Promise<void> {
    const all = [...this.hosts.values()];
    const shared = [...this.sharedNames].flatMap(([name, hosts]) =>
      hosts.map(({ address }) => `${address} ${name}`),
    );
    for (const host of all.filter(({ isDestroyed }) => !isDestroyed)) {
      const names = all.map(
        (one) => `${one === host ? '127.0.1.1' : one.address} ${one.domainName} ${one.name}`,
      );
      const lines = [
        '127.0.0.1 localhost',
        ...names,
        ...shared,
        '::1 localhost ip6-localhost ip6-loopback',
        '',
      ];
      await host.writeFile('/etc/hosts', lines.join('\n'));
    }
  }
}
