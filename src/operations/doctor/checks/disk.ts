import { existsSync } from 'node:fs';
import type { CheckContext } from '../check-context.js';
import { failure, ok, skipped, warning, type Finding } from '../finding.js';
import { Unavailable, attempt } from '../probes/attempt.js';
import { forbidden } from '../probes/local-status.js';

const mebibyte = 1_048_576;
/** Free bytes below which `holdfast status` warns, and below which files are refused. */
const free = { low: 1_024 * mebibyte, full: 256 * mebibyte };
/** Milliseconds. etcd recommends that 99 % of flushes take less. */
const maxLatency = 10;
const makeRoom =
  'Free up space or enlarge the disk. Do not delete anything in the data folder (docs/admin/failures.md).';

/** Measures this machine's disk. The other nodes report theirs as conditions. */
export async function checkDisk(context: CheckContext): Promise<Finding[]> {
  const [measured, status] = await Promise.all([measure(context), context.status]);
  return status === forbidden ? [skipped('Not checked', forbidden.reason)] : measured;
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
