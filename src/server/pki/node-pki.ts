import type { Logger } from 'pino';
import { ChatError } from '../../chat/errors/chat-error.js';
import { isRenewalDue, keyFingerprint, namesHost } from '../../cluster/certs/node-certificate.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { Job } from '../../platform/jobs/job.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import type { Certificates } from '../network/certificates.js';
import { AuthorityRotation } from './authority-rotation.js';
import { AuthorityStore } from './authority-store.js';
import type { Rotation } from './authority-store.js';
import { MemberRestarter } from './member-restarter.js';

/** Milliseconds between runs. */
const intervals = { steady: 2_000, rotating: 250, failing: 1_000 };

export type NodePkiDependencies = {
  readonly nodeId: string;
  /** Of this node's Raft address. */
  readonly host: string;
  readonly folder: PkiFolder;
  readonly certificates: Pick<Certificates, 'current' | 'reload'>;
  readonly engine: Engine;
  /** The names of the members that are down, cut off, or still joining. */
  readonly findUnavailable: () => Promise<readonly string[]>;
  readonly now: () => number;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

export type RotationProgress = {
  /** Undefined if no rotation is under way. */
  readonly step: Rotation['step'] | undefined;
  /** Of the newest authority's key. */
  readonly fingerprint: string;
  readonly members: readonly string[];
  /** The members for which a rotation would have to wait. */
  readonly unavailable: readonly string[];
};

/** Keeps the pki folder of a managed node current: renews its certificate, and follows the cluster's authority. */
export class NodePki {
  private readonly store: AuthorityStore;
  private readonly member: MemberRestarter;
  private readonly rotation: AuthorityRotation;
  private readonly job: Job;
  /** The revision of the last authority that this node has read, and of the one in its folder. */
  authorityRevision: bigint | undefined;
  private copied: bigint | undefined;
  private rotating = false;
  private lastWarning = '';
  private beginning: Promise<void> | undefined;

  constructor(private readonly dependencies: NodePkiDependencies) {
    const { engine, folder, findUnavailable, jobObserver } = dependencies;
    this.job = new Job({
      name: 'node_certificate',
      observer: jobObserver,
      interval: (failures) =>
        failures > 0 ? intervals.failing : this.rotating ? intervals.rotating : intervals.steady,
      run: async () => {
        await this.renew();
        if (engine.state.name === 'running') await this.follow();
      },
      onError: (error) => this.report(error),
    });
    this.store = new AuthorityStore(engine.client);
    this.member = new MemberRestarter(engine, folder, findUnavailable, this.job.signal);
    this.rotation = new AuthorityRotation({
      ...dependencies,
      store: this.store,
      member: this.member,
      listMembers: async () => engine.membership.list(),
      reload: async () => this.reload(),
    });
  }

  get restarting(): boolean {
    return this.member.restarting;
  }

  /** Call this before the member starts, because the other members refuse a certificate that has expired or names another host. */
  async start(): Promise<void> {
    const { folder, certificates, nodeId, host, now, logger } = this.dependencies;
    this.member.trusted = await folder.readTrusted();
    await this.renew().catch((error: unknown) => this.report(error));
    if (certificates.current.until.getTime() <= now()) {
      logger.error(
        {},
        `this node cannot renew its expired certificate: check the clock, or empty its data folder and run holdfast join with --replace ${nodeId}`,
      );
    } else if (!namesHost(certificates.current.cert.toString(), host)) {
      logger.error(
        {},
        `this node cannot make a certificate for ${host} without the key of its authority: give it its old address, replace it, or use holdfast recover`,
      );
    }
    this.job.start();
  }

  /** Puts the first node's authority into etcd, unless that has one. Throws EtcdError. */
  async seed(): Promise<void> {
    if ((await this.store.read(true)).revision === 0n) {
      const authority = await this.dependencies.folder.readAuthority();
      if (authority) await this.store.write(0n, { authority });
    }
    this.job.wake();
  }

  /** Begins a rotation unless one is under way. Throws STORE_UNAVAILABLE. */
  async rotate(): Promise<void> {
    this.beginning ??= this.begin().finally(() => (this.beginning = undefined));
    await this.beginning.catch(rethrow);
  }

  /** Throws STORE_UNAVAILABLE. */
  async progress(): Promise<RotationProgress> {
    const { engine, findUnavailable } = this.dependencies;
    const { authority, rotation } = await this.store.read().catch(rethrow);
    const certificate = (rotation ?? authority)?.certificate;
    const members = await engine.membership.list().catch(rethrow);
    return {
      step: rotation?.step,
      fingerprint: certificate === undefined ? '' : keyFingerprint(certificate),
      members: members.map(({ name, address }) => name || address),
      unavailable: await findUnavailable(),
    };
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  private async begin(): Promise<void> {
    const stored = await this.store.read();
    if (!stored.rotation) await this.rotation.begin(stored);
    this.job.wake();
  }

  private async renew(): Promise<void> {
    const { folder, certificates, nodeId, host, now } = this.dependencies;
    const certificate = certificates.current.cert.toString();
    if (!isRenewalDue(certificate, now()) && namesHost(certificate, host)) return;
    if (await folder.renew({ nodeId, host }, now())) await this.reload();
  }

  private async follow(): Promise<void> {
    const { folder } = this.dependencies;
    if ((await this.store.read(true)).revision === this.copied) return;
    const { authority, rotation, revision } = await this.store.read();
    this.rotating = rotation !== undefined;
    if (rotation) await this.rotation.advance(rotation, revision);
    if (!authority) return;
    this.authorityRevision = revision;
    await folder.writeAuthority(authority);
    if (!this.beginning) await folder.removeNextAuthority();
    this.copied = revision;
  }

  private async reload(): Promise<void> {
    const { folder, certificates } = this.dependencies;
    const [cert, ca] = await Promise.all([folder.readCertificate(), folder.readTrusted()]);
    const isLoaded = (): boolean =>
      certificates.current.cert.toString() === cert && certificates.current.ca?.toString() === ca;
    if (!isLoaded()) await certificates.reload();
    if (!isLoaded()) throw new Error(`the files in ${folder.path} cannot be used`);
  }

  /** Other parts report an etcd that does not respond. */
  private report(err: unknown): void {
    const isNews = !isOutage(err) && String(err) !== this.lastWarning;
    if (isNews) this.lastWarning = String(err);
    this.dependencies.logger[isNews ? 'warn' : 'debug'](
      { err },
      "this node's certificates cannot be updated now",
    );
  }
}

function isOutage(error: unknown): boolean {
  return error instanceof EtcdError || error instanceof EngineError;
}

function rethrow(cause: unknown): never {
  throw isOutage(cause) ? new ChatError('STORE_UNAVAILABLE', { cause }) : cause;
}
