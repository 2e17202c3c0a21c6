import type { ChatLogger } from '../../chat/context/chat-context.js';
import type { S3Operation } from '../../storage/blobs/s3/s3-blobs.js';
import {
  CredentialsError,
  ForeignResponse,
  S3Error,
  isFull,
  messageOf,
} from '../../storage/blobs/s3/s3-error.js';
import type { S3Settings } from '../../storage/blobs/s3/s3-settings.js';
import { nodeName, type Condition } from '../conditions/conditions.js';
import { FailureStreaks, serviceRule } from '../conditions/failure-streaks.js';

/** Milliseconds between two warnings about the same operation. */
const warnInterval = 60_000;

const consequences: Readonly<Record<S3Operation, string>> = {
  read: 'files and packed messages in the bucket cannot be read',
  write: 'new files cannot be stored in the bucket',
  delete: 'deleted files will stay in the bucket for now',
};

/** Logs why the bucket cannot be used, but not for every request, and when it works again. */
export class BucketLog {
  private readonly warnedAt = new Map<S3Operation, number>();
  private readonly failing = new Set<S3Operation>();
  private readonly streaks = new FailureStreaks(serviceRule);

  constructor(
    private readonly s3: S3Settings,
    private readonly logger: Pick<ChatLogger, 'info' | 'warn'>,
  ) {}

  /** Only the log names the bucket and the error, because everybody can read a condition. */
  conditionsOf(nodeId: string): Condition[] {
    const { failing } = this.streaks;
    if (failing.length === 0) return [];
    const message = `File storage is failing: ${nodeName(nodeId)} cannot ${failing.join(' or ')} files in the bucket.`;
    const remedy = 'See its log for the cause (docs/admin/file-storage.md#when-the-bucket-fails).';
    return [{ id: 'FILE_STORAGE_FAILING', severity: 'warning', nodeId, message, remedy }];
  }

  fail(error: unknown, operation: S3Operation): void {
    this.streaks.note(operation, true);
    const now = performance.now();
    if (now - (this.warnedAt.get(operation) ?? -Infinity) < warnInterval) return;
    this.warnedAt.set(operation, now);
    this.failing.add(operation);
    this.logger.warn(
      { err: error, operation },
      `files.s3.${explain(error, this.s3)}; ${consequences[operation]}`,
    );
  }

  succeed(operation: S3Operation): void {
    this.streaks.note(operation, false);
    if (this.failing.delete(operation)) this.logger.info({ operation }, 'the bucket works again');
  }
}

/** Names the setting to look at, and what is wrong. */
function explain(error: unknown, s3: S3Settings): string {
  const { endpoint, bucket, region } = s3;
  if (isFull(error)) return `bucket: ${bucket} is full or over its quota`;
  if (error instanceof CredentialsError) return `web_identity: ${error.message}`;
  if (error instanceof ForeignResponse && error.status === 413)
    return `endpoint: a proxy at ${endpoint} rejects large requests (it must allow 8 MiB)`;
  if (!(error instanceof S3Error)) return `endpoint: ${endpoint} is unavailable: ${messageOf(error)}`;
  if ('webIdentity' in s3 && error.awaitsKeys)
    return `web_identity: the S3 service rejected the role: ${error.message}`;
  const reasons: Readonly<Record<string, string>> = {
    InvalidAccessKeyId: 'access_key: is not recognized by the S3 service',
    SignatureDoesNotMatch: 'secret_key: does not match the access key',
    ExpiredToken: 'session_token: has expired',
    InvalidToken: 'session_token: is not valid for the access key',
    InvalidTokenId: 'session_token: is not valid for the access key',
    AccessDenied: `access_key: needs permission to list, read, write and delete objects in ${bucket}`,
    NoSuchBucket: `bucket: ${bucket} does not exist (create it, or use another bucket)`,
    AuthorizationHeaderMalformed: `region: the bucket is not in ${region}`,
    PermanentRedirect: `region: the bucket is not in ${region}, or uses a different endpoint`,
  };
  return reasons[error.code] ?? `endpoint: ${endpoint} returned ${error.message}`;
}
