import { once } from 'node:events';
import { connect } from 'node:http2';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { maxJsonValues } from '../../src/transport/slack/arguments.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';
import { startServer } from '../testkit/server/running-server.js';

/** A server with TLS, and a bot that calls it over HTTP/2. */
async function start() {
  const tls = await makeCertificate();
  const { ca } = await readCertificate(tls);
  const { address, webAddress } = await startServer({ tls });
  const client = clientOf([address], undefined, ca);
  const ann = client.as((await client.signUp({ username: 'ann', password, deviceName: 'test' })).saved.token);
  const bots = BotClient.of(ann, (await ann.groups.create({ title: 'Ops', usernames: [] })).id);
  await bots.create('app');
  const { token } = await bots.createToken('app', 'write', '');
  const session = connect(webAddress, { ca });
  onTestFinished(() => session.destroy());
  const post = (to: string, body = '', headers: object = {}) => {
    const { pathname } = new URL(to, `${webAddress}/slack/api/`);
    return session
      .request({ ':method': 'POST', ':path': pathname, authorization: `Bearer ${token}`, ...headers })
      .end(body);
  };
  const call = async (...request: Parameters<typeof post>) =>
    JSON.parse(await text(post(...request))) as Record<string, string>;
  return { ca, session, post, call };
}

it('serves uploads over HTTP/2, and Socket Mode over TLS', async () => {
  const { ca, call } = await start();
  const { url = '' } = await call('apps.connections.open');
  expect(url).toMatch(/^wss:\/\/127\.0\.0\.1:/);
  const socket = new WebSocket(url, { ca });
  onTestFinished(() => socket.terminate());
  expect(String(await once(socket, 'message'))).toContain('"hello"');
  const { upload_url: to = '' } = await call('files.getUploadURLExternal', 'filename=a.txt&length=1000000');
  const form = `--b\r\ncontent-disposition: form-data; name="body"\r\n\r\n${'x'.repeat(1_000_000)}\r\n--b--`;
  expect(await call(to, form, { 'content-type': 'multipart/form-data; boundary=b' })).toEqual({ ok: true });
});

it("counts an unread answer towards the server's memory", async () => {
  const { session, post, call } = await start();
  for (let i = 0; i < 10; i += 1)
    await call('chat.postMessage', JSON.stringify({ channel: 'ops', text: '&'.repeat(16_000) }));
  const held = async () =>
    Number(
      /^holdfast_call_memory_bytes (\d+)/m.exec(await text(session.request({ ':path': '/metrics' })))?.[1],
    );
  const unread = post('conversations.history', 'channel=ops');
  await once(unread, 'response');
  expect(await held()).toBeGreaterThan(800_000);
  await text(unread);
  await expect.poll(held).toBeLessThan(100_000);
});

it('refuses a body with very many values, but not a text with as many brackets', async () => {
  const { call } = await start();
  const many = `[${'{},'.repeat(maxJsonValues)}{}]`;
  const deep = `{"a":${'['.repeat(10_000)}${']'.repeat(10_000)}}`;
  for (const body of [`{"a":"\\\\","b":${many}}`, `blocks=${many}`, deep, 'a&'.repeat(maxJsonValues)])
    expect(await call('auth.test', body)).toMatchObject({ ok: false });
  expect(await call('auth.test', JSON.stringify({ text: `"${many}` }))).toMatchObject({ ok: true });
});
