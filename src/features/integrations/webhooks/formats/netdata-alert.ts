import { isGreen, uncertainAlert, type Reading, type ToolRequest } from './tool-request.js';

/** Netdata's card links to its alarm. The title has the current value, and the link has the number of each change. */
export function netdataAlert({ payload, card }: ToolRequest): Reading {
  const url = card.text('title_link');
  const query = new URLSearchParams(url.slice(url.indexOf('?') + 1).replace('#', '&'));
  const labels = ['host', 'chart', 'alarm'].map((name) => ({ name, value: query.get(name) ?? '' }));
  if (!query.has('alarm_unique_id') || labels.some(({ value }) => value === '')) return undefined;
  const severity = card.text('color') === 'warning' ? 'warning' : 'critical';
  const { event } = uncertainAlert(`netdata ${labels.map(({ value }) => value).join('\n')}`, isGreen(card));
  const title = card.text('title') || payload.text('text');
  return {
    event: event && { ...event, isCritical: severity === 'critical' },
    alerts: [{ title, severity, labels, links: [{ title: 'Netdata', url }] }],
  };
}
