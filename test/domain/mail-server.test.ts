import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import type { OAuth2Secrets, MailServer as Stored } from '../../src/model/content/mail-server.js';
import { mailConditions } from '../../src/operations/health/mail-conditions.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { startTokenEndpoint } from '../testkit/external/token-endpoint.js';

const secret = 'smtp-secret';
const openMailServer: NonNullable<ChatOptions['openMailServer']> = (login) => new SmtpMail(login);

async function world(options: ChatOptions = {}) {
  const { store, folder } = await storeInFolder();
  const mail = await MailServer.start();
  const node = await startChat({ store, openMailServer, ...options });
  const owner = actorOf(await joinAs(node, 'ann', 'owner'));
  const server: Stored = {
    host: '127.0.0.1',
    port: mail.port,
    tls: 'none',
    user: 'chat',
    from: 'chat@example.org',
    page: 'https://chat.example',
  };
  const set = async (change: Partial<Stored>, password = '') =>
    reasonOf(node.chat.mailServers.set(owner, { ...server, ...change }, password));
  return { ...node, node, folder, mail, owner, server, set };
}

it('takes effect on every node without a restart, and ends there when it is removed', async () => {
  const { chat, store, mail, owner, set } = await world();
  const { mailer } = (await startChat({ store, openMailServer })).chat;
  expect(await reasonOf(chat.mail.test('ann@example.org'))).toBe('MAIL_OFF');
  await set({ page: 'https://Chat.example/' }, secret);
  expect(await chat.mail.test('ann@example.org')).toMatchObject({ sent: true });
  expect(mail.login).toBe(`\0chat\0${secret}`);
  await eventually('the other node has a mail server', () => mailer.isAvailable);
  expect(mailer.link('reset/x')).toBe('https://chat.example/#/reset/x');
  expect((await startChat({ store, openMailServer })).chat.mailer.isAvailable).toBe(true);

  await chat.mailServers.remove(owner);
  await eventually('the other node has no mail server', () => !mailer.isAvailable);
  expect(await set({})).toBe('MAIL_PASSWORD_NEEDED');
});

it('is for owners only, is audited, and never shows the password', async () => {
  const { chat, node, store, server, set } = await world();
  const admin = actorOf(await joinAs(node, 'ben', 'administrator'));
  expect(await reasonOf(chat.mailServers.set(admin, server, secret))).toBe('SERVICE_OWNERS_ONLY');
  await set({}, secret);
  expect(await reasonOf(chat.mailServers.remove(admin))).toBe('SERVICE_OWNERS_ONLY');
  expect(await chat.mailServers.get(admin)).toEqual({ server, inFile: false, passwordMissing: false });
  const query = { username: '', actsOnly: true, pageSize: 0, pageToken: '' };
  const { items } = await chat.auditLog.list(operator, query);
  expect(items[0]).toMatchObject({ action: 'mail-server.change', actor: 'ann', subject: '127.0.0.1' });
  expect(JSON.stringify(items) + (await exportText(store))).not.toContain(secret);
});

it('keeps the password only for the server and the user that it was entered for', async () => {
  const { chat, mail, set } = await world();
  const other = await MailServer.start();
  await set({}, secret);
  for (const change of [
    { host: 'localhost' },
    { port: other.port },
    { tls: 'tls' as const },
    { user: 'eve' },
  ])
    expect(await set(change)).toBe('MAIL_PASSWORD_NEEDED');
  expect(await set({ from: 'Acme <new@example.org>' })).toBe('none');
  await chat.mail.test('ann@example.org');
  expect([mail.login, mail.letters[0]?.headers.from]).toEqual([
    `\0chat\0${secret}`,
    'Acme <new@example.org>',
  ]);
  await set({ port: other.port, user: '' });
  await chat.mail.test('ann@example.org');
  expect([other.login, other.letters.length]).toEqual(['', 1]);
  expect(await set({})).toBe('MAIL_PASSWORD_NEEDED');
});

it.each<[Partial<Stored>, string]>([
  [{ host: '' }, 'MAIL_HOST_INVALID'],
  [{ host: 'smtp://mail.example' }, 'MAIL_HOST_INVALID'],
  [{ port: 65_536 }, 'MAIL_HOST_INVALID'],
  [{ host: 'mail.example' }, 'MAIL_TLS_NEEDED'],
  [{ user: '' }, 'MAIL_LOGIN_INVALID'],
  [{ user: 'a\r\nb' }, 'MAIL_LOGIN_INVALID'],
  [{ from: 'chat' }, 'MAIL_SENDER_INVALID'],
  [{ from: 'A\r\nBcc: x <chat@example.org>' }, 'MAIL_SENDER_INVALID'],
  [{ page: 'chat.example' }, 'MAIL_LINK_URL_INVALID'],
  [{ page: 'https://chat.example/path' }, 'MAIL_LINK_URL_INVALID'],
  [{ page: 'ftp://chat.example' }, 'MAIL_LINK_URL_INVALID'],
])('refuses %j', async (change, reason) => {
  const { chat, owner, set } = await world();
  expect(await set(change, secret)).toBe(reason);
  expect((await chat.mailServers.get(owner)).server).toBeUndefined();
});

it('gives way to the configuration file', async () => {
  const { store, mail, owner, server, set } = await world();
  await set({}, secret);
  const own = await MailServer.start();
  const inFile = { service: new SmtpMail(own.settings), pages: () => ['https://file.example'], patience: 1 };
  const { chat } = await startChat({ store, openMailServer, mail: inFile });
  await chat.mail.test('ann@example.org');
  expect([own.letters.length, mail.connections, chat.mailer.pages()]).toEqual([
    1,
    0,
    ['https://file.example'],
  ]);
  expect(await chat.mailServers.get(owner)).toMatchObject({ inFile: true });
  expect(await reasonOf(chat.mailServers.set(owner, server, secret))).toBe('MAIL_SERVER_IN_FILE');
});

it('offers the other nodes as fallbacks only if the chosen address is a node', async () => {
  const { chat, set } = await world({ pages: () => ['https://a.example', 'https://b.example'] });
  const pagesWith = async (page: string) => {
    await set({ page }, secret);
    await chat.mailer.check();
    return chat.mailer.pages();
  };
  expect(await pagesWith('https://b.example')).toEqual(['https://b.example', 'https://a.example']);
  expect(await pagesWith('https://proxy.example')).toEqual(['https://proxy.example']);
});

it('asks for the password again after a restore, because no backup has it', async () => {
  const { folder, mail, owner, server, set } = await world();
  await set({}, secret);
  const store = await openStore();
  await restoreText(store, await backupOf(folder));
  const { chat } = await startChat({ store, openMailServer });
  const conditions = () => mailConditions('alpha', chat).map(({ id }) => id);
  expect(await chat.mailServers.get(owner)).toMatchObject({ server, passwordMissing: true });
  expect(await chat.mail.test('ann@example.org')).toMatchObject({ sent: false, problem: 'login' });
  expect([conditions(), mail.connections]).toEqual([['MAIL_PASSWORD_MISSING'], 0]);
  await chat.mailServers.set(owner, server, secret);
  await eventually('the condition has ended', () => conditions().length === 0);
});

it('names the step at which a test email fails, and quotes only mail servers', async () => {
  const { chat, mail, set } = await world();
  const test = async () => chat.mail.test('ann@example.org');
  await set({ tls: 'tls' }, secret);
  expect(await test()).toMatchObject({ sent: false, problem: 'tls' });
  await set({}, secret);
  mail.trouble = { at: 'mail', answer: '553 5.7.1 not yours' };
  expect(await test()).toEqual({ sent: false, problem: 'sender', answer: '553 5.7.1 not yours' });
  mail.trouble = { at: 'rcpt', answer: '554 5.7.1 relay denied' };
  expect(await test()).toMatchObject({ problem: 'recipient' });
  mail.trouble = { at: 'greeting', answer: 'SSH-2.0-private' };
  expect(await test()).toMatchObject({
    problem: 'connection',
    answer: expect.not.stringContaining('SSH') as unknown,
  });
});

async function withOAuth2() {
  const all = await world();
  const { tokenUrl, requests } = await startTokenEndpoint();
  const server = { ...all.server, tokenUrl, clientId: 'app', scope: 'mail' };
  const set = async (change: Partial<Stored>, secrets: OAuth2Secrets = {}, password = '') =>
    reasonOf(all.chat.mailServers.set(all.owner, { ...server, ...change }, password, secrets));
  return { ...all, server, requests, set, setPassword: all.set };
}

it('signs in with OAuth2, and keeps its secrets only for the settings that they were entered for', async () => {
  const { chat, mail, requests, set, setPassword } = await withOAuth2();
  await setPassword({}, secret);
  expect(await set({})).toBe('MAIL_CLIENT_SECRET_NEEDED');
  await set({}, { clientSecret: ' client-secret\n' });
  expect(await chat.mail.test('ann@example.org')).toMatchObject({ sent: true });
  expect(mail.login).toBe('user=chat\x01auth=Bearer access1\x01\x01');
  for (const change of [
    { tokenUrl: 'http://localhost:1/token' },
    { clientId: 'other' },
    { host: 'localhost' },
  ])
    expect(await set(change)).toBe('MAIL_CLIENT_SECRET_NEEDED');
  expect(await setPassword({})).toBe('MAIL_PASSWORD_NEEDED');
  await set({}, { refreshToken: 'refresh-token' });
  await chat.mail.test('ann@example.org');
  const client = { client_id: 'app', client_secret: 'client-secret', scope: 'mail' };
  expect(requests).toEqual([
    { ...client, grant_type: 'client_credentials' },
    { ...client, grant_type: 'refresh_token', refresh_token: 'refresh-token' },
  ]);
});

it('forgets the saved refresh token on every node once no mail server uses it', async () => {
  const { chat, store, owner, set } = await withOAuth2();
  await set({}, { refreshToken: 'refresh-token' });
  let forgotten = 0;
  const startNode = async () =>
    startChat({ store, openMailServer, forgetMailToken: () => void (forgotten += 1) });
  await startNode();
  expect(forgotten).toBe(0);
  await chat.mailServers.remove(owner);
  await eventually('the running node has forgotten it', () => forgotten === 1);
  await startNode();
  expect(forgotten).toBe(2);
});

it('has the secrets of OAuth2 in no response, audit entry, export or backup', async () => {
  const { chat, store, folder, owner, server, set } = await withOAuth2();
  await set({}, { clientSecret: `${secret}1`, refreshToken: `${secret}2` });
  const log = await chat.auditLog.list(operator, {
    username: '',
    actsOnly: true,
    pageSize: 0,
    pageToken: '',
  });
  expect(JSON.stringify(log)).toContain(server.tokenUrl);
  expect(JSON.stringify([log, await chat.mailServers.get(owner), await exportText(store)])).not.toContain(
    secret,
  );
  const copy = await openStore();
  await restoreText(copy, await backupOf(folder));
  const restored = (await startChat({ store: copy, openMailServer })).chat;
  expect(await restored.mailServers.get(owner)).toMatchObject({ server, passwordMissing: true });
  expect(await restored.mail.test('ann@example.org')).toMatchObject({ sent: false, problem: 'login' });
});

it('refuses OAuth2 settings that are incomplete or would expose a secret', async () => {
  const { chat, owner, set } = await withOAuth2();
  const secrets = { clientSecret: secret };
  for (const tokenUrl of ['', 'http://id.example/token', 'https://a:b@id.example/', undefined])
    expect(await set({ tokenUrl }, secrets)).toBe('MAIL_TOKEN_URL_INVALID');
  for (const change of [{ clientId: ' ' }, { user: '' }, { scope: 'a\r\nb' }])
    expect(await set(change, secrets)).toBe('MAIL_OAUTH_INVALID');
  expect(await set({}, secrets, 'password')).toBe('MAIL_OAUTH_INVALID');
  expect((await chat.mailServers.get(owner)).server).toBeUndefined();
});
