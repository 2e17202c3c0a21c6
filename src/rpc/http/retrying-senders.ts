/**
 * Whether the sender repeats a failed request, without an id. Alertmanager does so at once after status 5xx or silence, but
 * not after 429. Grafana waits for its next group interval after any failure.
 */
export function isRetrying(userAgent = ''): boolean {
  return /^(Alertmanager|Grafana)\b/.test(userAgent);
}

/**
 * Milliseconds for which the node itself repeats a request that has failed, so that an alert doesn't wait for minutes. Grafana
 * gives up after 30 s, and the last attempt can take 9.5 s.
 */
export function holdTimeFor(userAgent = ''): number {
  return /^Grafana\b/.test(userAgent) ? 20_000 : 0;
}
