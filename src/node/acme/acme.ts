import { join } from 'node:path';
import type { Logger } from 'pino';
import type { AcmeSettings, CertificateAuthority } from '../../adapters/acme/certificate-authority.js';
import { readRenewalInfo } from '../../adapters/acme/renewal-info.js';
import type { Time } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { Job, type JobObserver, type JobOptions } from '../../platform/jobs/job.js';
import type { Store } from '../../storage/kv/store.js';
import type { AcmeConfig } from '../../config/acme-config.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { nodeName } from '../dns/zone.js';
import type { Admit, TcpPort } from '../../transport/network/tcp-port.js';
import { readAuthorities } from '../../transport/network/tls-files.js';
import type { ServerCertificates } from '../../transport/network/tls-server.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import { noOrder } from './acme-tables.js';
import { AcmeStore } from './acme-store.js';
import { createChallengeServer, whyClosed } from './challenge-server.js';
import {
  DelegationWait,
  awaitsSwitch,
  lookUpNameServers,
  type DelegationWaitOptions,
} from './delegation-wait.js';
import { certifiableNodeName, nodeHost } from './node-name.js';
import { PublicCertificates } from './public-certificates.js';
import { renewTime, type Validity } from './renewal-schedule.js';
import { Renewal, messageOf } from './renewal.js';
import { isWanted } from './wanted-names.js';

/** All in milliseconds. */
const readInterval = 2_000;
const listenInterval = 5_000;
const deactivationTimeout = 20_000;

export type CertificateStatus = {
  readonly name: string;
  /** Whether `url` depends on it. Not so for a node's own name, or a first wildcard while `url` has another certificate. */
  readonly shared: boolean;
  /** Both 0 without a certificate. */
  readonly expireTime: Time;
  readonly renewTime: Time;
  /** A renewal was requested, and has not succeeded yet. */
  readonly requested: boolean;
  /** Consecutive ones. */
  readonly failures: number;
  /** Of the last attempt on any node; '': none. */
  readonly error: string;
  /** The next attempt after an error; 0: at once. */
  readonly retryTime: Time;
};

export type AcmeStatus = {
  /** Why this node does not listen on `acme.http_port`; '': it does. */
  readonly httpError: string;
  readonly certificates: readonly CertificateStatus[];
};

export type AcmeOptions = {
  readonly config: Config;
  readonly settings: AcmeConfig;
  /** Those of `tls`. */
  readonly own: ServerCertificates | undefined;
  readonly logger: Logger;
  readonly observer: JobObserver;
  /** Default: asks this machine's resolver. */
  readonly lookUp?: DelegationWaitOptions['lookUp'];
};

const elapsed = (): number => performance.now();

/** A server's public certificates: the port for challenges, and a renewal for each name. */
export class Acme {
  private readonly renewals = new Map<string, Renewal>();
  /** By name: why the renewal cannot use the store. */
  private readonly storeErrors = new Map<string, string>();
  private readonly jobs: Job[] = [];
  private port: TcpPort | undefined;
  private httpError = '';
  private startedStore: AcmeStore | undefined;
  /** The service's clock from `start` on. */
  private now: () => Time = Date.now;
  private updateAnnouncement: (() => void) | undefined;
  private delegation: DelegationWait | undefined;
  private closed = false;

  private constructor(
    private readonly options: AcmeOptions,
    private readonly names: readonly string[],
    private readonly ca: Buffer | undefined,
    readonly certificates: PublicCertificates,
  ) {}

  /** Only reads files. Throws ConfigError. */
  static async open(options: AcmeOptions): Promise<Acme> {
    const { config, settings, own, logger } = options;
    const ca = settings.ca === undefined ? undefined : await readAuthorities('acme.ca', settings.ca);
    const wildcard = `*.${settings.name}`;
    const hosts = [settings.name, certifiableNodeName(config)].filter((name) => name !== undefined);
    const folder = join(ownFolder(config), 'public-certificates');
    const certificates = await PublicCertificates.open({
      sharedName: settings.name,
      // After `dns` is turned off, the cached wildcard bridges the time until HTTP-01 has succeeded.
      names: [...hosts, wildcard],
      folder,
      own,
      logger,
    });
    return new Acme(options, config.dns ? [wildcard, ...hosts] : hosts, ca, certificates);
  }

  /** This server's host for clients. Undefined: it follows from `tls`. */
  get ownHost(): string | undefined {
    const { config, settings } = this.options;
    return config.tls ? undefined : (nodeHost(config) ?? settings.name);
  }

  /** Opens the port for challenges. If that fails, it logs why and keeps trying. */
  async listen(address: string, admit: Admit): Promise<void> {
    const { config, settings, logger } = this.options;
    const open = async () => {
      if (this.port) return;
      const port = createChallengeServer({
        url: config.url ?? '',
        keyAuthorization: async (token) => this.store.keyAuthorization(token),
        admit,
        elapsed,
      });
      await port.listen(address, settings.httpPort);
      this.port = port;
      this.httpError = '';
    };
    const onError = (error: unknown) => {
      const effect = config.dns ? 'HTTP is not redirected to HTTPS' : 'the CA cannot validate domain names';
      const text = `port ${settings.httpPort} cannot be opened, so ${effect} on this machine: ${whyClosed(error)}`;
      if (text !== this.httpError) logger.warn(text);
      this.httpError = text;
    };
    await open().catch(onError);
    if (this.port) return;
    this.startJob({
      name: 'acme_listen',
      interval: () => (this.port ? Infinity : listenInterval),
      run: open,
      onError,
    });
  }

  /** Calls `announce` now and after each change. The web address is left out while browsers would refuse it. */
  announce(addresses: OwnAddresses, announce: (addresses: OwnAddresses) => void): void {
    let last: string | undefined;
    this.updateAnnouncement = () => {
      const web = this.trustedAddress(addresses.web);
      if (web !== last) announce({ ...addresses, web });
      last = web;
    };
    this.updateAnnouncement();
  }

  start(store: Store, now: () => Time): void {
    const { config, settings, logger } = this.options;
    this.startedStore = new AcmeStore(store);
    this.now = now;
    const nodeId = config.cluster?.nodeId ?? 'server';
    const lookUp: DelegationWaitOptions['lookUp'] =
      this.options.lookUp ?? (async (zone, signal) => lookUpNameServers(zone, signal, config.dns?.resolver));
    const ownName = nodeName(nodeId, settings.name);
    const delegation = new DelegationWait({ zone: settings.name, ownName, lookUp, now, elapsed });
    this.delegation = delegation;
    for (const name of this.names) {
      const shared = config.cluster ? 'cluster' : 'server';
      const kind = name === this.wildcard ? 'zone' : name === settings.name ? shared : 'node';
      const renewal = new Renewal({
        name,
        kind,
        now,
        elapsed,
        logger,
        store: this.store,
        certificates: this.certificates,
        nodeId,
        directory: settings.directory,
        authority: async () => this.loadAuthority(),
        renewalInfo: async (chain, signal) => readRenewalInfo(this.authoritySettings, chain, signal),
        isReady: async (order, signal) =>
          kind !== 'zone' || this.validityOf(name) !== undefined || delegation.isOver(order, signal),
      });
      this.renewals.set(name, renewal);
      const job: Job = this.startJob({
        name: kind === shared ? 'acme_renewal' : `acme_${kind}_renewal`,
        interval: readInterval,
        run: async () => {
          const work = this.isWanted(name) ? renewal.run(job.signal) : renewal.refresh();
          await work.finally(this.updateAnnouncement);
          this.storeErrors.delete(name);
        },
        onError: (err, failures) => {
          this.storeErrors.set(name, `the database is unavailable: ${messageOf(err)}`);
          if (failures === 10)
            logger.warn({ err, domain: name }, 'this node cannot renew its certificate right now');
        },
      });
      job.wake();
    }
  }

  /** Whether this node shows a certificate of the CA that covers the host name and has not expired. */
  isTrusted(name: string): boolean {
    return (this.certificates.shownFor(name)?.until ?? 0) > this.now();
  }

  /** The TXT values of `_acme-challenge`. Throws while the store is unavailable. */
  async challenges(): Promise<readonly string[]> {
    const { keyAuthorization } = await this.store.readOrder(this.wildcard);
    return keyAuthorization.split(' ').filter(Boolean);
  }

  /** From memory, so it needs no majority. */
  status(): AcmeStatus {
    const certificates = this.names
      .filter((name) => this.isWanted(name))
      .map((name) => this.statusOf(name))
      .sort((a, b) => Number(b.shared) - Number(a.shared));
    return { httpError: this.httpError, certificates };
  }

  /** How many certificates are due. A node's own name that never had one may be private, and does not count. */
  get overdue(): number {
    return this.status().certificates.filter((one) =>
      one.expireTime === 0
        ? one.shared || (one.name === this.wildcard && !awaitsSwitch(one))
        : one.requested || one.renewTime <= this.now(),
    ).length;
  }

  /** Asks for a new certificate for one of the names in `status`, which then shows the result. */
  async renew(name: string): Promise<void> {
    const renewal = this.renewals.get(name);
    if (!renewal) throw new ChatError('STORE_UNAVAILABLE');
    await renewal.request();
    for (const job of this.jobs) job.wake();
  }

  /** Deactivates the account at the CA. The next order creates another. Throws AcmeError. */
  async replaceAccount(): Promise<void> {
    const { directory } = this.options.settings;
    const key = await this.store.accountKey(directory);
    await (await this.loadAuthority()).deactivate(key, AbortSignal.timeout(deactivationTimeout));
    await this.store.deleteAccount(directory, key);
  }

  /** Idempotent. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.all(this.jobs.map(async (job) => job.close()));
    await this.port?.close(0);
  }

  private get store(): AcmeStore {
    if (!this.startedStore) throw new ChatError('STORE_UNAVAILABLE');
    return this.startedStore;
  }

  private get authoritySettings(): AcmeSettings {
    return { ...this.options.settings, ca: this.ca, now: this.now };
  }

  private get wildcard(): string {
    return `*.${this.options.settings.name}`;
  }

  private isWanted(name: string): boolean {
    const { config, settings } = this.options;
    return !config.dns || isWanted(name, settings.name, this.certificates, this.now());
  }

  /** A wildcard that has expired while `dns` was off counts as none: the switch begins anew, and `url` has its own certificate. */
  private validityOf(name: string): Validity | undefined {
    const validity = this.certificates.get(name);
    const isLeftOver = name === this.wildcard && validity !== undefined && validity.until <= this.now();
    return isLeftOver && this.isTrusted(this.options.settings.name) ? undefined : validity;
  }

  private statusOf(name: string): CertificateStatus {
    const { name: host } = this.options.settings;
    const validity = this.validityOf(name);
    const renewal = this.renewals.get(name);
    const { requested, failures, error, retryTime } = renewal?.order ?? noOrder;
    const isWildcard = name === this.wildcard;
    const isFreshRequest = requested && failures === 0;
    const waiting = isWildcard && !validity && !isFreshRequest ? this.delegation?.waiting : undefined;
    const reasons = [waiting?.reason, error].filter(Boolean).join('. Before that, ');
    return {
      name,
      shared: name === host || (isWildcard && (validity !== undefined || !this.isWanted(host))),
      expireTime: validity?.until ?? 0,
      renewTime: validity ? (renewal?.renewTime ?? renewTime(validity)) : 0,
      requested,
      failures: waiting ? Math.max(failures, 1) : failures,
      error: this.storeErrors.get(name) ?? reasons,
      retryTime: waiting?.until ?? (failures > 0 ? retryTime : 0),
    };
  }

  private trustedAddress(web: string): string {
    const { config, settings } = this.options;
    const { ownHost } = this;
    if (ownHost === settings.name) return config.url ?? '';
    return ownHost === undefined || this.isTrusted(ownHost) ? web : '';
  }

  private startJob(options: Omit<JobOptions, 'observer'>): Job {
    const job = new Job({ ...options, observer: this.options.observer });
    this.jobs.push(job);
    if (!this.closed) job.start();
    return job;
  }

  /** The library is large, and needed once in many weeks. */
  private async loadAuthority(): Promise<CertificateAuthority> {
    const { AcmeAuthority } = await import('../../adapters/acme/acme-authority.js');
    return new AcmeAuthority(this.authoritySettings);
  }
}
