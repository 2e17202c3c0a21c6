import { pino } from 'pino';
import { expect, it } from 'vitest';
import { UrgentState } from '../../src/api/holdfast/v1/content_pb.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { connect, withToken } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';
import { startServer } from '../testkit/server/running-server.js';

it("Alertmanager's webhook and PagerDuty receivers page until the alert is resolved", async () => {
  let log = '';
  const { address, webAddress } = await startServer(
    {},
    pino({ level: 'trace' }, { write: (line) => void (log += line) }),
  );
  const { token } = await signUp([address], 'ann');
  const ann = clientOf([address]).as(token);
  const { id: conversationId } = await ann.groups.create({ title: 'Ops' });
  const bots = BotClient.of(ann, conversationId);
  await bots.create('alarm');
  const webhook = await bots.createToken('alarm', 'post', '', { urgentAlerts: true });
  const { token: key } = await bots.createToken('alarm', 'post', '', { urgent: true });
  const url = `${webAddress}/v2/enqueue`;
  const alertmanager = await startAlertmanager({
    route: { receiver: 'chat', group_by: ['alertname'], group_wait: '0s', group_interval: '1s' },
    receivers: [
      {
        name: 'chat',
        webhook_configs: [{ url: `${webAddress}/hooks/${webhook.token}` }],
        pagerduty_configs: [{ url, routing_key: key }],
      },
    ],
  });
  const { urgent } = connect(address);
  const states = async () => {
    const { items } = await ann.listMessages({ target: { conversationId }, afterSeq: 0 });
    const stateOf = async ({ seq }: { seq: number }) =>
      (await urgent.getUrgent({ conversationId, seq: BigInt(seq) }, withToken(token))).urgent?.state;
    return Promise.all(items.filter(({ text }) => text.includes('DatabaseDown')).map(stateOf));
  };

  await alertmanager.tell([{ alertname: 'DatabaseDown' }], 'firing');
  await expect.poll(states).toEqual([UrgentState.OPEN, UrgentState.OPEN]);
  await alertmanager.tell([{ alertname: 'DatabaseDown' }], 'resolved');
  await expect.poll(states).toEqual([UrgentState.RESOLVED, UrgentState.RESOLVED]);
  // About 2 MiB in Alertmanager's own format.
  const flood = Array.from({ length: 2_000 }, (_, i) => ({
    alertname: 'DatabaseDown',
    path: `${i}`.repeat(200),
  }));
  await alertmanager.tell(flood, 'firing');
  await expect
    .poll(states)
    .toEqual([UrgentState.RESOLVED, UrgentState.RESOLVED, UrgentState.OPEN, UrgentState.OPEN]);
  expect((await alertmanager.requests()).failed).toBe(0);

  const enqueue = async (event: object | string) => {
    const response = await fetch(url, {
      method: 'POST',
      body: typeof event === 'string' ? event : JSON.stringify(event),
    });
    return [response.status, (await response.json()) as unknown];
  };
  const trigger = {
    routing_key: key,
    event_action: 'trigger',
    payload: { summary: 'Hot', severity: 'info' },
  };
  expect(await enqueue(trigger)).toEqual([
    202,
    {
      status: 'success',
      message: 'Event processed',
      dedup_key: expect.stringMatching(/^[\da-f-]{36}$/) as string,
    },
  ]);
  const { token: reader } = await bots.createToken('alarm', 'read');
  for (const [event, problem] of [
    [JSON.stringify(trigger).slice(0, -1), 'send JSON'],
    [{ ...trigger, routing_key: undefined }, 'routing_key is required'],
    [{ ...trigger, routing_key: 'a'.repeat(32) }, 'not a bot token'],
    [{ ...trigger, routing_key: reader }, 'token'],
    [{ ...trigger, routing_key: token }, 'token'],
    [{ ...trigger, event_action: 'resolve' }, 'dedup_key is required'],
  ] as const)
    expect(await enqueue(event)).toEqual([
      400,
      {
        status: 'invalid event',
        message: 'Event object is invalid',
        errors: [expect.stringContaining(problem) as string],
      },
    ]);
  expect((await fetch(url)).status).toBe(405);
  expect(log).toContain('PagerDutyEvent');
  for (const secret of [key, reader, token]) expect(log).not.toContain(secret.slice(-43));
});
