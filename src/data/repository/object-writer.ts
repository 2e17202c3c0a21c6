import { encryptStream } from './age-file.js';
import { concat, sha256, slices } from './bytes.js';
import { objectPath } from './layout.js';
import { maxFileBytes, type ObjectKind, type StoredObject } from './manifest.js';
import { RepositoryError } from './repository-error.js';
import type { ReusableObjects } from './reusable-objects.js';
import type { Run } from './run-marker.js';
import type { Target } from './target.js';
import type { TaskPool } from './task-pool.js';

export type WriteTotals = {
  writtenBytes: number;
  writtenObjects: number;
  reusedObjects: number;
  /** Written again, because the earlier copy was missing or damaged. */
  repairedObjects: number;
};

export type NewObject = {
  readonly kind: ObjectKind;
  readonly fingerprint: string;
  /** Approximate. */
  readonly size: number;
  /** Not called if the object can be reused. Undefined leaves the object out. */
  readonly load: () => Promise<readonly Uint8Array[] | undefined>;
};

export type ObjectWriterDependencies = {
  readonly target: Target;
  readonly run: Run;
  readonly recipients: readonly string[];
  readonly reusable: ReusableObjects;
  readonly pace: () => Promise<void>;
};

/** Encrypts and stores those objects of a run that the target lacks. */
export class ObjectWriter {
  readonly totals: WriteTotals = { writtenBytes: 0, writtenObjects: 0, reusedObjects: 0, repairedObjects: 0 };
  private readonly slots: (StoredObject | undefined)[] = [];

  constructor(private readonly dependencies: ObjectWriterDependencies) {}

  /** In the order in which they were added. Complete when the pool has ended. */
  objects(): StoredObject[] {
    return this.slots.filter((object) => object !== undefined);
  }

  /** Each fingerprint may be added once. */
  async add(pool: TaskPool, { kind, fingerprint, size, load }: NewObject): Promise<void> {
    const { target, run, recipients, reusable } = this.dependencies;
    const known = reusable.intact.get(fingerprint);
    const slot = this.slots.push(known) - 1;
    if (known) {
      this.totals.reusedObjects += 1;
      return;
    }
    await pool.add(size, async () => {
      const plain = await load();
      if (!plain) return;
      const bytes = await concat(encryptStream(this.paced(plain), recipients));
      const path = objectPath(run.series, run.name, fingerprint);
      const hash = await putVerified(target, path, bytes);
      this.slots[slot] = { kind, path, fingerprint, size: bytes.length, sha256: hash };
      this.totals.writtenBytes += bytes.length;
      this.totals.writtenObjects += 1;
      if (reusable.broken.has(fingerprint)) this.totals.repairedObjects += 1;
    });
  }

  private async *paced(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
    for (const slice of chunks.flatMap((chunk) => [...slices(chunk)])) {
      await this.dependencies.pace();
      yield slice;
    }
  }
}

/** Writes a file, reads it back, and returns its hash. Throws TARGET. */
export async function putVerified(target: Target, path: string, bytes: Uint8Array): Promise<string> {
  if (bytes.length > maxFileBytes)
    throw new RepositoryError('TARGET', `${path} is too large for a backup repository`);
  const hash = sha256(bytes);
  await target.put(path, bytes);
  const stored = await target.get(path, bytes.length + 1);
  if (stored && sha256(stored) === hash) return hash;
  throw new RepositoryError(
    'TARGET',
    `${target.location} did not return the data that was just written to ${path}`,
  );
}
