import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { FakeDns } from '../../../test/testkit/network/fake-dns.js';
import { TcpProxy } from '../../../test/testkit/network/tcp-proxy.js';
import {
  makeCertificate,
  readCertificate,
  replaceCertificate,
} from '../../../test/testkit/server/certificates.js';
import { accessWith } from '../../../test/testkit/network/peer-access.js';
import { uncheckedNode } from '../../../test/testkit/server/stub-policy.js';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { clusterNode } from '../../rpc/auth/policies.js';
import { defaultLimits } from '../../config/limits-config.js';
import { GrpcServer } from '../../transport/grpc/grpc-server.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { unary } from '../../rpc/route.js';
import { NodeClient } from './node-client.js';

const host = '127.0.0.1';

const { getNode, takePiece } = NodeService.method;
const n2At = (address: string) => ({
  address,
  raftHost: host,
  secret: 'secret',
  clusterId: 'c1',
  nodeId: 'n2',
  sender: 'n1',
});

/** Starts a node that says who it is, and takes any piece. `isUnnamed`: it ignores the recipient, like another program. Returns its port. */
async function startNode({ nodeId = 'n2', clusterId = 'c1', isUnnamed = false } = {}): Promise<number> {
  const cluster = {
    peerAccess: accessWith('secret'),
    ...(!isUnnamed && { identity: { nodeId, clusterId } }),
  };
  const base = { limits: new RequestLimits(defaultLimits, Date.now), cluster } as unknown as ServerContext;
  const policy = isUnnamed ? uncheckedNode : clusterNode;
  const routes = [
    unary(getNode, 'read', policy, () => Promise.resolve({ node: { id: nodeId } })),
    unary(takePiece, 'long', policy, () => Promise.resolve({})),
  ];
  const server = new GrpcServer(routes, base, new RequestLog(pino({ level: 'silent' })));
  onTestFinished(() => server.close(0));
  return server.listen(host, 0);
}

/** Returns the address. */
async function listen(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  onTestFinished(() => void server.close());
  return `${host}:${(server.address() as AddressInfo).port}`;
}

function open(ca?: Buffer, now?: () => number) {
  const calls = new NodeClient({ grpc: ca }, undefined, now);
  onTestFinished(() => calls.close());
  const ask = async (address: string) => (await calls.getNode(n2At(address)))?.id;
  // A single call has little time, and a busy machine can need more.
  const reach = (address: string) =>
    eventually('the node answers', async () => (await ask(address)) === 'n2');
  return { calls, ask, reach };
}

const take = (calls: NodeClient, address: string) =>
  calls.ask(takePiece, n2At(address), Buffer.alloc(0), 30_000);

it.each([
  [{ nodeId: 'n1' }, 'A different node responded'],
  [{ clusterId: 'c2' }, 'A different node responded'],
  [{ isUnnamed: true }, 'could not verify'],
])('takes no response of %j for that of the recipient', async (other, reason) => {
  await expect(take(open().calls, `${host}:${await startNode(other)}`)).rejects.toThrow(reason);
});

it('keeps other requests moving while the contents of files are held up', async () => {
  const proxy = await TcpProxy.start(`${host}:${await startNode()}`);
  onTestFinished(() => proxy.close());
  const { calls } = open();
  await take(calls, proxy.address);
  // Blocks only connections that are opened from now on.
  proxy.passNew();
  proxy.blockAnswers();
  const contents = calls.follow(takePiece, n2At(proxy.address), Buffer.alloc(0), 60_000);
  const ended = once(contents, 'error');
  await eventually('the second connection is held up', () => proxy.heldBack > 0);
  await take(calls, proxy.address);
  contents.cancel();
  await ended;
});

it('finds a node at its last known address, and follows DNS to a new one', async () => {
  const address = `n2.test:${await startNode()}`;
  const dns = await FakeDns.create({ 'n2.test': ['127.0.0.2'] });
  const book = await dns.fillBook();
  // With a clock that stands still, the client keeps its first channel.
  const calls = new NodeClient({}, book, () => 0);
  onTestFinished(() => calls.close());
  const reaches = async () => (await calls.getNode(n2At(address))) !== undefined;
  expect(await reaches()).toBe(false);
  dns.names['n2.test'] = [host];
  await eventually('the node responds at its new address', reaches);
  calls.close();
  dns.state = 'silent';
  await eventually('the node responds without DNS', reaches);
});

it('sends nothing through the proxy of the environment', async () => {
  let asked = 0;
  const proxy = createServer((socket) => {
    asked += 1;
    socket.destroy();
  });
  const url = `http://${await listen(proxy)}`;
  for (const name of ['grpc_proxy', 'https_proxy', 'http_proxy']) vi.stubEnv(name, url);
  for (const name of ['no_grpc_proxy', 'no_proxy']) vi.stubEnv(name, '');
  onTestFinished(() => void vi.unstubAllEnvs());
  await open().reach(`${host}:${await startNode()}`);
  expect(asked).toBe(0);
});

it('connects anew if a connection was accepted and nothing came after that', async () => {
  const proxy = await TcpProxy.start(`${host}:${await startNode()}`);
  onTestFinished(() => proxy.close());
  let now = 0;
  const { ask, reach } = open(undefined, () => now);
  proxy.blockAnswers();
  expect(await ask(proxy.address)).toBeUndefined();
  await eventually('the answer is lost', () => proxy.heldBack > 0);
  proxy.passNew();
  now = 6_000;
  await reach(proxy.address);
});

it('names no IP address in the handshake of TLS, but expects it in the certificate', async () => {
  const files = await makeCertificate();
  const port = await startNode();
  const names: unknown[] = [];
  const start = async () => {
    const { cert, key } = await readCertificate(files);
    const server = createTlsServer({ cert, key, ALPNProtocols: ['h2'] }, (socket) => {
      names.push((socket as { servername?: unknown }).servername);
      const node = connect(port, host);
      socket.pipe(node).pipe(socket);
      for (const end of [socket, node]) end.on('error', () => undefined);
    });
    return listen(server);
  };
  const { ask, reach } = open((await readCertificate(files)).ca);
  await reach(await start());
  expect(new Set(names)).toEqual(new Set(['localhost']));
  await replaceCertificate(files, ['localhost'], { from: new Date(), days: 1 });
  expect(await ask(await start())).toBeUndefined();
});
