// Nodes exchange testimonies before a member starts, and then every few seconds. Both sides judge each exchange, so of two
// nodes that start together, the later one's request reaches the earlier one before they can elect a leader.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { status, type ServiceError } from '@grpc/grpc-js';
import type { Logger } from 'pino';
import {
  NodeService,
  WitnessRequestSchema,
  WitnessResponseSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { Damage } from '../../cluster/repair/repair-record.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { SecretPair } from '../../rpc/node-view.js';
import { checkLog, type LogSummary } from '../../storage/etcd-files/log-check.js';
import { clipSpans, mergeSpans, spansConflict, type TermSpan } from '../../storage/etcd-files/term-spans.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { StartOrder } from './start-order.js';
import {
  compareHistories,
  isRewound,
  isRolledBack,
  parseTestimony,
  standings,
  type Reply,
  type Testimony,
} from './testimony.js';
import {
  readWitnessRecord,
  writeWitnessRecord,
  type Contacts,
  type WitnessRecord,
} from './witness-record.js';

/** Milliseconds between runs, between exchanges while there is a leader, and for a response. */
const interval = 1_000;
const steadyInterval = 5_000;
/** Milliseconds between exchanges while the node rests and the others know all its progress. */
const restingInterval = 30_000;
const timeout = 2_000;
/** How often a starting node asks one that is late. */
const attempts = 3;

export type WitnessesDependencies = {
  readonly nodeFolder: string;
  readonly calls: Pick<NodeClient, 'ask'>;
  readonly addresses: () => Iterable<NodeAddress>;
  /** Whether the node's member responds on its Raft port. */
  readonly memberRuns: (nodeId: string) => Promise<boolean>;
  /** At the last check. Undefined while the member does not respond. */
  readonly member: () => MemberStatus | undefined;
  /** Undefined until the member serves. */
  readonly contacts: () => Contacts | undefined;
  /** Resolves when the member has stopped. */
  readonly condemn: (damage: Damage) => Promise<unknown>;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  readonly jobObserver: JobObserver | undefined;
};

/** Remembers how far this node and the others have got, and finds out from the others whether this node has lost data. */
export class Witnesses {
  /** The node that has seen this one with more data, if this one only learned of it after it had rejoined. */
  lateWitness: string | undefined;
  /** False if the record was missing or damaged at the start, which looks the same to the others as an old copy. */
  hadRecord = true;
  /** Whether the node expects to call `consult`. */
  isPreparing = false;
  private record: WitnessRecord = { spans: [], seen: {} };
  /** Undefined while this node has no data that it trusts. `spans` includes entries that may not be committed. */
  private atStart: { readonly index: number; readonly spans: readonly TermSpan[] } | undefined;
  /** Until the member may start. */
  private order: StartOrder | undefined;
  private isCondemned = false;
  private hasJoined = false;
  /** The applied index at the last reading of the log. */
  private scanned = 0;
  private exchanged = -Infinity;
  /** The applied index at the last two rounds of exchanges, oldest first. */
  private told: readonly (number | undefined)[] = [];
  /** The nodes that have asked this one since its last round of exchanges. */
  private readonly callers = new Set<string>();
  private saved = '';
  private saving: Promise<void> = Promise.resolve();
  private readonly job: Job;

  constructor(private readonly dependencies: WitnessesDependencies) {
    this.job = new Job({
      name: 'witnesses',
      observer: dependencies.jobObserver,
      rest: dependencies.jobObserver?.rest,
      interval,
      run: async () => this.run(),
      onError: (err) => dependencies.logger.debug({ err }, 'could not record the progress of the nodes'),
    });
  }

  async load(): Promise<WitnessRecord> {
    this.record = await readWitnessRecord(this.dependencies.nodeFolder);
    this.hadRecord = this.record.own !== undefined;
    return this.record;
  }

  /**
   * Counts a start on this log, asks the others, and waits for the member's turn. Call it only once no other copy of the
   * folder is known to run.
   */
  async consult(log: LogSummary, appliedIndex: number, signal?: AbortSignal): Promise<void> {
    const committed = Math.max(log.commitIndex, appliedIndex);
    this.begin(log.memberId, appliedIndex, clipSpans(log.spans, committed));
    // A start that is not on disk must not become known: the next one would look like a rollback.
    await this.save();
    this.atStart = { index: log.endIndex, spans: log.spans };
    this.isPreparing = false;
    const { addresses, memberRuns, logger } = this.dependencies;
    const nodes = [...addresses()];
    const probes = nodes.map((node) => ({ node, runs: memberRuns(node.nodeId) }));
    this.order = new StartOrder({
      nodeId: nodes[0]?.sender ?? '',
      voters: (this.record.contacts?.members ?? []).flatMap(({ name, learner }) => (learner ? [] : name)),
      log: { term: log.spans.at(-1)?.term ?? 0, index: log.endIndex },
      ask: async (ids) =>
        Promise.all(
          nodes.filter(({ nodeId }) => ids.includes(nodeId)).map(async (node) => this.exchange(node)),
        ),
      memberRuns,
      logger,
    });
    await Promise.all(probes.map(async ({ node, runs }) => this.insist(node, runs)));
    const ran = new Map(probes.map(({ node, runs }) => [node.nodeId, runs]));
    await this.order.awaitTurn(ran, () => this.isCondemned || signal?.aborted === true);
    this.order = undefined;
  }

  start(): void {
    this.job.start();
  }

  /** Records at once what has changed. */
  wake(): void {
    this.job.wake();
  }

  /** Call this before the data is set aside. What a node has seen of a lost history says nothing about the others. */
  async forget({ isConflict }: { readonly isConflict: boolean }): Promise<void> {
    const { own, spans, formerSpans } = this.record;
    const log = await checkLog(join(this.dependencies.nodeFolder, etcdFolder), 0).catch(() => undefined);
    const committed = clipSpans(log?.spans ?? [], log?.commitIndex ?? 0);
    const former = isConflict
      ? { formerSpans: [], seen: {} }
      : { formerSpans: own || log ? mergeSpans(spans, committed) : formerSpans };
    this.record = { ...this.record, own: undefined, spans: [], ...former };
    await this.save();
  }

  /** Whether the data that was set aside has writes that the cluster has lost. Undefined if no node can tell now. */
  async hasFormerConflict(): Promise<boolean | undefined> {
    const { formerSpans = [] } = this.record;
    if (formerSpans.length === 0) return false;
    const responses = await Promise.all(
      [...this.dependencies.addresses()].map(async (node) => this.ask(node)),
    );
    const current = responses
      .filter((other) => typeof other === 'object')
      .filter(({ standing }) => standing >= standings.follows);
    return current.length > 0 ? current.some(({ spans }) => spansConflict(formerSpans, spans)) : undefined;
  }

  /**
   * Takes another node's testimony, and returns this node's. Empty if there is none. `isProven`: whether the caller has more
   * than a copy of a node's folder, which a starting node cannot show.
   */
  async respond(nodeId: string | undefined, text: string, isProven: () => Promise<boolean>): Promise<string> {
    const other = parseTestimony(text);
    if (nodeId === undefined || !other) return '';
    await this.readNewTerms(other.spans.at(-1)?.term);
    const own = this.testify(nodeId);
    // A thief must not stop a working node, so it asks the member itself, at the member's address.
    if (this.dependencies.member()?.hasLeader && !(await isProven())) this.exchanged = -Infinity;
    else {
      this.order?.hear(nodeId, other);
      await this.judge(nodeId, other);
      this.callers.add(nodeId);
    }
    return own;
  }

  /** Returns this node's testimony, or an empty string. Use it when the caller's own testimony must be ignored. */
  testify(nodeId: string | undefined): string {
    const own = nodeId === undefined ? undefined : this.testimonyFor(nodeId);
    return own ? JSON.stringify(own) : '';
  }

  async close(): Promise<void> {
    // An exchange that is under way ends when the node closes its connections.
    void this.job.close();
    if (this.atStart) await this.save().catch(() => undefined);
    this.atStart = undefined;
    await this.saving.catch(() => undefined);
  }

  private begin(memberId: string, index: number, spans: readonly TermSpan[]): void {
    const { own, spans: known } = this.record;
    const isSame = own?.memberId === memberId;
    this.record.own = { memberId, starts: isSame ? own.starts + 1 : 1, startId: randomUUID(), index };
    this.record.spans = mergeSpans(isSame ? known : [], spans);
  }

  private async run(): Promise<void> {
    const member = this.dependencies.member();
    if (member && !this.atStart && !this.isCondemned) {
      // A new member had no log to consult the others about.
      this.begin(member.memberId, 0, []);
      await this.save();
      this.atStart = { index: 0, spans: [] };
      this.isPreparing = false;
    }
    if (!this.atStart) return;
    const contacts = this.dependencies.contacts() ?? this.record.contacts;
    const isNews = !isDeepStrictEqual(contacts, this.record.contacts);
    this.record.contacts = contacts;
    if (isNews) await this.save();
    await this.readNewTerms();
    const isSteady = member?.hasLeader === true && !isNews && this.exchanged > -Infinity;
    const isKnown = this.dependencies.jobObserver?.rest?.isOn && this.told[0] === member?.appliedIndex;
    const pause = isKnown ? restingInterval : steadyInterval;
    if (isSteady && performance.now() - this.exchanged < pause - interval / 2) return;
    this.exchanged = performance.now();
    this.told = [this.told.at(-1), member?.appliedIndex];
    await this.exchangeAll(isSteady);
    if (!this.job.closed) await this.save();
  }

  /** Reads the log if it has a term that is not recorded yet, or if another node has a later one. */
  private async readNewTerms(otherTerm = 0): Promise<void> {
    const { member: memberNow, nodeFolder } = this.dependencies;
    const member = memberNow();
    const newest = this.record.spans.at(-1);
    if (!member || !this.atStart || member.appliedIndex === this.scanned) return;
    if (newest?.sample && newest.term >= Math.max(member.term, otherTerm)) return;
    this.scanned = member.appliedIndex;
    // etcd writes meanwhile, so only the intact part counts.
    const log = await checkLog(join(nodeFolder, etcdFolder), newest?.last ?? 0, 'live').catch(
      () => undefined,
    );
    if (!log) return;
    const isCurrent = (log.spans.at(-1)?.term ?? 0) >= member.term;
    const committed = Math.max(log.commitIndex, isCurrent ? member.appliedIndex : 0);
    this.record.spans = mergeSpans(this.record.spans, clipSpans(log.spans, committed));
  }

  private testimonyFor(nodeId: string): Testimony | undefined {
    const { own, spans, seen } = this.record;
    if (!own || !this.atStart) return undefined;
    const member = this.dependencies.member();
    own.index = Math.max(own.index, member?.appliedIndex ?? 0);
    this.hasJoined ||= member !== undefined;
    const standing = member?.leads
      ? 'leads'
      : member?.hasLeader
        ? 'follows'
        : this.hasJoined
          ? 'joined'
          : 'starting';
    const { index: startIndex, spans: startSpans } = this.atStart;
    const start = { startIndex, startTerm: startSpans.at(-1)?.term, isWaiting: this.order !== undefined };
    return { progress: { ...own }, ...start, standing: standings[standing], spans, seen: seen[nodeId] };
  }

  /** An exchange informs both sides. So while all is well, a node leaves it to those with a lower id, as long as they ask. */
  private async exchangeAll(isSteady: boolean): Promise<void> {
    const isCovered = ({ nodeId, sender = '' }: NodeAddress): boolean =>
      isSteady && nodeId < sender && this.callers.has(nodeId);
    const nodes = [...this.dependencies.addresses()].filter((node) => !isCovered(node));
    this.callers.clear();
    await Promise.all(nodes.map(async (node) => this.exchange(node)));
  }

  /** A member that runs could elect a leader with this one, so its node gets more than one chance to respond. */
  private async insist(node: NodeAddress, runs: Promise<boolean>): Promise<void> {
    let reply = await this.exchange(node);
    for (let attempt = 1; attempt < attempts && reply === 'late' && (await runs); attempt += 1)
      reply = await this.exchange(node);
    if (reply === undefined) await this.tellOldCopy(node, runs);
    if (reply === 'late' && (await runs))
      this.dependencies.logger.warn(
        {},
        `could not check with ${node.nodeId} whether this node's data folder is an old copy`,
      );
  }

  /**
   * A node that refuses the current secrets may run on an old copy, so it gets the testimony under each earlier secret. A
   * removed machine knows those too, so the request has no process token, and the response is ignored.
   */
  private async tellOldCopy(node: NodeAddress, runs: Promise<boolean>): Promise<void> {
    const { secrets = [], retired = [] } = this.record.contacts ?? {};
    // Managed nodes recognize each other by their keys.
    const earlier = node.key === undefined ? [...secrets.slice(1), ...retired] : [];
    if (earlier.length === 0 || !(await runs)) return;
    const tell = async ({ secret, commitSecret }: SecretPair) =>
      this.ask({ ...node, secret, pskSecret: node.pskSecret && commitSecret, processToken: undefined });
    await Promise.all(earlier.map(tell));
  }

  private async exchange(node: NodeAddress): Promise<Reply> {
    const other = await this.ask(node);
    this.order?.hear(node.nodeId, other);
    if (typeof other === 'object') await this.judge(node.nodeId, other);
    return other;
  }

  private async ask(node: NodeAddress): Promise<Reply> {
    const own = this.testimonyFor(node.nodeId);
    if (!own) return undefined;
    const request = encodeBinary(WitnessRequestSchema, { testimony: JSON.stringify(own) });
    try {
      const { calls } = this.dependencies;
      const response = await calls.ask(NodeService.method.witness, node, request, timeout);
      const { testimony, preparing } = decodeBinary(WitnessResponseSchema, response);
      return preparing ? 'preparing' : parseTestimony(testimony);
    } catch (error) {
      const { code } = error as Partial<ServiceError>;
      return code === status.DEADLINE_EXCEEDED ? 'late' : undefined;
    }
  }

  private async judge(nodeId: string, other: Testimony): Promise<void> {
    const own = this.testimonyFor(nodeId);
    if (!own) return;
    const isStarting = own.standing === standings.starting;
    const isOtherRolledBack = isRolledBack(other, own.seen);
    // The end of this node's log may have been acknowledged with the help of a node that has forgotten it.
    const tail = isStarting && isOtherRolledBack ? (this.atStart?.spans ?? []) : [];
    const histories = compareHistories({ ...own, spans: mergeSpans(own.spans, tail) }, other);
    if (histories === 'outranked')
      return this.condemn({
        kind: 'conflict',
        detail: `${nodeId} has different writes at the same log positions`,
      });
    // What a node has seen of another history says nothing about this one.
    if (histories === 'prevails') return;
    const hasForgotten = isRolledBack(own, other.seen);
    if ((hasForgotten && isStarting) || isRewound(own, other.seen))
      return this.condemn({
        kind: 'rolled-back',
        detail: `${nodeId} reports that this node previously had newer data`,
      });
    // The member has caught up with a leader, so stopping it would protect nothing.
    if (hasForgotten) this.lateWitness ??= nodeId;
    if (isRewound(other, own.seen)) return;
    if (isOtherRolledBack && other.standing === standings.starting) return;
    const isNewStart = own.seen?.startId !== other.progress.startId;
    this.record.seen[nodeId] = other.progress;
    if (isNewStart) await this.save().catch(() => undefined);
  }

  private async condemn(damage: Damage): Promise<void> {
    this.isCondemned = true;
    this.atStart = undefined;
    await this.dependencies.condemn(damage);
  }

  /** Writes only if something has changed. */
  private async save(): Promise<void> {
    const write = async () => {
      const text = JSON.stringify(this.record);
      if (text === this.saved) return;
      await writeWitnessRecord(this.dependencies.nodeFolder, this.record);
      this.saved = text;
    };
    this.saving = this.saving.then(write, write);
    await this.saving;
  }
}
