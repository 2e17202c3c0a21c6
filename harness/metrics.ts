import type { Server } from './server.js';

const timeout = 10_000;

/** Adds up a counter of the servers for each value of its label `outcome`. Throws if a server does not respond. */
export async function countOutcomes(
  servers: readonly Pick<Server, 'webAddress'>[],
  counter: string,
): Promise<ReadonlyMap<string, number>> {
  const pages = servers.map(async ({ webAddress }) => {
    const response = await fetch(`${webAddress}/metrics`, { signal: AbortSignal.timeout(timeout) });
    if (!response.ok) throw new Error(`${response.url} has the status ${response.status}`);
    return response.text();
  });
  const sample = new RegExp(`^${counter}\\{.*\\boutcome="(\\w+)".*\\} (\\S+)$`, 'gm');
  const counts = new Map<string, number>();
  for (const [, outcome = '', count] of (await Promise.all(pages)).join('\n').matchAll(sample))
    counts.set(outcome, (counts.get(outcome) ?? 0) + Number(count));
  return counts;
}
