// The chat needs a served schema, and nodes up to 0.5.0 run the jobs only while they lead. So a node passes two gates:
//
// 1. `awaitJoin`: its member stays out of Raft while an older node runs, or while its own hold keeps an older schema.
// 2. `awaitSchema`: once in Raft, it raises the schema as soon as no running member objects. The first gate misses a node that
//    starts later or can't be asked, so a waiting node hands its leadership to such a node.
//
// A new cluster has no schema either, and gets its first one at the second gate.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { oldestServedSchema } from '../../chat/store-access/schema.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { handOver } from '../../cluster/etcd-supervisor/leadership.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Condition } from '../conditions/conditions.js';
import type { NodeClient } from '../peers/node-client.js';
import { readNodeRecord } from '../peers/node-directory.js';
import { readHold } from './hold-file.js';
import { releaseFor } from './migrations.js';
import { findOlderNodes, readSuspects } from './older-nodes.js';
import { raiseClusterSchema, readClusterSchema } from './raise-cluster-schema.js';

/** Milliseconds between checks at each gate. */
const intervals = { join: 1_000, schema: 100 };
/** Milliseconds for a response on the Raft port, and for a handover. */
const deadline = 1_000;
/** Milliseconds after which a member that is down, or has announced nothing, is left out. */
const absenceTime = 15_000;
/** Milliseconds in which a new node replaces the record of the release that it ran before. */
const announceTime = 1_000;
/** Milliseconds after which the wait for the schema is reported. */
const reportAfter = 5_000;

const previousRelease = releaseFor(oldestServedSchema);

type Obstacle = { readonly reason: string; readonly remedy: string };

/** `older`, `held`: it runs, and its record forbids a served schema. `absent`: it may still return with such a record. */
type Standing = 'agrees' | 'older' | 'held' | 'absent' | 'ignored';

export type ClusterMigrationDependencies = {
  readonly nodeId: string;
  readonly serverData: string;
  readonly engine: Engine;
  readonly calls: Pick<NodeClient, 'probe'>;
  /** Undefined if this node's member does not respond. */
  readonly listMembers: () => Promise<readonly ClusterMember[] | undefined>;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  /** Aborts when the node stops. The waits throw StoreError CLOSED then. */
  readonly signal: AbortSignal;
};

/** Keeps a node from serving, and from taking the jobs, until the cluster's data has a served schema. */
export class ClusterMigration {
  /** The node is in Raft, but cannot serve. */
  isWaiting = false;
  private obstacle: Obstacle | undefined;
  /** By node id: since when the member has been running, or absent, without agreeing. By `performance.now`. */
  private readonly objections = new Map<string, { readonly runs: boolean; readonly since: number }>();

  constructor(private readonly dependencies: ClusterMigrationDependencies) {}

  get conditions(): Condition[] {
    if (!this.obstacle) return [];
    const { nodeId } = this.dependencies;
    const message = `${nodeId} cannot serve until the data is upgraded, but ${this.obstacle.reason}.`;
    return [{ id: 'UPGRADE_BLOCKED', severity: 'critical', nodeId, message, remedy: this.obstacle.remedy }];
  }

  /** Call this before the member starts or is repaired. Changes nothing. */
  async awaitJoin(): Promise<void> {
    const { nodeId, serverData, engine, calls, signal } = this.dependencies;
    const suspects = await readSuspects(engine, signal);
    for (; ; await this.pause(intervals.join)) {
      const isHeld = ((await readHold(serverData))?.schema ?? Infinity) < oldestServedSchema;
      const older = await findOlderNodes(suspects, engine.peers, calls);
      this.obstacle = older.length > 0 ? olderNodes(older) : isHeld ? heldBy([nodeId]) : undefined;
      if (!this.obstacle) return;
    }
  }

  /** `announce`: writes this node's record if it is missing, and never throws. */
  async awaitSchema(announce: () => Promise<void>): Promise<void> {
    const { engine, logger } = this.dependencies;
    const late = performance.now() + reportAfter;
    for (; ; await this.pause(intervals.schema)) {
      let obstacle: Obstacle | undefined;
      try {
        if ((await readClusterSchema(engine.client)) >= oldestServedSchema) break;
        this.isWaiting = true;
        await announce();
        obstacle = await this.step();
      } catch (err) {
        if (!(err instanceof EtcdError)) throw err;
        logger.debug({ err }, 'the schema cannot be read or raised now');
        obstacle = this.isWaiting ? (this.obstacle ?? unwritable) : undefined;
      }
      if (performance.now() > late) this.obstacle = obstacle;
    }
    this.isWaiting = false;
    this.obstacle = undefined;
  }

  /** Raises the schema, or returns why not. Throws EtcdError. */
  private async step(): Promise<Obstacle | undefined> {
    const { nodeId, engine, listMembers, logger, signal } = this.dependencies;
    const members = (await listMembers()) ?? [];
    const standings = await Promise.all(members.map(async (member) => this.standingOf(member)));
    const named = (wanted: Standing): string[] =>
      members.filter((_, i) => standings[i] === wanted).map(({ name }) => name);
    const [agreeing, older, held, absent] = [named('agrees'), named('older'), named('held'), named('absent')];
    const successor = members.find(
      ({ name, learner }) =>
        !learner && name !== nodeId && [...older, ...held].includes(name) && this.age(name) > announceTime,
    );
    if (successor) await handOver(engine.client, undefined, deadline, signal, successor.name);
    if (older.some((id) => id !== nodeId)) return olderNodes(older.filter((id) => id !== nodeId));
    if (held.length > 0) return heldBy(held);
    if (!agreeing.includes(nodeId)) return unwritable;
    if (absent.length > 0) return absentNodes(absent);
    const schema = await raiseClusterSchema(engine.client, agreeing);
    if (schema !== undefined)
      logger.info({ schema }, 'the data has a newer schema now, because all running nodes support it');
    return undefined;
  }

  private async standingOf({ name, address, started }: ClusterMember): Promise<Standing> {
    const { nodeId, engine } = this.dependencies;
    const record = await readNodeRecord(engine.client, name);
    // A majority is enough to found a cluster.
    if (!record && !started) return 'ignored';
    const isOlder = (record?.schema ?? 1) < oldestServedSchema;
    if (!isOlder && (record?.hold?.schema ?? Infinity) >= oldestServedSchema) return 'agrees';
    const runs =
      record !== undefined && (name === nodeId || (await engine.peers.answers(address, { deadline })));
    if (this.objections.get(name)?.runs !== runs)
      this.objections.set(name, { runs, since: performance.now() });
    if (runs) return isOlder ? 'older' : 'held';
    return this.age(name) < absenceTime ? 'absent' : 'ignored';
  }

  private age(nodeId: string): number {
    return performance.now() - (this.objections.get(nodeId)?.since ?? Infinity);
  }

  private async pause(milliseconds: number): Promise<void> {
    await sleep(milliseconds, undefined, { signal: this.dependencies.signal }).catch((cause: unknown) => {
      throw new StoreError('CLOSED', 'the node was stopped during startup', { cause });
    });
  }
}

function olderNodes(ids: readonly string[]): Obstacle {
  return {
    reason: `a version before ${previousRelease} still runs on ${ids.join(', ')}`,
    remedy: `Stop all nodes and start them on this version. To avoid downtime, upgrade every node to ${previousRelease} first.`,
  };
}

function heldBy(ids: readonly string[]): Obstacle {
  return {
    reason: `the upgrade to ${previousRelease} is still on hold on ${ids.join(', ')}`,
    remedy: `Run "holdfast upgrade finalize" on a node that runs ${previousRelease}, if there is one, and then on each node that waits.`,
  };
}

function absentNodes(ids: readonly string[]): Obstacle {
  return {
    reason: `this version has not started on ${ids.join(', ')}`,
    remedy: `The upgrade continues without nodes that stay down for ${absenceTime / 1_000} seconds.`,
  };
}

const unwritable: Obstacle = {
  reason: 'the database is not accepting writes',
  remedy:
    'Start a majority of the nodes. If the database is full, raise its quota (docs/admin/storage.md#space).',
};
