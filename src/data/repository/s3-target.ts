import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { retry } from '../../platform/retry/retry.js';
import { S3Client } from '../../storage/blobs/s3/s3-client.js';
import { ForeignResponse, S3Error, isAbsent, messageOf } from '../../storage/blobs/s3/s3-error.js';
import { S3Objects } from '../../storage/blobs/s3/s3-objects.js';
import { S3Retries } from '../../storage/blobs/s3/s3-retries.js';
import type { S3Settings } from '../../storage/blobs/s3/s3-settings.js';
import { sha256, slices } from './bytes.js';
import { RefusedDelete, RepositoryError } from './repository-error.js';
import type { Target, TargetFile } from './target.js';

export type S3TargetOptions = {
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds for which a failing request is repeated. Default: 30,000. */
  readonly deadline?: number;
  /** Number of names per request of a list. Default: 1,000. */
  readonly pageSize?: number;
};

/** Milliseconds for which a connection can be silent. */
const timeout = 20_000;
/** Statuses with which stores refuse to delete an object that a policy or a retention period protects. */
const refusals = new Set([400, 403, 405, 409]);

/** A repository in a bucket. The prefix is a folder, with or without its last slash. */
export class S3Target implements Target {
  readonly location: string;
  private readonly prefix: string;
  private readonly client: S3Client;
  private readonly objects: S3Objects;

  constructor(
    settings: S3Settings,
    private readonly options: S3TargetOptions = {},
  ) {
    this.prefix = settings.prefix.replace(/(?<=[^/])$/, '/');
    this.location = `s3://${settings.bucket}/${this.prefix}`.slice(0, -1);
    this.client = new S3Client({ ...settings, prefix: this.prefix }, { timeout, signal: options.signal });
    this.objects = new S3Objects(this.client, this.prefix);
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    const md5 = createHash('md5').update(bytes).digest('base64');
    const body = { size: bytes.length, hash: sha256(bytes), md5, open: () => Readable.from(slices(bytes)) };
    await this.withRetries('written', () => this.client.call({ method: 'PUT', name, body }));
  }

  async get(name: string, maxBytes: number): Promise<Buffer | undefined> {
    return this.withRetries('read', async () => {
      try {
        return await this.download(name, maxBytes);
      } catch (error) {
        if (isAbsent(error)) return undefined;
        throw error;
      }
    });
  }

  async *list(folder: string): AsyncGenerator<TargetFile> {
    const first = { prefix: `${this.prefix}${folder}/`, 'max-keys': String(this.options.pageSize ?? 1_000) };
    let token: string | undefined;
    do {
      const query = token === undefined ? first : { ...first, 'continuation-token': token };
      const page = await this.withRetries('read', () => this.objects.list(query));
      yield* page.objects;
      token = page.next;
    } while (token !== undefined);
  }

  /** Names no version. So a bucket with Object Lock hides the object behind a delete marker, and keeps its data. */
  async remove(name: string): Promise<void> {
    try {
      await this.withRetries('written', () => this.objects.delete(name));
    } catch (error) {
      const { cause } = error as Error;
      if (!(cause instanceof S3Error) || !refusals.has(cause.status)) throw error;
      throw new RefusedDelete(`the bucket ${this.location} refuses to delete ${name}: ${cause.message}`, {
        cause,
      });
    }
  }

  private async download(name: string, maxBytes: number): Promise<Buffer> {
    const response = await this.client.send({ method: 'GET', name });
    if (response.headers['content-type']?.startsWith('text/html')) {
      response.destroy();
      throw new ForeignResponse(response);
    }
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      length += chunk.length;
      if (length > maxBytes) break;
    }
    return Buffer.concat(chunks, Math.min(length, maxBytes));
  }

  private async withRetries<T>(verb: 'read' | 'written', request: () => Promise<T>): Promise<T> {
    const { signal, deadline = 30_000 } = this.options;
    const retries = new S3Retries(deadline);
    return retry(request, async (cause) => {
      signal?.throwIfAborted();
      const pause = retries.pauseAfter(cause);
      const message = `the bucket ${this.location} cannot be ${verb}: ${messageOf(cause)}`;
      if (pause === undefined) throw new RepositoryError('TARGET', message, { cause });
      await setTimeout(pause, undefined, { signal });
    });
  }
}
