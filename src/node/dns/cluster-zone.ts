import { join } from 'node:path';
import type { Logger } from 'pino';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { DnsConfig } from '../../config/dns-config.js';
import { ttls } from './answer.js';
import { NameServer } from './name-server.js';
import { ReadinessView, roundInterval, type Readiness } from './readiness-view.js';
import { ZoneMembers, type KnownMember, type ZoneMember } from './zone-members.js';
import { nodeName, type Zone, type ZoneSource } from './zone.js';

/** Milliseconds without a round after which the view is void. A busy process is never that late. */
const longPause = 10_000;
const saveInterval = 1_000;
/** Until the other nodes know that this one is leaving, and resolvers have dropped its address. */
const drainRounds = 2 + (ttls.chat * 1_000) / roundInterval;

/** What the zone needs of the cluster. Nothing of it needs a majority. */
export interface ZoneCluster {
  own(): KnownMember;
  /** Empty until this node has read them. */
  members(): readonly KnownMember[];
  /** Throws if the node does not respond. */
  ask(nodeId: string): Promise<Readiness>;
}

export type ClusterZoneDependencies = {
  readonly settings: DnsConfig;
  /** This node's data folder. */
  readonly folder: string;
  readonly cluster: ZoneCluster;
  /** This node's own. */
  readonly readiness: () => Readiness;
  readonly challenges: ZoneSource['challenges'];
  readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>;
  readonly observer: JobObserver | undefined;
};

/** The chat's zone as this node sees it, and the name server that answers from it. */
export class ClusterZone implements ZoneSource {
  readonly nameServer: NameServer;
  private readonly view = new ReadinessView();
  private readonly members: ZoneMembers;
  private readonly rounds: Job;
  private readonly saving: Job;
  /** The nodes with an open question. */
  private readonly asked = new Set<string>();
  private known: readonly ZoneMember[] = [];
  private latest: Zone;
  private lastRound = performance.now();

  constructor(private readonly dependencies: ClusterZoneDependencies) {
    const { settings, folder, logger, observer } = dependencies;
    this.members = new ZoneMembers(join(folder, 'zone.json'));
    this.latest = { name: settings.zone, nodes: [], current: false, caa: [] };
    const { port, listen } = settings;
    this.nameServer = new NameServer({ source: this, port, listen, log: logger, jobs: observer });
    this.rounds = new Job({
      name: 'zone_readiness',
      observer,
      interval: roundInterval,
      firstDelay: 0,
      run: () => this.round(),
    });
    this.saving = new Job({
      name: 'zone_cache',
      observer,
      interval: saveInterval,
      run: async () => this.members.save(),
      onError: (err, failures) => {
        if (failures === 1) logger.warn({ err }, "could not save the nodes' public addresses");
      },
    });
  }

  /** Never throws. The name server repeats its attempts to listen. */
  async start(): Promise<void> {
    await this.members.load();
    this.rounds.start();
    this.saving.start();
    await this.nameServer.start();
  }

  zone(): Zone {
    return this.hasPaused ? { ...this.latest, current: false } : this.latest;
  }

  async challenges(): Promise<readonly string[]> {
    return this.dependencies.challenges();
  }

  /**
   * Call this as soon as the node's readiness is `leaving`. Waits until no resolver has its address, unless no other node
   * can take the visitors.
   */
  async drain(): Promise<void> {
    const { cluster, logger } = this.dependencies;
    const { id } = cluster.own();
    if (!this.latest.nodes.some((node) => node.id === id && node.ready)) return;
    this.hear(id, 'leaving');
    if (this.latest.current) logger.info({}, "waiting until this node's address has expired from DNS caches");
    for (let round = 0; round < drainRounds && this.latest.current; round += 1)
      await new Promise((resolve) => setTimeout(resolve, roundInterval));
  }

  /** Idempotent. */
  async close(): Promise<void> {
    await Promise.all([this.nameServer.close(), this.rounds.close(), this.saving.close()]);
  }

  private get hasPaused(): boolean {
    return performance.now() - this.lastRound > longPause;
  }

  private round(): void {
    const { cluster, readiness } = this.dependencies;
    if (this.hasPaused) this.view.forget();
    this.lastRound = performance.now();
    const own = cluster.own();
    this.known = this.members.update(own, cluster.members());
    this.view.advance(this.known);
    this.hear(own.id, readiness());
    for (const { id } of this.known) if (id !== own.id && !this.asked.has(id)) void this.ask(id);
  }

  private async ask(id: string): Promise<void> {
    this.asked.add(id);
    const said = await this.dependencies.cluster.ask(id).catch(() => undefined);
    this.asked.delete(id);
    if (said !== undefined) this.hear(id, said);
  }

  private hear(nodeId: string, said: Readiness): void {
    const { settings, logger } = this.dependencies;
    this.view.hear(nodeId, said);
    const nodes = this.known.map(({ id, addresses, servesDns = false }) => ({
      id,
      name: nodeName(id, settings.zone),
      addresses,
      servesDns,
      ready: addresses.length > 0 && this.view.isListed(id),
    }));
    const [authority, ...others] = new Set(this.known.map((member) => member.authority));
    const caa = authority !== undefined && others.length === 0 ? [authority] : [];
    const before = readyIds(this.latest);
    this.latest = { name: settings.zone, nodes, current: nodes.some(({ ready }) => ready), caa };
    const ready = readyIds(this.latest);
    if (ready.join(' ') !== before.join(' '))
      logger.info({ nodes: ready }, 'the nodes in DNS answers have changed');
  }
}

function readyIds({ nodes }: Zone): string[] {
  return nodes.filter(({ ready }) => ready).map(({ id }) => id);
}
