import { once } from 'node:events';
import { createServer, get } from 'node:https';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../harness/free-port.js';
import { MailServer } from '../../../test/testkit/external/mail-server.js';
import { UrlReceiver } from '../../../test/testkit/external/url-receiver.js';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { detourAgent } from '../../adapters/outbound-http/detour-agent.js';
import { requestUrl } from '../../adapters/outbound-http/request-url.js';
import { serviceOf } from '../../adapters/outbound-http/ways.js';
import { HookPost } from '../../adapters/outgoing-hooks/hook-post.js';
import { PushPost } from '../../adapters/push/push-post.js';
import { WebPush } from '../../adapters/push/web-push.js';
import { AccessTokens } from '../../adapters/smtp/access-tokens.js';
import { SmtpMail } from '../../adapters/smtp/smtp-mail.js';
import { Detours } from './detours.js';
import { TunnelRelay, type RelayConfig } from './tunnel-relay.js';
import type { TunnelStream } from './tunnel.js';

const never = new AbortController().signal;
const config = {
  push: { allowed: ['127.0.0.1'] },
  bots: { outgoing: true, allowed: ['127.0.0.1'] },
} as unknown as RelayConfig;

/** A call of `Tunnel` without gRPC. Without a relay, the other node is silent. */
function callOf(relay?: TunnelRelay) {
  return () => {
    const handler = relay?.serve((bytes) => stream.push(bytes));
    const write = (bytes: Buffer, _: unknown, done: () => void) => {
      handler?.take(bytes);
      done();
    };
    const stream: Duplex = new Duplex({ objectMode: true, read: () => undefined, write });
    return Object.assign(stream, { cancel: () => handler?.close?.() }) as unknown as TunnelStream;
  };
}

/** Nothing listens on `port`, but the node gamma reaches the service there. Beta is as blocked as this node. */
async function blockedNode(servicePort: number, { gammaConfig = config, isBetaSilent = false } = {}) {
  const [port = 0] = await freePorts(1);
  const [beta, gamma] = [new TunnelRelay({}), new TunnelRelay(gammaConfig)];
  const connect = gamma.connect.bind(gamma);
  vi.spyOn(gamma, 'connect').mockImplementation(async (to, signal) =>
    connect({ ...to, port: servicePort }, signal),
  );
  const relays = new Map([
    ['beta', callOf(isBetaSilent ? undefined : beta)],
    ['gamma', callOf(gamma)],
  ]);
  const detours = new Detours({ nodeId: 'alpha', config, relays: () => relays });
  await detours.listen();
  onTestFinished(() => detours.close());
  const configure = () => gamma.allow({ host: '127.0.0.1', port: servicePort });
  const messages = () => detours.conditions.map(({ message }) => message);
  const { detour } = detours;
  if (!detour) throw new Error('the port is closed');
  return { port, detour, configure, messages, relay: detours.relay };
}

async function receiver() {
  const service = await UrlReceiver.start();
  return { service, servicePort: Number(new URL(service.url).port) };
}

it.each([false, true])(
  "sends a provider's request once, through the node that can connect (silent node: %s)",
  async (isBetaSilent) => {
    const { service, servicePort } = await receiver();
    const { port, detour, configure, messages } = await blockedNode(servicePort, { isBetaSilent });
    configure();
    const response = await requestUrl(`http://127.0.0.1:${port}/page`, {
      json: { text: 'fire' },
      signal: never,
      detour,
    });
    expect([response, service.texts]).toEqual([{ status: 200, body: 'OK' }, ['fire']]);
    await expect
      .poll(messages)
      .toEqual([`alpha can't connect to 127.0.0.1:${port}, so its notifications go through other nodes.`]);
  },
);

it('connects by itself if it can', async () => {
  const { service, servicePort } = await receiver();
  const { detour, messages } = await blockedNode(0);
  expect(await requestUrl(`http://127.0.0.1:${servicePort}`, { signal: never, detour })).toMatchObject({
    status: 200,
  });
  expect([service.requests.length, messages()]).toEqual([1, []]);
});

it.each([
  ['the other nodes have not configured the destination', false, ''],
  ['the token is wrong', true, 'x'],
])('reports its own failure if %s', async (_, isConfigured, suffix) => {
  const { service, servicePort } = await receiver();
  const { port, detour, configure, messages } = await blockedNode(servicePort);
  if (isConfigured) configure();
  const response = await requestUrl(`http://127.0.0.1:${port}`, {
    signal: never,
    detour: { ...detour, token: detour.token + suffix },
  });
  expect([response.problem, service.requests, messages()]).toEqual([
    'the connection failed (ECONNREFUSED)',
    [],
    [],
  ]);
});

it.each([
  [
    config,
    200,
    ["alpha can't connect to an outgoing webhook's receiver, so its notifications go through other nodes."],
  ],
  [{}, 0, []],
])(
  "calls a hook only if the other node's rules allow its address too: %#",
  async (gammaConfig, status, expected) => {
    const { servicePort } = await receiver();
    const { port, detour, messages } = await blockedNode(servicePort, { gammaConfig });
    const hooks = new HookPost(['127.0.0.1'], undefined, undefined, detour);
    expect(
      await hooks.call({ url: `http://127.0.0.1:${port}`, headers: {}, body: '{}' }, never),
    ).toMatchObject({ status });
    await expect.poll(messages).toEqual(expected);
  },
);

it('sends an email, and says why if no node can connect', async () => {
  const server = await MailServer.start();
  const { port, detour, configure } = await blockedNode(server.port);
  const mail = new SmtpMail({ ...server.settings, port, detour });
  const letter = { to: 'ann@example.org', subject: 'Fire', text: 'Fire' };
  expect(await mail.send(letter)).toMatchObject({ result: 'down', problem: 'connection' });
  configure();
  expect(await mail.send(letter)).toMatchObject({ result: 'accepted' });
  expect(await server.received(1)).toMatchObject([{ to: 'ann@example.org' }]);
});

it("gets a mail server's access token", async () => {
  const { service, servicePort } = await receiver();
  const { port, detour, configure } = await blockedNode(servicePort);
  configure();
  service.response = { status: 200, body: '{"access_token":"t"}' };
  const settings = { tokenUrl: `http://127.0.0.1:${port}/token`, clientId: 'id', clientSecret: 'secret' };
  expect(await new AccessTokens(settings, () => 0, never, detour).get()).toBe('t');
});

it("checks the service's certificate itself, so that the other node can read nothing", async () => {
  const { cert, key, ca } = await readCertificate(await makeCertificate('127.0.0.1'));
  const server = createServer({ cert, key }, (_, response) => response.end('x'.repeat(200_000)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port, detour, configure } = await blockedNode((server.address() as AddressInfo).port);
  configure();
  const lengthWith = async (trust: object) => {
    const agent = detourAgent('https:', { ...trust, detour, connecting: () => never });
    const [response] = (await once(get(`https://127.0.0.1:${port}`, { agent }), 'response')) as [
      IncomingMessage,
    ];
    return (await text(response)).length;
  };
  expect(await lengthWith({ ca })).toBe(200_000);
  await expect(lengthWith({})).rejects.toThrow(/certificate/);
});

/** The service as this node sees it, and as the others do. */
async function twoViews() {
  const [forOthers, forThisNode] = [await UrlReceiver.start(), await UrlReceiver.start()];
  const { detour, configure, messages, relay } = await blockedNode(Number(new URL(forOthers.url).port));
  configure();
  relay.allow(serviceOf(forThisNode.url));
  const page = async () => (await requestUrl(forThisNode.url, { json: {}, signal: never, detour })).status;
  const counts = () => [forThisNode.requests.length, forOthers.requests.length];
  return { forOthers, forThisNode, detour, page, counts, messages };
}

const faults: Record<string, (service: UrlReceiver) => void> = {
  'responds with 503': (service) => (service.response = { status: 503 }),
  'responds with 403': (service) => (service.response = { status: 403 }),
  'reads the request and hangs': (service) => (service.response = undefined),
  'resets the connection': ({ server }) => server.on('request', ({ socket }) => socket.resetAndDestroy()),
};

it.each(Object.entries(faults))(
  'sends through another node at once, and reports it, if the service %s for this node only',
  async (_, breakService) => {
    const { forThisNode, page, counts, messages } = await twoViews();
    breakService(forThisNode);
    expect(await page()).toBe(200);
    const [before] = counts();
    expect([await page(), counts()]).toEqual([200, [before, 2]]);
    await expect
      .poll(messages, { timeout: 10_000 })
      .toEqual([
        expect.stringContaining(`alpha gets errors or no response from ${new URL(forThisNode.url).host},`),
      ]);
  },
);

it.each([
  ['push', 503],
  ['push', undefined],
  ['hook', 503],
  ['hook', undefined],
])('sends a %s through another node at once if this one gets the status %s', async (kind, status) => {
  const { forThisNode, detour, counts } = await twoViews();
  forThisNode.response = status === undefined ? undefined : { status };
  const allowed = ['127.0.0.1'];
  const poster = new PushPost({ contact: 'mailto:ann@example.org', allowed, detour });
  onTestFinished(() => poster.close());
  const keys = new WebPush({
    poster,
    allowed,
    elapsed: () => 0,
    logger: { warn: () => undefined },
  }).newKeyPair();
  const device = { endpoint: forThisNode.url, key: keys.publicKey, secret: Buffer.alloc(16), withText: true };
  const response = await (kind === 'push'
    ? poster.post(device, { text: 'fire', subject: 'fire', urgent: true, lifetime: 60 }, keys)
    : new HookPost(allowed, undefined, undefined, detour).call(
        { url: forThisNode.url, headers: {}, body: '{}' },
        never,
      ));
  expect([response.status, counts()]).toEqual([200, [1, 1]]);
});

it('never routes around a rate limit', async () => {
  const { forOthers, forThisNode, page, counts } = await twoViews();
  forThisNode.response = { status: 429 };
  expect([await page(), await page(), counts(), forOthers.probes]).toEqual([429, 429, [2, 0], 0]);
});

it("doesn't get another node's quota through an error just after a rate limit", async () => {
  const { forThisNode, page, counts } = await twoViews();
  forThisNode.response = { status: 429 };
  await page();
  forThisNode.response = { status: 403 };
  expect([await page(), await page(), counts()]).toEqual([403, 403, [3, 0]]);
});

it('reports a fault that its first test has missed, although nothing more is sent', async () => {
  const { forOthers, forThisNode, page, messages } = await twoViews();
  forOthers.response = forThisNode.response = { status: 503 };
  // The second request takes the next way.
  expect([await page(), await page()]).toEqual([503, 503]);
  await expect.poll(() => [forThisNode.probes, forOthers.probes]).toEqual([2, 4]);
  forOthers.response = { status: 200 };
  await expect.poll(messages, { timeout: 25_000 }).toEqual([expect.stringContaining('gets errors')]);
}, 40_000);

it('sends nothing twice, and probes once, if the service is slow for everyone', async () => {
  const { forOthers, forThisNode, page, counts } = await twoViews();
  forOthers.response = { status: 200, delay: 1_200 };
  // The requests outlast the comparison.
  forThisNode.server.on('request', ({ method }) => {
    forThisNode.response = { status: 200, delay: method === 'HEAD' ? 1_200 : 4_000 };
  });
  const pages = Promise.all([page(), page(), page()]);
  expect([await pages, counts()]).toEqual([
    [200, 200, 200],
    [3, 0],
  ]);
  expect([forThisNode.probes, forOthers.probes]).toEqual([1, 2]);
}, 20_000);

it('sends nothing twice, blames no node, and takes the ways in turn if the service is down for everyone', async () => {
  const { forOthers, forThisNode, page, counts, messages } = await twoViews();
  forOthers.response = forThisNode.response = { status: 503 };
  for (let i = 0; i < 6; i += 1) expect(await page()).toBe(503);
  // One comparison for the requests, and one for the condition.
  await expect.poll(() => [forThisNode.probes, forOthers.probes]).toEqual([2, 4]);
  expect([counts(), messages()]).toEqual([[3, 3], []]);
});

it('takes its own way again after five minutes', async () => {
  const { forThisNode, page } = await twoViews();
  forThisNode.response = { status: 503 };
  await page();
  forThisNode.response = { status: 204 };
  expect(await page()).toBe(200);
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 300_000);
  onTestFinished(() => clock.mockRestore());
  expect(await page()).toBe(204);
});

it.each([
  [{ answer: '421 4.3.2 Service not available' }, 1],
  [{ answer: '554 5.7.1 Access denied' }, 1],
  [{ closes: true }, 1],
  [{ closes: false }, 1],
  [{ answer: '421 4.7.0 Too many connections' }, 0],
  [{ answer: '421 Too many concurrent SMTP connections; please try again later.' }, 0],
])('sends an email through another node, unless the greeting is a rate limit: %j', async (trouble, count) => {
  const [forOthers, forThisNode] = [await MailServer.start(), await MailServer.start()];
  const { detour, configure } = await blockedNode(forOthers.port);
  configure();
  forThisNode.trouble = { at: 'greeting', ...trouble };
  const mail = new SmtpMail({ ...forThisNode.settings, detour });
  const onReady = vi.fn(async () => Promise.resolve());
  for (const sent of [count, 2 * count]) {
    await mail.send({ to: 'ann@example.org', subject: 'Fire', text: 'Fire' }, onReady);
    expect([forOthers.letters.length, onReady.mock.calls.length]).toEqual([sent, sent]);
  }
});
