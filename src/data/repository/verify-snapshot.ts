import { sha256 } from './bytes.js';
import {
  maxFileBytes,
  readManifest,
  type Manifest,
  type SnapshotInfo,
  type StoredObject,
} from './manifest.js';
import { RepositoryError, type RepositoryErrorCode } from './repository-error.js';
import type { Target } from './target.js';
import { TaskPool } from './task-pool.js';

export type VerifyOptions = {
  readonly signal?: AbortSignal | undefined;
  /** From 0 to 1. */
  readonly onProgress?: ((part: number) => void) | undefined;
};

/** Compares every object of a snapshot with its hash, which needs no key. Throws RepositoryError. */
export async function verifySnapshot(
  target: Target,
  name: string,
  { signal, onProgress }: VerifyOptions = {},
): Promise<SnapshotInfo> {
  const manifest = await readManifest(target, name);
  let bytes = 0;
  await TaskPool.run(async (pool) => {
    for (const object of manifest.objects) {
      signal?.throwIfAborted();
      await pool.add(object.size, async () => {
        await readObject(target, manifest, object);
        bytes += object.size;
        onProgress?.(bytes / manifest.snapshot.bytes);
      });
    }
  });
  return manifest.snapshot;
}

/** The encrypted bytes. Throws MISSING, SWAPPED, TRUNCATED, DAMAGED or TARGET. */
export async function readObject(target: Target, manifest: Manifest, object: StoredObject): Promise<Buffer> {
  const problem = (code: RepositoryErrorCode, reason: string): RepositoryError =>
    new RepositoryError(
      code,
      `snapshot ${manifest.snapshot.name} cannot be used: ${target.location}/${object.path} ${reason}`,
    );
  const bytes = await target.get(object.path, maxFileBytes);
  if (!bytes) throw problem('MISSING', 'is missing');
  const hash = sha256(bytes);
  if (hash === object.sha256) return bytes;
  const other = manifest.objects.find((one) => one.sha256 === hash);
  if (other) throw problem('SWAPPED', `was swapped: it contains the data of ${other.path}`);
  if (bytes.length < object.size)
    throw problem('TRUNCATED', `is truncated: it has ${bytes.length} of ${object.size} bytes`);
  throw problem('DAMAGED', 'is damaged: its checksum does not match');
}
