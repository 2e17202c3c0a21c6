import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { z } from 'zod';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { StoredTime } from './jump-detector.js';
import type { ClockReading, ServiceClock } from './service-clock.js';

const fileName = 'clock.json';
const storedSchema = z.object({ time: z.number(), jump: z.number() });
/** Milliseconds between checks of the clock, and between writes of the time while its state stays the same. */
const checkInterval = 1_000;
const storeInterval = 600_000;

/** The time that a `ClockMonitor` has last stored in the folder. Undefined if there is none. */
export async function readStoredTime(folder: string): Promise<StoredTime | undefined> {
  try {
    return storedSchema.parse(JSON.parse(await readFile(join(folder, fileName), 'utf8')));
  } catch {
    return undefined;
  }
}

/** Stores the trusted time for the next start: regularly, and when the state of the clock changes. */
export class ClockMonitor {
  private state: ClockReading['state'] = 'confirmed';
  /** On the monotonic clock. */
  private nextWrite = -Infinity;
  private writing: Promise<void> = Promise.resolve();
  private readonly job: Job;

  constructor(
    private readonly clock: ServiceClock,
    private readonly folder: string,
    private readonly logger: Pick<Logger, 'debug'>,
    jobObserver?: JobObserver,
  ) {
    this.job = new Job({
      name: 'clock_check',
      observer: jobObserver,
      rest: jobObserver?.rest,
      interval: checkInterval,
      // The checks go on while a write hangs.
      run: () => void this.check(),
    });
  }

  async start(): Promise<void> {
    this.job.start();
    await this.check();
  }

  /** Does not wait for a write, because the disk may hang. */
  close(): void {
    void this.job.close();
  }

  /** Never throws. */
  async check(): Promise<void> {
    const { machine, anchored } = this.clock;
    const wall = machine.wall();
    const { state, offset } = this.clock.read();
    if (state !== this.state) {
      this.state = state;
      this.nextWrite = -Infinity;
    }
    if (!anchored || machine.monotonic() < this.nextWrite) return;
    this.nextWrite = machine.monotonic() + storeInterval;
    const stored = { time: wall - offset, jump: state === 'jumped' ? offset : 0 };
    this.writing = this.writing.then(async () => this.write(stored));
    await this.writing;
  }

  private async write(stored: StoredTime): Promise<void> {
    const path = join(this.folder, fileName);
    try {
      await writeFile(`${path}.new`, `${JSON.stringify(stored)}\n`, { mode: 0o600, flush: true });
      await rename(`${path}.new`, path);
    } catch (error) {
      // An older time only makes the next start more careful.
      this.logger.debug({ err: error }, 'the time cannot be stored now');
    }
  }
}
