import { request } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { blankAlert, hashOf } from '../../src/features/paging/alerts/alert-record.js';
import { afterDoubtfulRecovery, decide } from '../../src/features/paging/alerts/decide.js';
import { WebhookRelay } from '../../src/rpc/http/webhook-relay.js';
import { startBotWorld, titled } from '../testkit/domain/bots.js';
import { openPorts } from '../testkit/server/chat-ports.js';

const event = (token: string, action: string) => ({
  routing_key: token,
  event_action: action,
  dedup_key: 'disk',
  ...(action === 'trigger' && { payload: { summary: 'Disk', source: 'db', severity: 'critical' } }),
});
const card = (action: string) => titled(action === 'trigger' ? '[FIRING:1] Disk' : '[RESOLVED] Disk');
const senders = {
  PagerDuty: (token: string, action: string) => ['/v2/enqueue', event(token, action)] as const,
  webhook: (token: string, action: string) => [`/hooks/${token}`, card(action)] as const,
  Slack: (_: string, action: string) =>
    ['/slack/api/chat.postMessage', { channel: '#ops', ...card(action) }] as const,
};

async function start(sender: keyof typeof senders) {
  const { chat, ann, id: conversationId } = await startBotWorld();
  const { webAddress } = await openPorts(() => chat);
  const { token } = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  const requestOf = (action: string, more = {}) => {
    const [url, json] = senders[sender](token, action);
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}`, ...more };
    return { url, method: 'POST', headers, body: JSON.stringify(json) };
  };
  const post = async (action: string, more = {}) => {
    const { url, ...init } = requestOf(action, more);
    expect((await fetch(webAddress + url, init)).ok).toBe(true);
  };
  const ringing = async () => (await chat.escalations.list()).length;
  return { chat, ann, webAddress, requestOf, post, ringing };
}

type Request = ReturnType<Awaited<ReturnType<typeof start>>['requestOf']>;

async function relayTo(url: string, { body, ...rest }: Request, wasAbandoned: boolean): Promise<void> {
  const relay = new WebhookRelay(
    () => [],
    () => undefined,
  );
  await relay.send({ url }, rest, Buffer.from(body), wasAbandoned);
}

it.each(['PagerDuty', 'webhook', 'Slack'] as const)(
  "doesn't end a newer page by a recovery that its sender has given up on: %s",
  async (sender) => {
    const { chat, webAddress, requestOf, post, ringing } = await start(sender);
    await post('trigger');
    // The node freezes with the recovery in hand.
    const report = chat.alerts.report.bind(chat.alerts);
    let thaw = (): void => undefined;
    const thawed = new Promise<void>((resolve) => (thaw = resolve));
    const spy = vi.spyOn(chat.alerts, 'report');
    onTestFinished(() => spy.mockRestore());
    spy.mockImplementationOnce(async (...all) => thawed.then(async () => report(...all)));
    const id = { 'idempotency-key': 'recovery' };
    const { url, body, ...options } = requestOf('resolve', id);
    const first = request(webAddress + url, options).on('error', () => undefined);
    first.end(body);
    await expect.poll(() => spy.mock.calls.length).toBe(1);
    first.destroy();
    await post('resolve');
    expect(await ringing()).toBe(0);
    await post('trigger');
    thaw();
    await Promise.allSettled([spy.mock.results[0]?.value]);
    expect(await ringing()).toBe(1);
    // Nothing was done under its ID.
    await post('resolve', id);
    expect(await ringing()).toBe(0);
  },
);

it('takes an abandoned trigger from another node, but no abandoned recovery', async () => {
  const { webAddress, requestOf, ringing } = await start('PagerDuty');
  const ringingAfter = async (action: string, wasAbandoned: boolean) => {
    await relayTo(webAddress, requestOf(action), wasAbandoned);
    return ringing();
  };
  expect(await ringingAfter('trigger', true)).toBe(1);
  expect(await ringingAfter('resolve', true)).toBe(1);
  expect(await ringingAfter('resolve', false)).toBe(0);
});

it('pages for the next outage although the only recovery of an acknowledged one was abandoned', async () => {
  const { chat, ann, webAddress, requestOf, post, ringing } = await start('PagerDuty');
  await post('trigger');
  for (const page of await chat.escalations.list()) await chat.urgent.acknowledge(ann, page);
  await post('trigger');
  expect(await ringing()).toBe(0);
  await relayTo(webAddress, requestOf('resolve'), true);
  await post('trigger');
  expect(await ringing()).toBe(1);
});

it('takes the retry of an abandoned recovery, even if it has the text of its trigger', () => {
  const firing = { ...blankAlert, id: 'a', seq: 1, hash: hashOf('Disk'), urgentSeq: 1, urgentCount: 1 };
  const report = {
    event: { action: 'resolve', key: 'disk' },
    text: 'Disk',
    plan: { page: 'unchanged' },
  } as const;
  const facts = { now: firing.time, newId: 'b', shown: 'Disk', page: undefined, resolves: true };
  expect(decide(afterDoubtfulRecovery(firing), report, facts)).toMatchObject({
    id: 'a',
    urgentAction: 'resolve',
  });
});

it("tells by Uptime Kuma's times which outage a recovery ends, even if all texts are the same", async () => {
  const { chat, ann, id: conversationId } = await startBotWorld();
  const { token } = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  const caller = await chat.sessions.authenticate(token);
  const ringingAfter = async (status: number, minute: number) => {
    const heartbeat = { status, important: true, time: `2020-03-01 10:0${minute}:00.250` };
    await chat.webhooks.post(caller, { payload: { heartbeat, monitor: { id: 1, name: 'API' }, msg: 'API' } });
    return (await chat.escalations.list()).length > 0;
  };
  await ringingAfter(0, 1);
  await ringingAfter(0, 3);
  expect([await ringingAfter(1, 2), await ringingAfter(1, 4)]).toEqual([true, false]);
  // Its clock was set back.
  expect(await ringingAfter(0, 0)).toBe(true);
});
