import type { IncomingMessage } from 'node:http';
import { errorMessage } from '../../../platform/text/error-message.js';
import { BlobError } from '../blob-store.js';

/** A refusal by an S3-compatible store. `code` is one of its own, such as `NoSuchKey`. */
export class S3Error extends Error {
  override readonly name = 'S3Error';

  constructor(
    /** The status of HTTP. */
    readonly status: number,
    readonly code: string,
    message: string,
    /** The next attempt may be signed with other keys. */
    readonly awaitsKeys = false,
  ) {
    super(message === '' ? code : `${code}: ${message}`);
  }
}

/** A response that is not the store's own, such as the page of a proxy. It says nothing about any object. */
export class ForeignResponse extends Error {
  override readonly name = 'ForeignResponse';
  readonly status: number;

  constructor({ statusCode = 0 }: Pick<IncomingMessage, 'statusCode'>) {
    super(`HTTP ${statusCode} from something other than an S3 service, such as a proxy`);
    this.status = statusCode;
  }
}

/** There are no keys to sign a request with. */
export class CredentialsError extends Error {
  override readonly name = 'CredentialsError';
}

export class SocketTimeout extends Error {
  override readonly name = 'SocketTimeout';

  constructor(
    host: string,
    readonly milliseconds: number,
  ) {
    super(`${host} has not responded for ${milliseconds / 1_000} s`);
  }
}

/** Codes with which stores ask for another attempt, although the status may say something else. */
const passing = new Set([
  ...['InternalError', 'OperationAborted', 'RequestTimeout', 'ServiceUnavailable', 'SlowDown'],
  // The connection has damaged what was sent.
  ...['BadDigest', 'IncompleteBody', 'XAmzContentSHA256Mismatch'],
]);
/** Codes with which MinIO and Ceph say that there is no space left. */
const full = new Set(['QuotaExceeded', 'XMinioAdminBucketQuotaExceeded', 'XMinioStorageFull']);

/** Whether another attempt may succeed. True for errors of the network, which have no answer. */
export function isPassing(error: unknown): boolean {
  if (error instanceof ForeignResponse) return error.status !== 413 && !isFull(error);
  if (!(error instanceof S3Error) || error.awaitsKeys || passing.has(error.code)) return true;
  return !isFull(error) && (error.status === 408 || error.status === 429 || error.status >= 500);
}

export function isAbsent(error: unknown): boolean {
  return error instanceof S3Error && error.status === 404 && error.code === 'NoSuchKey';
}

export function isFull(error: unknown): boolean {
  if (error instanceof ForeignResponse) return error.status === 507;
  return error instanceof S3Error && (error.status === 507 || full.has(error.code));
}

/** For callers of `BlobStore`. */
export function asBlobError(cause: unknown): BlobError {
  if (isFull(cause)) return new BlobError('FULL', 'the bucket has no space for more files', { cause });
  return new BlobError('UNAVAILABLE', `the bucket is unavailable (${messageOf(cause)})`, { cause });
}

export function messageOf(error: unknown): string {
  // A failed connection to a host with several addresses has no message of its own.
  if (error instanceof AggregateError) return error.errors.map(messageOf).join(', ');
  return errorMessage(error);
}
