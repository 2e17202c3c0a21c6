import type { Logger } from 'pino';
import { newestSchema, oldestServedSchema, requireKnownSchema } from '../../chat/store-access/schema.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { Store } from '../../storage/kv/store.js';
import { retryStore } from './cluster-start.js';
import { readNodeRecord, type NodeDirectory } from '../peers/node-directory.js';
import { raiseClusterSchema, readClusterSchema } from '../migrations/raise-cluster-schema.js';
import { UpgradeHold } from '../migrations/upgrade-hold.js';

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
};

/** Keeps the schema of a cluster's data at the newest version that all of its nodes know, unless it is held. */
export class ClusterSchema {
  readonly hold: UpgradeHold;

  constructor(private readonly dependencies: ClusterSchemaDependencies) {
    const { serverData, directory, engine, onHoldChange, logger } = dependencies;
    this.hold = new UpgradeHold({
      serverData,
      logger,
      now: Date.now,
      readSchema: async () => readClusterSchema(engine.client, true),
      // An operator ends a hold on an older schema node by node, so it must not spread again.
      announced: () =>
        [...directory.all.values()].flatMap(({ hold }) =>
          hold && hold.schema >= oldestServedSchema ? hold : [],
        ),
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
    if (before === undefined || before.schema <= newestSchema) return;
    await retryStore(signal, announce);
    await retryStore(signal, () => requireKnownSchema(store));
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
      const schema = await raiseClusterSchema(engine.client, names, this.hold.current?.schema);
      if (schema !== undefined)
        logger.info({ schema }, 'the data has a newer schema now, because all nodes support it');
    } catch (error) {
      logger.debug({ err: error }, 'the schema cannot be read or raised now');
    }
  }
}
