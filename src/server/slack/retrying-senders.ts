/**
 * Whether the sender repeats a failed request, without an id. Alertmanager does so at once after status 5xx or silence, but
 * not after 429. Grafana waits for its next group interval after any failure.
 */
export function isRetrying(userAgent = ''): boolean {
  return /^(Alertmanager|Grafana)\b/.test(userAgent);
}
