import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { heartbeatEndpoint } from '../../src/features/paging/monitors/heartbeat-requests.js';
import { opsgenieHeartbeatEndpoint } from '../../src/features/paging/monitors/http/opsgenie-requests.js';
import type { Endpoint, HttpContext } from '../../src/rpc/http/endpoint.js';
import { discardUnreadBody } from '../../src/rpc/http/request-stream.js';
import { WebhookRelay } from '../../src/rpc/http/webhook-relay.js';
import { RequestMemory } from '../../src/rpc/limits/request-memory.js';
import { RequestLog } from '../../src/rpc/request-log.js';

const path = `/hooks/heartbeat/hb1_${'a'.repeat(65)}`;
const log = `${'copied a file\n'.repeat(300_000)}disk full`;

async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** The endpoint on a node without a majority. `checkStatus`: the ready node's response to `/log`. */
async function startRelay({ handle }: Endpoint, checkStatus = 200) {
  const received: string[] = [];
  const ready = await listen((request, response) => {
    if (request.url === '/readyz') response.end('ready\n');
    else if (request.url?.endsWith('/log')) response.writeHead(checkStatus).end();
    else void text(request).then((body) => response.end(String(received.push(`${request.url}\n${body}`))));
  });
  const context = {
    call: { address: '' },
    log: new RequestLog(pino({ level: 'silent' })),
    hold: new RequestMemory().begin(undefined),
    relay: new WebhookRelay(
      () => [ready],
      () => undefined,
    ),
  } as HttpContext;
  const origin = await listen((request, response) => {
    discardUnreadBody(request, response);
    void handle(context, request, response);
  });
  // The probe's deadline is short for a busy machine.
  await expect.poll(async () => context.relay?.targetFor({ headers: {} } as never)).toBeDefined();
  return { origin, received };
}

it('relays the end of a long log once the other node has accepted the token', async () => {
  const { origin, received } = await startRelay(heartbeatEndpoint);
  expect((await fetch(`${origin}${path}/23`, { method: 'POST', body: log })).status).toBe(200);
  expect(received).toEqual([`${path}/fail?exit=23\n${'copied a file\n'.repeat(19)}disk full`]);
});

it('reads at most 1 MiB without that, and still relays the failure in the form that 0.5.0 knows', async () => {
  const { origin, received } = await startRelay(heartbeatEndpoint, 404);
  expect((await fetch(origin + path, { method: 'POST', body: log })).status).toBe(413);
  expect((await fetch(`${origin}${path}?status=down`, { method: 'POST', body: log })).status).toBe(413);
  expect(received).toEqual([
    `${path}/fail?exit=0\n[The rest of the log was too long, too slow or interrupted.]`,
  ]);
});

it("relays Opsgenie's ping with its key", async () => {
  const { origin, received } = await startRelay(opsgenieHeartbeatEndpoint);
  await fetch(`${origin}/v2/heartbeats/backup/ping`, { headers: { authorization: 'GenieKey secret' } });
  expect(received).toEqual(['/v2/heartbeats/backup/ping?apiKey=secret\n']);
});
