import { pageHeaders } from '../../src/wire/page-headers.js';

/** Milliseconds for each node's answer. */
const timeout = 10_000;

/**
 * Sends an idempotent request to all nodes that the stored page lists, at once, because a worker has little time after a
 * click. Returns whether one has accepted it.
 */
export async function postToAnyNode(path: string, init: RequestInit = {}): Promise<boolean> {
  const page = await caches.match('/').catch(() => undefined);
  const others = page?.headers.get(pageHeaders.servers)?.split(' ').filter(Boolean) ?? [];
  const post = async (node: string) => {
    const response = await fetch(new URL(path, node), {
      ...init,
      method: 'POST',
      signal: AbortSignal.timeout(timeout),
    });
    if (!response.ok) throw new Error(`${node} answered ${response.status}`);
    return true;
  };
  return Promise.any([...new Set([location.origin, ...others])].map(post)).catch(() => false);
}
