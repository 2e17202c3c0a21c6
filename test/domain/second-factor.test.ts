import { isoCBOR } from '@simplewebauthn/server/helpers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SecondStepNeeded, type SecondStepResponse } from '../../src/chat/auth/second-factor/second-step.js';
import type { Caller } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { Store } from '../../src/storage/kv/store.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf } from '../testkit/domain/admin.js';
import { login, password, startChat, type TestClock } from '../testkit/domain/test-chat.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { SoftPasskey } from '../testkit/external/soft-passkey.js';

const minute = 60_000;
const day = 24 * 60 * minute;
const site = { host: 'chat.example', others: [] };

const reasonOf = async (call: Promise<unknown>) =>
  call.then(
    () => 'done',
    (error: unknown) => (error as { reason?: string }).reason,
  );

/** Sets up an app; returns what it shows now or at another time, and the recovery codes. */
async function withApp(chat: Chat, caller: Caller, clock: TestClock) {
  const { secret, setup } = await chat.secondFactors.startCodes(caller, '');
  const code = (later = 0) => appCode(secret, clock.now + later);
  const { recoveryCodes } = await chat.secondFactors.confirmCodes(caller, { setup, code: code() });
  return { code, recoveryCodes };
}

/** Two nodes on one store; ann has an authenticator app. */
async function world(given?: Store) {
  const node = await startChat(given && { store: given });
  const { chat, clock, store } = node;
  const other = (await startChat({ store, clock })).chat;
  const ann = await node.join('ann');
  const app = await withApp(chat, ann, clock);
  clock.now += minute;
  const attempt = async (second: SecondStepResponse, { on = chat, origin = 'elsewhere' } = {}) =>
    on.sessions.login({ username: 'ann', password, deviceName: '', origin, second });
  return { ...node, ...app, other, ann, attempt };
}

async function redeem(chat: Chat, ticket: string, code: string) {
  return chat.sessions.login({ username: '', password: '', deviceName: '', ticket, second: { code } });
}

/** The step that a login asks for. */
async function stepOf(attempt: Promise<unknown>) {
  const error = await attempt.catch((caught: unknown) => caught);
  if (!(error instanceof SecondStepNeeded)) throw new Error('no step was needed', { cause: error });
  return error.step;
}

it('asks for a code after the right password only, and takes it on another node with a ticket', async () => {
  const { chat, other, code, attempt, clock } = await world();
  expect(await reasonOf(attempt({}))).toBe('SECOND_FACTOR_NEEDED');
  const wrong = { username: 'ann', password: 'wrong password', deviceName: '', second: { code: code() } };
  expect(await reasonOf(chat.sessions.login(wrong))).toBe('CREDENTIALS_WRONG');
  const { ticket } = await stepOf(attempt({}));
  const answer = { username: '', password: '', deviceName: '', ticket, second: { code: code() } };
  const { token } = await other.sessions.login(answer);
  await chat.sessions.authenticate(token);
  expect(await reasonOf(attempt({ code: code() }))).toBe('CODE_USED');
  const late = await stepOf(attempt({}));
  clock.now += minute;
  expect(await reasonOf(redeem(chat, `${late.ticket}x`, code()))).toBe('LOGIN_TOO_OLD');
  clock.now += 9 * minute;
  expect(await reasonOf(redeem(chat, late.ticket, code()))).toBe('LOGIN_TOO_OLD');
});

it('a ticket survives wrong codes, and opens one session, also if nodes race with different codes', async () => {
  const { chat, other, ann, recoveryCodes, attempt } = await world();
  const { ticket } = await stepOf(attempt({}));
  expect(await reasonOf(redeem(other, ticket, '000000'))).toBe('CODE_WRONG');
  expect((await stepOf(redeem(chat, ticket, ''))).ticket).toBe(ticket);
  const all = [chat, other, chat].map(async (on, i) => reasonOf(redeem(on, ticket, recoveryCodes[i] ?? '')));
  expect((await Promise.all(all)).sort()).toEqual(['LOGIN_TOO_OLD', 'LOGIN_TOO_OLD', 'done']);
  expect((await chat.secondFactors.state(ann)).recoveryCodes).toBe(9);
  expect(await reasonOf(redeem(chat, ticket, ''))).toBe('LOGIN_TOO_OLD');
});

it('stores at most 20 tickets, only after a right password, and deletes expired ones', async () => {
  const { chat, store, ann, clock, code, recoveryCodes, attempt } = await world();
  const stored = async () => store.count(tables.loginTicket.range(ann.accountId));
  await reasonOf(chat.sessions.login({ username: 'ann', password: 'wrong password', deviceName: '' }));
  await chat.secondFactors.startPasskeyLogin(site);
  expect([await stored(), await store.count(tables.signingKey.range())]).toEqual([0, 0]);
  await attempt({ code: code() }, { origin: 'home' });
  const flood = async (origin: (i: number) => string) => {
    for (let i = 0; i < 21; i += 1) {
      clock.now += 1;
      await stepOf(attempt({}, { origin: origin(i) }));
    }
    expect(await stored()).toBe(20);
  };
  const home = await stepOf(attempt({}, { origin: 'home' }));
  const hotel = await stepOf(attempt({}, { origin: 'hotel' }));
  await flood(() => 'attacker');
  expect(await reasonOf(redeem(chat, hotel.ticket, recoveryCodes[0] ?? ''))).toBe('done');
  await flood((i) => `attacker ${i}`);
  expect(await reasonOf(redeem(chat, home.ticket, recoveryCodes[1] ?? ''))).toBe('done');
  clock.now += 10 * minute;
  await attempt({ code: code() });
  expect(await stored()).toBe(0);
});

it('a ticket ends with the password', async () => {
  const { chat, ann, code, attempt } = await world();
  const { ticket } = await stepOf(attempt({}));
  await chat.accounts.changePassword(ann, { oldPassword: password, newPassword: 'battery staple' });
  const answer = { username: '', password: '', deviceName: '', ticket, second: { code: code() } };
  expect(await reasonOf(chat.sessions.login(answer))).toBe('CREDENTIALS_WRONG');
});

it('of simultaneous logins with one code, one succeeds', async () => {
  const { other, chat, code, recoveryCodes, attempt } = await world();
  for (const one of [code(), recoveryCodes[0] ?? '']) {
    const all = await Promise.all(
      [chat, other, chat, other].map((on) => reasonOf(attempt({ code: one }, { on }))),
    );
    const used = one === recoveryCodes[0] ? 'CODE_WRONG' : 'CODE_USED';
    expect(all.sort()).toEqual([used, used, used, 'done'].sort());
  }
});

it('says which clock to look at, and does not let anybody wait for a code that it has confirmed', async () => {
  const { code, attempt, clock } = await world();
  const ahead = code(5 * minute);
  expect(await reasonOf(attempt({ code: ahead }))).toBe('CODE_OF_OTHER_TIME');
  expect(await reasonOf(attempt({ code: code(-5 * minute) }))).toBe('CODE_USED');
  clock.now += 5 * minute;
  expect(await reasonOf(attempt({ code: ahead }))).toBe('CODE_USED');
  clock.now += minute;
  expect(await reasonOf(attempt({ code: code() }))).toBe('done');
});

it('five wrong codes pause all strangers on all nodes, but neither known places nor recovery codes', async () => {
  const { other, chat, code, recoveryCodes, attempt, clock } = await world();
  expect(await reasonOf(attempt({ code: code() }, { origin: 'home' }))).toBe('done');
  clock.now += minute;
  const nodes = [chat, other];
  const wrong = async (times: number) => {
    for (let i = 0; i < times; i += 1) {
      const from = { on: nodes[i % 2] ?? chat, origin: `attacker ${i}` };
      expect(await reasonOf(attempt({ code: '000000' }, from))).toBe('CODE_WRONG');
    }
  };
  await wrong(5);
  expect(await reasonOf(attempt({ code: code() }, { on: other }))).toBe('CODES_PAUSED');
  expect(await reasonOf(attempt({ code: code() }, { origin: 'home' }))).toBe('done');
  expect(await reasonOf(attempt({ code: recoveryCodes[3]?.toUpperCase() ?? '' }))).toBe('done');
  clock.now += 15 * minute;
  await wrong(5);
  clock.now += 15 * minute;
  expect(await reasonOf(attempt({ code: code() }, { on: other, origin: 'new' }))).toBe('CODES_PAUSED');
  clock.now += 15 * minute;
  expect(await reasonOf(attempt({ code: code() }, { on: other, origin: 'new' }))).toBe('done');
});

it('an administrator without a phone gets in by a recovery code, and can set up another one', async () => {
  const { chat, recoveryCodes, attempt, clock } = await world();
  clock.now += 40 * day;
  const { token } = await attempt({ code: ` ${recoveryCodes[7]?.replaceAll('-', ' ')} ` });
  const back = await chat.sessions.authenticate(token);
  expect((await chat.secondFactors.state(back)).recoveryCodes).toBe(9);
  const phone = await withApp(chat, back, clock);
  expect(phone.recoveryCodes).toEqual([]);
  const renewed = await chat.secondFactors.renewRecoveryCodes(back);
  expect(renewed.recoveryCodes).toHaveLength(10);
  expect(await reasonOf(attempt({ code: recoveryCodes[8] ?? '' }))).toBe('CODE_WRONG');
  expect(await reasonOf(attempt({ code: renewed.recoveryCodes[0] ?? '' }))).toBe('done');
});

it('remembers a device for 30 days, unless the account forgets it', async () => {
  const { chat, ann, code, recoveryCodes, attempt, clock } = await world();
  const { remembered: device } = await attempt({ code: code(), remember: true });
  expect(await reasonOf(attempt({ device }))).toBe('done');
  expect(
    await reasonOf(attempt({ device: device.replace(/^./, (first) => (first === 'A' ? 'B' : 'A')) })),
  ).toBe('SECOND_FACTOR_NEEDED');
  clock.now += 30 * day;
  expect(await reasonOf(attempt({ device }))).toBe('SECOND_FACTOR_NEEDED');
  const { remembered: next } = await attempt({ code: recoveryCodes[0] ?? '', remember: true });
  await chat.secondFactors.forgetDevices(ann);
  expect(await reasonOf(attempt({ device: next }))).toBe('SECOND_FACTOR_NEEDED');
});

it('asks again before sensitive changes, for the code and not just for the password', async () => {
  const { chat, ann, code, clock } = await world();
  const { secondFactors, accounts } = chat;
  clock.now += 30 * minute;
  for (const change of [
    secondFactors.removeCodes(ann),
    secondFactors.renewRecoveryCodes(ann),
    accounts.changePassword(ann, { oldPassword: password, newPassword: 'battery staple' }),
    accounts.delete(ann, { password }),
  ]) {
    expect(await reasonOf(change)).toBe('PROOF_NEEDED');
  }
  expect(await secondFactors.startProof(ann, site)).toMatchObject({
    password: false,
    codes: true,
    passkey: '',
  });
  expect(await reasonOf(secondFactors.prove(ann, { password }))).toBe('CODE_WRONG');
  await secondFactors.prove(ann, { code: code() });
  expect(await reasonOf(secondFactors.prove(ann, { code: code() }))).toBe('CODE_USED');
  await secondFactors.removeCodes(ann);
  expect(await login(chat, 'ann')).toBeTruthy();
  clock.now += 30 * minute;
  expect(await reasonOf(secondFactors.prove(ann, { password: 'wrong password' }))).toBe('PASSWORD_WRONG');
  await secondFactors.prove(ann, { password });
  await secondFactors.requireProof(ann);
});

it('takes a passkey as second factor and alone, once, on any node', async () => {
  const { chat, store, clock, join } = await startChat();
  const other = (await startChat({ store, clock })).chat;
  const ann = await join('ann');
  const { secondFactors } = chat;
  const key = new SoftPasskey('https://chat.example:8443');
  const made = key.create(await secondFactors.startPasskey(ann, site));
  const { recoveryCodes } = await other.secondFactors.addPasskey(ann, { passkey: made, name: ' Laptop ' });
  expect(recoveryCodes).toHaveLength(10);
  expect(await reasonOf(secondFactors.addPasskey(ann, { passkey: made, name: 'Again' }))).toBe(
    'PASSKEY_REFUSED',
  );

  const attempt = async (on: Chat, second: SecondStepResponse, ticket = '') => {
    const named =
      ticket === '' && !second.passkey ? { username: 'ann', password } : { username: '', password: '' };
    return on.sessions.login({ ...named, deviceName: '', ticket, second: { site, ...second } });
  };
  const step = await stepOf(attempt(chat, {}));
  expect(step).toMatchObject({ username: 'ann', codes: false });
  // On a page of another domain, browsers do not offer it.
  expect((await stepOf(attempt(chat, { site: { host: 'evil.example', others: [] } }))).passkey).toBe('');
  key.unlocked = false;
  const second = { passkey: key.get(step.passkey) };
  const withOwnTicket = async (on: Chat) => attempt(on, second, (await stepOf(attempt(on, {}))).ticket);
  const all = await Promise.all([chat, other, chat].map((on) => reasonOf(withOwnTicket(on))));
  expect(all.sort()).toEqual(['PASSKEY_REFUSED', 'PASSKEY_REFUSED', 'done']);

  // Alone, the device has to check its owner. A counter must grow once it has.
  const options = await secondFactors.startPasskeyLogin(site);
  expect(await reasonOf(attempt(chat, { passkey: key.get(options) }))).toBe('PASSKEY_REFUSED');
  key.unlocked = true;
  key.counter = 5;
  const alone = key.get(options);
  expect((await attempt(other, { passkey: alone })).account.username).toBe('ann');
  expect(await reasonOf(attempt(chat, { passkey: alone }))).toBe('PASSKEY_REFUSED');
  const later = await secondFactors.startPasskeyLogin(site);
  expect(await reasonOf(attempt(chat, { passkey: key.get(later) }))).toBe('PASSKEY_REFUSED');
  key.counter = 6;
  expect(await reasonOf(attempt(chat, { passkey: new SoftPasskey().get(later) }))).toBe('PASSKEY_REFUSED');
  expect(await reasonOf(attempt(chat, { passkey: key.get(later) }))).toBe('done');
  clock.now += 10 * minute;
  expect(await reasonOf(attempt(chat, { passkey: key.get(later) }))).toBe('PASSKEY_REFUSED');
});

it('gives seven days once it is required, and then helps to set it up while logging in', async () => {
  const { chat, clock, join } = await startChat();
  const ann = await join('ann');
  await chat.settings.update({ kind: 'operator', name: 'root' }, { secondFactor: 'everybody' });
  expect(await chat.secondFactors.state(ann)).toMatchObject({
    isRequired: true,
    requiredTime: clock.now + 7 * day,
  });
  clock.now += 7 * day - 1;
  const again = await login(chat, 'ann');
  clock.now += 1;
  expect(await reasonOf(chat.secondFactors.requireFactor(again))).toBe('SECOND_FACTOR_SETUP_NEEDED');
  const attempt = { username: 'ann', password, deviceName: '' };
  expect(await reasonOf(chat.sessions.login(attempt))).toBe('SECOND_FACTOR_SETUP_NEEDED');
  const { ticket, setup } = await stepOf(chat.sessions.login(attempt));
  const code = appCode(setup?.secret ?? '', clock.now);
  const answer = (given: string) => ({
    username: '',
    password: '',
    deviceName: '',
    ticket,
    second: { setup: setup?.setup, code: given },
  });
  expect(await reasonOf(chat.sessions.login(answer('000000')))).toBe('CODE_WRONG');
  const { recoveryCodes } = await chat.sessions.login(answer(code));
  expect(recoveryCodes).toHaveLength(10);
  expect(await reasonOf(chat.sessions.login(attempt))).toBe('SECOND_FACTOR_NEEDED');
  expect(await reasonOf(chat.secondFactors.removeCodes(again))).toBe('SECOND_FACTOR_REQUIRED');
});

it('an administrator can remove it, which is logged and told; nothing that is saved has its secrets', async () => {
  const { chat, store, ann, recoveryCodes, attempt } = await world();
  const operator = { kind: 'operator', name: 'root' } as const;
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: imported } = await startChat({ store: copy });
  expect(await reasonOf(login(imported, 'ann'))).toBe('SECOND_FACTOR_NEEDED');
  const second = { code: recoveryCodes[0] ?? '' };
  const { username } = (await imported.sessions.login({ username: 'ann', password, deviceName: '', second }))
    .account;
  expect(username).toBe('ann');
  const { text } = await chat.accountFiles.own(ann, '');
  expect(text).toContain('{"type":"recovery_codes","left":10}');
  expect(text).not.toMatch(/secret|hash/);

  const query = { pattern: 'ann', pageSize: 0, pageToken: '' };
  expect((await chat.administration.list(operator, query)).items).toMatchObject([{ secondFactor: true }]);
  expect(await reasonOf(chat.administration.resetSecondFactor(actorOf(ann), { username: 'ann' }))).toBe(
    'ADMINISTRATORS_ONLY',
  );
  expect(await chat.administration.resetSecondFactor(operator, { username: 'ann' })).toMatchObject({
    secondFactor: false,
  });
  expect(await reasonOf(attempt({}))).toBe('done');
  const log = await chat.auditLog.list(operator, { ...query, username: 'ann', actsOnly: true });
  expect(log.items[0]).toMatchObject({
    action: 'account.second-factor-reset',
    actor: 'root',
    subject: 'ann',
  });
  expect((await chat.secondFactors.state(ann)).resetTime).toBeGreaterThan(0);
  await chat.secondFactors.dismissReset(ann);
  expect((await chat.secondFactors.state(ann)).resetTime).toBe(0);
});

it('lets somebody do without a password once a passkey has worked alone, and keeps the last one', async () => {
  const { chat, join } = await startChat();
  const ann = await join('ann');
  const { secondFactors, accounts, sessions } = chat;
  const key = new SoftPasskey('https://chat.example:8443');
  const made = key.create(await secondFactors.startPasskey(ann, site));
  const { id } = await secondFactors.addPasskey(ann, { passkey: made, name: 'Laptop' });
  const answer = async () => key.get(await secondFactors.startPasskeyLogin(site));
  key.unlocked = false;
  expect(await reasonOf(accounts.removePassword(ann, await answer()))).toBe('PASSKEY_REFUSED');
  key.unlocked = true;
  expect(await reasonOf(accounts.removePassword(await join('ben'), await answer()))).toBe('PASSKEY_REFUSED');
  await accounts.removePassword(ann, await answer());

  const withPassword = async () => reasonOf(sessions.login({ username: 'ann', password, deviceName: '' }));
  expect(await withPassword()).toBe('CREDENTIALS_WRONG');
  await sessions.login({
    username: '',
    password: '',
    deviceName: '',
    second: { site, passkey: await answer() },
  });
  expect(await reasonOf(secondFactors.removePasskey(ann, id))).toBe('LAST_WAY_IN');
  await accounts.setFirstPassword(ann, password);
  await secondFactors.removePasskey(ann, id);
  expect(await withPassword()).toBe('done');
});

it('fetches nothing that the certificate of a passkey names', async () => {
  const fetch = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('no network'));
  onTestFinished(() => fetch.mockRestore());
  const { chat, join } = await startChat();
  const ann = await join('ann');
  const made = new SoftPasskey().create(await chat.secondFactors.startPasskey(ann, site));
  const answer = JSON.parse(made) as { response: { attestationObject: string } };
  // Self-signed, with its revocation list at http://127.0.0.1:9/list.
  const certificate = Buffer.from(
    'MIIBaDCCAQ2gAwIBAgIUITOrvNkrX+eThx9/lYk0LpxOJtIwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBYTAgFw0yNjEyMjYwMTUw' +
      'MTdaGA8yMTI2MTIwMjAxNTAxN1owDDEKMAgGA1UEAwwBYTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABDTAX92Zma5pl8a67QV/' +
      '72jBK3w3pJCQZEP7VufGuVjtNTSLj7A++pisDtLERTZKSKQLw1B0NoGy6EdgC1hqdlqjSzBJMCgGA1UdHwQhMB8wHaAboBmGF2h0' +
      'dHA6Ly8xMjcuMC4wLjE6OS9saXN0MB0GA1UdDgQWBBT9QqNsYP4yh8dc0ftjyxIo8YAgLDAKBggqhkjOPQQDAgNJADBGAiEA9A50' +
      'hzStGKBSTNmenJ4r50qq8Bt5wFrtP2SiW7YCEqkCIQCErUcFasc/6uIL45RQEBNJla12dquD4wkHvMOCyKNLmA==',
    'base64',
  );
  const bytes = new Uint8Array(Buffer.from(answer.response.attestationObject, 'base64url'));
  const attestation = isoCBOR.decodeFirst<Map<string, string | Map<string, Uint8Array[]>>>(bytes);
  attestation.set('fmt', 'apple').set('attStmt', new Map([['x5c', [new Uint8Array(certificate)]]]));
  answer.response.attestationObject = Buffer.from(isoCBOR.encode(attestation)).toString('base64url');
  const reason = await reasonOf(
    chat.secondFactors.addPasskey(ann, { passkey: JSON.stringify(answer), name: 'Key' }),
  );
  expect(fetch).not.toHaveBeenCalled();
  expect(reason).toBe('done');
});

it('counts a wrong code once if the profile changes at the same time', async () => {
  const { store, ann, attempt } = await world();
  const original = store.commit.bind(store);
  const spy = vi.spyOn(store, 'commit').mockImplementation(async (commit, options) => {
    if (commit.writes.some((one) => 'key' in one && tables.factors.has(one.key))) {
      spy.mockRestore();
      await transact(store, async (tx) => {
        const profile = await tx.readRow(tables.profile.at(ann.accountId));
        if (profile) tx.put(profile, profile.record);
      });
    }
    return original(commit, options);
  });
  expect(await reasonOf(attempt({ code: '000000' }))).toBe('CODE_WRONG');
  const factors = await readRow(store, tables.factors.at(ann.accountId));
  expect(factors?.record.wrongCodes).toMatchObject([{ count: 1 }]);
});
