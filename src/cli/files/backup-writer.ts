import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { checkBackup, type CheckedBackup } from '../../data/backup/read-backup.js';
import { encryptStream } from '../../data/repository/age-file.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { readFile } from './data-file-task.js';
import type { ExportTarget } from './export-target.js';

/** Checks a backup on its way to the target, because neither a pipe nor an encrypted file can be checked afterwards. */
export class BackupWriter {
  private readonly check: Sink<CheckedBackup>;
  private readonly output: Sink<void>;
  /** Both of what the target has received. */
  private readonly hash = createHash('sha256');
  private size = 0;

  /** Without recipients, the backup stays plain text. */
  constructor(
    private readonly target: ExportTarget,
    recipients: readonly string[],
    private readonly signal: AbortSignal,
  ) {
    this.check = new Sink(signal, checkBackup);
    this.output = new Sink(signal, async (plain) => {
      for await (const chunk of recipients.length > 0 ? encryptStream(plain, recipients) : plain) {
        this.hash.update(chunk);
        this.size += chunk.length;
        await target.write(chunk);
      }
    });
  }

  async write(text: string): Promise<void> {
    const bytes = Buffer.from(text);
    await this.check.write(bytes);
    await this.output.write(bytes);
  }

  /** Reads a file back before it gets its name. Throws TransferError or CliError. */
  async finish(onProgress: (part: number) => void): Promise<CheckedBackup> {
    const checked = await this.check.end();
    await this.output.end();
    await this.target.finish(async (path) => {
      const found = createHash('sha256');
      for await (const chunk of readFile(path, this.signal, (read) => onProgress(read / this.size)))
        found.update(chunk);
      if (!found.digest().equals(this.hash.digest()))
        throw new CliError(
          exitStatus.refused,
          `${path} does not match the data that was written to it. The disk may be failing.`,
        );
    });
    return checked;
  }
}

/** Feeds a function that reads a stream, with backpressure. Both methods throw that function's error. */
class Sink<Result> {
  private readonly stream = new PassThrough();
  private readonly result: Promise<Result>;
  private rejectWrite: ((error: unknown) => void) | undefined;
  private hasFailed = false;

  constructor(signal: AbortSignal, consume: (chunks: AsyncIterable<Uint8Array>) => Promise<Result>) {
    // The function may be waiting for a pipe that nobody reads.
    const aborted = once(signal, 'abort').then(() => Promise.reject(signal.reason as Error));
    this.result = Promise.race([consume(this.stream.iterator({ destroyOnReturn: false })), aborted]);
    this.result.catch((error: unknown) => {
      this.hasFailed = true;
      this.rejectWrite?.(error);
    });
  }

  async write(bytes: Uint8Array): Promise<void> {
    if (this.hasFailed) await this.result;
    await new Promise((resolve, reject) => {
      this.rejectWrite = reject;
      this.stream.write(bytes, resolve);
    });
  }

  async end(): Promise<Result> {
    this.stream.end();
    return this.result;
  }
}
