import type { Logger } from 'pino';
import { ChatError } from '../../chat/errors/chat-error.js';
import { isEndNear, isRenewalDue, keyFingerprint, namesHost } from '../../cluster/certs/node-certificate.js';
import type { NodeCredentials } from '../../cluster/certs/node-credentials.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { CachedRead } from '../../cluster/etcd-supervisor/member-status.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { Condition } from '../conditions/conditions.js';
import type { Certificates } from '../../transport/network/certificates.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import { AuthorityRotation } from './authority-rotation.js';
import { AuthorityStore, type Rotation, type RotationCause } from './authority-store.js';
import { MemberOutages, type NodeState } from './member-outages.js';
import { MemberRestarter } from './member-restarter.js';
import type { Census, KeyedMember, NodeKeys } from './node-keys.js';
import { reissue } from './reissue.js';
import { findRestartObstacle, rotationDue, rotationWaiting } from './rotation-obstacles.js';

/** Milliseconds between runs. */
const intervals = { steady: 2_000, rotating: 250, failing: 1_000 };
/** Milliseconds after which a wait is reported. A restart of a member is usually shorter. */
const reportAfter = 10_000;

export type NodePkiDependencies = {
  readonly nodeId: string;
  /** Of this node's Raft address. */
  readonly host: string;
  readonly folder: PkiFolder;
  readonly certificates: Pick<Certificates, 'current' | 'reload'>;
  readonly engine: Engine;
  readonly keys: NodeKeys;
  readonly directory: Pick<NodeDirectory, 'get' | 'all'>;
  /** As last listed, or as the member's files name them. */
  readonly members: () => readonly KeyedMember[];
  /** Of another node, at its last probe. */
  readonly stateOf: (name: string) => NodeState;
  /** Asks all nodes. Returns the names of the members that are down, cut off, or still joining. */
  readonly findUnavailable: () => Promise<readonly string[]>;
  readonly now: () => number;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

export type RotationProgress = {
  /** Undefined if no rotation is under way. */
  readonly step: Rotation['step'] | undefined;
  /** A former node or a stranger has a certificate, so a rotation begins by itself as soon as it can. */
  readonly due: boolean;
  /** Of the newest authority's key. */
  readonly fingerprint: string;
  readonly members: readonly string[];
  /** The members for which a rotation would have to wait. */
  readonly unavailable: readonly string[];
  /** A rotation is due, and can do without those members. */
  readonly canLeaveOut: boolean;
  /** Why the rotation has been waiting for some time, and what to do. Otherwise empty. */
  readonly waiting: string;
};

/** Keeps the pki folder of a managed node current: renews its certificate, and follows the cluster's authority. */
export class NodePki {
  private readonly store: AuthorityStore;
  private readonly member: MemberRestarter;
  private readonly rotation: AuthorityRotation;
  private readonly job: Job;
  /** The revision of the authority in this node's folder. */
  private copied: bigint | undefined;
  /** Records a rotation that has begun by itself. Idempotent. Undefined until the node serves. */
  audit: ((cause: RotationCause) => Promise<void>) | undefined;
  /** As last read. */
  private current: Rotation | undefined;
  /** Never older than the authority in the folder, unlike the members that the node's files name. */
  private listed: readonly KeyedMember[] | undefined;
  private wait:
    | { readonly since: number; readonly condition: Condition; readonly isOwn: boolean }
    | undefined;
  /** The last certificate that needed no renewal. */
  private fitting: Buffer | undefined;
  private due: Condition | undefined;
  private lastWarning = '';
  /** Whether `follow` has nothing to do, and the nodes' records with which it found that. */
  private readonly isSettled: CachedRead<boolean>;
  private records: NodeDirectory['all'] | undefined;
  private beginning: Promise<void> | undefined;
  /** True after a start, and after each new rotation. Every node checks, because the one that began it may be dead. */
  private mayBeUnaudited = true;

  constructor(private readonly dependencies: NodePkiDependencies) {
    const { engine, folder, directory, findUnavailable, jobObserver, nodeId, stateOf } = dependencies;
    this.isSettled = engine.sharedStatus.cache(async () => this.follow());
    const elapsed = (): number => performance.now();
    this.job = new Job({
      name: 'node_certificate',
      rest: jobObserver.rest,
      observer: jobObserver,
      interval: (failures) =>
        failures > 0
          ? intervals.failing
          : this.current && !this.lastingWait
            ? intervals.rotating
            : intervals.steady,
      run: async () => {
        await this.renew();
        if (engine.state.name !== 'running') return;
        if (this.records !== directory.all) this.isSettled.forget();
        this.records = directory.all;
        if (!(await this.isSettled.get())) this.isSettled.forget();
      },
      onError: (error) => this.report(error),
    });
    this.store = new AuthorityStore(engine.client);
    this.member = new MemberRestarter(engine, folder, findUnavailable, this.job.signal);
    this.rotation = new AuthorityRotation({
      ...dependencies,
      store: this.store,
      member: this.member,
      outages: new MemberOutages((name) => (name === nodeId ? 'healthy' : stateOf(name)), elapsed),
      elapsed,
      reload: async () => this.reload(),
    });
  }

  get restarting(): boolean {
    return this.member.restarting;
  }

  get conditions(): Condition[] {
    if (this.lastingWait?.isOwn) return [this.lastingWait.condition];
    return this.due ? [this.due] : [];
  }

  /** Call this before the member starts, because the other members refuse a certificate that has expired or names another host. */
  async start(): Promise<void> {
    const { folder, certificates, nodeId, host, now, logger } = this.dependencies;
    await this.reload();
    this.member.trusted = await folder.readTrusted();
    await this.renew().catch((error: unknown) => this.report(error));
    if (certificates.current.until.getTime() <= now()) {
      logger.error(
        {},
        `this node cannot renew its expired certificate. Check the clock, or empty the node's data folder and run holdfast join with --replace ${nodeId}.`,
      );
    } else if (!namesHost(certificates.current.cert.toString(), host)) {
      logger.error(
        {},
        `this node's address has changed to ${host}, but it cannot create a certificate for that address without the CA's key. Go back to its old address, replace the node, or use holdfast recover.`,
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

  /** Begins a rotation unless one is under way, and allows it to pause a small cluster. Throws STORE_UNAVAILABLE. */
  async rotate(): Promise<void> {
    while (this.beginning) await this.beginning.catch(() => undefined);
    this.beginning = this.begin().finally(() => (this.beginning = undefined));
    await this.beginning.catch(rethrow);
  }

  /** Throws STORE_UNAVAILABLE. */
  async progress(): Promise<RotationProgress> {
    const { keys, findUnavailable } = this.dependencies;
    // In this order, a rotation that begins meanwhile counts as due or as under way.
    const census = await keys.census(true).catch(rethrow);
    const { authority, rotation } = await this.store.read().catch(rethrow);
    const certificate = (rotation ?? authority)?.certificate;
    const due = census.strays.length > 0;
    const unavailable = await findUnavailable();
    const { message, remedy } = this.lastingWait?.condition ?? {};
    return {
      step: rotation?.step,
      due,
      fingerprint: certificate === undefined ? '' : keyFingerprint(certificate),
      members: census.members.map(({ name, address }) => name || address),
      unavailable,
      canLeaveOut: due && !findRestartObstacle(census, unavailable),
      waiting: message === undefined ? '' : `${message} ${remedy}`,
    };
  }

  /** See `reissue`. */
  async reissue(nodeId: string, shown: string): Promise<NodeCredentials | undefined> {
    const { folder, members, directory, now } = this.dependencies;
    return reissue(nodeId, shown, {
      folder,
      members: this.listed ?? members(),
      directory,
      rotation: this.current,
      now: now(),
    });
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  private get lastingWait(): NodePki['wait'] {
    return this.wait && performance.now() - this.wait.since >= reportAfter ? this.wait : undefined;
  }

  private async begin(): Promise<void> {
    for (let isDone = false; !isDone;) {
      const stored = await this.store.read();
      isDone =
        stored.rotation !== undefined ||
        (await this.rotation.begin(stored, await this.dependencies.keys.census(), false));
    }
    this.wait = undefined;
    this.isSettled.forget();
    this.job.wake();
  }

  private async beginIfDue(): Promise<void> {
    const { keys } = this.dependencies;
    const stored = await this.store.read();
    const census = await keys.census();
    if (stored.rotation || !this.rotation.isDue(census)) return;
    if (!(await this.rotation.begin(stored, census, true))) return;
    this.job.wake();
    this.mayBeUnaudited = true;
    await this.auditIfDue();
  }

  /** The members restart as a rotation begins, so the first attempt may fail. */
  private async auditIfDue(): Promise<void> {
    if (!this.mayBeUnaudited || !this.audit) return;
    try {
      await this.store.auditPending(this.audit);
      this.mayBeUnaudited = false;
    } catch (err) {
      if (isOutage(err)) return;
      this.dependencies.logger.warn({ err }, 'could not record the CA rotation in the audit log yet');
    }
  }

  private async renew(): Promise<void> {
    const { folder, certificates, nodeId, host, now } = this.dependencies;
    const { cert, until } = certificates.current;
    // Parsing a certificate costs more than the rest of a run.
    if (cert === this.fitting && !isEndNear(until.getTime(), now())) return;
    const certificate = cert.toString();
    if (!isRenewalDue(certificate, now()) && namesHost(certificate, host)) {
      this.fitting = cert;
      return;
    }
    if (await folder.renew({ nodeId, host }, now())) await this.reload();
  }

  /** Returns whether only a write can make a rotation due. Tokens and enrolments also end with time. */
  private async follow(): Promise<boolean> {
    const { folder, keys } = this.dependencies;
    await this.auditIfDue();
    if ((await this.store.read(true)).revision === this.copied) {
      const census = await keys.census(true);
      this.note(census);
      const { strays, joins } = census;
      if (!this.rotation.isDue(census))
        return strays.length + joins.pending.length === 0 && !joins.hasUsableToken && !this.mayBeUnaudited;
      this.beginning ??= this.beginIfDue().finally(() => (this.beginning = undefined));
      await this.beginning;
      return false;
    }
    const { authority, rotation, revision } = await this.store.read();
    const isNews = !rotation || rotation.certificate !== this.current?.certificate;
    this.mayBeUnaudited ||= isNews;
    const census = await keys.census(!isNews);
    [this.current, this.listed] = [rotation, census.members];
    try {
      if (rotation) await this.rotation.advance(rotation, revision, census);
    } finally {
      this.note(census);
    }
    if (!authority) return false;
    if (!this.beginning) await folder.removeNextAuthority();
    if (await this.rotation.complete(authority, census)) this.copied = revision;
    return false;
  }

  private note(census: Census): void {
    this.listed = census.members;
    const isDue = !this.current && census.strays.length > 0 && this.rotation.isInCharge(census);
    this.due = isDue ? rotationDue(this.dependencies.nodeId, census.strays) : undefined;
    const obstacle =
      this.rotation.findObstacle(this.current, census) ?? this.rotation.findStall(this.current, census);
    this.wait = obstacle && {
      since: this.wait?.since ?? performance.now(),
      condition: rotationWaiting(this.dependencies.nodeId, this.current ? [] : census.strays, obstacle),
      isOwn: this.rotation.isInCharge(census),
    };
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
    this.dependencies.logger[isNews ? 'warn' : 'debug']({ err }, "could not update this node's certificates");
  }
}

function isOutage(error: unknown): boolean {
  return error instanceof EtcdError || error instanceof EngineError;
}

function rethrow(cause: unknown): never {
  throw isOutage(cause) ? new ChatError('STORE_UNAVAILABLE', { cause }) : cause;
}
