// A rotation has three steps. All members do a step before the coordinator begins the next one:
//   trust     accept the new authority beside the old one
//   reissue   show a certificate from the new authority
//   distrust  accept only the new authority
// Until the end, the old key lets a thief pose as a member on a Raft port and read what is written. So the new key stays in
// the coordinator's folder until then, and the nodes' secrets are replaced afterwards. An absent member is left out if the
// cluster can spare it, and gets its certificate when it returns (enrolment/authority-catch-up.ts).
import type { Logger } from 'pino';
import { tables } from '../../chat/tables/tables.js';
import type { Credentials } from '../../cluster/certs/certificate-maker.js';
import { keyFingerprint, makeClusterAuthority, signNodeKey } from '../../cluster/certs/node-certificate.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { deleteKey, deletePrefix } from '../../cluster/etcd-client/txn-operations.js';
import { dataPrefix } from '../../storage/etcd/etcd-store.js';
import { Keyspace } from '../../storage/etcd/keyspace.js';
import { hostOf } from '../../transport/network/bind-address.js';
import { requestSecretRotation } from '../peers/node-secrets.js';
import {
  joinPrefix,
  markUnaudited,
  type AuthorityStore,
  type Rotation,
  type StoredAuthority,
} from './authority-store.js';
import { absenceTime, type MemberOutages } from './member-outages.js';
import type { Census, KeyedMember, NodeKeys } from './node-keys.js';
import {
  findRestartObstacle,
  findStartObstacle,
  unexplainedStall,
  type Obstacle,
} from './rotation-obstacles.js';

/**
 * Milliseconds for which nothing must stand in the way before a rotation begins by itself: usually, and while the operator
 * may be about to replace another dead node with the same token.
 */
const settleTime = { usual: 3_000, replacing: 45_000 };
/** Milliseconds without progress after which a rotation counts as stuck. */
const stuckTime = 120_000;

const revocations = [
  deletePrefix(joinPrefix),
  requestSecretRotation,
  // It signs links, and the removed node has known it. The next node that needs one creates it.
  deleteKey(new Keyspace(dataPrefix).toEtcd(tables.linkSecret.key())),
];

/** This node's etcd member, which reads the authorities only at its start. */
export interface RestartableMember {
  /** The authorities with which it was started. */
  readonly trusted: string;
  /** Does nothing unless `isSafe` holds for the names of the members that do not work at that moment. */
  restartIf(isSafe: (down: readonly string[]) => Promise<boolean>): Promise<void>;
}

export type AuthorityRotationDependencies = {
  readonly nodeId: string;
  readonly store: AuthorityStore;
  readonly folder: PkiFolder;
  readonly member: RestartableMember;
  readonly outages: MemberOutages;
  readonly keys: Pick<NodeKeys, 'census'>;
  /** Resolves once the peer port uses the folder's files. */
  readonly reload: () => Promise<void>;
  readonly now: () => number;
  /** A monotonic clock, in milliseconds. */
  readonly elapsed: () => number;
  readonly logger: Pick<Logger, 'info'>;
};

/** One node's part in replacing the cluster's authority. All progress is in etcd, so it continues after any crash. */
export class AuthorityRotation {
  private unhinderedSince = Infinity;
  private dueSince = Infinity;
  private seen = { revision: -1n, at: 0 };

  constructor(private readonly dependencies: AuthorityRotationDependencies) {}

  /** Whether this is the one node that begins a rotation, takes over a stalled one, and reports what it waits for. */
  isInCharge({ members }: Census): boolean {
    const { outages, nodeId } = this.dependencies;
    const first = members.find(
      ({ name, learner, publicKey }) => !learner && publicKey !== undefined && !outages.isAbsent(name),
    );
    return first?.name === nodeId;
  }

  /** Why the rotation that is due or under way cannot go on. */
  findObstacle(rotation: Rotation | undefined, census: Census): Obstacle | undefined {
    const { outages, elapsed } = this.dependencies;
    const down = outages.check(census.members);
    const isDue = !rotation && census.strays.length > 0;
    this.dueSince = isDue ? Math.min(this.dueSince, elapsed()) : Infinity;
    if (rotation) this.unhinderedSince = Infinity;
    if (rotation) return findRestartObstacle(census, down);
    return isDue ? findStartObstacle(census, down, elapsed() - this.dueSince) : undefined;
  }

  /** For a rotation that makes no progress although this node sees no obstacle. */
  findStall(rotation: Rotation | undefined, { members }: Census): Obstacle | undefined {
    const since = rotation ? this.seen.at : this.unhinderedSince;
    if (this.dependencies.elapsed() - since < stuckTime) return undefined;
    if (!rotation) return unexplainedStall([this.dependencies.nodeId]);
    const late = members.filter(({ id }) => !rotation.done.includes(id));
    const culprits = late.length > 0 ? late : members.filter(({ id }) => id === rotation.coordinator);
    return unexplainedStall(culprits.map(({ name }) => name));
  }

  /** Whether this node should begin a rotation now. Call it regularly. */
  isDue(census: Census): boolean {
    const { outages, elapsed } = this.dependencies;
    const isUnhindered = !this.findObstacle(undefined, census) && census.strays.length > 0;
    this.unhinderedSince = isUnhindered ? Math.min(this.unhinderedSince, elapsed()) : Infinity;
    const isReplacing = census.joins.hasUsableToken && outages.check(census.members).length > 0;
    const wait = isReplacing ? settleTime.replacing : settleTime.usual;
    return elapsed() - this.unhinderedSince >= wait && this.isInCharge(census);
  }

  /**
   * Begins with this node as the coordinator, in place of any unfinished rotation. Returns false, and does nothing, if
   * `stored` or the joins in `census` are outdated.
   */
  async begin(
    { authority, rotation, revision }: StoredAuthority,
    { members, joins, strays, forgetStrays }: Census,
    automatic: boolean,
  ): Promise<boolean> {
    const { store, folder, logger } = this.dependencies;
    const previous = rotation
      ? trustedIn(rotation)
      : [authority?.certificate ?? (await folder.readTrusted())];
    const coordinator = this.ownId(members);
    // A member that has missed an earlier rotation may return during the first step.
    const issued = authority
      ? await this.issue(authority, members)
      : Object.fromEntries(
          Object.entries(rotation?.issued ?? {}).filter(([id]) => members.some((one) => one.id === id)),
        );
    const next = await makeClusterAuthority(previous.at(-1));
    await folder.writeAuthority(next, 'next');
    const begun: Rotation = {
      step: 'trust',
      certificate: next.certificate,
      previous,
      coordinator,
      done: [],
      publicKeys: {},
      issued,
    };
    const also = [deletePrefix(joinPrefix), ...forgetStrays];
    // An operator's request is in the audit log before it begins.
    if (automatic)
      also.push(markUnaudited({ fingerprint: keyFingerprint(next.certificate), strays: [...strays] }));
    const hasBegun = await store.write(revision, { rotation: begun }, also, [joins.guard]);
    if (hasBegun) logger.info({}, 'started rotating the certificate authority (CA)');
    return hasBegun;
  }

  /** Does what this node can do now. `rotation`: from a linearizable read, which shows that the member has caught up. */
  async advance(rotation: Rotation, revision: bigint, census: Census): Promise<void> {
    const { folder, outages, elapsed } = this.dependencies;
    const { members, repairing } = census;
    if (revision !== this.seen.revision) this.seen = { revision, at: elapsed() };
    // The node is no member for a moment, and could not get the certificates of a later step.
    if (repairing !== undefined) return;
    const own = this.ownId(members);
    const canGoOn = !this.findObstacle(rotation, census);
    const attending = members.filter(({ name }) => !canGoOn || !outages.isAbsent(name)).map(({ id }) => id);
    // Two nodes that cannot reach each other, and both work, must not keep taking over from each other.
    const isStalled = elapsed() - this.seen.at >= absenceTime;
    const isGone = (id: string): boolean =>
      isStalled ? !attending.includes(id) : !members.some((member) => member.id === id);
    const next = rotation.coordinator === own ? await folder.readAuthority('next') : undefined;
    const isKeyLost =
      rotation.coordinator === own
        ? next?.certificate !== rotation.certificate
        : isGone(rotation.coordinator) && this.isInCharge(census);
    // A machine that has left with the new key, or with a certificate from it, may be stolen too.
    const isExposed = [rotation.coordinator, ...Object.keys(rotation.issued)].some(
      (id) => !members.some((member) => member.id === id),
    );
    // This member was added after the certificates were issued.
    const isLeftOut = rotation.step !== 'trust' && rotation.issued[own] === undefined;
    if (isKeyLost || isExposed || isLeftOut) await this.begin({ rotation, revision }, census, false);
    else if (!rotation.done.includes(own)) await this.doStep(rotation, revision, census, isGone);
    else if (next && attending.every((id) => rotation.done.includes(id)))
      await this.endStep(rotation, revision, next, members);
  }

  /** Does the steps that this node has missed although its member stayed connected. Returns whether none is left. */
  async complete(authority: Credentials, census: Census): Promise<boolean> {
    const { folder, member, reload, nodeId, now } = this.dependencies;
    await folder.writeAuthority(authority);
    if (member.trusted === authority.certificate) return true;
    const host = hostOf(census.members.find(({ name }) => name === nodeId)?.address ?? '');
    const certificate = await signNodeKey(
      authority,
      { nodeId, host, publicKey: await folder.ensureKey() },
      now(),
    );
    await folder.adopt({ certificate, trusted: authority.certificate });
    await reload();
    await this.restart();
    return member.trusted === authority.certificate;
  }

  private async doStep(
    rotation: Rotation,
    revision: bigint,
    census: Census,
    isGone: (id: string) => boolean,
  ): Promise<void> {
    const { store, folder, member, reload } = this.dependencies;
    const own = this.ownId(census.members);
    const trusted = trustedIn(rotation).join('');
    await folder.adopt({ certificate: rotation.issued[own], trusted });
    await reload();
    const { restarting } = rotation;
    if (member.trusted === trusted) {
      const publicKeys = { ...rotation.publicKeys, [own]: await folder.ensureKey() };
      const progress = {
        done: [...rotation.done, own],
        restarting: restarting === own ? undefined : restarting,
      };
      await store.write(revision, { rotation: { ...rotation, ...progress, publicKeys } });
    } else if (restarting === own) await this.restart();
    else if (restarting === undefined || isGone(restarting))
      await store.write(revision, { rotation: { ...rotation, restarting: own } });
  }

  private async restart(): Promise<void> {
    const { member, keys } = this.dependencies;
    await member.restartIf(async (down) => !findRestartObstacle(await keys.census(true), down));
  }

  private async endStep(
    rotation: Rotation,
    revision: bigint,
    next: Credentials,
    members: readonly KeyedMember[],
  ): Promise<void> {
    const { store, logger } = this.dependencies;
    if (rotation.step === 'trust') {
      const keyed = members.map((one) => ({
        ...one,
        publicKey: rotation.publicKeys[one.id] ?? one.publicKey,
      }));
      const issued = await this.issue(next, keyed);
      await store.write(revision, { rotation: { ...rotation, step: 'reissue', done: [], issued } });
    } else if (rotation.step === 'reissue') {
      await store.write(revision, { rotation: { ...rotation, step: 'distrust', done: [] } });
    } else if (await store.write(revision, { authority: next }, revocations)) {
      logger.info({}, 'the certificate authority (CA) has been replaced');
    }
  }

  private async issue(authority: Credentials, members: readonly KeyedMember[]): Promise<Rotation['issued']> {
    const issued: Rotation['issued'] = {};
    for (const { id, name, address, publicKey } of members) {
      if (publicKey === undefined) continue;
      const subject = { nodeId: name, host: hostOf(address), publicKey };
      issued[id] = await signNodeKey(authority, subject, this.dependencies.now());
    }
    return issued;
  }

  private ownId(members: readonly KeyedMember[]): string {
    const own = members.find(({ name }) => name === this.dependencies.nodeId);
    if (!own) throw new Error('this node is no longer a member');
    return own.id;
  }
}

/** The authorities that a node accepts once it has done the current step. */
export function trustedIn({ step, previous, certificate }: Rotation): string[] {
  return step === 'distrust' ? [certificate] : [...previous, certificate];
}
