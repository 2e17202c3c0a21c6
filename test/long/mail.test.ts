import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { NodeConnection } from '../../robustness/clients/node-connection.js';
import { MailService } from '../../src/api/holdfast/v1/mail_pb.js';
import { join } from '../testkit/client/api-client.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { MailServer, type MailTrouble } from '../testkit/external/mail-server.js';

/** Milliseconds: a node looks at everybody once a minute, and somebody has gone when it looks for the second time. */
const rounds = 240_000;
const oneMore = 70_000;

it.each<{ name: string; trouble: MailTrouble }>([
  { name: 'before the mail server has taken the address', trouble: { at: 'rcpt', closes: false } },
  { name: 'after the mail server got the text, without its answer', trouble: { at: 'end', closes: false } },
])(
  'a letter is sent once, although the node that sends it dies $name',
  async ({ trouble }) => {
    const server = await MailServer.start();
    const mail = {
      host: '127.0.0.1',
      port: server.port,
      tls: 'none',
      from: 'chat@example.org',
      after_hours: 0.001,
    };
    const cluster = await TestCluster.start(5, { mail });
    await cluster.pagesKnowAll();
    const { client } = cluster.node(0);
    const [ann, ben] = [await join(client, 'ann'), await join(client, 'ben')];
    const connection = new NodeConnection(cluster.node(0));
    const way = { token: ann.headers.authorization.replace('Bearer ', ''), deadline: 20_000 };
    const wish = { address: 'ann@example.org', withText: true };
    await connection.call(MailService.method.setMail, wish, way);
    const [, code = ''] =
      /Your verification code is (\d+)/.exec((await server.received(1))[0]?.text ?? '') ?? [];
    await connection.call(MailService.method.confirmMail, { code }, way);
    connection.close();
    const before = { connections: server.connections, ids: server.ids.length };
    server.trouble = trouble;
    const target = { case: 'username' as const, value: 'ann' };
    await client.messages.sendMessage({ target, text: 'the pumps have stopped', clientMessageId: 'a' }, ben);
    const isStuck = () =>
      trouble.at === 'end' ? server.ids.length > before.ids : server.connections > before.connections;
    await eventually('a letter is on its way', isStuck, rounds, 50);
    // The answer that never comes is being waited for.
    await eventually('the mail server is silent', () => !server.isQuiet);
    const leader = await cluster.leader(ben);
    await cluster.node(leader).kill();
    server.trouble = undefined;
    await eventually('the letter has arrived', () => server.ids.length > before.ids, rounds, 50);
    await new Promise((resolve) => setTimeout(resolve, oneMore));
    expect(server.ids).toHaveLength(before.ids + 1);
  },
  900_000,
);
