import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { isIssuedBy } from '../../src/cluster/certs/node-certificate.js';
import { PkiFolder } from '../../src/cluster/certs/pki-folder.js';
import { connect, join as joinAs } from '../testkit/client/api-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { textsOf } from '../testkit/cluster/chatter.js';
import { ManagedCluster, succeeded } from '../testkit/cluster/managed-cluster.js';
import { authorityOf, certify, portsAccepting, secretsOf } from '../testkit/cluster/node-trust.js';

it('locks out the first machine while people write, survives a crash in the rotation, and then the expiry of all certificates', async () => {
  const cluster = await ManagedCluster.start(4);
  const [stolen, ...rest] = cluster.nodes;
  const [beta, gamma] = rest;
  assert(stolen && beta && gamma);
  succeeded(await beta.run('admin', 'registration', 'open'));
  const client = connect(beta.address);
  const ann = await joinAs(client, 'ann');
  await joinAs(client, 'ben');
  const clients = rest.map(({ address }) => connect(address));
  const sent: string[] = [];
  const writeUntil = async (what: string, isDone: () => boolean | Promise<boolean>) =>
    eventually(
      what,
      async () => {
        const text = String(sent.length);
        const request = { target: { case: 'username' as const, value: 'ben' }, text, clientMessageId: text };
        await untilAvailable(async () =>
          Promise.any(clients.map(async ({ messages }) => messages.sendMessage(request, ann))).catch(
            (error: unknown) => {
              throw (error as AggregateError).errors[0];
            },
          ),
        );
        sent.push(text);
        return isDone();
      },
      240_000,
      500,
    );
  const [old, { current }] = [await authorityOf(beta), await secretsOf(beta)];
  await eventually('a member is served', async () => (await portsAccepting(beta, old, stolen)).length === 2);

  await stolen.kill();
  await writeUntil('another node leads', () => true);
  const refused = await beta.run('node', 'rotate-authority');
  expect([refused.status, refused.stderr]).toEqual([1, expect.stringContaining(stolen.id)]);
  // A new token holds back the rotation that the removal causes.
  await cluster.token();
  succeeded(await beta.run('node', 'remove', stolen.id));
  await writeUntil(
    'other secrets are used',
    async () => (await secretsOf(beta)).current.secret !== current.secret,
  );
  expect(await portsAccepting(beta, old, stolen)).toEqual(['raft']);

  const folder = new PkiFolder(gamma.folder);
  const rotating = beta.run('node', 'rotate-authority');
  await writeUntil(
    'certificates are issued',
    async () => !isIssuedBy((await folder.readCertificate()) ?? '', old.certificate),
  );
  await beta.kill();
  await beta.start();
  await writeUntil('all have the new key', async () => {
    const copies = await Promise.all(rest.map(async (node) => new PkiFolder(node.folder).readAuthority()));
    return copies.every((copy) => copy?.key !== old.key);
  });
  succeeded(await rotating);
  for (const node of rest) expect(await portsAccepting(node, old)).toEqual([]);

  const next = await authorityOf(beta);
  await Promise.all(rest.map(async (node) => node.kill()));
  for (const node of rest)
    await new PkiFolder(node.folder).writeCertificate(await certify(node, next, Date.UTC(2000, 0)));
  await Promise.all(rest.map(async (node) => node.start()));
  const added = await cluster.add();
  expect(await untilAvailable(async () => textsOf(connect(added.address)))).toEqual(sent);
}, 900_000);
