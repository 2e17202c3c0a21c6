// A node that has missed a rotation trusts only an authority whose key a thief may have. So it knows the other nodes by the
// keys that it has recorded, as they know it. One of those may be the stolen machine, so two have to agree.
import type { Logger } from 'pino';
import {
  areCompatible,
  isTrusted,
  rankOf,
  type NodeCredentials,
} from '../../cluster/certs/node-credentials.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { Condition } from '../conditions/conditions.js';

/** Milliseconds between checks while the member has no leader. */
const interval = 2_000;
/** Milliseconds for a response: before the start, which a dead node must not delay for long, and later. */
const timeouts = { start: 1_000, later: 4_000 };

/** Another node, as this one has last known it. `address`: of its peer port. `key`: a fingerprint. */
export type KnownNode = { readonly name: string; readonly address: string; readonly key: string };

export type AuthorityCatchUpDependencies = {
  readonly nodeId: string;
  readonly folder: PkiFolder;
  readonly knownNodes: () => Promise<readonly KnownNode[]>;
  /** Rejects unless the node shows its key and responds in time. */
  readonly ask: (
    node: KnownNode,
    certificate: string,
    timeout: number,
    signal: AbortSignal,
  ) => Promise<NodeCredentials>;
  readonly hasLeader: () => boolean;
  /** The error for a node that the cluster has removed. */
  readonly removed: () => EngineError;
  /** Stops the member, and ends the server. */
  readonly halt: (failure: EngineError) => Promise<void>;
  readonly logger: Pick<Logger, 'info' | 'debug'>;
  readonly jobObserver: JobObserver | undefined;
};

/** Gets this node the certificates of a rotation that it has missed. */
export class AuthorityCatchUp {
  /** The nodes that have a newer authority, while they are too few to be believed. */
  private unconfirmed: readonly string[] = [];
  private readonly job: Job;

  constructor(private readonly dependencies: AuthorityCatchUpDependencies) {
    this.job = new Job({
      name: 'authority_catch_up',
      observer: dependencies.jobObserver,
      interval,
      run: async () => this.run(),
      onError: (err) =>
        dependencies.logger.debug({ err }, 'the other nodes cannot be asked for certificates now'),
    });
  }

  get conditions(): Condition[] {
    const { nodeId } = this.dependencies;
    if (this.unconfirmed.length === 0) return [];
    const message =
      `${nodeId} missed a rotation of the certificate authority (CA), according to ${this.unconfirmed.join(', ')}. ` +
      'Before it can rejoin, two nodes that it already knows must confirm the new CA.';
    const remedy = `Start the other nodes. If fewer than two of the nodes that ${nodeId} knows are left, replace it.`;
    return [{ id: 'CA_OUTDATED', severity: 'critical', nodeId, message, remedy }];
  }

  /** Call this before the member starts. Throws EngineError REMOVED, and the errors of the file system. */
  async start(): Promise<void> {
    await this.catchUp(timeouts.start);
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  async run(): Promise<void> {
    const { hasLeader, halt } = this.dependencies;
    if (hasLeader()) {
      this.unconfirmed = [];
      return;
    }
    try {
      // A new start lets the other nodes check this one's data before it votes.
      if (await this.catchUp(timeouts.later))
        await halt(new EngineError('REISSUED', 'this node has new certificates'));
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      await halt(error);
    }
  }

  /** Returns whether the folder has new credentials. */
  private async catchUp(timeout: number): Promise<boolean> {
    const { folder, knownNodes, removed, logger } = this.dependencies;
    const nodes = await knownNodes();
    const own = { certificate: (await folder.readCertificate()) ?? '', trusted: await folder.readTrusted() };
    const needed = Math.min(2, nodes.length);
    const offers = await this.collectOffers(nodes, own, timeout);
    const byRank = new Map<string, (typeof offers)[number][]>();
    for (const offer of offers) {
      const kind = `${rankOf(offer)} ${offer.certificate === ''} ${offer.trusted}`;
      byRank.set(kind, [...(byRank.get(kind) ?? []), offer]);
    }
    const [most = [], rival = []] = [...byRank.values()].sort((a, b) => b.length - a.length);
    const [offer] = most;
    const isAgreed = most.length >= needed && most.length > rival.length;
    this.unconfirmed = isAgreed ? [] : offers.map(({ name }) => name).sort();
    if (!offer || !isAgreed) return false;
    if (offer.certificate === '') throw removed();
    await folder.adopt(offer);
    logger.info(
      {},
      'this node missed a rotation of the certificate authority (CA), and has now received a new certificate',
    );
    return true;
  }

  /** The newer credentials without which this node is locked out. Waits no longer once most nodes have none. */
  private async collectOffers(
    nodes: readonly KnownNode[],
    own: NodeCredentials,
    timeout: number,
  ): Promise<(NodeCredentials & { readonly name: string })[]> {
    const enough = new AbortController();
    const signal = AbortSignal.any([enough.signal, this.job.signal]);
    let content = 0;
    const ask = async (node: KnownNode) => {
      const offer = await this.dependencies.ask(node, own.certificate, timeout, signal);
      const isLockedOut =
        offer.certificate === '' ? !isTrusted(own.certificate, offer.trusted) : !areCompatible(own, offer);
      if (isLockedOut && rankOf(offer) > rankOf(own)) return [{ ...offer, name: node.name }];
      // A node with an older authority has been absent too.
      if (!isLockedOut && ++content > nodes.length / 2) enough.abort();
      return [];
    };
    return (await Promise.all(nodes.map(async (node) => ask(node).catch(() => [])))).flat();
  }
}
