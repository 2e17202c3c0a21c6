// The names of a repository's files (docs/api/backup-repository.md). Files with other names are never touched.
import { randomBytes } from 'node:crypto';
import { sha256 } from './bytes.js';

export const snapshotPattern = String.raw`\d{8}T\d{6}Z-[0-9a-f]{8}`;
const manifestFile = new RegExp(String.raw`^snapshots/(${snapshotPattern})\.jsonl(\.part)?$`);
const objectFile = /^objects\/([0-9a-f]{16})\/[0-9a-f]\/([0-9a-f]{32})-[0-9a-f]{8}\.age(?:\.part)?$/;

/** A series is the snapshots of one incarnation. Series share no objects. */
export function seriesOf(incarnation: string): string {
  return sha256(`series ${incarnation}`).slice(0, 16);
}

export function newSnapshotName(time: number): string {
  return `${new Date(time).toISOString().replaceAll(/[:-]|\.\d+/g, '')}-${randomBytes(4).toString('hex')}`;
}

export function timeOfName(name: string): number {
  return Date.parse(name.replace(/^(.{4})(..)(.{5})(..)(..Z).*/, '$1-$2-$3:$4:$5'));
}

export function manifestPath(snapshot: string): string {
  return `snapshots/${snapshot}.jsonl`;
}

export function parseManifestPath(
  path: string,
): { readonly name: string; readonly isPartial: boolean } | undefined {
  const [, name, part] = manifestFile.exec(path) ?? [];
  return name === undefined ? undefined : { name, isPartial: part !== undefined };
}

/** Each run has its own paths, so neither a late write nor a late deletion can hit a newer object. */
export function objectPath(series: string, snapshot: string, fingerprint: string): string {
  return `objects/${series}/${fingerprint.charAt(0)}/${fingerprint}-${snapshot.slice(-8)}.age`;
}

export function parseObjectPath(
  path: string,
): { readonly series: string; readonly fingerprint: string } | undefined {
  const [, series, fingerprint] = objectFile.exec(path) ?? [];
  return series === undefined || fingerprint === undefined ? undefined : { series, fingerprint };
}
