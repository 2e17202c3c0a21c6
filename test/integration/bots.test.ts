import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { transformWithOxc } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { BotClient, type BotScope } from '../../src/client/rpc/bot-client.js';
import { OnCallClient } from '../../src/client/rpc/on-call-client.js';
import { botLimits } from '../../src/model/bots.js';
import { routes } from '../../src/server/routes.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { shared } from '../testkit/lifetime.js';
import { methodsOfScopes } from '../testkit/server/expected-access.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const server = shared(async () => startServer({ bots: { allowed_addresses: ['127.0.0.1'] } }));

/** A person with a group, in which there is a bot of the same name. */
async function world(name: string, scope: BotScope = 'post') {
  const servers = [server().address];
  const client = clientOf(servers).as((await signUp(servers, name)).token);
  const { id } = await client.groups.create({ title: name });
  const bots = BotClient.of(client, id);
  await bots.create(name);
  const {
    token,
    id: tokenId,
    webhookUrls: [url = ''],
  } = await bots.createToken(name, scope);
  const target = { conversationId: id };
  const texts = async () => {
    const { items } = await client.listMessages({ target, afterSeq: 2, pageSize: 200 });
    return items.map(({ text }) => text);
  };
  const say = async (text: string) =>
    client.sendMessage({ target, text, clientMessageId: String(Math.random()) });
  return { id, client, bots, token, tokenId, url, texts, say };
}

async function answerTo(
  url: string,
  body?: string | Buffer<ArrayBuffer>,
  more: RequestInit = {},
): Promise<string> {
  const response = await fetch(url, { method: 'POST', ...(body !== undefined && { body }), ...more });
  return `${response.status} ${await response.text()}`;
}

/** Calls a method without streams as JSON. Returns the reason of a refusal. */
async function reasonOf(token: string, method: string, request: object = {}): Promise<string> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const answer = await answerTo(`${server().webAddress}/${method}`, JSON.stringify(request), { headers });
  return /"reason":"(\w+)"/.exec(answer)?.[1] ?? 'OK';
}

function start(program: string, args: readonly string[], variables: Record<string, string>) {
  const child = spawn(program, args, {
    env: { ...process.env, no_proxy: '*', ...variables },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void child.kill());
  return child;
}

it('a webhook takes JSON and forms whatever their type says, and answers as Slack does', async () => {
  const { url, texts, bots, tokenId } = await world('ann');
  const first = await fetch(url, { method: 'POST', body: '{"text": "a"}' });
  expect([first.status, await first.text(), first.headers.get('holdfast-seq')]).toEqual([200, 'ok', '3']);
  expect(first.headers.get('content-type')).toMatch(/^text\/plain/);
  const forms = [`payload=${encodeURIComponent('{"text": "b & c"}')}`, 'payload={"text": "d + e & f"}'];
  for (const body of [...forms, Buffer.from('\ufeff{"text": "ü"}\r\n', 'utf16le')])
    expect(await answerTo(url, body)).toBe('200 ok');
  const headers = { accept: 'application/json', 'idempotency-key': 'one' };
  for (const _ of [1, 2])
    expect(await answerTo(url, '{"text": "g"}', { headers })).toBe('200 {"ok":true,"seq":7}');
  expect(await answerTo(`${url}/3`, '{"text": "A"}', { method: 'PUT' })).toBe('200 ok');
  expect(await answerTo(`${url}/7`, undefined, { method: 'DELETE' })).toBe('200 ok');
  expect(await texts()).toEqual(['A', 'b & c', 'd + e & f', 'ü', '']);

  expect(await answerTo(url, '{\n "text": "a"\n "b": 1}')).toMatch(
    /^400 invalid_payload: line 3, column 2: comma expected/,
  );
  expect(await answerTo(url, Buffer.from('{\n"text": "ü"}', 'latin1'))).toBe(
    '400 invalid_payload: line 2: the body is not valid UTF-8',
  );
  expect(await answerTo(url, '{}')).toMatch(/^400 missing_text_or_fallback_or_attachments/);
  for (const depth of [90_000, 200_000])
    expect(await answerTo(url, '['.repeat(depth))).toMatch(/^400 invalid_payload/);
  expect(await answerTo(url, ' '.repeat(1_100_000))).toMatch(/^413 /);
  expect(await answerTo(url, undefined, { method: 'GET' })).toMatch(/^405 /);
  const reader = await bots.createToken('ann', 'read');
  expect(await answerTo(url.replace(/hf1_.*/, reader.token), '{"text": "a"}')).toMatch(
    /^403 action_prohibited/,
  );
  expect(
    await answerTo(
      url.replace(/hf1_.*/, (await signUp([server().address], 'person')).token),
      '{"text": "a"}',
    ),
  ).toMatch(/^403 /);
  await bots.revokeToken('ann', tokenId);
  for (const gone of [url, `${url}x`])
    expect(await answerTo(gone, '{"text": "a"}')).toMatch(/^404 no_service/);
});

it('a sender that is too fast gets the status on which it tries again', async () => {
  const { url } = await world('ben');
  const { posts } = botLimits;
  const { burst } = posts;
  posts.burst = 10;
  onTestFinished(() => void (posts.burst = burst));
  const flood = async (agent: string) => {
    for (;;) {
      const response = await fetch(url, { method: 'POST', body: '{}', headers: { 'user-agent': agent } });
      await response.text();
      if (response.status !== 400) return [response.status, response.headers.get('retry-after')];
    }
  };
  expect([await flood('curl/8'), await flood('Alertmanager/0.28.1')]).toEqual([
    [429, '1'],
    [503, '1'],
  ]);
});

it('a token can call the methods of its scope and no others, and only in its group', async () => {
  const { bots, id } = await world('cat');
  const unary = routes.flatMap(({ kind, method }) =>
    kind === 'unary' && !method.parent.typeName.includes('internal') ? [method] : [],
  );
  const path = ({ parent, name }: (typeof unary)[number]) => `${parent.typeName}/${name}`;
  const guarded: typeof unary = [];
  for (const method of unary)
    if ((await reasonOf('', path(method))).startsWith('TOKEN_')) guarded.push(method);
  expect(guarded.length).toBeGreaterThan(100);
  for (const scope of ['post', 'manage'] as const) {
    const { token } = await bots.createToken('cat', scope);
    const open: string[] = [];
    for (const method of guarded)
      if ((await reasonOf(token, path(method))) !== 'BOT_SCOPE_DENIED') open.push(method.name);
    const streams = ['Subscribe', 'Upload', 'Download'];
    expect(open.sort()).toEqual([...methodsOfScopes[scope]].filter((name) => !streams.includes(name)).sort());
  }
  const tokens = await Promise.all(
    (['post', 'read', 'write'] as const).map(async (scope) => (await bots.createToken('cat', scope)).token),
  );
  const other = await world('dan');
  const send = 'holdfast.v1.MessageService/SendMessage';
  const outcomes = async (token: string) => [
    await reasonOf(token, 'holdfast.v1.MessageService/ListMessages', { conversationId: id }),
    await reasonOf(token, send, { conversationId: id, text: 'a', clientMessageId: 'a' }),
    await reasonOf(token, send, { conversationId: other.id, text: 'a', clientMessageId: 'a' }),
    await reasonOf(token, send, { username: 'dan', text: 'a', clientMessageId: 'a' }),
    await reasonOf(token, 'holdfast.v1.ConversationService/GetConversation', { username: 'dan' }),
    await reasonOf(token, 'holdfast.v1.ConversationService/UpdateGroup', { conversationId: id, topic: 'a' }),
    (await fetch(`${server().webAddress}/files/a`, { headers: { authorization: `Bearer ${token}` } }))
      .status === 403,
  ];
  const no = 'BOT_SCOPE_DENIED';
  expect(await Promise.all(tokens.map(outcomes))).toEqual([
    [no, no, no, no, no, no, true],
    ['OK', no, no, no, no, no, false],
    ['OK', 'OK', 'CONVERSATION_NOT_FOUND', no, no, no, false],
  ]);
});

it('a loop through the API ends, and a retry of its last message is answered', async () => {
  const { token, id } = await world('eve', 'write');
  const send = async (i: number) =>
    reasonOf(token, 'holdfast.v1.MessageService/SendMessage', {
      conversationId: id,
      text: 'a',
      clientMessageId: `m${i}`,
    });
  await reasonOf(token, 'holdfast.v1.MessageService/ListMessages', { conversationId: id });
  for (let i = 1; i <= 20; i += 1) expect(await send(i)).toBe('OK');
  expect([await send(21), await send(20)]).toEqual(['BOT_LOOP', 'OK']);
});

it('an operator can turn outgoing calls off', async () => {
  const servers = [
    (await startServer({ bots: { outgoing: false, allowed_addresses: ['127.0.0.1'] } })).address,
  ];
  const client = clientOf(servers).as((await signUp(servers, 'ann')).token);
  const bots = BotClient.of(client, (await client.groups.create({ title: 'Ops' })).id);
  await bots.create('relay');
  const made = bots.createHook('relay', {
    url: server().webAddress,
    events: [],
    command: 'a',
    withBots: false,
  });
  await expect(made).rejects.toMatchObject({ reason: 'HOOK_URL_INVALID' });
});

it('the example in shell reports a job in one message', async () => {
  const { url, texts } = await world('shell');
  const child = start('sh', ['examples/bots/notify.sh', 'sh', '-c', 'exit 3'], { HOLDFAST_WEBHOOK: url });
  expect((await once(child, 'exit'))[0]).toBe(3);
  expect(await texts()).toEqual(['🔴 *Failed with status 3: sh -c exit 3*']);
});

it('the example in Python answers a slash command, and nobody who has not signed', async () => {
  const { bots, texts, say } = await world('python');
  const [port = 0] = await freePorts(1);
  const url = `http://127.0.0.1:${port}/`;
  const { secret } = await bots.createHook('python', { url, events: [], command: 'roll', withBots: false });
  await once(
    start('python3', ['examples/bots/roll.py', String(port)], { HOLDFAST_SECRET: secret }).stdout,
    'data',
  );
  await say('/roll 1');
  await expect.poll(texts).toEqual(['/roll 1', 'python rolls *1*']);
  const headers = {
    'webhook-timestamp': String(Math.floor(Date.now() / 1_000)),
    'webhook-signature': 'v1,AAAA',
  };
  expect(await answerTo(url, '{}', { headers })).toMatch(/^401 /);
});

it('the example in TypeScript answers through the API, until its token is revoked', async () => {
  const { token, tokenId, bots, texts, say } = await world('typescript', 'write');
  const file = join(await temporaryFolder(), 'ping.mjs');
  for (const path of ['package.json', 'dist/library'])
    await cp(path, join(file, '../node_modules/holdfast', path), { recursive: true });
  await writeFile(
    file,
    (await transformWithOxc(await readFile('examples/bots/ping.ts', 'utf8'), 'ping.ts')).code,
  );
  const child = spawn(process.execPath, [file, server().webAddress], { env: { HOLDFAST_TOKEN: token } });
  onTestFinished(() => void child.kill());
  let complaints = '';
  child.stderr.on('data', (part: Buffer) => (complaints += part.toString()));
  await once(child.stdout, 'data');
  await say('ping');
  await expect.poll(texts).toEqual(['ping', 'pong']);
  await bots.revokeToken('typescript', tokenId);
  await eventually('its stream has ended', () => complaints.includes('SESSION_ENDED'));
});

it('tells a bot that may read who is on call, and nothing else about a schedule', async () => {
  const { client, bots, token } = await world('rota', 'read');
  const layers = [{ people: ['rota'], start: '2020-01-06T09:00', turnHours: 168, restrictions: [] }];
  await OnCallClient.of(client).create({ name: 'primary', timeZone: 'UTC', layers, owners: [] });
  const as = (secret: string) => OnCallClient.of(clientOf([server().address]).as(secret));
  expect(await as(token).who('primary')).toMatchObject({ shift: { username: 'rota' } });
  const poster = await bots.createToken('rota', 'post');
  for (const request of [async () => as(token).get('primary'), async () => as(poster.token).who('primary')])
    await expect(request()).rejects.toMatchObject({ reason: expect.stringMatching(/^BOT/) as unknown });
});
