import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

/** How often the member's process has synced its log, and for how long. */
export type SyncTotals = { readonly count: number; readonly milliseconds: number };

/** Reads etcd's metrics, which its gRPC API lacks. `deadline`: in milliseconds. Throws if the member does not respond. */
export async function readMetrics(socketPath: string, deadline: number): Promise<string> {
  const request = get({ socketPath, path: '/metrics', agent: false, signal: AbortSignal.timeout(deadline) });
  // An error after the headers also fails the read of the body.
  request.on('error', () => undefined);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return text(response);
}

/** Throws like `readMetrics`. */
export async function readSyncTotals(socketPath: string, deadline: number): Promise<SyncTotals> {
  const metrics = await readMetrics(socketPath, deadline);
  const valueOf = (name: string): number => {
    const [, value] = new RegExp(`\\n${name} (\\S+)`).exec(metrics) ?? [];
    if (value === undefined) throw new Error(`etcd does not report ${name}`);
    return Number(value);
  };
  return {
    count: valueOf('etcd_disk_wal_fsync_duration_seconds_count'),
    milliseconds: 1_000 * valueOf('etcd_disk_wal_fsync_duration_seconds_sum'),
  };
}
