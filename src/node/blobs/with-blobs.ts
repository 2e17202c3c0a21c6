import { join } from 'node:path';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../../config/config.js';
import { ownFolder } from '../../config/own-folder.js';
import { filesFolder } from './files-folder.js';
import type { BucketTimeouts } from './open-bucket.js';

/**
 * Lets another program use the content of a server's files, while the server runs or not. What root has written meanwhile
 * belongs to the server's user afterwards. A cluster's other nodes copy by themselves what is added here.
 */
export async function withBlobs<Result>(
  config: Config,
  store: Pick<Store, 'read'>,
  use: (contents: BlobStore) => Promise<Result>,
  timeouts?: BucketTimeouts,
): Promise<Result> {
  const { s3 } = config.files;
  const folder = ownFolder(config);
  const disk = await DiskBlobs.open(join(folder, filesFolder), { beside: true });
  try {
    const stored = s3 && (await readRow(store, tables.incarnation.at()));
    // Without a name, the store is new, and the bucket has nothing of it.
    if (!stored) return await use(disk);
    const { besideBucket } = await import('./open-bucket.js');
    return await use(besideBucket(s3, stored.record.id, disk, timeouts));
  } finally {
    await giveToOwner(folder, filesFolder);
  }
}
