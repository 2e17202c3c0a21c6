import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startNginx } from '../testkit/external/nginx.js';
import { TcpProxy } from '../testkit/network/tcp-proxy.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

/** Ann reaches the server only at `origin`. With `talk`, she and Ben each write a message. */
async function converse(
  origin: string,
  webPort: number,
): Promise<{ ann: Person; talk: () => Promise<void> }> {
  const { address } = await startServer({ web_port: webPort, web_addresses: [origin] });
  const client = connect(address);
  const ben = await join(client, 'ben');
  const ann = await browser.person();
  // The server also names its own port to clients on its machine, which the page's policy forbids.
  ann.foreseen = new RegExp(`WebSocket handshake|:${webPort}/.*Content Security Policy`);
  await ann.signUp(origin, 'ann');
  await ann.talkTo('ben');
  let count = 0;
  const talk = async () => {
    count += 1;
    await ann.say('ben', `question ${count}`);
    await ann
      .messages('ben')
      .filter({ hasText: `question ${count}` })
      .getByText(t('conversation.sent'), { exact: true })
      .waitFor();
    const text = `reply ${count}`;
    await client.messages.sendMessage(
      { target: { case: 'username', value: 'ann' }, text, clientMessageId: `${count}` },
      ben,
    );
    await ann.messages('ben').getByText(text).waitFor();
    expect(await ann.messages('ben').count()).toBe(2 * count);
  };
  return { ann, talk };
}

it('sends calls and gets events over one WebSocket without a token in its URL, and replaces a broken one', async () => {
  const [port = 0] = await freePorts(1);
  const proxy = await TcpProxy.start(`127.0.0.1:${port}`);
  onTestFinished(() => proxy.close());
  const { ann, talk } = await converse(`http://${proxy.address}`, port);
  const { calls } = ann;
  await backgroundParts(ann.page);
  ann.nodesFail = true;
  const usesSocket = async () => {
    const { length } = calls.all;
    await talk();
    const events = calls.socketOf('Subscribe');
    // On a busy machine, a subscription gives up waiting for the socket.
    if (!events) proxy.cut();
    const made = calls.all.slice(length);
    return events !== undefined && made.length > 0 && made.every(({ socket }) => socket === events);
  };
  await eventually('the page uses only its WebSocket', usesSocket, 90_000);
  const open = () => calls.sockets.filter((socket) => !socket.isClosed()).map((socket) => socket.url());
  expect(open()).toEqual([`ws://${proxy.address}/holdfast.v1.StreamService/Exchange`]);

  proxy.blockAnswers();
  const talked = talk();
  await ann.unsent('ben').waitFor();
  await eventually('a response is lost', () => proxy.heldBack > 0);
  proxy.cut();
  await talked;
  await eventually('the page uses a new WebSocket', usesSocket, 90_000);
  expect(open()).toHaveLength(1);
});

it('falls back to requests behind a proxy without WebSockets', async () => {
  const [front = 0, port = 0] = await freePorts(2);
  await startNginx(
    `server { listen 127.0.0.1:${front}; location / { proxy_pass http://127.0.0.1:${port}; } }`,
    front,
  );
  const { ann, talk } = await converse(`http://127.0.0.1:${front}`, port);
  await talk();
  await talk();
  expect(ann.calls.sockets.length).toBeGreaterThan(0);
  expect(ann.calls.all.filter(({ socket }) => socket)).toEqual([]);
});
