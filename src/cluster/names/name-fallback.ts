// etcd resolves names by itself: to connect to a member, and to compare a caller's address with its certificate. While DNS
// fails, etcd therefore connects through a proxy that has the last known addresses, and skips that comparison. It reads
// both settings only at its start, so a change restarts it (docs/development/design/network.md#when-dns-fails).
import { once } from 'node:events';
import { connect } from 'node:net';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { needsDns, type AddressBook, type NamesLogger } from './address-book.js';
import { SocksProxy } from './socks-proxy.js';

/** All in milliseconds. */
export type FallbackTiming = {
  /** Between checks of etcd's links. */
  readonly interval: number;
  /** Between lookups while the names resolve and etcd has all its links. */
  readonly refresh: number;
  /** How long the names must resolve before the first node leaves the proxy, and the time until each further one does. */
  readonly stagger: number;
};

const defaultTiming: FallbackTiming = { interval: 1_000, refresh: 10_000, stagger: 5_000 };
/** Milliseconds to wait for another node's Raft port. */
const probeTimeout = 1_000;

export type NameFallbackOptions = {
  readonly book: AddressBook;
  readonly nodeId: string;
  /** Node id to Raft address, HOST:PORT. */
  readonly peers: () => Readonly<Record<string, string>>;
  /** Further names that the node needs for its start. */
  readonly hosts?: readonly (string | undefined)[];
  /** Whether a member responds at this Raft address. */
  readonly answers: (address: string, signal: AbortSignal) => Promise<boolean>;
  /** Hands over leadership, if this node has it. */
  readonly handOver: () => Promise<unknown>;
  readonly restart: (reason: string) => void;
  readonly logger: NamesLogger;
  readonly jobObserver?: JobObserver | undefined;
  readonly timing?: FallbackTiming;
};

/** How one etcd process finds the other members. */
export type MemberRoute = {
  /** The URL of the proxy. Undefined: etcd uses DNS. */
  readonly proxy: string | undefined;
  /** Further arguments for etcd. */
  readonly flags: readonly string[];
  /** Must be told each entry of the process's log. */
  readonly onEntry: (message: string, fields: object) => void;
};

type Member = { readonly id: string; readonly address: string; readonly host: string; readonly port: number };

/** Keeps the address book current, and decides whether etcd uses it. */
export class NameFallback {
  private readonly job: Job;
  private readonly timing: FallbackTiming;
  private proxy: SocksProxy | undefined;
  /** The current process. `links`: the ids of the members to which it is connected. */
  private process: { readonly proxied: boolean; readonly links: Set<unknown> } | undefined;
  /** Consecutive checks in which etcd has lacked a link that the last known addresses would give it. */
  private misses = 0;
  private refreshed = { hosts: '', at: -Infinity };
  /** When this node began to wait for its turn to leave the proxy. */
  private waitingSince = -Infinity;

  constructor(private readonly options: NameFallbackOptions) {
    const { logger, jobObserver, timing = defaultTiming } = options;
    this.timing = timing;
    this.job = new Job({
      name: 'node_names',
      observer: jobObserver,
      interval: timing.interval,
      firstDelay: 0,
      rest: jobObserver?.rest,
      run: async () => this.check(),
      onError: (err, failures) => {
        if (failures === 1)
          logger.warn({ err }, "could not save the nodes' addresses, so the next start may need working DNS");
      },
    });
  }

  /** Call this before the first request to another node, whose deadline silent DNS would use up. */
  async refresh(): Promise<void> {
    const { hosts } = this;
    this.refreshed = { hosts: hosts.join(), at: performance.now() };
    await this.options.book.refresh(hosts, this.job.signal);
  }

  /** Call this before each start of etcd. `flagsWithoutDns` is called only if they are needed. */
  async route(flagsWithoutDns: () => Promise<readonly string[]>): Promise<MemberRoute> {
    const { book, nodeId, logger } = this.options;
    await this.refresh();
    const named = this.members.filter(({ host }) => needsDns(host));
    const failing = named.filter(({ host }) => book.fallsBack(host));
    const others = (members: readonly Member[]) => members.filter(({ id }) => id !== nodeId).length;
    // One name that is gone may belong to a machine that is gone. If it does not, `check` finds out.
    const isDown = failing.some(({ id }) => id === nodeId) || others(failing) === others(named);
    const proxied = failing.length > 0 && (isDown || this.misses > 0 || this.process?.proxied === true);
    const flags = proxied ? await flagsWithoutDns() : [];
    this.proxy?.close();
    this.proxy = undefined;
    if (proxied) {
      this.proxy = await SocksProxy.open(book.lookup);
      this.waitingSince = performance.now();
      logger.warn({}, "etcd is using the other nodes' last known addresses until their names resolve again");
    } else if (this.process?.proxied) logger.info({}, 'etcd is using DNS again');
    const links = new Set<unknown>();
    this.process = { proxied, links };
    this.misses = 0;
    return {
      proxy: this.proxy?.url,
      flags,
      onEntry(message, fields) {
        const id = 'peer-id' in fields ? fields['peer-id'] : undefined;
        if (message === 'peer became active') links.add(id);
        if (message === 'peer became inactive (message send to peer failed)') links.delete(id);
      },
    };
  }

  /** Call this once etcd runs. */
  start(): void {
    this.job.start();
  }

  /** Restarts nothing afterwards. The proxy stays open for etcd's last messages. */
  async stop(): Promise<void> {
    await this.job.close();
  }

  /** Call this once etcd has ended. */
  async close(): Promise<void> {
    await this.stop();
    this.proxy?.close();
  }

  private get members(): readonly Member[] {
    return Object.entries(this.options.peers())
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([id, address]) => {
        const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
        return { id, address, host, port: Number(port) };
      });
  }

  private get hosts(): readonly string[] {
    const { hosts = [] } = this.options;
    return [...this.members.map(({ host }) => host), ...hosts.filter((host) => host !== undefined)];
  }

  private async check(): Promise<void> {
    const { book, nodeId } = this.options;
    const { process, refreshed } = this;
    const others = this.members.filter(({ id }) => id !== nodeId);
    const lacksLinks = process?.proxied === false && process.links.size < others.length;
    const isStale =
      refreshed.hosts !== this.hosts.join() || performance.now() > refreshed.at + this.timing.refresh;
    if (lacksLinks || isStale || book.fallingBack.length > 0) await this.refresh();
    if (process?.proxied) await this.leaveProxy(others);
    else if (lacksLinks) await this.enterProxy(others, process.links);
    else this.misses = 0;
    await book.save();
  }

  /** Open links need no DNS, so etcd is left alone until it lacks one to a node that is up. */
  private async enterProxy(others: readonly Member[], links: ReadonlySet<unknown>): Promise<void> {
    const { book, restart } = this.options;
    const isFailing = ({ host }: Member) => book.fallsBack(host);
    const up = others.some(isFailing) ? await filter(others, async (member) => this.accepts(member)) : [];
    if (this.job.closed || this.process?.links !== links) return;
    this.misses = up.length > links.size && up.some(isFailing) ? this.misses + 1 : 0;
    // A node that has just come up may not be connected yet.
    if (this.misses === 2) restart('switching to the last known addresses');
  }

  /** The nodes take turns, and wait while the cluster has no member to spare. */
  private async leaveProxy(others: readonly Member[]): Promise<void> {
    const { book, nodeId, answers, handOver, restart } = this.options;
    const { members, process } = this;
    const up = members.some(({ host }) => book.fallsBack(host))
      ? undefined
      : await filter(others, async ({ address }) => answers(address, this.job.signal));
    const mayRestart = up && (up.length === others.length || up.length > members.length / 2);
    if (!mayRestart) this.waitingSince = performance.now();
    const turn = members.findIndex(({ id }) => id === nodeId) + 1;
    if (!mayRestart || performance.now() < this.waitingSince + turn * this.timing.stagger) return;
    this.waitingSince = performance.now();
    await handOver();
    if (!this.job.closed && this.process === process) restart('switching back to DNS');
  }

  /** Only TCP, because an etcd without DNS refuses every certificate. */
  private async accepts({ host, port }: Member): Promise<boolean> {
    const socket = connect({ host, port, lookup: this.options.book.lookup });
    const timer = setTimeout(() => socket.destroy(new Error('timed out')), probeTimeout);
    try {
      await once(socket, 'connect');
      return true;
    } catch {
      return false;
    } finally {
      clearTimeout(timer);
      socket.destroy();
    }
  }
}

async function filter<T>(items: readonly T[], test: (item: T) => Promise<boolean>): Promise<T[]> {
  const results = await Promise.all(items.map(test));
  return items.filter((_, index) => results[index]);
}
