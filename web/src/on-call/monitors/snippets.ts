// What users paste into their own systems. docs/user/monitors.md has the same examples.
import { unitSeconds } from '../../../../src/platform/time/time-units.js';

const { hour, day } = unitSeconds;

/** Without a schedule if cron can't express the period. With several URLs, each is the fallback of the one before. */
export function cronSnippet(urls: readonly string[], periodSeconds: number, cron = ''): string {
  const calls = urls.map((url) => `curl -fsS -m 10 --retry 5 -o /dev/null '${url}'`).join(' || ');
  return `${cron || cronSchedule(periodSeconds)} your-job && ${urls.length > 1 ? `(${calls})` : calls}`.trimStart();
}

function cronSchedule(seconds: number): string {
  if (seconds === 7 * day) return '0 2 * * 0';
  if (seconds === day) return '0 2 * * *';
  if (seconds % hour === 0 && day % seconds === 0) return `0 ${every(seconds / hour)} * * *`;
  return seconds % 60 === 0 && hour % seconds === 0 ? `${every(seconds / 60)} * * * *` : '';
}

function every(count: number): string {
  return count === 1 ? '*' : `*/${count}`;
}

export function alertmanagerSnippet(urls: readonly string[]): string {
  return `route:
  routes:
    - matchers: ['alertname = Watchdog']
      receiver: watchdog
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
receivers:
  - name: watchdog
    webhook_configs:
${urls.map((url) => `      - url: ${url}`).join('\n')}`;
}
