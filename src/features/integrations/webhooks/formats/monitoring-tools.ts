import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { alertmanagerAlert, grafanaAlert } from './alert-group.js';
import { gatusAlert } from './gatus-alert.js';
import { healthchecksAlert } from './healthchecks-alert.js';
import { uptimeKumaAlert } from './uptime-kuma-post.js';
import { zabbixAlert } from './zabbix-alert.js';
import type { IncomingPost } from './incoming-post.js';
import { netdataAlert } from './netdata-alert.js';

/** Gatus, Zabbix and Uptime Kuma 1 send no name of their own. */
const userAgents = [
  ['Alertmanager', /^Alertmanager\b/],
  ['Grafana', /^Grafana\b/],
  ['Uptime Kuma', /^Uptime-Kuma\b/],
  ['Healthchecks', /^healthchecks\.io\b/],
] as const;

/** Adapters that go by a tool's own fields come first: the name of a check can look like another tool's title. */
const adapters = [
  ['Zabbix', zabbixAlert],
  ['Healthchecks', healthchecksAlert],
  ['Netdata', netdataAlert],
  ['Gatus', gatusAlert],
  ['Grafana', grafanaAlert],
  ['Uptime Kuma', uptimeKumaAlert],
  ['Alertmanager', alertmanagerAlert],
] as const;

/** The monitoring tool that a User-Agent header names; '': none. */
export function toolNamedBy(userAgent: string): string {
  return userAgents.find(([, pattern]) => pattern.test(userAgent))?.[0] ?? '';
}

/** Whether a request in Slack's format is from a monitoring tool (docs/api/monitoring-tools.md), and about which alert. */
export function alertIn(strict: PayloadPart, userAgent: string): Omit<IncomingPost, 'text'> {
  const payload = strict.lenient();
  const card = payload.parts('attachments')[0] ?? payload.part('attachments');
  const sender = toolNamedBy(userAgent);
  for (const [format, adapter] of adapters) {
    const reading = adapter({ payload, card, sender });
    if (reading) return { ...reading, format, monitoring: true };
  }
  return { format: sender || 'Slack', monitoring: sender !== '' };
}
