import { join } from 'node:path';
import type { ChatLogger } from '../../chat/context/chat-context.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { FromBucket } from '../../storage/blobs/s3/from-bucket.js';
import { S3Blobs } from '../../storage/blobs/s3/s3-blobs.js';
import type { S3Settings } from '../../storage/blobs/s3/s3-settings.js';
import { Spool } from '../../storage/blobs/s3/s3-spool.js';
import { ToBucket } from '../../storage/blobs/s3/to-bucket.js';
import type { S3Config } from '../../config/files-config.js';
import type { Conditions } from '../conditions/conditions.js';
import { BucketLog } from './bucket-log.js';
import { fileReserve, sendingFolder } from './files-folder.js';

/** Milliseconds. `deadline`: for all attempts of a request. `timeout`: for one of them. */
export type BucketTimeouts = { readonly deadline?: number; readonly timeout?: number };

export type BucketDependencies = {
  readonly s3: S3Config;
  /** The folder for files in this server's data folder. */
  readonly folder: string;
  readonly disk: BlobStore;
  /** The disks of all nodes. */
  readonly nodes: BlobStore;
  /** Identifies the data to which the files belong. */
  readonly incarnation: string;
  /** Whether this is the node that deletes from the bucket what nothing refers to. */
  readonly isMyTurn: () => boolean;
  readonly logger: Pick<ChatLogger, 'info' | 'warn'>;
  /** Where a bucket that keeps failing is reported. */
  readonly health?: { readonly nodeId: string; readonly conditions: Pick<Conditions, 'watch'> };
};

/** Opens the bucket of the configuration. Does not wait for the bucket, because messages do not need it. */
export async function openBucket(parts: BucketDependencies): Promise<ToBucket | FromBucket> {
  const { s3, folder, disk, nodes, incarnation, isMyTurn, logger, health } = parts;
  const spool = new Spool(join(folder, sendingFolder), fileReserve);
  await spool.open();
  const log = new BucketLog(s3, logger);
  health?.conditions.watch(() => log.conditionsOf(health.nodeId));
  const bucket = new S3Blobs(ownFolder(s3, incarnation), spool, {
    onFault: (error, operation) => log.fail(error, operation),
    onSuccess: (operation) => log.succeed(operation),
  });
  void bucket.check();
  const where = s3.retire
    ? "moving files from the bucket to the nodes' disks"
    : 'files are stored in a bucket';
  logger.info({ bucket: s3.bucket }, where);
  const places = { disk, nodes, bucket, isMyTurn };
  return s3.retire ? new FromBucket(places) : new ToBucket(places);
}

/**
 * Another program's view of a server's files. What it adds is stored on the disk, and the server moves it. `disk`: of the
 * server.
 */
export function besideBucket(
  s3: S3Config,
  incarnation: string,
  disk: BlobStore,
  timeouts: BucketTimeouts = {},
): BlobStore {
  const bucket = new S3Blobs(ownFolder(s3, incarnation), { take: noSpool }, timeouts);
  return new FromBucket({ disk, nodes: disk, bucket, isMyTurn: () => false });
}

async function noSpool(): Promise<never> {
  return Promise.reject(new Error('this program only reads from the bucket'));
}

/**
 * A folder in the bucket for the files of one store. What the store does not refer to is deleted, so two services may not
 * share one, and neither may a copy that was restored from a backup and the original, which has newer files.
 */
export function ownFolder(s3: S3Config, incarnation: string): S3Settings {
  return { ...s3, prefix: `${s3.prefix}${incarnation}/` };
}
