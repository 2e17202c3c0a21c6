import { request, type IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { previewUserAgent } from '../../src/adapters/link-previews/web-get.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { MonitorClient } from '../../src/client/rpc/monitor-client.js';
import { NoticeClient } from '../../src/client/rpc/notice-client.js';
import { heartbeatLimits } from '../../src/model/content/monitors.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { startServer } from '../testkit/server/running-server.js';

async function startChannel() {
  const { address, webAddress } = await startServer();
  const { token } = await signUp([address], 'ann');
  const ann = clientOf([address]).as(token);
  const { id: conversationId } = await ann.groups.create({ title: 'Ops' });
  const monitors = MonitorClient.of(ann);
  const add = async (name: string) => {
    const { urls } = await monitors.createHeartbeat(conversationId, {
      name,
      periodSeconds: 86_400,
      graceSeconds: 0,
    });
    return {
      url: new URL(urls[0] ?? '', webAddress).href,
      shown: async () => (await monitors.listHeartbeats()).find((one) => one.name === name),
      alert: async () =>
        (await ann.listMessages({ target: { conversationId }, afterSeq: 0 })).items.find(({ text }) =>
          text.includes(`: ${name}*`),
        )?.text ?? '',
    };
  };
  return { ann, token, webAddress, conversationId, add };
}

/** Announces a body, and sends none of it. */
async function announce(url: string, length: number): Promise<number | undefined> {
  const sending = request(url, { method: 'POST', headers: { 'content-length': length } });
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    sending.on('response', resolve).on('error', reject).flushHeaders(),
  );
  sending.destroy();
  return response.statusCode;
}

it('takes the calls of Healthchecks and Uptime Kuma, and explains all others', async () => {
  const { add } = await startChannel();
  const calls = [
    ['GET', '/0', 200, 'up', 'ok'],
    ['HEAD', '/255', 200, 'down', ''],
    ['PUT', '/fail/', 200, 'down', 'ok'],
    ['POST', '/log', 200, 'waiting', 'ok'],
    ['GET', '/start', 200, 'waiting', 'ok'],
    ['GET', '?status=up&msg=OK&ping=', 200, 'up', 'ok'],
    ['GET', '?status=down', 200, 'down', 'ok'],
    ['GET', '/0?status=up&status=DOWN', 200, 'down', 'ok'],
    ['GET', '/fail?status=broken', 200, 'down', 'ok'],
    ['GET', '?status=broken', 400, 'waiting', 'status=up or status=down'],
    ['GET', '/256', 404, 'waiting', '/fail, /start, /log or an exit code'],
    ['GET', '/fail/now', 404, 'waiting', '/fail, /start, /log or an exit code'],
  ] as const;
  for (const [i, [method, suffix, status, state, text]] of calls.entries()) {
    const { url, shown } = await add(`job ${i}`);
    const response = await fetch(url + suffix, { method });
    const monitor = await shown();
    expect([suffix, response.status, monitor?.state]).toEqual([suffix, status, state]);
    expect(await response.text()).toContain(text);
    expect(monitor?.startTime !== undefined).toBe(suffix === '/start');
  }
});

it("a chat's link preview and a browser's prefetch are no calls", async () => {
  const { add } = await startChannel();
  const chrome =
    'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Safari/537.36';
  const { url, shown } = await add('job');
  await fetch(`${url}/fail`);
  for (const headers of [
    { 'user-agent': previewUserAgent },
    { 'user-agent': 'Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)' },
    { 'user-agent': 'Mozilla/5.0 (Windows NT 6.1; WOW64) SkypeUriPreview Preview/0.5' },
    { 'user-agent': 'Mattermost-Bot/1.1' },
    { 'user-agent': chrome, 'sec-purpose': 'prefetch;prerender' },
  ] as Record<string, string>[]) {
    expect([headers, (await fetch(url, { headers })).status, (await shown())?.state]).toEqual([
      headers,
      403,
      'down',
    ]);
  }
  for (const [i, [method, agent]] of (
    [
      ['GET', 'curl/8.5.0'],
      ['GET', 'Wget/1.21.4'],
      ['GET', chrome],
      ['POST', 'Mattermost-Bot/1.1'],
    ] as const
  ).entries()) {
    const other = await add(`job ${i}`);
    await fetch(other.url, { method, headers: { 'user-agent': agent } });
    expect([agent, (await other.shown())?.state]).toEqual([agent, 'up']);
  }
});

it('the end of a log reaches the alert, whatever its size and encoding', async () => {
  const { add } = await startChannel();
  const long = `${'copied a file\n'.repeat(200_000)}Größe: 0`;
  const cases = [
    ['/23', `${long.repeat(10)}!`, /exit code: 23[^]*Größe: 0!\n```$/],
    ['/fail', Buffer.from(`\ufeff${long}`, 'utf16le'), /\nGröße: 0\n```$/],
    ['/fail', Buffer.from('Gr\xf6\xdfe \x1b[31mfull', 'latin1'), /```\nGr\ufffd+e full\n```$/],
    ['?status=down&msg=disk+full', '', /```\ndisk full\n```$/],
  ] as const;
  for (const [i, [suffix, body, pattern]] of cases.entries()) {
    const { url, alert } = await add(`job ${i}`);
    expect((await fetch(url + suffix, { method: 'POST', body })).status).toBe(200);
    await expect.poll(alert).toMatch(pattern);
  }
});

it('refuses a wrong token and an oversized body without reading it, and the failure still pages', async () => {
  const { url, shown, alert } = await (await startChannel()).add('backup');
  expect(await announce(`${url.slice(0, -4)}AAAA/fail`, 2_000_000)).toBe(404);
  expect(await announce(url, heartbeatLimits.maxBodyBytes + 1)).toBe(413);
  expect((await shown())?.state).toBe('waiting');
  expect(await announce(`${url}/7`, heartbeatLimits.maxBodyBytes + 1)).toBe(413);
  await expect.poll(alert).toContain('exit code: 7');
});

it('a failure pages although its sender gives up in the middle of the log', async () => {
  const { url, alert } = await (await startChannel()).add('backup');
  const sending = request(`${url}/fail`, { method: 'POST', headers: { 'content-length': 1_000 } });
  sending.on('error', () => undefined).write('first line', () => sending.destroy());
  await expect.poll(alert).toContain('interrupted');
});

it("takes Opsgenie's pings with a bot's token, and tells the owners once of an unknown name", async () => {
  const { ann, token: session, webAddress, conversationId, add } = await startChannel();
  const bots = BotClient.of(ann, conversationId);
  await bots.create('genie');
  const { token } = await bots.createToken('genie', 'post', '');
  const { token: reader } = await bots.createToken('genie', 'read', '');
  const ping = async (path: string, authorization = `GenieKey ${token}`, init: RequestInit = {}) => {
    const response = await fetch(`${webAddress}/v2/heartbeats${path}`, {
      ...init,
      headers: { authorization },
    });
    const json = (await response.json()) as object;
    expect(json).toMatchObject({
      took: expect.any(Number) as number,
      requestId: expect.any(String) as string,
    });
    return { status: response.status, ...json };
  };
  const basic = `Basic ${btoa(`:${token}`)}`;
  const ways = [
    ['GET', '', undefined],
    ['POST', '', basic],
    ['PUT', `?apiKey=${token}`, ''],
    ['PATCH', '', undefined],
  ] as const;
  for (const [method, query, authorization] of ways) {
    const { shown } = await add(`Büro ${method}`);
    const pong = await ping(`/b%C3%9Cro%20${method}/ping${query}`, authorization, { method });
    expect([pong, await shown()]).toMatchObject([
      { status: 202, result: 'PONG - Heartbeat received' },
      { state: 'up' },
    ]);
  }

  const { shown } = await add('watchdog');
  const body = JSON.stringify({ status: 'resolved', groupKey: '{}:{}', alerts: [] });
  expect(await ping('/watchdog/ping', basic, { method: 'POST', body })).toMatchObject({ status: 202 });
  const { id: otherId } = await ann.groups.create({ title: 'Other' });
  await MonitorClient.of(ann).createHeartbeat(otherId, {
    name: 'foreign',
    periodSeconds: 60,
    graceSeconds: 0,
  });
  for (const key of ['', 'wrong', reader, session])
    expect(await ping('/watchdog/ping', `GenieKey ${key}`)).toMatchObject({ status: 401 });
  expect(await ping('/%zz/ping')).toMatchObject({ status: 422 });
  for (const path of ['', '/watchdog', '/watchdog/disable'])
    expect(await ping(path)).toMatchObject({
      status: 404,
      message: expect.stringContaining('supports only') as string,
    });
  expect([(await shown())?.state, await NoticeClient.of(ann).list()]).toEqual(['waiting', []]);
  for (const name of ['foreign', 'foreign', 'typo'])
    expect(await ping(`/${name}/ping`)).toMatchObject({ status: 404 });
  expect(await NoticeClient.of(ann).list()).toMatchObject([{ kind: 'alert-refused', count: 1 }]);
});
