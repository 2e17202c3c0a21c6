import { expect, it, vi } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Caller } from '../../src/chat/context/types.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import type { Email, MailResult } from '../../src/features/messaging/notifications/email/mail-service.js';
import { readMailBox } from '../../src/features/messaging/notifications/email/mail-store.js';
import { mailTables } from '../../src/features/messaging/notifications/email/mail-tables.js';
import { passwordResetTables } from '../../src/features/identity/password-reset/tables.js';
import { breakGlassTables } from '../../src/features/identity/single-sign-on/break-glass/break-glass-tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { mailConditions } from '../../src/operations/health/mail-conditions.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { deliver } from '../testkit/domain/outbox.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const minute = 60_000;
const hour = 60 * minute;
const chosen = 'battery staple';
const from = '192.0.2.7';
/** Only the test runs rounds. */
const isMyTurn = () => false;

/** Two nodes. Ann has a verified address. */
async function world(more: ChatOptions = {}) {
  const store = new MemoryStore();
  await raiseSchema(store);
  const emails: Email[] = [];
  const server: { result: MailResult } = { result: 'accepted' };
  const send = (email: Email) => {
    if (server.result === 'accepted') emails.push(email);
    return Promise.resolve({ result: server.result, answer: '' });
  };
  const mail = {
    service: { send, close: () => undefined },
    pages: () => ['https://chat.example'],
    patience: Infinity,
  };
  const node = await startChat({ store, mail, isMyTurn });
  const { chat, clock } = node;
  const other = (await startChat({ store, clock, mail, isMyTurn, ...more })).chat;
  const verify = async (caller: Caller, address: string, options = {}) => {
    await chat.mail.set(caller, { address, withText: false, language: 'en' });
    await chat.mail.confirm(caller, /\d{6}/.exec(emails.pop()?.text ?? '')?.[0] ?? '', options);
  };
  /** Returns the links that were sent. */
  const request = async (account = 'ann', on = other): Promise<string[]> => {
    await deliver(chat, chat.resetRequests.timers);
    emails.length = 0;
    await on.resetRequests.request(account, from);
    await deliver(on, on.resetRequests.timers);
    return emails.map(({ text }) => /^https:\S+$/m.exec(text)?.[0] ?? '');
  };
  const use = async (link = '') => reasonOf(chat.resets.use(link, chosen, from));
  const ann = await node.join('ann');
  await verify(ann, 'Ann@example.org');
  return { ...node, node, other, emails, server, ann, verify, request, use };
}
type World = Awaited<ReturnType<typeof world>>;

it('sends a link that works once, ends the sessions, and tells the person', async () => {
  const { chat, store, emails, ann, request, use } = await world();
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: '' });
  const [link = ''] = await request(' ANN@Example.org ');
  expect(link).toMatch(/^https:\/\/chat\.example\/#\/reset\//);
  const stored = await readRow(store, passwordResetTables.emailedLinks.at(ann.accountId));
  expect(stored?.record.secrets).toHaveLength(1);
  expect(JSON.stringify(stored?.record)).not.toContain(link.slice(-22));

  expect((await Promise.all([use(link), use(link)])).sort()).toEqual(['RESET_ENDED', 'none']);
  expect(await reasonOf(chat.sessions.authenticate(token))).toBe('SESSION_ENDED');
  await deliver(chat, chat.resetRequests.timers);
  expect(emails.slice(1)).toMatchObject([
    { to: 'Ann@example.org', subject: 'Your Holdfast password was changed' },
  ]);
  expect(await reasonOf(chat.sessions.login({ username: 'ann', password: chosen, deviceName: '' }))).toBe(
    'none',
  );
});

it('still asks for the second factor', async () => {
  const { chat, clock, ann, request, use } = await world();
  const { secret, setup } = await chat.secondFactors.startCodes(ann, '');
  await chat.secondFactors.confirmCodes(ann, { setup, code: appCode(secret, clock.now) });
  expect(await use(...(await request()))).toBe('none');
  const attempt = chat.sessions.login({ username: 'ann', password: chosen, deviceName: '' });
  await expect(attempt).rejects.toMatchObject({ step: { codes: true } });
});

it('does the same before it responds, and limits a network alike, whether or not the account exists', async () => {
  const { other, store } = await world();
  const reads = vi.spyOn(store, 'read');
  const traceOf = async (account: string, network: string) => {
    reads.mockClear();
    const outcomes = [await reasonOf(other.resetRequests.request(account, network))];
    const keys = reads.mock.calls.flatMap(([requests]) => requests);
    for (let i = 0; i < 30; i += 1)
      outcomes.push(await reasonOf(other.resetRequests.request(account, network)));
    const readKeys = JSON.stringify(
      keys.map((one) => Buffer.from('key' in one ? one.key : one.start).toString()),
    );
    return { outcomes, namesAccount: readKeys.includes(account) };
  };
  const expected = {
    outcomes: [...Array<string>(30).fill('none'), 'RESET_REQUESTS_TOO_MANY'],
    namesAccount: false,
  };
  expect([await traceOf('ann', '192.0.2.1'), await traceOf('nobody', '192.0.2.2')]).toEqual([
    expected,
    expected,
  ]);
});

it("lets no stranger flood a mailbox, end a link or take away the person's way in", async () => {
  const { chat, other, clock, request, use } = await world();
  const fromAdmin = await chat.resets.create(operator, 'ann');
  const links: string[] = [];
  for (const node of [chat, other, chat, other, chat]) links.push(...(await request('ann', node)));
  expect(links).toHaveLength(3);
  clock.now += hour - 1;
  expect(await request()).toEqual([]);
  for (const link of [...links, fromAdmin.code]) expect(await reasonOf(chat.resets.look(link))).toBe('none');
  expect(await reasonOf(login(chat, 'ann'))).toBe('none');
  clock.now += 1;
  expect(await use(links[0])).toBe('RESET_ENDED');
  expect([await request(), await request()].map(({ length }) => length)).toEqual([1, 0]);
});

it("ends the other links, and an admin's, when one is used", async () => {
  const { chat, request, use } = await world();
  const { code } = await chat.resets.create(operator, 'ann');
  const [first, second] = [...(await request()), ...(await request())];
  expect([await use(first), await use(second), await use(code)]).toEqual([
    'none',
    'RESET_ENDED',
    'RESET_ENDED',
  ]);
});

it.each<[string, (world: World) => Promise<unknown>]>([
  [
    'the password changes',
    ({ chat, ann }) =>
      chat.accounts.changePassword(ann, { oldPassword: password, newPassword: 'another good one' }),
  ],
  ['the address changes', ({ ann, verify }) => verify(ann, 'new@example.org')],
  [
    'the address is removed and comes back',
    ({ chat, ann, verify }) => chat.mail.remove(ann).then(() => verify(ann, 'Ann@example.org')),
  ],
  [
    'the mail server changes',
    ({ store }) => {
      const server = { host: '127.0.0.1', port: 25, tls: 'none', user: '', from: 'a@b', page: '' } as const;
      return transact(store, (tx) => tx.put(mailTables.server.at(), server));
    },
  ],
  ['the account is disabled', ({ chat }) => chat.administration.disable(operator, { username: 'ann' })],
  [
    'admins turn it off and on',
    ({ chat }) =>
      chat.resetRequests
        .setEnabled(operator, false)
        .then(() => chat.resetRequests.setEnabled(operator, true)),
  ],
])('ends a link when %s', async (_, change) => {
  const one = await world();
  const [link = ''] = await one.request();
  expect(await one.chat.resets.look(link)).toEqual({ username: 'ann', first: false });
  await change(one);
  expect(await one.use(link)).toBe('RESET_ENDED');
});

it('sends nothing for a disabled account, one with emergency access, or one that must use single sign-on', async () => {
  const { chat, store, ann, request } = await world({ signIn: { providers: [], passwords: 'owners' } });
  expect(await request()).toEqual([]);
  await chat.administration.disable(operator, { username: 'ann' });
  expect(await request('ann', chat)).toEqual([]);
  await chat.administration.enable(operator, { username: 'ann' });
  expect(await request('ann', chat)).toHaveLength(1);
  const grant = { withdrawn: false, testedPasskey: '', sessionIds: [] };
  await transact(store, (tx) => tx.put(breakGlassTables.grant.at(ann.accountId), grant));
  expect(await request('ann', chat)).toEqual([]);
});

it('gives no password to an account that has none, such as one from a provider or a directory', async () => {
  const { chat, store, ann, request } = await world();
  const { id } = await chat.administration.create(operator, {
    username: 'ben',
    password: '',
    role: 'member',
  });
  const box = await readMailBox(store, ann.accountId);
  await transact(store, (tx) => box && tx.put(mailTables.box.at(id), box));
  expect([await request('ben'), await request('ann@example.org')].map(({ length }) => length)).toEqual([
    0, 1,
  ]);
});

it('sends nothing to an address that someone added at a session that was left open', async () => {
  const { chat, store, clock, ann, verify, request } = await world();
  clock.now += hour;
  expect(await reasonOf(verify(ann, 'eve@example.org', { requireProof: true }))).toBe('PROOF_NEEDED');
  await verify(ann, 'eve@example.org');
  expect(await request()).toEqual([]);
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(await exportText(copy)).toContain('"unproven":true');
  await verify(await login(chat, 'ann'), 'ann@example.org', { requireProof: true });
  expect(await request()).toHaveLength(1);
});

it('can be turned off by admins, which an export keeps', async () => {
  const { chat, other, node, store, ann } = await world();
  expect(await reasonOf(chat.resetRequests.setEnabled(actorOf(ann), false))).toBe('ADMINISTRATORS_ONLY');
  await chat.resetRequests.setEnabled(actorOf(await joinAs(node, 'ben', 'administrator')), false);
  expect(await reasonOf(other.resetRequests.request('ann', from))).toBe('RESET_BY_EMAIL_OFF');
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await (await startChat({ store: copy })).chat.resetRequests.state()).toMatchObject({
    enabled: false,
  });
});

it("tells the operators of an email that can't be sent, and doesn't count it against the account", async () => {
  const { other, clock, server, request } = await world();
  const conditions = () => mailConditions('alpha', other).map(({ id }) => id);
  server.result = 'later';
  await request();
  await Promise.all([other.resetRequests.request('ann', from), other.resetRequests.request('ann', from)]);
  for (let i = 0; i < 5; i += 1, clock.now += 5 * minute) await deliver(other, other.resetRequests.timers);
  expect(conditions()).toEqual(['RESET_MAIL_FAILING']);
  server.result = 'accepted';
  expect(await request()).toHaveLength(1);
  expect(conditions()).toEqual([]);
});

it('sends the link from another node if the node that has accepted the request stops', async () => {
  const { chat, other, store, emails, use } = await world();
  await other.resetRequests.request('ann', from);
  await other.close();
  expect(emails).toEqual([]);
  await deliver(chat, chat.resetRequests.timers);
  expect(await store.count(passwordResetTables.pendingEmail.startingWith())).toBe(0);
  expect(await use(/^https:\S+$/m.exec(emails[0]?.text ?? '')?.[0])).toBe('none');
});
