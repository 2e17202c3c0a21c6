import { expect, it } from 'vitest';
import { ntfyReference } from '../../src/features/paging/contact-methods/paging-providers.js';
import { checkPaging } from '../../src/operations/doctor/checks/paging.js';
import { startNtfy } from '../testkit/external/ntfy.js';
import { UrlReceiver } from '../testkit/external/url-receiver.js';
import { shared } from '../testkit/lifetime.js';
import { codesOf } from '../testkit/server/doctor-context.js';
import { never, pagingConfig, pagingNode } from '../testkit/server/paging-node.js';

const ntfy = shared(async () => startNtfy());

it('pages at the highest priority, takes the button, and clears the notification', async () => {
  const { paging, sent, events } = await pagingNode({ ntfy: ntfy().settings });
  const reference = await sent('ntfy', 'ann', { title: 'Störung\n数据库', text: 'Zeile 1\n💥 "2"' });
  const [page] = await ntfy().received('ann');
  expect(page).toMatchObject({ priority: 5, title: 'Störung 数据库', message: 'Zeile 1\n💥 "2"' });
  expect(page?.click).toBe('https://chat.example.org/#/m/1');
  const url = page?.actions?.[0]?.url ?? '';
  const preflight = await fetch(url, { method: 'OPTIONS' });
  expect([preflight.status, preflight.headers.get('access-control-allow-origin')]).toEqual([204, '*']);
  expect([(await fetch(url)).status, (await fetch(`${url}x`, { method: 'POST' })).status]).toEqual([
    405, 410,
  ]);
  expect(events).toEqual([]);
  expect([await ntfy().press(page), events]).toEqual([200, [['acknowledged', 'ntfy']]]);
  expect(await paging.cancel('ntfy', reference, never)).toBe(true);
  expect((await ntfy().received('ann')).at(-1)).toMatchObject({
    event: 'message_clear',
    sequence_id: page?.id,
  });
});

it('clears a notification by the ID that it was given, without the response to its send', async () => {
  const { paging, sent } = await pagingNode({ ntfy: ntfy().settings });
  const reference = ntfyReference('dan', '0123456789abcdef');
  expect(await sent('ntfy', 'dan', { id: '0123456789abcdef' })).toBe(reference);
  expect(await paging.cancel('ntfy', reference, never)).toBe(true);
  expect(await ntfy().received('dan')).toMatchObject([
    { event: 'message', sequence_id: '0123456789abcdef' },
    { event: 'message_clear', sequence_id: '0123456789abcdef' },
  ]);
});

it('fits the longest page with a button for each of three nodes, and sends a code quietly', async () => {
  const { sent, addresses } = await pagingNode({ ntfy: { url: ntfy().url, ...ntfy().login } });
  for (let i = 0; i < 3; i += 1) addresses.webServers.push((await UrlReceiver.start()).url);
  await sent('ntfy', 'ben', { title: '数'.repeat(999), text: '数'.repeat(9_999), token: 'a'.repeat(600) });
  await sent('ntfy', 'ben', { purpose: 'code' });
  const [page, code] = await ntfy().received('ben');
  expect(page?.message).toMatch(/^数+\.\.\.$/);
  expect(page?.actions?.map(({ label }) => label)).toEqual([
    'Acknowledge',
    'Acknowledge (2)',
    'Acknowledge (3)',
  ]);
  expect(code?.priority).toBe(3);
});

it('tells a bad topic from bad settings', async () => {
  const { send } = await pagingNode({ ntfy: ntfy().settings });
  for (const topic of ['a b', 'docs', 'private'])
    expect(await send('ntfy', topic, { purpose: 'code' }), topic).toMatchObject({ status: 'bad-address' });
  expect(await send('ntfy', 'private')).toMatchObject({ status: 'misconfigured' });
  const wrong = { url: ntfy().url, token: `tk_${'x'.repeat(29)}` };
  const other = { url: new URL((await UrlReceiver.start()).url).origin };
  for (const settings of [wrong, other, { url: ntfy().url }])
    expect(await (await pagingNode({ ntfy: settings })).send('ntfy', 'ann')).toMatchObject({
      status: 'misconfigured',
    });
  const doctor = async (settings: object) =>
    codesOf(checkPaging, { config: { paging: pagingConfig({ ntfy: settings }).paging } });
  expect([await doctor(ntfy().settings), await doctor(wrong), await doctor(other)]).toEqual([
    [],
    ['PAGING_FAILING'],
    ['PAGING_FAILING'],
  ]);
});

it('takes the rate limit for a temporary failure', async () => {
  const { settings } = await startNtfy({
    'visitor-request-limit-burst': 1,
    'visitor-request-limit-replenish': '1h',
  });
  const { send } = await pagingNode({ ntfy: settings });
  await send('ntfy', 'ann');
  expect(await send('ntfy', 'ann')).toEqual({
    status: 'temporary',
    cause: 'the rate limit was reached',
    isThrottled: true,
  });
});

it("reads the day's quota, which clearing uses too", async () => {
  const { settings } = await startNtfy({ 'visitor-message-daily-limit': 3 });
  const { paging, send, sent } = await pagingNode({ ntfy: settings });
  await paging.cancel('ntfy', await sent('ntfy', 'ann'), never);
  expect(await paging.quota('ntfy', never)).toEqual({ left: 1, most: 3 });
  await sent('ntfy', 'ann');
  expect(await send('ntfy', 'ann')).toMatchObject({
    cause: "today's messages are used up",
    isThrottled: true,
  });
});

it('repeats a page that ntfy forbids by mistake, as it does among simultaneous requests', async () => {
  const server = await UrlReceiver.start();
  const { send } = await pagingNode({ ntfy: { ...ntfy().settings, url: new URL(server.url).origin } });
  const forbidden = { status: 403, body: '{"code":40301}' };
  server.server.on('request', () => {
    server.response = server.requests.length < 2 ? forbidden : { status: 200, body: '{"id":"a"}' };
  });
  expect(await send('ntfy', 'ann')).toMatchObject({ status: 'accepted' });
  expect(server.requests).toHaveLength(3);
});
