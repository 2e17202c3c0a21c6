import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createPlainServer, type IncomingMessage } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { WebhookRelay } from '../../src/rpc/http/webhook-relay.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';

// Node.js reads NODE_EXTRA_CA_CERTS only at its start.
const relayOnce = `
  import { readFileSync } from 'node:fs';
  // The probe's deadline is too short for a busy machine.
  AbortSignal.timeout = () => undefined;
  const [module, url, ca] = process.argv.slice(1);
  const { WebhookRelay } = await import(module);
  const relay = new WebhookRelay(() => [url], () => readFileSync(ca));
  const request = { method: 'POST', url: '/hooks/token', headers: {} };
  const target = await relay.targetFor(request);
  process.stdout.write(target ? (await relay.send(target, request, Buffer.from('{}'))).text : 'no target');
`;
const compiled = new URL('../../dist/rpc/http/webhook-relay.js', import.meta.url).href;

it.each([
  ['tls.ca', 'ok'],
  ['NODE_EXTRA_CA_CERTS', 'ok'],
  ['neither', 'no target'],
])('relaying to a node whose authority is in %s gives "%s"', async (trustedBy, result) => {
  const [own, other] = await Promise.all([makeCertificate(), makeCertificate()]);
  const server = createServer(await readCertificate(own), ({ url }, response) =>
    response.end(url === '/readyz' ? 'ready\n' : 'ok'),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const authorityIn = (setting: string): string => (setting === trustedBy ? own : other).ca;
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--input-type=module', '--eval', relayOnce, compiled, url, authorityIn('tls.ca')],
    { env: { NODE_EXTRA_CA_CERTS: authorityIn('NODE_EXTRA_CA_CERTS') } },
  );
  expect(stdout).toBe(result);
});

it("reaches a node's name in the chat's zone without DNS", async () => {
  const name = 'beta.chat.test';
  const files = await readCertificate(await makeCertificate(name));
  const server = createServer(files, (_, response) => response.end('ready\n')).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `https://${name}:${(server.address() as AddressInfo).port}`;
  const relay = new WebhookRelay(
    () => [url],
    () => files.ca,
    (host) => (host === name ? ['127.0.0.1'] : []),
  );
  await expect.poll(async () => (await relay.targetFor({ headers: {} } as IncomingMessage))?.url).toBe(url);
});

it.each([
  ['beta.test', 'ok'],
  ['192.0.2.1', 'ok'],
  ['other.test', undefined],
])('reaches a node that has announced %s at the host of its Raft address', async (name, result) => {
  const files = await readCertificate(await makeCertificate('beta.test', '192.0.2.1'));
  const server = createServer(files, ({ url }, response) =>
    response.end(url === '/readyz' ? 'ready\n' : 'ok'),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `https://${name}:${(server.address() as AddressInfo).port}`;
  const relay = new WebhookRelay(
    () => [],
    () => files.ca,
    undefined,
    () => [{ url, host: '127.0.0.1' }],
  );
  const request = { method: 'POST', url: '/hooks/token', headers: {} } as IncomingMessage;
  const relayed = async () => {
    const target = await relay.targetFor(request);
    return target && (await relay.send(target, request, Buffer.from('{}'))).text;
  };
  await expect.poll(relayed, { timeout: 20_000 }).toBe(result);
});

it('uses the plain web port of another node only if the workspace has no HTTPS address', async () => {
  const server = createPlainServer((_, response) => response.end('ready\n')).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const targetWith = async (announced: string[]) => {
    const ports = [{ url: `http://beta.test:${port}`, host: '127.0.0.1' }];
    const relay = new WebhookRelay(
      () => announced,
      () => undefined,
      undefined,
      () => ports,
    );
    return relay.targetFor({ headers: {} } as IncomingMessage);
  };
  await expect.poll(async () => targetWith([]), { timeout: 20_000 }).toBeDefined();
  expect(await targetWith([`https://127.0.0.1:${port}`])).toBeUndefined();
});
