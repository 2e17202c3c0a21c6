import { expect, it } from 'vitest';
import { AlertBody } from './alert-body.js';

function shortened<T>(payload: T): T {
  const [reader, bytes, parts] = [new AlertBody(), Buffer.from(JSON.stringify(payload)), [] as Buffer[]];
  for (let at = 0; at < bytes.length; at += 1_001) parts.push(reader.take(bytes.subarray(at, at + 1_001)));
  const body = reader.withCount(Buffer.concat(parts));
  expect(body.length).toBeLessThan(1_024 * 1_024);
  return JSON.parse(body.toString()) as T;
}

function grafana(length: number) {
  const note = 'a "disk"], {C:\\} ist überfüllt\n'.repeat(10);
  const alerts = Array.from({ length }, (_, i) => ({ labels: { i, note }, values: [1, 2] }));
  const groupLabels = { truncatedAlerts: '1', b: '2' };
  return { alerts, groupLabels, groupKey: '{}:{a="b"}', truncatedAlerts: 3, message: note.repeat(length) };
}

it('leaves an ordinary request as it is', () => {
  expect(shortened(grafana(100))).toEqual(grafana(100));
});

it('keeps the first alerts, the start of the text and the key of a huge group, and counts the rest', () => {
  const whole = grafana(4_000);
  const { alerts, truncatedAlerts, message, ...rest } = shortened(whole);
  expect(alerts).toEqual(whole.alerts.slice(0, alerts.length));
  expect(alerts.length + truncatedAlerts).toBe(4_003);
  expect([message.length > 65_536, whole.message.startsWith(message)]).toEqual([true, true]);
  expect(rest).toEqual({ groupLabels: whole.groupLabels, groupKey: whole.groupKey });
});

it('counts only the firing alerts among those that it leaves out', () => {
  const whole = grafana(4_000);
  const alerts = whole.alerts.map((one, i) => ({ status: i < 3_990 ? 'resolved' : 'firing', ...one }));
  expect(shortened({ ...whole, alerts }).truncatedAlerts).toBe(13);
});
