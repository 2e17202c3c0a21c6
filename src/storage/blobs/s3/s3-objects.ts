import type { IncomingMessage } from 'node:http';
import { BlobError, blockBytes, inBlocks, isBlock, type FoundChunk, type Chunk } from '../blob-store.js';
import type { S3Body, S3Client } from './s3-client.js';
import { ForeignResponse, S3Error, isAbsent } from './s3-error.js';
import { textOf } from './s3-http.js';
import { element, isDocument } from './s3-xml.js';

export type Listing = {
  readonly objects: readonly FoundChunk[];
  /** The continuation token; undefined on the last page. */
  readonly next: string | undefined;
};

/** The MD5 of no bytes, which a web server may give as the ETag of an empty page. */
const emptyMd5 = 'd41d8cd98f00b204e9800998ecf8427e';

/**
 * Operations on objects, one attempt each. A proxy in front of the store can respond with any status, so each result needs
 * evidence that only the store can give (docs/development/design/files.md#files-in-a-bucket). Without it, methods throw ForeignResponse.
 */
export class S3Objects {
  constructor(
    private readonly client: S3Client,
    private readonly prefix: string,
  ) {}

  async put(chunk: Chunk, body: S3Body): Promise<void> {
    const response = await this.client.send({ method: 'PUT', name: chunk.name, body });
    const text = await textOf(response);
    const digest = /^"?([\da-f]{32})/i.exec(response.headers.etag ?? '')?.[1];
    const isReceipt = text === '' && digest !== undefined && (digest !== emptyMd5 || chunk.size === 0);
    if (!isReceipt && !(await this.has(chunk))) throw new ForeignResponse(response);
  }

  /** Reads the last block, because nothing tells the store's response to HEAD from that of a proxy. */
  async has(chunk: Chunk): Promise<boolean> {
    if (chunk.size === 0) return (await this.listedSize(chunk.name)) === 0;
    try {
      const blocks = this.blocks(chunk, Math.ceil(chunk.size / blockBytes) - 1, chunk.size);
      while (!(await blocks.next()).done);
      return true;
    } catch (error) {
      if (error instanceof BlobError) return false;
      throw error;
    }
  }

  /** Blocks from this number on, up to the one that contains the byte before `end`. Throws MISSING. */
  async *blocks(chunk: Chunk, first: number, end: number): AsyncGenerator<Uint8Array> {
    const { name, size } = chunk;
    const last = Math.min(Math.ceil(end / blockBytes) * blockBytes, size) - 1;
    const range = [first * blockBytes, last] as const;
    const response = await this.client.send({ method: 'GET', name, range }).catch((cause: unknown) => {
      if (isAbsent(cause))
        throw new BlobError('MISSING', `the bucket does not have chunk ${name}`, { cause });
      if (cause instanceof S3Error && cause.status === 416)
        throw new BlobError('MISSING', `chunk ${name} is truncated in the bucket`, { cause });
      throw cause;
    });
    // A proxy may ignore the range, and return the whole object.
    let number = response.statusCode === 206 ? first : 0;
    let isWrong = false;
    try {
      for await (const block of inBlocks(response)) {
        if (number * blockBytes > last) break;
        if (block.length < Math.min(blockBytes, size - number * blockBytes)) break;
        isWrong = !isBlock(chunk, number, block);
        if (isWrong) break;
        if (number >= first) yield block;
        number += 1;
      }
    } finally {
      response.destroy();
    }
    if (number * blockBytes > last) return;
    if ((await this.listedSize(name)) !== size || (isWrong && objectSize(response) === size))
      throw new BlobError('MISSING', `chunk ${name} is damaged in the bucket`);
    throw new ForeignResponse(response);
  }

  async delete(name: string): Promise<void> {
    try {
      const response = await this.client.call({ method: 'DELETE', name });
      if (response.statusCode === 204 && response.headers['x-amz-request-id'] !== undefined) return;
      (await this.client.send({ method: 'GET', name })).destroy();
      throw new ForeignResponse(response);
    } catch (error) {
      // Google Cloud Storage, unlike S3, also says this when asked to delete what is not there.
      if (!isAbsent(error)) throw error;
    }
  }

  /** One page. `query`: parameters of ListObjectsV2. */
  async list(query: Readonly<Record<string, string>>): Promise<Listing> {
    const { prefix } = this;
    const response = await this.client.send({ method: 'GET', query: { 'list-type': '2', prefix, ...query } });
    const page = await textOf(response);
    const next =
      element(page, 'IsTruncated') === 'true' ? (element(page, 'NextContinuationToken') ?? '') : undefined;
    if (!isDocument(page, 'ListBucketResult') || next === '') throw new ForeignResponse(response);
    const objects = [...page.matchAll(/<Contents>.*?<\/Contents>/gs)].map(([object]) => ({
      name: element(object, 'Key')?.slice(prefix.length) ?? '',
      size: Number(element(object, 'Size')),
    }));
    return { objects, next };
  }

  /** Undefined if there is no such object. */
  private async listedSize(name: string): Promise<number | undefined> {
    const { objects } = await this.list({ prefix: `${this.prefix}${name}` });
    return objects.find((object) => object.name === name)?.size;
  }
}

/** The size of the whole object, as a response to GET states it. Undefined for a page: no object is stored as text. */
function objectSize({ headers }: IncomingMessage): number | undefined {
  if (headers['content-type']?.startsWith('text/')) return undefined;
  return Number(headers['content-range']?.split('/')[1] ?? headers['content-length']);
}
