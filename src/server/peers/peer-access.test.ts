import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { pino } from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { keyFingerprint, makeClusterAuthority, signNodeKey } from '../../cluster/certs/node-certificate.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { runningNode } from '../auth/policies.js';
import { defaultLimits } from '../config/limits-config.js';
import { GrpcServer } from '../grpc/grpc-server.js';
import { RequestLimits } from '../limits/request-limits.js';
import { Certificates } from '../network/certificates.js';
import type { ServerContext } from '../rpc/request-context.js';
import { RequestLog } from '../rpc/request-log.js';
import { duplex } from '../rpc/route.js';
import { NodeClient } from './node-client.js';
import type { Authorities, NodeAddress } from './node-client.js';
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
  const directory = new Map([['b', { server: '', web: '', schema: 6, key: b.key }]]);
  const schema = { needsToken: false };
  const accepts = ({ processToken }: TokenBearer) => !schema.needsToken || processToken === 'in memory';
  const peerAccess = new PeerAccess({
    managed,
    // The caller's first message arrives while etcd is asked.
    tokens: managed ? undefined : { accepts, verify: async (bearer) => nextTurn(accepts(bearer)) },
    secrets: { accepted },
    directory,
    members: () => members,
    onUnknown: () => undefined,
  });
  const identity = { nodeId: 'a', clusterId: 'c' };
  const base = {
    limits: new RequestLimits(defaultLimits, Date.now),
    cluster: { peerAccess, identity },
  } as unknown as ServerContext;
  const route = duplex(NodeService.method.commit, runningNode, (_, answer) => {
    return {
      take: (bytes) => answer(Buffer.from(bytes)),
      leave: () => undefined,
      finish: () => Promise.resolve(),
    };
  });
  const server = new GrpcServer(
    [route],
    base,
    new RequestLog(logger),
    undefined,
    managed ? a.certificates : undefined,
    managed,
  );
  onTestFinished(() => server.close(0));
  const address = `${host}:${await server.listen(host, 0)}`;
  const open = async (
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
    };
    const stream = client.commits({ ...node, ...changes }).on('error', () => undefined);
    const ping = async () => {
      stream.write(Buffer.from('ping'));
      await once(stream, 'data');
    };
    await ping();
    return ping;
  };
  return { b, members, accepted, schema, peerAccess, open };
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
    const { accepted, peerAccess, open } = await start(managed);
    const [older, newer] = [await open(), await open({ secret: 'new', pskSecret: 'new key' })];
    accepted.shift();
    peerAccess.recheck();
    await expect(older()).rejects.toThrow('CANCELLED');
    await newer();
    await expect(open({ pskSecret: 'new key' })).rejects.toThrow(refused);
  });
});

it('ends the streams without a process token when the schema rises', async () => {
  const { schema, peerAccess, open } = await start(false);
  const [without, running] = [await open(), await open({ processToken: 'in memory' })];
  schema.needsToken = true;
  peerAccess.recheck();
  await expect(without()).rejects.toThrow('CANCELLED');
  await running();
  await expect(open()).rejects.toThrow(refused);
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
