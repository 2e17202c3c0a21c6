import { expect, it, onTestFinished, vi } from 'vitest';
import { startBotWorld } from '../testkit/domain/bots.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** While the store is down, `onRefusal` is called for each commit. */
async function start(onRefusal = (): unknown => undefined) {
  const outage = { isDown: false };
  const store = new FaultyStore(new MemoryStore(), () => {
    if (!outage.isDown) return 'done';
    onRefusal();
    return 'unavailable';
  });
  const world = await startBotWorld({ store });
  const { webAddress, metrics } = await openPorts(() => world.chat);
  const { token } = await world.addBot('app');
  outage.isDown = true;
  const text = 'The disk is full';
  const event = { event_action: 'trigger', payload: { summary: text, source: 'db', severity: 'critical' } };
  const requests = {
    Webhook: [`/hooks/${token}`, { text }],
    Slack: ['/slack/api/chat.postMessage', { channel: '#ops', text }],
    PagerDutyEvent: ['/v2/enqueue', { ...event, routing_key: token, dedup_key: 'disk' }],
  } as const;
  const post = async (userAgent: string, method: keyof typeof requests = 'Webhook') => {
    const [path, body] = requests[method];
    const headers = {
      'user-agent': userAgent,
      'content-type': 'application/json',
      authorization: `Bearer ${token}`,
    };
    return (await fetch(`${webAddress}${path}`, { method: 'POST', headers, body: JSON.stringify(body) }))
      .status;
  };
  return { ...world, outage, post, metrics };
}

it.each([
  ['Webhook', 200, 'The disk is full'],
  ['Slack', 200, 'The disk is full'],
  ['PagerDutyEvent', 202, expect.stringContaining('The disk is full') as string],
] as const)(
  "posts Grafana's alert once the store is back, because Grafana would not retry it for minutes: %s",
  async (method, status, expected) => {
    const { outage, post, texts, metrics } = await start();
    const posted = post('Grafana', method);
    await expect.poll(metrics).toMatch(new RegExp(`method="${method}".*UNAVAILABLE`, 'i'));
    outage.isDown = false;
    expect(await posted).toBe(status);
    expect((await texts()).filter((text) => text.includes('disk'))).toEqual([expected]);
  },
);

it('refuses other senders at once, because they retry on their own', async () => {
  const { post, metrics } = await start();
  expect(await post('Alertmanager/0.28.0')).toBe(503);
  expect(await metrics()).toMatch(/_total\{method="Webhook".*\} 1$/m);
});

it('responds before Grafana gives up', async () => {
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now');
  onTestFinished(() => clock.mockRestore());
  const { post } = await start(() => clock.mockImplementation(() => now() + 20_000));
  expect(await post('Grafana')).toBe(503);
});
