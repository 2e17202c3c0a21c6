import { setTimeout as sleep } from 'node:timers/promises';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { EtcdError } from '../etcd-client/etcd-error.js';
import type { Compactions } from './compactions.js';
import type { EngineLogger } from './engine-logger.js';
import { comparableHashes, has, parseVersion } from './etcd-version.js';
import { addressOf, type PeerClient, type PeerHash } from './peer-client.js';

/** Milliseconds for computing a hash of all keys, and by which the leader is asked later, because its writes wait meanwhile. */
const hashDeadline = 60_000;
const leaderDelay = 100;

/** `outvoted`: a majority shares other data. `outnumbered`: more members share other data than this member's, but no majority. */
export type Comparison = 'agreed' | 'open' | 'outnumbered' | 'outvoted';

type VoterHash = PeerHash & { readonly name: string; readonly isOwn: boolean; readonly minor: number };
type Voter = {
  readonly name: string;
  readonly address: string;
  readonly isOwn: boolean;
  readonly leads: boolean;
};

export type DivergenceCheckOptions = {
  readonly client: EtcdClient;
  readonly peers: PeerClient;
  readonly compactions: Compactions;
  readonly logger: EngineLogger;
  readonly jobObserver?: JobObserver | undefined;
  /** Raft address of this node's member. */
  readonly own: string;
  /** Milliseconds between checks. Default: 30,000. */
  readonly interval?: number | undefined;
  /** Called when this member's data differs from that of a majority. */
  readonly onDiverged: () => void;
};

/**
 * Detects members whose data has diverged, for example through a faulty disk or memory: Raft does not check
 * data again after writing it. At each compaction, every member computes a hash for the same revision, and
 * caches the last ten. etcd's own comparison (CompactHashCheck) is off, because it stops the
 * writes of the whole cluster, and before version 3.6 does not tell which member is wrong.
 */
export class DivergenceCheck {
  /** The nodes whose data differs from this node's, while no majority confirms this node. */
  disputedBy: readonly string[] = [];
  /** The last revision at which all members agreed. */
  private agreed = 0n;
  /** Revisions of the newest compaction that a check has seen, and of the one seen before it. */
  private newest: bigint | undefined;
  private previous: bigint | undefined;
  /** Responses for `newest`, by address. Each member is asked once, because it may have to compute the hash. */
  private readonly newestHashes = new Map<string, PeerHash | undefined>();
  private readonly job: Job;

  constructor(private readonly options: DivergenceCheckOptions) {
    this.job = new Job({
      name: 'etcd_divergence_check',
      observer: options.jobObserver,
      interval: options.interval ?? 30_000,
      run: async () => {
        if (!(await this.isOutvoted())) return;
        void this.job.close();
        options.onDiverged();
      },
      onError: (err) => options.logger.debug({ err }, 'the data of the members could not be compared'),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /**
   * Compares all of this member's data with that of one other member, and with that of all if they differ. Needs a
   * majority; throws EtcdError.
   */
  async compareNow(): Promise<Comparison> {
    const { client, peers } = this.options;
    const key = Buffer.from('e/none');
    const current = async () => (await client.range({ key }, this.call())).header?.revision ?? 0n;
    const revision = await current();
    // At the revision of a compaction, members return what they have cached, which one that has restarted cannot compute.
    const isCompacted = await client
      .range({ key, revision: revision - 1n, serializable: true }, this.call())
      .then(
        () => false,
        (error: unknown) => error instanceof EtcdError && error.code === 'COMPACTED',
      );
    const voters = await this.voters();
    const responding = voters
      .filter(({ isOwn }) => !isOwn)
      .map(async (voter) => {
        if (voter.leads) await sleep(leaderDelay);
        if (await peers.answers(voter.address, this.call())) return voter;
        throw new Error(`${voter.name} is not responding`);
      });
    const other = await Promise.any(responding).catch(() => undefined);
    if (!other) return 'open';
    const hashesOf = async (some: readonly Voter[]) =>
      this.hashes(some, isCompacted ? 0n : revision, hashDeadline);
    const [one, another] = await hashesOf(voters.filter((voter) => voter.isOwn || voter === other));
    if (one && one.hash === another?.hash) return 'open';
    const hashes = await hashesOf(voters);
    // Revision 0 is the newest of each member.
    if (isCompacted && (await current()) !== revision) return this.compareNow();
    return this.judge(hashes, voters.length);
  }

  private async isOutvoted(): Promise<boolean> {
    const revision = await this.revisionToCompare();
    if (revision === undefined || revision <= this.agreed) return false;
    const voters = await this.voters();
    const verdict = this.judge(await this.hashes(voters, revision), voters.length);
    if (verdict === 'agreed') this.agreed = revision;
    return verdict === 'outvoted';
  }

  private judge(hashes: readonly VoterHash[], voters: number): Comparison {
    const own = hashes.find(({ isOwn }) => isOwn);
    if (!own) return 'open';
    // Other minor versions may compute the hash differently.
    const known = hashes.filter(
      ({ compactRevision, minor }) => compactRevision === own.compactRevision && minor === own.minor,
    );
    const different = known.filter(({ hash }) => hash !== own.hash);
    const isConfirmed = known.length - different.length > voters / 2;
    if (isConfirmed || different.length > 0)
      this.disputedBy = isConfirmed ? [] : different.map(({ name }) => name);
    if (different.length === 0) return known.length === voters ? 'agreed' : 'open';
    if (isOutvoted(own, different, voters)) return 'outvoted';
    const names = different.map(({ name }) => name).join(', ');
    this.options.logger.error({}, `the data on ${names} differs from the data on this node`);
    const sharing = (hash: number) => known.filter((one) => one.hash === hash).length;
    return different.some(({ hash }) => sharing(hash) > sharing(own.hash)) ? 'outnumbered' : 'open';
  }

  private async voters(): Promise<Voter[]> {
    const { client } = this.options;
    const [{ header, members }, { leader }] = await Promise.all([
      client.memberList({}, this.call()),
      client.status(this.call()),
    ]);
    return members
      .filter(({ isLearner }) => !isLearner)
      .map(({ ID, name, peerURLs }) => ({
        name,
        address: addressOf(peerURLs),
        isOwn: ID === header?.memberId,
        leads: ID === leader,
      }));
  }

  private async hashes(voters: readonly Voter[], revision: bigint, deadline?: number): Promise<VoterHash[]> {
    const hashes = voters.map(async ({ name, address, isOwn }) => {
      const hash = await this.ask(isOwn, address, revision, deadline);
      return hash ? [{ name, isOwn, ...hash }] : [];
    });
    return (await Promise.all(hashes)).flat();
  }

  /**
   * A member that is asked for the hash of its newest compaction before that has ended computes it from all keys, and
   * applies no write meanwhile. For an older one, it only looks into its cache. So the newest is compared only if
   * nothing was written since, and no other will follow.
   */
  private async revisionToCompare(): Promise<bigint | undefined> {
    const { client, compactions } = this.options;
    const newest = await this.compactedRevision();
    if (newest === undefined) return undefined;
    if (newest !== this.newest) {
      [this.previous, this.newest] = [this.newest, newest];
      this.newestHashes.clear();
    } else if (compactions.rested && (await client.status(this.call())).header?.revision === newest) {
      return newest;
    }
    return compactions.before(newest) ?? this.previous;
  }

  /** Undefined if the member does not answer, or its version computes unreliable hashes. */
  private async ask(
    isOwn: boolean,
    address: string,
    revision: bigint,
    deadline = this.call().deadline,
  ): Promise<(PeerHash & { readonly minor: number }) | undefined> {
    const { peers, own } = this.options;
    const call = { ...this.call(), anyHost: isOwn };
    const where = isOwn ? own : address;
    const versions = await peers.versions(where, call);
    if (!versions || !has(versions.etcdserver, comparableHashes)) return undefined;
    const known = revision === this.newest ? this.newestHashes : undefined;
    const hash = known?.has(where)
      ? known.get(where)
      : await peers.hash(where, revision, { ...call, deadline });
    known?.set(where, hash);
    return hash && { ...hash, minor: parseVersion(versions.etcdserver).minor };
  }

  /** Undefined if history was never compacted. */
  private async compactedRevision(): Promise<bigint | undefined> {
    const { client } = this.options;
    const call = new AbortController();
    const timer = setTimeout(() => call.abort(), 5_000);
    try {
      // Watching the oldest revision fails, and the error names the first revision that can be watched.
      const watch = client.watch({ key: Buffer.from('e/none'), startRevision: 1n }, { signal: call.signal });
      for await (const _ of watch) if (this.job.signal.aborted) break;
      return undefined;
    } catch (error) {
      if (error instanceof EtcdError && error.code === 'COMPACTED') return error.compactRevision;
      throw error;
    } finally {
      clearTimeout(timer);
      call.abort();
    }
  }

  private call() {
    return { deadline: 5_000, signal: this.job.signal };
  }
}

/** Whether a majority shares a hash that differs from this one. Exported for its test. */
export function isOutvoted(own: PeerHash, others: readonly PeerHash[], voters: number): boolean {
  const majority = Math.floor(voters / 2) + 1;
  const different = others.map(({ hash }) => hash).filter((hash) => hash !== own.hash);
  return different.some((hash) => different.filter((other) => other === hash).length >= majority);
}
