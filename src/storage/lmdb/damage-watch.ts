import { stat } from 'node:fs/promises';
import type { RootDatabase } from 'lmdb';
import { Job } from '../../platform/jobs/job.js';
import { DamagedDatabase } from './damaged-database.js';
import { checkFile } from './file-check.js';

/** Milliseconds between looks at the file's identity, and at least between checks of all pages. */
const lookInterval = 1_000;
const checkInterval = 600_000;
/** The time between checks of a large database is this many times as long as a check. */
const gentleness = 200;
/** The same after an error that suggests damage. */
const suspiciousGentleness = 10;

export type DamageWatchEvents = {
  readonly onDamage: (damage: DamagedDatabase) => void;
  /** Only this key's value is damaged. */
  readonly onDamagedValue: (key: Buffer) => void;
  /** Called once for a series of checks that could not be made. */
  readonly onError: (error: unknown) => void;
};

/** Finds damage that appears while the database is open. */
export class DamageWatch {
  private inode: bigint | undefined;
  /** When the last check ended (`performance.now`), and how long it took. */
  private last = { ended: performance.now(), duration: 0 };
  private isSuspected = false;
  private readonly job: Job;

  constructor(
    private readonly path: string,
    private readonly root: RootDatabase,
    private readonly events: DamageWatchEvents,
  ) {
    this.job = new Job({
      name: 'database_check',
      observer: undefined,
      firstDelay: 0,
      interval: lookInterval,
      run: async () => this.run(),
      onError: (error, failures) => {
        if (failures === 1) events.onError(error);
      },
    });
  }

  async start(): Promise<void> {
    this.inode = (await stat(this.path, { bigint: true })).ino;
    this.job.start();
  }

  /** Checks all pages soon. */
  suspect(): void {
    this.isSuspected = true;
  }

  /** Checks all pages now. Returns whether they are intact. */
  async verify(signal: AbortSignal): Promise<boolean> {
    const damage = (await this.look()) ?? (await this.check(signal));
    if (damage) this.events.onDamage(damage);
    return !damage;
  }

  /** A watch with the same listeners for the database that has replaced this one. */
  successor(root: RootDatabase): DamageWatch {
    return new DamageWatch(this.path, root, this.events);
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  private async run(): Promise<void> {
    const damage = (await this.look()) ?? (this.isDue ? await this.check(this.job.signal) : undefined);
    if (damage) this.events.onDamage(damage);
  }

  private get isDue(): boolean {
    const { ended, duration } = this.last;
    const rest = this.isSuspected
      ? duration * suspiciousGentleness
      : Math.max(checkInterval, duration * gentleness);
    return performance.now() - ended >= rest;
  }

  /** LMDB would keep committing to a file that has no name any more. */
  private async look(): Promise<DamagedDatabase | undefined> {
    const found = await stat(this.path, { bigint: true }).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    });
    if (found && found.ino === this.inode) return undefined;
    return new DamagedDatabase(
      this.path,
      `it was ${found ? 'replaced' : 'deleted'} while the server was running`,
    );
  }

  private async check(signal: AbortSignal): Promise<DamagedDatabase | undefined> {
    const began = performance.now();
    this.isSuspected = false;
    const reader = this.root.useReadTransaction();
    try {
      const first = await checkFile(this.path, signal);
      for (const key of first.damagedKeys ?? []) this.events.onDamagedValue(key);
      // Once is no proof: a commit may be writing a meta page while it is read.
      if (first.damage === undefined) return undefined;
      const { damage, sum } = await checkFile(this.path, signal);
      return damage === undefined ? undefined : new DamagedDatabase(this.path, damage, sum !== undefined);
    } finally {
      reader.done();
      const ended = performance.now();
      this.last = { ended, duration: ended - began };
    }
  }
}
