import { existsSync } from 'node:fs';
import { NodeFault, SpaceLevel } from '../../../api/holdfast/v1/cluster_pb.js';
import type { Node } from '../../../api/holdfast/v1/cluster_pb.js';
import { respondingNodes } from '../check-context.js';
import type { CheckContext } from '../check-context.js';
import { failure, ok, skipped, warning } from '../finding.js';
import type { Finding } from '../finding.js';
import { Unavailable, attempt } from '../probes/attempt.js';
import { forbidden } from '../probes/local-status.js';

const mebibyte = 1_048_576;
/** Free bytes below which `holdfast status` warns, and below which files are refused. */
const free = { low: 1_024 * mebibyte, full: 256 * mebibyte };
/** Milliseconds. etcd recommends that 99 % of flushes take less. */
const maxLatency = 10;
const makeRoom =
  'Free up space or enlarge the disk. Do not delete anything in the data folder (docs/admin/failures.md).';

/** Measures this machine's disk, and adds what the nodes report of their disks and databases. */
export async function checkDisk(context: CheckContext): Promise<Finding[]> {
  const [measured, status] = await Promise.all([measure(context), context.status]);
  if (status === forbidden) return [skipped('Not checked', forbidden.reason)];
  return [...measured, ...respondingNodes(status).flatMap((node) => judgeNode(node, context))];
}

async function measure({ disk, folder, network: { timeout } }: CheckContext): Promise<Finding[]> {
  if (!existsSync(folder)) return [skipped('Not checked', `${folder} does not exist`)];
  const [bytes, latency] = await Promise.all([
    attempt(timeout, async () => disk.freeBytes()),
    attempt(timeout, async () => disk.syncLatency()),
  ]);
  const space =
    bytes instanceof Unavailable ? skipped('Free space', bytes.reason) : judgeSpace(folder, bytes);
  if (latency instanceof Unavailable)
    return [
      space,
      failure(
        'DISK_UNWRITABLE',
        `${folder} cannot be written (${latency.reason}).`,
        'Check its permissions, the free disk space and the kernel log.',
      ),
    ];
  const message = `Flushing a write to disk takes ${latency.toFixed(1)} ms (median).`;
  return [
    space,
    latency > maxLatency
      ? warning(
          'DISK_SLOW',
          message,
          `This delays every message. Use a disk that takes under ${maxLatency} ms, such as a local SSD.`,
        )
      : ok(message),
  ];
}

function judgeSpace(owner: string, bytes: number): Finding {
  const message = `The disk for ${owner} has ${Math.floor(bytes / mebibyte).toLocaleString('en-US')} MiB free.`;
  if (bytes < free.full) return failure('DISK_FULL', message, makeRoom);
  return bytes < free.low ? warning('DISK_LOW', message, makeRoom) : ok(message);
}

function judgeNode(
  { id, fault, diskFreeBytes, space }: Node,
  { config: { cluster } }: CheckContext,
): Finding[] {
  if (fault === NodeFault.DISK_FAILING)
    return [
      failure(
        'DISK_FAILING',
        `The disk on ${id} is reporting errors.`,
        'Replace the disk (docs/admin/failures.md).',
      ),
    ];
  if (fault === NodeFault.DISK_FULL) return [failure('DISK_FULL', `The disk on ${id} is full.`, makeRoom)];
  // Only the disk limits a single server's database.
  if (!cluster) return [];
  const findings =
    id !== cluster.nodeId && diskFreeBytes > 0n && diskFreeBytes < free.low
      ? [judgeSpace(id, Number(diskFreeBytes))]
      : [];
  const advice = 'Raise store_quota_bytes, or keep fewer messages (docs/admin/storage.md).';
  if (space === SpaceLevel.FULL)
    findings.push(
      failure('DATABASE_FULL', `The database on ${id} is full, so new messages are rejected.`, advice),
    );
  if (space === SpaceLevel.LOW)
    findings.push(warning('DATABASE_LOW', `The database on ${id} has used over 70% of its quota.`, advice));
  return findings;
}
