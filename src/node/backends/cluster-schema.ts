import type { Logger } from 'pino';
import { tables } from '../../chat/tables/tables.js';
import { newestSchema, requireKnownSchema } from '../../chat/store-access/schema.js';
import {
  Compare_CompareResult,
  Compare_CompareTarget,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { deleteKey } from '../../cluster/etcd-client/txn-operations.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { nothingDeletedKey } from '../../storage/etcd/txn-codec.js';
import type { Store } from '../../storage/kv/store.js';
import { decodeNodeRecord, nodePrefix, readNodeRecord } from '../peers/node-directory.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import { readClusterSchema, schemaKey } from '../peers/process-tokens.js';
import { awaitCondition, retryStore } from './cluster-start.js';
import { UpgradeHold } from './upgrade-hold.js';

const deadline = 3_000;

export type ClusterSchemaDependencies = {
  readonly nodeId: string;
  readonly serverData: string;
  readonly directory: Pick<NodeDirectory, 'all' | 'hold'>;
  /** Called when this node's record is outdated. */
  readonly onHoldChange: () => void;
  readonly engine: Pick<Engine, 'client' | 'membership'>;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
  /** Writes this node's record, with the schema that this program knows. */
  readonly announce: () => Promise<void>;
  /** Undefined if this node's member does not respond. */
  readonly listMembers: () => Promise<readonly ClusterMember[] | undefined>;
};

/** Keeps the schema of a cluster's data at the newest version that all of its nodes know, unless it is held. */
export class ClusterSchema {
  readonly hold: UpgradeHold;

  constructor(private readonly dependencies: ClusterSchemaDependencies) {
    const { serverData, directory, engine, onHoldChange, logger } = dependencies;
    this.hold = new UpgradeHold({
      ...{ serverData, logger, now: Date.now },
      readSchema: async () => readClusterSchema(engine.client, true),
      announced: () => [...directory.all.values()].map(({ hold }) => hold),
      onChange: (hold) => {
        directory.hold = hold;
        onHoldChange();
      },
    });
  }

  /**
   * Throws SchemaError if this program does not know the schema of the data. A newer program may have run under this
   * node's id before and announced a newer schema. This announcement is corrected first, so that the schema is not
   * raised beyond what this program knows. Call this before the node announces itself, because it also reads the hold.
   */
  async requireKnown(store: Store): Promise<void> {
    const { nodeId, engine, signal, announce } = this.dependencies;
    await retryStore(signal, () => requireKnownSchema(store));
    await retryStore(signal, () => this.hold.check());
    this.hold.start();
    const before = await retryStore(signal, () => readNodeRecord(engine.client, nodeId));
    if (before && before.schema < newestSchema) await this.noteOlderDeletions();
    if (before === undefined || before.schema <= newestSchema) return;
    await retryStore(signal, announce);
    await retryStore(signal, () => requireKnownSchema(store));
  }

  /** A new cluster would refuse groups and files until it has a schema. */
  async awaitInitial(store: Store): Promise<void> {
    const { engine, signal, listMembers } = this.dependencies;
    await awaitCondition(signal, async (isLate) => {
      if (!(await isNewCluster(store))) return true;
      const members = await listMembers();
      const schema = members && (await initClusterSchema(engine.client, members, isLate));
      this.logSchema(schema);
      return schema !== undefined;
    });
  }

  /** The leader calls this regularly. Never throws. */
  async raise(): Promise<void> {
    const { engine, logger } = this.dependencies;
    try {
      const members = await engine.membership.list();
      // A member without a name has not started yet, so it is unknown which schema its program knows.
      if (members.some(({ name }) => name === '')) return;
      const names = members.map(({ name }) => name);
      // This node's own hold counts even if the node could not announce it yet.
      this.logSchema(await raiseClusterSchema(engine.client, names, this.hold.current?.schema));
    } catch (error) {
      logger.debug({ err: error }, 'the schema cannot be read or raised now');
    }
  }

  /** The older program that ran here before has left no notice of its deletions (erasure/member-erasure.ts). */
  private async noteOlderDeletions(): Promise<void> {
    const { engine, logger } = this.dependencies;
    await engine.client
      .txn({ success: [deleteKey(nothingDeletedKey)] }, { deadline })
      .catch((err: unknown) =>
        logger.warn(
          { err },
          'data that the previous version deleted may only be erased after the next deletion',
        ),
      );
  }

  private logSchema(schema = 1): void {
    if (schema > 1)
      this.dependencies.logger.info(
        { schema },
        'the data has a newer schema now, because all nodes support it',
      );
  }
}

/**
 * Raises the schema of the data to the newest one that all members' programs have announced, unless an announcement
 * changes meanwhile. An older program announces itself before it reads the schema: either this prevents the change, or
 * the program sees the new schema and refuses to start. `newest`: the newest schema that this program knows. A member's
 * hold is a limit too, unless `ignoreHolds` is set. Returns the schema if it was raised. Throws EtcdError.
 */
export async function raiseClusterSchema(
  client: EtcdClient,
  members: readonly string[],
  newest = newestSchema,
  { ignoreHolds = false } = {},
): Promise<number | undefined> {
  const wanted = [schemaKey, ...members.map(keyOf)];
  const range = (key: Uint8Array) => ({ request: { case: 'requestRange' as const, value: { key } } });
  const { responses } = await client.txn({ success: wanted.map(range) }, { deadline });
  const found = responses.map(({ response }) =>
    response.case === 'responseRange' ? response.value.kvs[0] : undefined,
  );
  const [stored, ...nodes] = found;
  const current = stored ? tables.schema.decode(stored.value).version : 1;
  const records = nodes.map((entry) => entry && decodeNodeRecord(entry.value));
  const known = records.map((record) => record?.schema ?? 1);
  // A hold below the current schema is left over from an upgrade that has been finalized.
  const held = records.flatMap((record) => record?.hold?.schema ?? []).filter((limit) => limit >= current);
  const schema = Math.min(newest, ...known, ...(ignoreHolds ? [] : held));
  if (members.length === 0 || schema <= current) return undefined;
  const value = tables.schema.encode({ version: schema });
  const put = { request: { case: 'requestPut' as const, value: { key: schemaKey, value } } };
  const compare = wanted.map((key, i) => unchanged(key, found[i]));
  const { succeeded } = await client.txn({ compare, success: [put] }, { deadline });
  return succeeded ? schema : undefined;
}

/** Whether nobody has used the cluster yet, and its nodes have not agreed on a schema. Throws StoreError. */
async function isNewCluster(store: Pick<Store, 'read'>): Promise<boolean> {
  const { results } = await store.read([
    { key: tables.schema.key() },
    { ...tables.account.range(), limit: 1 },
  ]);
  return results.flat().length === 0;
}

/**
 * Gives a new cluster the newest schema that its founders know. Members that have never started have no say: a
 * majority is enough to use every feature. Returns the schema. Undefined if another node was faster, or if a founder
 * has not announced itself and `force` is not set. Throws EtcdError.
 */
async function initClusterSchema(
  client: EtcdClient,
  members: readonly ClusterMember[],
  force: boolean,
): Promise<number | undefined> {
  const started = members.filter((member) => member.started).map(({ name }) => name);
  const announced = await Promise.all(started.map(async (name) => readNodeRecord(client, name)));
  const founders = started.filter((_, i) => announced[i]);
  if (founders.length < started.length && !force) return undefined;
  return announced.some((record) => record?.schema === 1) ? 1 : raiseClusterSchema(client, founders);
}

function keyOf(nodeId: string): Uint8Array {
  return Buffer.from(`${nodePrefix}${nodeId}`);
}

function unchanged(key: Uint8Array, entry: KeyValue | undefined) {
  return {
    key,
    target: Compare_CompareTarget.MOD,
    result: Compare_CompareResult.EQUAL,
    targetUnion: { case: 'modRevision' as const, value: entry?.modRevision ?? 0n },
  };
}
