import { expect, it } from 'vitest';
import { UrlReceiver } from '../../../test/testkit/external/url-receiver.js';
import { CallbackOrigins } from './callback-origins.js';

it('gives a service on the internet only public addresses', () => {
  const webServers = ['http://localhost:1', 'http://10.0.0.1', 'http://a.internal', 'https://a.example.org/'];
  const origins = (callbackUrl?: string) =>
    new CallbackOrigins({ callbacks: true, callbackUrl }, () => ({ webServers }));
  expect(origins().forService('https://api.example.org')).toEqual(['https://a.example.org']);
  expect(origins().forPhones()).toHaveLength(4);
  expect(origins('https://b.example.org').forService('https://api.example.org')).toEqual([
    'https://b.example.org',
  ]);
});

it('puts the public URL first, and nodes that are not ready last', async () => {
  const nodes = [await UrlReceiver.start(), await UrlReceiver.start(), await UrlReceiver.start()] as const;
  nodes[0].response = nodes[1].response = { status: 503 };
  const webServers = nodes.map(({ url }) => new URL(url).origin);
  const [url, cutOff, ready] = webServers;
  const origins = new CallbackOrigins({ callbacks: true }, () => ({ url, webServers }));
  expect(await origins.readyFirst(origins.all)).toEqual([url, ready, cutOff]);
});

it('asks again if no node has responded in time', async () => {
  const nodes = [await UrlReceiver.start(), await UrlReceiver.start()] as const;
  nodes[0].response = { status: 503 };
  const webServers = nodes.map(({ url }) => new URL(url).origin);
  let requests = 0;
  nodes[1].server.on(
    'request',
    () => (nodes[1].response = (requests += 1) > 1 ? { status: 200 } : undefined),
  );
  const origins = new CallbackOrigins({ callbacks: true }, () => ({ webServers }));
  expect(await origins.readyFirst(webServers)).toEqual(webServers.toReversed());
});
