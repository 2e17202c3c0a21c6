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
  const post = async (userAgent: string) => {
    const headers = { 'user-agent': userAgent, 'content-type': 'application/json' };
    const body = JSON.stringify({ text: 'The disk is full' });
    return (await fetch(`${webAddress}/hooks/${token}`, { method: 'POST', headers, body })).status;
  };
  return { ...world, outage, post, metrics };
}

it("posts Grafana's alert once the store is back, because Grafana would not retry it for minutes", async () => {
  const { outage, post, texts, metrics } = await start();
  const posted = post('Grafana');
  await expect.poll(metrics).toMatch(/method="Webhook".*UNAVAILABLE/i);
  outage.isDown = false;
  expect(await posted).toBe(200);
  expect((await texts()).filter((text) => text.includes('disk'))).toEqual(['The disk is full']);
});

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
