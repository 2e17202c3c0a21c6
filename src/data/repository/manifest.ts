import { createHash } from 'node:crypto';
import { z } from 'zod';
import { backupTrailer } from '../backup/backup-line.js';
import { parseJson, sha256 } from './bytes.js';
import { manifestPath, parseManifestPath, parseObjectPath } from './layout.js';
import { RepositoryError, type RepositoryErrorCode } from './repository-error.js';
import type { Target } from './target.js';

const format = 'holdfast-snapshot';
const newestVersion = 2;
/** Limits a manifest to some three million objects. */
export const maxFileBytes = 512 * 1_024 * 1_024;
/** The first two lines fit into this. */
const summaryBytes = 65_536;

const count = z.int().min(0);
const time = count.max(8.64e15);

const summary = z.object({
  name: z.string(),
  /** Milliseconds since 1970, like `since`. */
  time,
  series: z.string(),
  /** When the first snapshot of the series was taken. */
  since: time,
  /** The totals of that first snapshot, and the time up to which the last rewind kept history, or 0. */
  origin: z.object({ accounts: count, messages: count, keptUntil: z.number() }),
  /** Orders the snapshots of a series, whatever the clocks of its nodes say. */
  sequence: count,
  /** That of the store's last rewind, or 0. */
  generation: count,
  revision: count,
  program: z.string(),
  /** Only the first characters of each: with a whole public key, anybody could write a snapshot. */
  recipients: z.array(z.string()),
  counts: backupTrailer.shape.counts,
  /** How many of `counts.unreadable` are packs. Missing if none are. */
  lostPacks: count.optional(),
  objects: count,
  /** Size of all its objects, including those that it shares. */
  bytes: count,
  /** What the next run continues with. */
  next: z.object({
    /** Equal for snapshots whose fingerprints can be compared. */
    scope: z.string(),
    /** The fingerprint of the last object that was verified again. */
    verified: z.string(),
    /** See `Watermark`. */
    watermark: z.object({ revision: count, entries: count }),
  }),
});
const firstLine = summary.extend({ sha256: z.string() });
const objectKind = z.enum(['settled', 'active', 'content', 'root']);
const objectLine = z.tuple([objectKind, z.string(), count.max(maxFileBytes), z.string()]);

export type SnapshotInfo = z.infer<typeof summary>;
export type ObjectKind = z.infer<typeof objectKind>;

/** `size` and `sha256` are those of the encrypted file. */
export type StoredObject = {
  readonly kind: ObjectKind;
  readonly path: string;
  readonly fingerprint: string;
  readonly size: number;
  readonly sha256: string;
};

export type Manifest = { readonly snapshot: SnapshotInfo; readonly objects: readonly StoredObject[] };

function lineOf(object: StoredObject): string {
  return `${JSON.stringify([object.kind, object.path, object.size, object.sha256])}\n`;
}

/** The SHA-256 of these objects' lines. */
export function hashOfObjects(objects: readonly StoredObject[]): string {
  const hash = createHash('sha256');
  for (const object of objects) hash.update(lineOf(object));
  return hash.digest('hex');
}

export function encodeManifest({ snapshot, objects }: Manifest): Buffer {
  const first = `${JSON.stringify({ format, version: newestVersion, ...snapshot, sha256: hashOfObjects(objects) })}\n`;
  const start = `${first}"${sha256(first)}"\n`;
  const bytes = Buffer.alloc(
    objects.reduce((sum, one) => sum + lineOf(one).length, Buffer.byteLength(start)),
  );
  let at = bytes.write(start);
  for (const object of objects) at += bytes.write(lineOf(object), at);
  return bytes;
}

/** Reads only the start of a manifest. Throws RepositoryError. */
export async function readSummary(target: Target, name: string): Promise<SnapshotInfo> {
  return (await readStart(target, name, summaryBytes)).snapshot;
}

/** Throws RepositoryError. */
export async function readManifest(target: Target, name: string): Promise<Manifest> {
  const { snapshot, hash, rest } = await readStart(target, name, maxFileBytes);
  const objects: StoredObject[] = [];
  for (let at = 0, end = rest.indexOf('\n'); end >= 0; at = end + 1, end = rest.indexOf('\n', at)) {
    const line = objectLine.safeParse(parseJson(rest.toString('utf8', at, end))).data;
    const place = line && parseObjectPath(line[1]);
    if (!line || place?.series !== snapshot.series) throw problem(target, name, 'DAMAGED', 'is damaged');
    objects.push({
      kind: line[0],
      path: line[1],
      fingerprint: place.fingerprint,
      size: line[2],
      sha256: line[3],
    });
  }
  if (objects.length < snapshot.objects) throw problem(target, name, 'TRUNCATED', 'is truncated');
  if (sha256(rest) !== hash) throw problem(target, name, 'DAMAGED', 'is damaged');
  return { snapshot, objects };
}

type Start = { readonly snapshot: SnapshotInfo; readonly hash: string; readonly rest: Buffer };

async function readStart(target: Target, name: string, maxBytes: number): Promise<Start> {
  const path = manifestPath(name);
  const bytes = parseManifestPath(path) && (await target.get(path, maxBytes));
  if (!bytes) throw new RepositoryError('NO_SNAPSHOT', `${target.location} has no snapshot named ${name}`);
  const second = bytes.indexOf('\n') + 1;
  const third = bytes.indexOf('\n', second) + 1;
  const value = parseJson(bytes.toString('utf8', 0, Math.min(second, summaryBytes)));
  const stated = z.object({ format: z.literal(format), version: count }).safeParse(value).data;
  if (stated && stated.version > newestVersion)
    throw problem(
      target,
      name,
      'NEWER',
      'was created by a newer version of Holdfast. Use that version or a later one.',
    );
  if (third === 0) throw problem(target, name, 'TRUNCATED', 'is truncated');
  const parsed = firstLine.safeParse(value).data;
  const isIntact = bytes
    .subarray(second, third)
    .equals(Buffer.from(`"${sha256(bytes.subarray(0, second))}"\n`));
  if (!stated || !parsed || !isIntact) throw problem(target, name, 'DAMAGED', 'is damaged');
  const { sha256: hash, ...snapshot } = parsed;
  if (snapshot.name !== name) throw problem(target, name, 'SWAPPED', `belongs to snapshot ${snapshot.name}`);
  return { snapshot, hash, rest: bytes.subarray(third) };
}

function problem(target: Target, name: string, code: RepositoryErrorCode, reason: string): RepositoryError {
  return new RepositoryError(code, `the manifest ${target.location}/${manifestPath(name)} ${reason}`);
}
