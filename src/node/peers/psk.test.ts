import { once } from 'node:events';
import { Socket, connect, createServer, type AddressInfo, type Server } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { accessWith } from '../../../test/testkit/network/peer-access.js';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { uncheckedNode } from '../../../test/testkit/server/stub-policy.js';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { defaultLimits } from '../../config/limits-config.js';
import { GrpcServer } from '../../transport/grpc/grpc-server.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import { Certificates } from '../../transport/network/certificates.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { duplex } from '../../rpc/route.js';
import { NodeClient } from './node-client.js';
import { hasPrivatePort } from './peer-endpoints.js';
import { connectWithPsk } from '../../transport/peer-channel/psk-credentials.js';

type SecretSource = () => string | undefined;

const host = '127.0.0.1';
const key = 'the secret that is never sent';
const text = 'meet me at the lighthouse';
const node = { nodeId: 'n2', clusterId: 'c1', sender: 'n1', raftHost: host, secret: 'the bearer secret' };
const logger = pino({ level: 'silent' });

/** Starts a node whose stream of commits repeats what it gets. Returns its port. */
async function startNode(secret: SecretSource = () => key, certificates?: Certificates): Promise<number> {
  const base = {
    limits: new RequestLimits(defaultLimits, Date.now),
    cluster: { peerAccess: accessWith(node.secret, secret) },
  } as unknown as ServerContext;
  const route = duplex(NodeService.method.commit, uncheckedNode, (_, answer) => ({
    take: (bytes) => answer(Buffer.from(bytes)),
    leave: () => undefined,
    finish: () => Promise.resolve(),
  }));
  const server = new GrpcServer([route], base, new RequestLog(logger), undefined, certificates);
  onTestFinished(() => server.close(0));
  return server.listen(host, 0);
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Passes the client's bytes on in small segments, and records both directions. */
async function startRelay(target: number): Promise<{ port: number; seen: Buffer[] }> {
  const seen: Buffer[] = [];
  const relay = createServer((client) => {
    const server = connect({ port: target, host, noDelay: true });
    const trickle = (bytes: Buffer): void => {
      server.write(bytes.subarray(0, 3));
      if (bytes.length > 3) setImmediate(trickle, bytes.subarray(3));
      else client.resume();
    };
    server.pipe(client).on('data', (bytes: Buffer) => {
      client.pause();
      trickle(bytes);
    });
    for (const end of [client, server])
      end.on('data', (bytes: Buffer) => seen.push(bytes)).on('error', () => undefined);
  });
  return { port: await listen(relay), seen };
}

async function echo(port: number, { psk = true, secret = key } = {}, ca?: Buffer): Promise<string> {
  const calls = new NodeClient({ grpc: ca });
  onTestFinished(() => calls.close());
  const stream = calls
    .commits({ ...node, address: `${host}:${port}`, pskSecret: psk ? secret : undefined })
    .on('error', () => undefined);
  return String(await once(stream.end(Buffer.from(text)), 'data'));
}

it.each([true, false])('a relay reads the text only without the key (key accepted: %s)', async (psk) => {
  const { port, seen } = await startRelay(await startNode());
  expect(await echo(port, { psk })).toBe(text);
  expect([text, key].map((part) => Buffer.concat(seen).includes(part))).toEqual([!psk, false]);
});

it('counts the port of another node as private only if that node has announced a key', () => {
  const plain = { server: 'chat.example:8888', web: '', schema: 5 };
  const records = [plain, { ...plain, psk: true }, { ...plain, key: 'fingerprint' }];
  expect(records.map(hasPrivatePort)).toEqual([false, true, true]);
});

it('refuses a wrong key, without falling back to plain text', async () => {
  const { port, seen } = await startRelay(await startNode());
  await expect(echo(port, { secret: 'of another cluster' })).rejects.toThrow("the cluster's key failed");
  expect(Buffer.concat(seen).includes('HTTP/2')).toBe(false);
});

it('refuses a certificate in place of the key, even if the environment accepts all certificates', async () => {
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => {
    vi.unstubAllEnvs();
    warnings.mockRestore();
  });
  const files = await readCertificate(await makeCertificate());
  const port = await listen(createTlsServer({ cert: files.cert, key: files.key, ALPNProtocols: ['h2'] }));
  await expect(connectWithPsk(connect(port, host), key)).rejects.toThrow("the cluster's key failed");
});

it('exchanges ephemeral keys', async () => {
  const { port, seen } = await startRelay(await startNode());
  await echo(port);
  // The extension psk_key_exchange_modes, with psk_dhe_ke as its only mode (RFC 8446, 4.2.9).
  expect(seen[0]?.includes(Buffer.from([0, 45, 0, 2, 1, 1]))).toBe(true);
});

it('serves callers with and without the authority on a port with a certificate', async () => {
  const certificates = await Certificates.open(await makeCertificate(), logger);
  onTestFinished(() => certificates.close());
  const port = await startNode(undefined, certificates);
  expect(await echo(port)).toBe(text);
  expect(await echo(port, { secret: 'not used' }, certificates.current.ca)).toBe(text);
  expect(await (await fetch(`http://${host}:${port}`)).text()).toContain('only accepts gRPC over TLS');
});

it('keeps a caller waiting until the starting node has read the secret', async () => {
  const secret = vi.fn<SecretSource>();
  const echoed = echo(await startNode(secret));
  await eventually('the caller has connected', () => secret.mock.calls.length > 0);
  secret.mockReturnValue(key);
  expect(await echoed).toBe(text);
});

it('answers the TLS of a client as any plain port does', async () => {
  const socket = connectTls({ port: await startNode(), host });
  await expect(once(socket, 'secureConnect')).rejects.toMatchObject({ code: 'ERR_SSL_WRONG_VERSION_NUMBER' });
});

it('closes a connection that ends within its first record', async () => {
  const port = await startNode();
  await once(
    connect(port, host)
      .end(Buffer.from([22, 3]))
      .resume(),
    'close',
  );
  expect(await echo(port)).toBe(text);
});

it("turns Nagle's algorithm off at the caller", async () => {
  const port = await startNode();
  const setNoDelay = vi.spyOn(Socket.prototype, 'setNoDelay');
  onTestFinished(() => setNoDelay.mockRestore());
  await echo(port);
  expect((setNoDelay.mock.contexts as Socket[]).map(({ remotePort }) => remotePort)).toContain(port);
});
