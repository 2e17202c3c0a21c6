import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freeStartPort } from '../../../harness/free-port.js';
import { EnrolledSchema, JoinService, type EnrolRequest } from '../../api/holdfast/internal/v1/join_pb.js';
import { makeAuthority, makeNodeCertificate } from '../../cluster/certs/certificate-maker.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import { oldestServedSchema } from '../../chat/store-access/schema.js';
import { enrol, findWarnings } from './enrol.js';

vi.setConfig({ testTimeout: 60_000 });

const lifetime = { from: new Date(), days: 1 };
const authority = await makeAuthority('cluster', lifetime);
const foreign = await makeAuthority('cluster', lifetime);

async function startNode({
  signer = authority,
  shown = authority,
  name = '127.0.0.1',
  schema = oldestServedSchema,
  respond = (): MessageInitShape<typeof EnrolledSchema> => ({ certificate: 'issued' }),
} = {}) {
  const { certificate, key } = await makeNodeCertificate(signer, [name], lifetime);
  const requests: EnrolRequest[] = [];
  const handler = connectNodeAdapter({
    routes: (router) =>
      void router.rpc(JoinService.method.enrol, (request) => {
        if (request.schema < schema) return { outcome: { case: 'refusal' as const, value: 'too old' } };
        requests.push(request);
        return { outcome: { case: 'enrolled' as const, value: respond() } };
      }),
  });
  const server = createSecureServer({ key, cert: certificate + shown.certificate }, handler);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { requests, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const unused = async () => `127.0.0.1:${await freeStartPort([0])}`;

async function enrolAt(...nodes: string[]) {
  const token = { nodes, pin: keyFingerprint(authority.certificate), secret: Buffer.alloc(16) };
  return enrol({
    token,
    nodeId: 'beta',
    address: await unused(),
    peerPort: await freeStartPort([0]),
    publicKey: '',
    listenHost: '127.0.0.1',
  });
}

it.each([
  ['a different CA', { signer: foreign, shown: foreign }, 'for another cluster'],
  ['the pinned authority, which has not signed its certificate', { signer: foreign }, 'for another cluster'],
  ["another machine's certificate", { name: 'gamma.example' }, 'is for another name'],
])('sends nothing to a server that shows %s', async (_, options, problem) => {
  const { address, requests } = await startNode(options);
  await expect(enrolAt(address)).rejects.toThrow(problem);
  expect(requests).toEqual([]);
});

it('passes over nodes that are dead or cut off', async () => {
  const dead = await unused();
  const cutOff = await startNode({
    respond: () => {
      throw new ConnectError('', Code.Unavailable);
    },
  });
  await expect(enrolAt(dead)).rejects.toThrow(`${dead}: connection refused`);
  await expect(enrolAt(cutOff.address)).rejects.toThrow('cannot reach a majority');
  expect((await enrolAt(dead, cutOff.address, (await startNode()).address)).certificate).toBe('issued');
});

it('neither joins nor replaces a node of a cluster whose data is too old to serve', async () => {
  const { address, requests } = await startNode({ schema: oldestServedSchema - 1 });
  await expect(enrolAt(address)).rejects.toThrow('run "holdfast upgrade finalize"');
  expect(requests.every(({ validateOnly }) => validateOnly)).toBe(true);
});

it('spends no use if this machine cannot reach a running member', async () => {
  const members = [{ nodeId: 'gamma', address: await unused(), up: true }];
  const { address, requests } = await startNode({ respond: () => ({ members }) });
  await expect(enrolAt(address)).rejects.toThrow('this machine cannot reach gamma');
  expect(requests).toMatchObject([{ validateOnly: true }]);
});

it('warns of other versions, a wrong clock and a member that blocks admission', () => {
  const own = { version: '0.4.0', etcdVersions: ['3.6.1'], time: 0 };
  expect(findWarnings({ ...own, etcdVersion: '3.6.9', time: 900, members: [] }, own)).toEqual([]);
  const both = { ...own, etcdVersions: ['3.6.17', '3.5.33'] };
  expect(findWarnings({ ...own, etcdVersion: '3.5.30', members: [] }, both)).toEqual([]);
  const cluster = create(EnrolledSchema, {
    version: '0.5.0',
    etcdVersion: '3.5.16',
    time: 90_000,
    members: [{ nodeId: 'gamma' }],
  });
  expect(findWarnings(cluster, own).join('\n')).toMatch(
    /Holdfast 0.4.0.*\n.*etcd 3.6.1.*\n.*90 s behind.*\ngamma is down/,
  );
});
