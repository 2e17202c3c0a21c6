import { expect, it } from 'vitest';
import { shownText } from '../../../../model/markup/markup-node.js';
import { mentionedIn } from '../../../../model/markup/mentions.js';
import { parseMarkup } from '../../../../model/markup/parse-markup.js';
import { recoveredText } from '../../../paging/alerts/alert-notes.js';
import { pagerDutyEvent } from './pagerduty-event.js';

const trigger = (payload: object, more: object = {}) =>
  pagerDutyEvent({ event_action: 'trigger', payload, ...more });

it('shows the summary, facts, links and details', () => {
  const details = {
    load: 0.75,
    empty: '',
    firing: 'Labels:\n - host = db1\n',
    disks: [{ name: '/' }, 'swap'],
  };
  const { text } = trigger(
    { summary: 'Disk is full', source: 'db1', class: 'disk', severity: 'error', custom_details: details },
    {
      client: 'Zabbix',
      client_url: 'https://zabbix.example/',
      links: [{ href: 'https://wiki.example/disk', text: 'Runbook' }, { href: 'javascript:alert(1)' }],
      images: [{ src: 'https://zabbix.example/graph.png' }],
    },
  );
  expect(text.split('\n')).toEqual([
    '🔴 Error: *Disk is full*',
    'Source: db1 · Class: disk',
    '[Zabbix](https://zabbix.example/) · [Runbook](https://wiki.example/disk) · [Image](https://zabbix.example/graph.png)',
    ...[
      '```',
      'load: 0.75',
      'firing:',
      '  Labels:',
      '   - host = db1',
      'disks:',
      '  - name: /',
      '  - swap',
      '```',
    ],
  ]);
});

it.each([
  '@ann broke *a* and _b_, mail ann@example.org',
  '[FIRING:1] `@ben` [x](y) <@ann> &amp; ~z~',
  String.raw`C:\Temp\*.log \@ann`,
  'see https://logs.example/?q=@ann',
  '``` # (@all)',
])('keeps %s as text', (summary) => {
  const { text } = trigger({ summary, source: summary, severity: 'critical' });
  expect(shownText(parseMarkup(text))).toBe(`🔴 Critical: ${summary}\nSource: ${summary}`);
  expect(mentionedIn(text)).toEqual([]);
  expect(mentionedIn(trigger({ summary: 'a', custom_details: `\`\`\`\n${summary}` }).text)).toEqual([]);
});

it.each([
  [{ summary: '', source: '', severity: 'page' }],
  [{ summary: 'x'.repeat(50_000), severity: '', source: null }],
  [{ summary: { a: 1 }, severity: 'CRITICAL', custom_details: ['y'.repeat(500_000)] }],
])('pages for a trigger that PagerDuty would refuse (%#)', (payload) => {
  const { event, isMinor, text } = trigger(payload, { dedup_key: 'k'.repeat(300), links: 'none' });
  expect([event.action, isMinor]).toEqual(['trigger', false]);
  expect(text.length).toBeLessThan(6_000);
});

it('gives each trigger without a key its own', () => {
  const keys = ['', undefined, null].map((key) => trigger({ summary: 'a' }, { dedup_key: key }).event.key);
  expect(new Set(keys).size).toBe(3);
});

it.each([
  [{ event_action: '0', dedup_key: 'k' }, 'event_action must be'],
  [{ event_action: 'acknowledge' }, 'dedup_key is required'],
  [{ event_action: 'trigger' }, 'payload is required'],
])('refuses %j', (event, problem) => {
  expect(() => pagerDutyEvent(event)).toThrow(problem);
});

it('resolves an alert whose message was deleted', () => {
  expect(recoveredText('')).toBe('🟢 Resolved:');
});
