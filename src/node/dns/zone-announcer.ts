import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { Config } from '../../config/config.js';
import { isLoopback } from '../../transport/network/bind-address.js';
import type { ServerCertificates } from '../../transport/network/tls-server.js';
import type { OwnAddresses, ZoneRecord } from '../peers/node-directory.js';
import { choosePublicAddresses, readMachineAddresses } from './public-addresses.js';
import { nodeName } from './zone.js';

/** Milliseconds between looks at the machine's addresses and the certificate. */
const interval = 2_000;

export type ZoneAnnouncerDependencies = {
  readonly config: Config;
  /** Whether a certificate of `acme` covers the name. */
  readonly isTrusted: (name: string) => boolean;
  /** Those of `tls`. */
  readonly certificates: Pick<ServerCertificates, 'current'> | undefined;
  readonly announce: (own: OwnAddresses) => void;
  readonly observer: JobObserver | undefined;
  readonly readMachine?: typeof readMachineAddresses;
};

/** Adds what the zone needs to a node's announcement, and gives clients the node's own name once they can trust it. */
export class ZoneAnnouncer {
  private job: Job | undefined;
  private given: OwnAddresses | undefined;
  private announced: OwnAddresses | undefined;
  private listening = '';
  private detected: readonly string[] = [];

  constructor(private readonly dependencies: ZoneAnnouncerDependencies) {}

  /** `listening` and `raftHost`: the IP addresses of the web port and of the Raft port. */
  async start(listening: string, raftHost: string): Promise<void> {
    const { config, observer, readMachine = readMachineAddresses } = this.dependencies;
    if (!config.cluster || config.url === undefined) return;
    this.listening = listening;
    const run = async (): Promise<void> => {
      const found = choosePublicAddresses(listening, raftHost, await readMachine());
      // An interface that is down for a moment keeps its name in the zone.
      if (found.length > 0) this.detected = found;
      this.update();
    };
    await run();
    if (!config.dns) return;
    this.job = new Job({ name: 'zone_addresses', observer, interval, run });
    this.job.start();
  }

  announce(own: OwnAddresses): void {
    this.given = own;
    this.update();
  }

  async close(): Promise<void> {
    await this.job?.close();
  }

  private update(): void {
    const own = this.given && this.completed(this.given);
    if (!own || isDeepStrictEqual(own, this.announced)) return;
    this.announced = own;
    this.dependencies.announce(own);
  }

  private completed(own: OwnAddresses): OwnAddresses {
    const { config } = this.dependencies;
    const { dns, url, cluster } = config;
    if (!cluster || url === undefined) return own;
    // The others can use this node while `dns` is turned on node by node.
    if (!dns)
      return this.takesVisitors(new URL(url)) ? { ...own, zone: { addresses: [...this.detected] } } : own;
    const authority = caaDomain(config);
    const zone: ZoneRecord = {
      addresses: [...(dns.addresses ?? this.detected)],
      servesDns: true,
      ...(dns.addresses && { isConfigured: true }),
      ...(authority !== undefined && { authority }),
    };
    const web = new URL(url);
    web.hostname = nodeName(cluster.nodeId, dns.zone);
    if (config.webAddresses.length > 0 || !this.isUsable(web)) return { ...own, zone };
    const server = own.server.replace(/^.*:/, `${web.hostname}:`);
    return { ...own, server, web: web.origin, zone: { ...zone, directServer: own.server } };
  }

  /** Whether the public URL works at this machine's address, without a proxy or a forwarded port. */
  private takesVisitors({ protocol, port }: URL): boolean {
    const { webPort, tls, acme } = this.dependencies.config;
    const isSecure = protocol === 'https:';
    const isSamePort = Number(port || (isSecure ? 443 : 80)) === webPort;
    return isSamePort && isSecure === ((tls ?? acme) !== undefined) && !isLoopback(this.listening);
  }

  private isUsable(web: URL): boolean {
    const { protocol, hostname } = web;
    const { config, isTrusted, certificates } = this.dependencies;
    // The names that a proxy accepts are unknown.
    if (config.trustedProxies.length > 0 && !this.takesVisitors(web)) return false;
    if (protocol === 'http:' || isTrusted(hostname)) return true;
    return (
      certificates !== undefined &&
      new X509Certificate(certificates.current.cert).checkHost(hostname) !== undefined
    );
  }
}

/** Undefined if the authority's name is unknown, or if the operator may need certificates of another one. */
function caaDomain({ acme, tls, trustedProxies }: Config): string | undefined {
  if (!acme || tls || trustedProxies.length > 0) return undefined;
  return new URL(acme.directory).hostname.endsWith('.api.letsencrypt.org') ? 'letsencrypt.org' : undefined;
}
