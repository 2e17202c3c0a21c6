import { createServer as httpServer, type RequestListener } from 'node:http';
import { createServer as httpsServer } from 'node:https';
import { createServer } from 'node:net';
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { MailServer } from '../../../../test/testkit/external/mail-server.js';
import {
  makeCertificate,
  readCertificate,
  replaceCertificate,
} from '../../../../test/testkit/server/certificates.js';
import {
  TestNetwork,
  codesOf,
  listen,
  raftWith,
  statusWith,
  storedWith,
  type Changes,
} from '../../../../test/testkit/server/doctor-context.js';
import { ListCertificatesResponseSchema } from '../../../api/holdfast/internal/v1/certificate_pb.js';
import { publicClusterId } from '../../../node/status/public-cluster-id.js';
import { stopped } from '../probes/local-status.js';
import { checkCertificates } from './certificates.js';
import { checkMail } from './mail.js';
import { checkNames } from './names.js';
import { checkPorts } from './ports.js';
import { checkPush } from './push.js';
import { checkUrl } from './url.js';

const host = '127.0.0.1';
const day = 86_400_000;
const network = new TestNetwork({ 'chat.test': [host], 'other.test': [host] });
const acme = { name: 'chat.test', directory: '', email: undefined, ca: undefined, httpPort: 80 };
const ours = JSON.stringify({ ready: true, clusterId: publicClusterId('c1') });
const responding =
  (status: number, body: string): RequestListener =>
  (_, response) =>
    response.writeHead(status).end(body);

it.each([
  ['other.test', 2, []],
  ['other.test', 1, ['NAME_MISDIRECTED']],
  ['unknown.test', 1, ['NAME_UNRESOLVED']],
])('judges a member at %s:%i', async (name, port, codes) => {
  const self = { id: 'a', host: 'chat.test', port: 1 };
  expect(await codesOf(checkNames, { network, self, others: [{ id: 'b', host: name, port }] })).toEqual(
    codes,
  );
});

describe('the public URL', () => {
  it.each([
    [[], 200, ours],
    [['URL_OTHER_SERVICE'], 200, '{"ready": true, "clusterId": "another"}'],
    [['URL_OTHER_SERVICE'], 200, '<html>'],
    [['URL_OTHER_SERVICE'], 200, ours + ' '.repeat(5_000)],
    [['URL_OTHER_SERVICE'], 302, ''],
    [['URL_NOT_READY'], 200, '{}'],
    [['URL_NOT_READY'], 502, ''],
  ])('gives %j for a response with status %i (%#)', async (codes, status, body) => {
    const url = `http://chat.test:${await listen(httpServer(responding(status, body)))}`;
    expect(await codesOf(checkUrl, { network, config: { url } })).toEqual(codes);
  });

  it('needs a name, and port 80 for ACME', async () => {
    const config = { acme, url: `http://chat.test:${await listen(httpServer(responding(200, ours)))}` };
    expect(await codesOf(checkUrl, { config })).toEqual(['NAME_UNRESOLVED']);
    expect(await codesOf(checkUrl, { config, network })).toEqual(['ACME_PORT_CLOSED']);
  });

  it('is given up on if it is silent', async () => {
    const config = { url: `http://${host}:${await listen(createServer((socket) => socket.resume()))}` };
    expect(await codesOf(checkUrl, { config, network: new TestNetwork({}, 50) })).toEqual([
      'URL_UNREACHABLE',
    ]);
  });

  it('needs a trusted certificate for its name', async () => {
    const tls = await makeCertificate('chat.test');
    const port = await listen(httpsServer(await readCertificate(tls), responding(200, ours)));
    const url = `https://chat.test:${port}`;
    expect(await codesOf(checkUrl, { network, config: { url } })).toEqual(['CERTIFICATE_UNTRUSTED']);
    expect(await codesOf(checkUrl, { network, config: { url, tls } })).toEqual(['CERTIFICATE_PRIVATE']);
    expect(await codesOf(checkUrl, { network, config: { url: `https://other.test:${port}`, tls } })).toEqual([
      'CERTIFICATE_UNTRUSTED',
    ]);
  });
});

it.each<[string[], Changes]>([
  [[], {}],
  [['PORT_OUTBOUND'], { others: [{ id: 'b', host, port: 1 }], self: { id: 'a', host, port: 1 } }],
  [['RAFT_REFUSED'], { raft: Promise.resolve(new Map()) }],
  [['OTHER_CLUSTER'], { raft: raftWith({ clusterId: 'c2' }) }],
  [['PORT_INBOUND'], { status: statusWith({}, { raftProbes: [{ nodeId: 'b', reachable: false }] }) }],
  [['PORT_INBOUND'], { status: statusWith({ brokenLinks: [{ nodeId: 'a' }] }) }],
  [['SKIPPED', 'SKIPPED'], { status: statusWith({ roundTrips: [] }, { raftProbes: [] }) }],
  [['PORT_TAKEN', 'PORT_OUTBOUND', 'SKIPPED'], { status: Promise.resolve(stopped), config: { peerPort: 1 } }],
])('finds %j among the ports (%#)', async (codes, changes) => {
  const port = await listen(createServer());
  const members = { self: { id: 'a', host, port }, others: [{ id: 'b', host, port }] };
  expect(await codesOf(checkPorts, { ...members, config: { peerPort: port }, ...changes })).toEqual(codes);
});

describe('a certificate', () => {
  it.each([
    [1, 90, []],
    [3, 6, []],
    [80, 90, ['CERTIFICATE_EXPIRING']],
    [91, 90, ['CERTIFICATE_EXPIRED']],
    [-3, 90, ['CERTIFICATE_NOT_YET_VALID']],
  ])('on day %i of %i gives %j', async (age, days, codes) => {
    const tls = await makeCertificate();
    await replaceCertificate(tls, ['chat.test'], { from: new Date(Date.now() - age * day), days });
    expect(await codesOf(checkCertificates, { config: { tls } })).toEqual(codes);
  });

  it("needs its key, the node's name and a valid authority", async () => {
    const tls = await makeCertificate();
    const self = { id: 'a', host: 'other.test', port: 1 };
    expect(await codesOf(checkCertificates, { config: { tls: { ...tls, key: tls.ca } } })).toEqual([
      'CERTIFICATE_UNUSABLE',
    ]);
    expect(await codesOf(checkCertificates, { config: { tls }, self })).toEqual(['CERTIFICATE_WRONG_NAME']);
    expect(await codesOf(checkCertificates, { config: { tls }, now: Date.now() + 40_000 * day })).toEqual([
      'CERTIFICATE_EXPIRED',
      'CERTIFICATE_EXPIRED',
    ]);
  });

  it.each([
    [[], {}, ''],
    [['ACME_NOT_ISSUED'], { expireTime: 0 }, ''],
    [['SKIPPED'], { expireTime: 0, shared: false }, ''],
    [['CERTIFICATE_EXPIRED'], { expireTime: 49 }, ''],
    [['ACME_NOT_RENEWED'], { error: 'refused', failures: 1 }, ''],
    [[], { error: 'the database is not responding' }, ''],
    [['ACME_NOT_RENEWED'], { renewTime: 30, expireTime: 60 }, ''],
    [['ACME_PORT_CLOSED'], {}, 'taken'],
  ])('from ACME gives %j for %j', async (codes, changes, httpError) => {
    const certificates = [{ shared: true, renewTime: 60, expireTime: 90, ...changes }];
    const state = create(ListCertificatesResponseSchema, { certificates, httpError });
    expect(await codesOf(checkCertificates, { acme: Promise.resolve(state), now: 50 })).toEqual(codes);
  });
});

it('logs in at the mail server, and sends nothing', async () => {
  const server = await MailServer.start();
  const config = {
    mail: { ...server.settings, user: 'chat', password: 'secret', awayTime: 0, page: undefined },
  };
  server.trouble = { at: 'mail', answer: '550 no mail is expected' };
  expect(await codesOf(checkMail, { config })).toEqual([]);
  expect([server.login, server.ids]).toEqual(['\0chat\0secret', []]);
  server.trouble = { at: 'greeting', answer: '554 no service' };
  expect(await codesOf(checkMail, { config })).toEqual(['MAIL_FAILING']);
});

it('connects only to push services that the server may call', async () => {
  const origin = `http://chat.test:${await listen(createServer())}`;
  const codes = async (at: string, allowed: string[], contact = 'mailto:chat@example.org') =>
    codesOf(checkPush, {
      network,
      config: { url: 'https://chat.test', push: { contact, allowed } },
      stored: storedWith({ pushOrigins: [at] }),
    });
  expect(await codes(origin, [host])).toEqual([]);
  expect(await codes(origin, [])).toEqual(['PUSH_FORBIDDEN']);
  expect(await codes('https://chat.test:1', [host])).toEqual(['PUSH_UNREACHABLE']);
  expect(await codes(origin, [host], 'mailto:chat@localhost')).toEqual(['PUSH_CONTACT']);
});
