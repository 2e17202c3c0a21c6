import type { Logger } from 'pino';
import { newestSchema } from '../../chat/store-access/schema.js';
import { Job } from '../../platform/jobs/job.js';
import type { Condition } from '../conditions/conditions.js';
import type { Hold } from '../peers/node-directory.js';
import { isInForce, readHold, removeHold, writeHold } from './hold-file.js';

/** Milliseconds between checks while the data has an older schema. */
const interval = 1_000;
/** Milliseconds after which a hold counts as forgotten. */
const forgottenAfter = 7 * 86_400_000;

export type UpgradeHoldDependencies = {
  readonly serverData: string;
  /** May be behind. */
  readonly readSchema: () => Promise<number>;
  /** The holds that the nodes of a cluster have announced. */
  readonly announced?: () => readonly (Hold | undefined)[];
  readonly onChange?: (hold: Hold | undefined) => void;
  readonly now: () => number;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** Follows the operator's hold on a server's upgrade, until the data has the newest schema. */
export class UpgradeHold {
  /** Undefined unless a hold is in force. */
  current: Hold | undefined;
  /** The data's schema at the last check. */
  schema = newestSchema;
  private readonly job: Job;

  constructor(private readonly dependencies: UpgradeHoldDependencies) {
    this.job = new Job({
      name: 'upgrade_hold',
      observer: undefined,
      interval: () => (this.schema < newestSchema ? interval : Infinity),
      run: async () => this.check(),
      onError: (err, failures) => {
        // Single failures are normal while etcd restarts.
        if (failures === 60)
          dependencies.logger.warn({ err }, 'could not check whether the upgrade is on hold');
      },
    });
  }

  get conditions(): Condition[] {
    if (!this.current || this.dependencies.now() - this.current.time < forgottenAfter) return [];
    const since = new Date(this.current.time).toISOString().slice(0, 10);
    return [
      {
        id: 'UPGRADE_HELD',
        severity: 'warning',
        nodeId: '',
        message: `The upgrade has been on hold since ${since}, so some new features and security improvements are turned off.`,
        remedy: 'If you no longer need to go back to the previous version, run "holdfast upgrade finalize".',
      },
    ];
  }

  /** Call `check` first. */
  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Throws the errors of `readSchema` and of the file system. */
  async check(): Promise<void> {
    const { serverData, readSchema, onChange, logger } = this.dependencies;
    const schema = await readSchema();
    const own = await readHold(serverData);
    if (own && own.schema < schema) await this.discard(schema);
    const hold = isInForce(own, schema) ? own : await this.adopt(schema);
    const before = this.current;
    this.current = hold;
    this.schema = schema;
    if (hold?.time === before?.time && hold?.schema === before?.schema) return;
    if (hold) logger.info({ schema }, 'the upgrade is on hold until you run "holdfast upgrade finalize"');
    else logger.info({ schema }, 'the upgrade is no longer on hold');
    onChange?.(hold);
  }

  /** Every node keeps a copy of the hold, so that replacing the node that was held does not finish the upgrade. */
  private async adopt(schema: number): Promise<Hold | undefined> {
    const { serverData, announced, logger } = this.dependencies;
    const hold = announced?.().find((one) => isInForce(one, schema));
    if (!hold) return undefined;
    await writeHold(serverData, hold).catch((err: unknown) => {
      if (!this.current) logger.warn({ err }, 'could not save the hold on the upgrade in the data folder');
    });
    return hold;
  }

  /** An outdated file has no effect, so it does not matter if it stays. */
  private async discard(schema: number): Promise<void> {
    const { serverData, logger } = this.dependencies;
    if (!this.current)
      logger.warn(
        { schema },
        "this server's hold no longer applies, because the data has already been upgraded",
      );
    await removeHold(serverData).catch(() => undefined);
  }
}
