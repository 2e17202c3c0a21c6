import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import { testEmail } from '../../src/features/messaging/notifications/email/email-templates.js';
import { MailServer } from '../testkit/external/mail-server.js';

vi.mock(import('node:os'), async (original) => ({ ...(await original()), hostname: () => 'e508959023b2' }));

async function send({ port }: MailServer, from = 'chat@example.org') {
  const mail = new SmtpMail({
    host: '127.0.0.1',
    port,
    tls: 'none',
    user: undefined,
    password: undefined,
    from,
  });
  return (await mail.send(testEmail('ann@example.org'))).result;
}

it.each([
  ['550 5.1.1 <ann@example.org>: Recipient address rejected: User unknown', 'refused'],
  ['550-5.1.1 The account does not exist.\r\n550 5.1.1 Try another one.', 'refused'],
  ['550 5.1.10 RESOLVER.ADR.RecipientNotFound', 'refused'],
  ['504 5.5.2 <node1>: Helo command rejected: need fully-qualified hostname', 'later'],
  ['553 5.1.8 <chat@example.org>: Sender address rejected: Domain not found', 'later'],
  ['550 5.1.0 <chat@example.org>: Sender address rejected: User unknown', 'later'],
  ['550 relay not permitted', 'later'],
  ['530 Authentication required', 'later'],
])('only an answer about the mailbox refuses an address: %j', async (answer, result) => {
  const server = await MailServer.start();
  server.trouble = { at: 'rcpt', answer };
  expect(await send(server)).toBe(result);
});

it('greets with a domain on a machine that has none in its name', async () => {
  const server = await MailServer.start();
  await send(server, 'Chat <chat@büro.example>');
  expect(server.client).toBe('xn--bro-hoa.example');
});

it.each(['Example, Inc.', 'Chat: Example', 'Chat (Example); staff'])(
  'the sender can be called %j',
  async (name) => {
    const server = await MailServer.start();
    await send(server, `${name} <chat@example.org>`);
    expect(server.letters[0]?.headers.from).toBe(`"${name}" <chat@example.org>`);
  },
);

it('opens three connections at most', async () => {
  const server = await MailServer.start();
  const mail = new SmtpMail(server.settings);
  await Promise.all(Array.from({ length: 8 }, async () => mail.send(testEmail('ann@example.org'))));
  expect(server.letters).toHaveLength(8);
  expect(server.maxConcurrent).toBeLessThan(4);
});

it('tries again when other nodes use all connections', async () => {
  const server = await MailServer.start();
  server.trouble = { at: 'end', answer: '432 4.3.2 Concurrent connections limit exceeded' };
  const result = send(server);
  await eventually('the email was refused', () => server.ids.length > 0);
  server.trouble = undefined;
  expect(await result).toBe('accepted');
});

it("dates emails by the service's time", async () => {
  const server = await MailServer.start();
  await new SmtpMail(server.settings, () => Date.UTC(2010, 0)).send(testEmail('ann@example.org'));
  expect(server.letters[0]?.headers.date).toBe('Fri, 01 Jan 2010 00:00:00 +0000');
});
