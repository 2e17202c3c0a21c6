import { expect, it } from 'vitest';
import { minute, startBotWorld } from '../testkit/domain/bots.js';

async function world() {
  const all = await startBotWorld();
  const { chat, ann, ben, id: conversationId } = all;
  const { named } = await all.addBot('alerts');
  const bot = await chat.bots.createToken(ann, { ...named, scope: 'post', label: '', urgentAlerts: true });
  const sender = await chat.sessions.authenticate(bot.token);
  const alerts = [
    { status: 'firing', labels: { host: 'a' }, fingerprint: 'a', startsAt: '2026-01-01T00:00:00Z' },
  ];
  const seq = await chat.webhooks.post(sender, { payload: { status: 'firing', groupKey: 'k', alerts } });
  const target = { conversationId, seq };
  const { message } = await chat.urgent.get(ben, target);
  return { ...all, target, token: await chat.acknowledgeTokens.issue(ben.accountId, message) };
}

it('finishes the first attempt and then a repeat', async () => {
  const { chat, clock } = await world();
  const isIdle = async () =>
    (await chat.escalations.list()).map((one) => one.begun.length === 0 && one.dueTime > clock.now);
  await expect.poll(isIdle, { timeout: 10_000 }).toEqual([true]);
  clock.now += 3 * minute;
  await expect.poll(isIdle, { timeout: 10_000 }).toEqual([true]);
});

it('a token acknowledges, unless it is damaged or old', async () => {
  const { chat, clock, ben, target, token } = await world();
  expect(await chat.acknowledgeTokens.redeem(token.slice(4))).toBe(false);
  expect(await chat.acknowledgeTokens.redeem(token)).toBe(true);
  expect((await chat.urgent.get(ben, target)).urgent.state).toBe('acknowledged');
  clock.now += 4 * 1_440 * minute;
  expect(await chat.acknowledgeTokens.redeem(token)).toBe(false);
});

it('passes quiet hours only by choice', async () => {
  const { chat, clock, ben } = await world();
  await chat.quiet.update(ben, { until: clock.now + 60 * minute });
  expect(await chat.reachability.pending(ben)).toMatchObject([{ mayRing: false }]);
  await chat.quiet.update(ben, { urgent: true });
  expect(await chat.reachability.pending(ben)).toMatchObject([{ mayRing: true }]);
});
