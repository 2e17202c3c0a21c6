import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { pino } from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { NodeService, WitnessResponseSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import { keyFingerprint, makeClusterAuthority, signNodeKey } from '../../cluster/certs/node-certificate.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { decodeBinary } from '../../platform/protobuf/binary.js';
import { runningNode } from '../../rpc/auth/policies.js';
import { defaultLimits } from '../../config/limits-config.js';
import { GrpcServer } from '../../transport/grpc/grpc-server.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import { Certificates } from '../../transport/network/certificates.js';
import { coreNodeRoutes } from '../routes/node-routes.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { duplex } from '../../rpc/route.js';
import { NodeClient, type Authorities, type NodeAddress } from './node-client.js';
import { PeerAccess } from './peer-access.js';
import type { TokenBearer } from './process-tokens.js';

const host = '127.0.0.1';
const logger = pino({ level: 'silent' });
const authority = await makeClusterAuthority();
const refused = 'UNAUTHENTICATED';

async function makeNode(nodeId: string) {
  const path = await mkdtemp(join(tmpdir(), 'holdfast-pki-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const folder = new PkiFolder(path);
  const subject = { nodeId, host, publicKey: await folder.ensureKey() };
  await folder.install(await signNodeKey(authority, subject, Date.now()), authority.certificate);
  const certificates = await Certificates.open(folder.files, logger);
  certificates.close();
  return { subject, certificates, own: certificates.current, key: keyFingerprint(subject.publicKey) };
}

/** Starts the node `a`, to which `b` opens streams. */
async function start(managed: boolean) {
  const [a, b] = [await makeNode('a'), await makeNode('b')];
  const members = [{ name: 'a' }, { name: 'b' }];
  const accepted = ['old', 'new'].map((secret) => ({ secret, commitSecret: `${secret} key` }));
  const retired: typeof accepted = [];
  const directory = new Map([['b', { server: '', web: '', schema: 6, key: b.key }]]);
  const token = { current: 'in memory' };
  const accepts = ({ processToken }: TokenBearer) => processToken === token.current;
  const peerAccess = new PeerAccess({
    managed,
    // The caller's first message arrives while etcd is asked.
    tokens: managed ? undefined : { accepts, verify: async (bearer) => nextTurn(accepts(bearer)) },
    secrets: { accepted, retired },
    directory,
    members: () => members,
    onUnknown: () => undefined,
  });
  const identity = { nodeId: 'a', clusterId: 'c' };
  const base = {
    limits: new RequestLimits(defaultLimits, Date.now),
    cluster: { peerAccess, identity, witnesses: { respond: () => 'believed', testify: () => 'only told' } },
  } as unknown as ServerContext;
  const route = duplex(NodeService.method.commit, runningNode, (_, answer) => {
    return {
      take: (bytes) => answer(Buffer.from(bytes)),
      leave: () => undefined,
      finish: () => Promise.resolve(),
    };
  });
  const server = new GrpcServer(
    [route, ...coreNodeRoutes.filter(({ method }) => method === NodeService.method.witness)],
    base,
    new RequestLog(logger),
    undefined,
    managed ? a.certificates : undefined,
    managed,
  );
  onTestFinished(() => server.close(0));
  const address = `${host}:${await server.listen(host, 0)}`;
  const call = (
    changes: Partial<NodeAddress> = {},
    authorities: Authorities = managed ? { own: b.own } : {},
  ) => {
    const client = new NodeClient(authorities);
    onTestFinished(() => client.close());
    const node = {
      ...identity,
      address,
      raftHost: host,
      sender: 'b',
      key: a.key,
      secret: 'old',
      pskSecret: 'old key',
      processToken: 'in memory',
    };
    return { client, node: { ...node, ...changes } };
  };
  const witness = async (changes?: Partial<NodeAddress>) => {
    const { client, node } = call(changes);
    const response = await client.ask(NodeService.method.witness, node, Buffer.alloc(0), 30_000);
    return decodeBinary(WitnessResponseSchema, response).testimony;
  };
  const open = async (...options: Parameters<typeof call>) => {
    const { client, node } = call(...options);
    const stream = client.commits(node).on('error', () => undefined);
    const ping = async () => {
      stream.write(Buffer.from('ping'));
      await once(stream, 'data');
    };
    await ping();
    return ping;
  };
  return { b, members, accepted, retired, token, peerAccess, open, witness };
}

describe.each([true, false])('managed: %s', (managed) => {
  it('refuses a removed member, and ends its open stream', async () => {
    const { members, peerAccess, open } = await start(managed);
    const ping = await open();
    members.pop();
    peerAccess.recheck();
    await expect(ping()).rejects.toThrow('CANCELLED');
    await expect(open()).rejects.toThrow(refused);
  });

  it('accepts two secrets during a rotation, and then ends the streams of the old one', async () => {
    const { accepted, retired, peerAccess, open } = await start(managed);
    const [older, newer] = [await open(), await open({ secret: 'new', pskSecret: 'new key' })];
    retired.push(...accepted.splice(0, 1));
    peerAccess.recheck();
    await expect(older()).rejects.toThrow('CANCELLED');
    await newer();
    await expect(open({ pskSecret: 'new key' })).rejects.toThrow(refused);
    await expect(open()).rejects.toThrow(refused);
  });
});

it('lets a retired secret hear a witness, but believes nothing that it says', async () => {
  const { accepted, retired, witness } = await start(false);
  expect(await witness()).toBe('believed');
  retired.push(...accepted.splice(0, 1));
  expect(await witness()).toBe('only told');
  await expect(witness({ sender: 'removed' })).rejects.toThrow(refused);
  await expect(witness({ secret: 'guessed' })).rejects.toThrow(refused);
});

it('needs the process token, and ends the streams of an earlier process', async () => {
  const { token, peerAccess, open } = await start(false);
  const earlier = await open();
  token.current = 'restarted';
  const running = await open({ processToken: 'restarted' });
  peerAccess.recheck();
  await expect(earlier()).rejects.toThrow('CANCELLED');
  await running();
  await expect(open({ processToken: undefined })).rejects.toThrow(refused);
});

it("needs the member's own key and the cluster's authority, beside the secret", async () => {
  const { b, open } = await start(true);
  await expect(open({}, { grpc: b.own.ca })).rejects.toThrow(refused);
  await expect(open({}, {})).rejects.toThrow("the cluster's key failed");
  await expect(open({}, { own: (await makeNode('b')).own })).rejects.toThrow(refused);
  const cert = Buffer.from(await signNodeKey(await makeClusterAuthority(), b.subject, Date.now()));
  await expect(open({}, { own: { ...b.own, cert } })).rejects.toThrow(refused);
});

it('sends nothing to a server with another key than the member has announced', async () => {
  const { b, open } = await start(true);
  await expect(open({ key: b.key })).rejects.toThrow('belongs to another node');
});
