import { constants } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { Logger } from 'pino';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { TlsConfig } from '../../config/config.js';
import { day } from '../../platform/time/durations.js';
import { readTlsFiles, type TlsMaterial } from './tls-files.js';

/** Milliseconds between checks of the files. A change is used once two checks in a row find the same files. */
const lookInterval = 1_000;
/** Days before the expiry from which the log has a warning. */
const soon = 30;

/** Those of `tls`, and those of `raft_tls`. */
export type PortCertificates = {
  readonly grpc?: Certificates | undefined;
  readonly raft?: Certificates | undefined;
};

/**
 * The server's certificate. Changed files are read while the server runs. If they cannot be used, the current
 * certificate stays in use.
 */
export class Certificates {
  private readonly listeners = new Set<(material: TlsMaterial) => void>();
  private job: Job | undefined;
  private reloading: Promise<void> = Promise.resolve();

  private constructor(
    private readonly files: TlsConfig,
    private used: TlsMaterial,
    private readonly logger: Logger,
    /** State of the files when they were last read. */
    private state: string,
    private readonly section: string,
  ) {}

  /**
   * Throws ConfigError. An expired certificate only causes a log entry, because a server without one would be no
   * better. `section`: the key of the files in the configuration.
   */
  static async open(
    files: TlsConfig,
    logger: Logger,
    section = 'tls',
    jobObserver?: JobObserver,
  ): Promise<Certificates> {
    const state = await stateOf(files);
    const certificates = new Certificates(files, await readTlsFiles(files, section), logger, state, section);
    certificates.watch(jobObserver);
    certificates.tellExpiry();
    await certificates.tellRights();
    return certificates;
  }

  get current(): TlsMaterial {
    return this.used;
  }

  /** Calls the listener with each new certificate. */
  onChange(listener: (material: TlsMaterial) => void): void {
    this.listeners.add(listener);
  }

  /** Reads the files again. Never throws; problems are logged. */
  async reload(): Promise<void> {
    this.reloading = this.reloading.then(() => this.replace());
    await this.reloading;
  }

  /** Does not wait for a check, because the disk may hang. Idempotent. */
  close(): void {
    void this.job?.close();
    this.listeners.clear();
  }

  private async replace(): Promise<void> {
    const { logger, used } = this;
    try {
      const next = await readTlsFiles(this.files, this.section);
      if (isSame(next, used)) {
        logger.info('reloaded the certificate files, which have not changed');
        return;
      }
      if (next.until.getTime() <= Date.now() && used.until.getTime() > Date.now()) {
        throw new Error(`${this.section}.cert: ${this.files.cert} expired on ${next.until.toISOString()}`);
      }
      for (const listener of this.listeners) listener(next);
      this.used = next;
      logger.info({ until: next.until }, 'a new certificate is in use');
      this.tellExpiry();
      await this.tellRights();
    } catch (err) {
      logger.error(
        { err, until: used.until },
        'the new certificate cannot be used, so the previous one stays in use',
      );
    }
  }

  private watch(observer: JobObserver | undefined): void {
    let seen = this.state;
    const look = async () => {
      const state = await stateOf(this.files);
      // The three files are not replaced at the same moment.
      if (state !== this.state && state === seen) {
        this.state = state;
        await this.reload();
      }
      seen = state;
    };
    const name = `${this.section}_reload`;
    this.job = new Job({ name, observer, interval: lookInterval, fixedRate: true, run: look });
    this.job.start();
  }

  /** Warns if others can read the key file, because they could impersonate this node. */
  private async tellRights(): Promise<void> {
    const { key } = this.files;
    const found = await stat(key).catch(() => undefined);
    if (found && (found.mode & constants.S_IROTH) !== 0) {
      this.logger.warn(
        { key },
        'every user on this machine can read the key file. Restrict it with chmod 600.',
      );
    }
  }

  /** Names the file as it is loaded. After that, a health condition watches the date. */
  private tellExpiry(): void {
    const { until } = this.used;
    const { cert } = this.files;
    const left = until.getTime() - Date.now();
    if (left <= 0)
      this.logger.error(
        { cert, until },
        'the certificate has expired, so clients and other nodes will reject it',
      );
    else if (left < soon * day)
      this.logger.warn({ cert, until }, 'the certificate expires soon. Replace the certificate files.');
  }
}

function isSame(a: TlsMaterial, b: TlsMaterial): boolean {
  const bytes = ({ cert, key, ca }: TlsMaterial) => Buffer.concat([cert, key, ca ?? Buffer.alloc(0)]);
  return bytes(a).equals(bytes(b));
}

/** Identifies the versions of the files, also by their owners and modes, which decide if they can be read. Follows links. */
async function stateOf({ cert, key, ca }: TlsConfig): Promise<string> {
  const paths = [cert, key, ...(ca === undefined ? [] : [ca])];
  const states = await Promise.all(
    paths.map(async (path) => {
      const found = await stat(path).catch(() => undefined);
      return found ? `${found.ino} ${found.size} ${found.mtimeMs} ${found.ctimeMs}` : 'missing';
    }),
  );
  return states.join();
}
