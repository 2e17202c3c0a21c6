import { expect, it } from 'vitest';
import { pagerDutyEvent } from '../../src/features/integrations/webhooks/formats/pagerduty-event.js';
import { postIn } from '../../src/features/integrations/webhooks/formats/read-post.js';
import { hour, minute, startBotWorld } from '../testkit/domain/bots.js';

/** What a tool sends about the check with this name. */
type Format = (name: string, isUp: boolean) => object;
type Row = readonly [name: string, userAgent: string, format: Format];

const card = (fields: object) => ({ attachments: [fields] });
const idOf = (name: string) => String(name.codePointAt(0));
const status = (isUp: boolean) => (isUp ? '[RESOLVED]' : '[FIRING:1]');

function alertmanager(title: string, isUp: boolean, text = '') {
  const link = 'https://am.example/#/alerts?receiver=chat';
  return card({
    title,
    title_link: link,
    fallback: `${title} | ${link}`,
    text,
    color: isUp ? 'good' : 'danger',
  });
}

function grafana(title: string, isUp: boolean, text: string, rule = 'one') {
  const [color, link] = [
    isUp ? '#36a64f' : '#D63232',
    `https://grafana.example/alerting/grafana/${rule}/view`,
  ];
  return card({ title, title_link: link, fallback: title, text, color, footer: 'Grafana v13.0.0' });
}

const grafanaList = (host: string, isUp: boolean) =>
  `**${isUp ? 'Resolved' : 'Firing'}**\n\nValue: A=${isUp ? 0 : 1}\nLabels:\n - alertname = Hot\n - host = ${host}\nAnnotations:\n`;

const kumaLine = (name: string, isUp: boolean) =>
  `[${name}] ${isUp ? '[✅ Up] 200 - OK' : '[🔴 Down] timeout'}`;

function kumaCard(text: string, isUp: boolean, elements: readonly object[] = []) {
  return { text, ...card({ color: isUp ? '#2eb886' : '#e01e5a', blocks: [{ type: 'actions', elements }] }) };
}

let beats = 0;

function kumaWebhook(name: string, isUp: boolean, beat: object = {}) {
  beats += 1;
  const heartbeat = { status: isUp ? 1 : 0, important: true, time: String(beats), ...beat };
  return { heartbeat, monitor: { id: Number(idOf(name)), name: 'API' }, msg: kumaLine('API', isUp) };
}

function zabbix(isUp: boolean, link: string, more: object = {}) {
  const title = isUp ? 'Behoben: Platte voll' : 'Störung: Platte voll';
  return card({ title, fallback: title, title_link: link, color: isUp ? '#009900' : '#E97659', ...more });
}
const zabbixEvent = (name: string) =>
  `https://zabbix.example/tr_events.php?triggerid=7&eventid=${idOf(name)}`;

const gatus: Format = (name, isUp) => {
  const text = `An alert for *core/${name}* has been ${isUp ? 'resolved after 2 passes' : 'triggered'}:\n> slow`;
  return { text: '', ...card({ title: 'Status', text, short: false, color: isUp ? '#36A64F' : '#DD0000' }) };
};

const healthchecks: Format = (name, isUp) =>
  card({
    title: `“[RESOLVED] tickets” is ${isUp ? 'UP' : 'DOWN'}.`,
    title_link: `https://hc.example/cloaked/${idOf(name).padStart(40, 'f')}/`,
    color: isUp ? 'good' : 'danger',
    text: null,
  });

const [am, kuma] = ['Alertmanager/0.34.0', 'Uptime-Kuma/2.5.3'];
const rows: readonly Row[] = [
  ['Alertmanager', am, (name, isUp) => alertmanager(`${status(isUp)} ${name} (node)`, isUp)],
  [
    'Alertmanager without group_by',
    am,
    (name, isUp) => alertmanager(`${status(isUp)}  (${name} node)`, isUp),
  ],
  [
    'Alertmanager, one title for all',
    am,
    (name, isUp) => alertmanager(isUp ? '✅ Ops' : ':fire: Ops', isUp, name),
  ],
  ['Alertmanager, a title without a name', '', (name, isUp) => alertmanager(status(isUp), isUp, name)],
  [
    'Alertmanager, translated',
    am,
    (name, isUp) => alertmanager(`[${isUp ? '解決' : '発生:1'}] ${name}`, isUp),
  ],
  [
    'Grafana',
    'Grafana',
    (name, isUp) => grafana(`${status(isUp)} ${name} Ops `, isUp, grafanaList('a', isUp)),
  ],
  [
    'Grafana, translated',
    'Grafana',
    (name, isUp) => grafana(isUp ? 'Behoben' : 'Alarm', isUp, grafanaList(name, isUp)),
  ],
  [
    'Grafana, one title for all',
    '',
    (name, isUp) => grafana(`${status(isUp)} Ops`, isUp, String(isUp), name),
  ],
  ['Grafana, all custom', 'Grafana', (name, isUp) => grafana('Ops', isUp, 'Look!', name)],
  [
    'Uptime Kuma 1',
    'axios/0.30.2',
    (name, isUp) => kumaCard(`Uptime Kuma Alert\n${kumaLine(name, isUp)}`, isUp),
  ],
  ['Uptime Kuma 2', kuma, (name, isUp) => ({ text: `${name}\n${kumaLine(name, isUp)}`, attachments: [] })],
  ['Uptime Kuma 2, in groups', kuma, (name, isUp) => ({ text: `_${name}_\nAPI\n${kumaLine('API', isUp)}` })],
  [
    'Uptime Kuma 2, rich',
    kuma,
    (name, isUp) =>
      kumaCard(kumaLine('API', isUp), isUp, [{ value: 'Uptime-Kuma', url: `https://k.example/${name}` }]),
  ],
  [
    'Uptime Kuma 2, a template',
    kuma,
    (name, isUp) => ({ text: `${name} ist ${isUp ? '✅ Up' : '🔴 Down'}` }),
  ],
  ['Gatus', 'Go-http-client/1.1', gatus],
  ['Healthchecks', 'healthchecks.io', healthchecks],
];

async function world(userAgent: string) {
  const {
    chat,
    ann,
    ben,
    id: conversationId,
    clock,
    addBot,
  } = await startBotWorld({ isMyTurn: () => false });
  const { named } = await addBot('alerts');
  const { token } = await chat.bots.createToken(ann, {
    ...named,
    scope: 'post',
    label: '',
    urgentAlerts: true,
  });
  const caller = await chat.sessions.authenticate(token);
  /** Returns the states of all urgent messages. */
  const post = async (...payloads: readonly object[]) => {
    for (const payload of payloads) {
      clock.now += minute / 6;
      await chat.webhooks.post(caller, { payload, userAgent });
    }
    return (await urgent()).map(({ state }) => state).join(' ');
  };
  const urgent = async () => {
    const seqs = Array.from({ length: 20 }, (_, at) => at + 1);
    const messages = await chat.changes.get(ann, { conversationId, seqs });
    return messages.flatMap(({ seq, content }) =>
      content?.type === 'urgent' ? { seq, state: content.state } : [],
    );
  };
  /** Acknowledges the newest page. Until then, no repeat could ring. */
  const acknowledge = async () =>
    chat.urgent.acknowledge(ben, { conversationId, seq: (await urgent()).at(-1)?.seq ?? 0 });
  return { clock, post, acknowledge };
}

it.each(rows)('%s: each outage pages once, and its recovery ends it', async (_, userAgent, format) => {
  const { post, acknowledge } = await world(userAgent);
  expect(await post(format('a', false), format('b', false))).toBe('open open');
  await acknowledge();
  expect(await post(format('b', false), format('b', true))).toBe('open resolved');
  expect(await post(format('a', true), format('a', true))).toBe('resolved resolved');
  expect(await post(format('a', false))).toBe('resolved resolved open');
});

const services = 'https://zabbix.example/zabbix.php?action=service.list';
it.each<readonly [string, Format]>([
  ['a trigger', (name, isUp) => zabbix(isUp, zabbixEvent(name))],
  [
    'a service',
    (name, isUp) =>
      zabbix(isUp, services, { text: `Original problem ID: ${idOf(name)}`, actions: [{ url: services }] }),
  ],
])('Zabbix: the problem of %s pages once, and its recovery ends it', async (_, format) => {
  const { clock, post, acknowledge } = await world('');
  expect(await post(format('a', false), format('b', false))).toBe('open open');
  await acknowledge();
  clock.now += 2 * hour;
  expect(await post(format('b', false), format('b', true))).toBe('open resolved');
  expect(await post(format('a', true))).toBe('resolved resolved');
});

it("Uptime Kuma's own webhook tells a reminder from an outage, also if a recovery was lost", async () => {
  const { post, acknowledge } = await world(kuma);
  expect(await post(kumaWebhook('a', false), kumaWebhook('b', false))).toBe('open open');
  await acknowledge();
  expect(await post(kumaWebhook('b', false, { important: false }), kumaWebhook('a', true))).toBe(
    'resolved acknowledged',
  );
  expect(await post(kumaWebhook('b', false))).toBe('resolved acknowledged open');
});

it.each([
  ['Uptime Kuma/7', 'warning', false],
  ['Uptime Kuma/7', 'info', true],
  ['7', 'warning', true],
])("Uptime Kuma's default priority for PagerDuty pages: %s, %s", (key, severity, quiet) => {
  const event = { event_action: 'trigger', dedup_key: key, payload: { summary: 'Down', severity } };
  expect(pagerDutyEvent(event).isMinor).toBe(quiet);
});

it.each([am, 'Grafana', ''])(
  "alerts that share no label page, and end also one by one (sender '%s')",
  async (userAgent) => {
    const { post } = await world(userAgent);
    const [three, end] = [alertmanager('[FIRING:3]  ', false), alertmanager('[RESOLVED]  ', true)];
    expect(await post(three, three)).toBe('open');
    expect(await post(end, three)).toBe('resolved open');
    const last = [alertmanager('[FIRING:1]  (Hot a)', false), alertmanager('[RESOLVED]  (Hot a)', true)];
    expect(await post(...last)).toBe('resolved resolved');
  },
);

it.each<Row>([
  [
    'Alertmanager',
    am,
    (name, isUp) => alertmanager(`${name} ist ${isUp ? 'erreichbar' : 'ausgefallen'}`, isUp),
  ],
  ['Healthchecks', 'healthchecks.io', (name, isUp) => healthchecks(isUp ? 'other' : name, isUp)],
  ['Gatus', 'Go-http-client/1.1', (name, isUp) => gatus(isUp ? 'other' : name, isUp)],
  ['Uptime Kuma', kuma, (name, isUp) => kumaCard(kumaLine(isUp ? 'other' : name, isUp), isUp)],
])('%s: an outage pages although the last recovery was not matched', async (_, userAgent, format) => {
  const { clock, post, acknowledge } = await world(userAgent);
  await post(format('a', false));
  await acknowledge();
  expect(await post(format('a', true))).toBe('acknowledged');
  clock.now += 5 * minute;
  expect(await post(format('a', false))).toBe('acknowledged open');
});

it.each<readonly [userAgent: string, payload: object]>([
  [am, card({ title: 'Backlog of [resolved] tickets', color: 'danger' })],
  [am, card({ title: '[FIRING:1] Hot', color: 'good' })],
  [am, card({ title: 'Hot', color: '#439FE0' })],
  ['Grafana', { state: 'alerting' }],
  [kuma, { text: 'Shop ist ausgefallen' }],
  [kuma, { heartbeat: null, monitor: null, msg: 'Testing' }],
  ['healthchecks.io', { text: 'backup is down' }],
  ['', card({ text: 'Ausfall', short: false, color: '#DD0000' })],
  ['', card({ title: 'Discovery', color: '#97AAB3', fields: [{ title: 'Event time' }] })],
])('a request from %s without a usable key or state fires: %j', async (userAgent, payload) => {
  const { event, monitoring } = await postIn(payload, userAgent);
  expect([monitoring, event?.action ?? 'trigger']).toEqual([true, 'trigger']);
});

it.each<readonly [userAgent: string, payload: object]>([
  ['Grafana', { thread_ts: '3', ...grafana('Hot', false, 'A graph') }],
  ['', { thread_ts: '3', ...zabbix(false, zabbixEvent('a')) }],
  [
    '',
    {
      thread_ts: '3',
      blocks: [{ type: 'context', elements: [{ type: 'plain_text', text: 'Event update message' }] }],
    },
  ],
])("a tool's note in the thread of an alert is quiet: %s %j", async (userAgent, payload) => {
  expect(await postIn(payload, userAgent)).toMatchObject({ isComment: true });
});

it.each([
  { text: 'Ticket 12 [resolved]' },
  card({ title: 'Build failed', title_link: 'https://ci.example/1', color: '#DD0000' }),
  card({ title: 'Deployed', fallback: 'Deployed', title_link: 'https://ci.example/1', color: '#009900' }),
])('other senders are not taken for a monitoring tool: %j', async (payload) => {
  const { event, monitoring } = await postIn(payload, 'curl/8.0');
  expect({ event, monitoring }).toEqual({ event: undefined, monitoring: false });
});
