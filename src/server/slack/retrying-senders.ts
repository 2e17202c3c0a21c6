/** Whether the sender repeats a request after status 5xx or silence, and gives up after 429. */
export function isRetrying(userAgent = ''): boolean {
  return /^(Alertmanager|Grafana)\b/.test(userAgent);
}
