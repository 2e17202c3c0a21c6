import { expect, it } from 'vitest';
import type { SecondStepNeeded, SecondStepResponse } from '../../src/chat/auth/second-factor/second-step.js';
import { SharedSecret } from '../../src/chat/auth/secrets/shared-secret.js';
import type { Caller } from '../../src/chat/context/types.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { RotationReport } from '../../src/features/secrets/secret-items.js';
import { TokenCipher } from '../../src/features/identity/single-sign-on/oidc/token-cipher.js';
import { mailTables } from '../../src/features/messaging/notifications/email/mail-tables.js';
import { provideBackupSecret, readFingerprinter } from '../../src/data/repository/backup-secret.js';
import { BarrierStore, withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { minute, startBotWorld } from '../testkit/domain/bots.js';
import { login, password, say, startChat, type TestChat } from '../testkit/domain/test-chat.js';
import { startChannels } from '../testkit/domain/urgent-channels.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { SoftPasskey } from '../testkit/external/soft-passkey.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { LaggingReplica } from '../testkit/store/lagging-replica.js';

const plain = { endSessions: false, resetTwoFactor: false };
const everything = { endSessions: true, resetTwoFactor: true };
const site = { host: 'chat.example', others: [] };
const random = (count: number) => crypto.getRandomValues(new Uint8Array(count));

function counts(items: RotationReport[keyof RotationReport]): Record<string, number> {
  return Object.fromEntries(items.map(({ id, count = 0 }) => [id, count]));
}

async function joinWithApp({ chat, clock, join }: TestChat, username: string) {
  const caller = await join(username);
  const { secret, setup } = await chat.secondFactors.startCodes(caller, '');
  const { recoveryCodes } = await chat.secondFactors.confirmCodes(caller, {
    setup,
    code: appCode(secret, clock.now),
  });
  const code = () => appCode(secret, (clock.now += minute));
  const signIn = async (second: SecondStepResponse, on = chat) =>
    on.sessions.login({ username, password, deviceName: '', second });
  return { caller, code, recoveryCodes, signIn };
}

it('a node that was cut off accepts nothing that the old link secret has signed', async () => {
  const { store, first } = await startService();
  const replica = new LaggingReplica(store);
  const secret = new SharedSecret({ store: new BarrierStore(replica), random });
  const open = async (sealed: string) => withReadBarrier(async () => secret.open('test', sealed));
  const old = await secret.seal('test', [1]);
  expect(await open(old)).toEqual([1]);
  replica.isCutOff = true;
  await first.chat.secretRotation.run(plain);
  await expect(open(old)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  replica.isCutOff = false;
  expect(await open(old)).toBeUndefined();
  const next = await new SharedSecret({ store, random }).seal('test', [2]);
  expect([await open(next), await open(old)]).toEqual([[2], undefined]);
});

it('by default, ends what a thief could use, keeps all that pages people, and names it', async () => {
  const world = await startChannels();
  const { chat, store, ann, ben } = world;
  const phone = await world.addPhone(ann);
  await world.addAddress(ann, 'ann');
  await world.addHook();
  const { publicKey } = await chat.push.state(ann);
  const cy = await joinWithApp(world, 'cyrus');
  const { remembered: device } = await cy.signIn({ code: cy.code(), remember: true });
  const stopLink = async () =>
    `${ann.accountId}.${(await readRow(store, mailTables.box.at(ann.accountId)))?.record.secret}`;
  const fingerprint = async () => {
    await provideBackupSecret(store);
    return (await readFingerprinter(store, []))('test', new Uint8Array());
  };
  const cipher = new TokenCipher({ store, random });
  const old = { link: await stopLink(), fingerprint: await fingerprint(), token: await cipher.close('t') };

  const { step } = (await cy.signIn({}).catch((error: unknown) => error)) as SecondStepNeeded;

  const { replaced, remaining } = await chat.secretRotation.run(plain);
  const withTicket = { username: '', password: '', deviceName: '', ticket: step.ticket };
  expect(await reasonOf(chat.sessions.login({ ...withTicket, second: { code: cy.code() } }))).toBe(
    'LOGIN_TOO_OLD',
  );
  expect(counts(replaced)).toEqual({
    link_secret: 0,
    backup_secret: 0,
    unsubscribe_links: 1,
    remembered_devices: 1,
  });
  expect(counts(remaining)).toEqual({
    authenticator_apps: 1,
    push_key: 1,
    hooks: 1,
    passwords: expect.any(Number) as number,
  });
  expect(await fingerprint()).not.toBe(old.fingerprint);
  expect(await reasonOf(cy.signIn({ device }))).toBe('SECOND_FACTOR_NEEDED');
  await cy.signIn({ code: cy.code() });
  expect(await cipher.open(old.token)).toBe('t');
  expect((await chat.push.state(ann)).publicKey).toEqual(publicKey);
  await say(chat, ben, 'ann', 'still here');
  await world.service.until(() => phone.texts.includes('still here'));
  expect([await chat.mail.stop(old.link), await chat.mail.stop(await stopLink())]).toEqual([false, true]);
});

it('with the sessions, replaces the push key and the key of refresh tokens on every node', async () => {
  const world = await startChannels();
  const { chat, store, ann } = world;
  const other = (await world.startLeader()).chat;
  await world.addPhone(ann);
  const { publicKey } = await chat.push.state(ann);
  const cipher = new TokenCipher({ store, random });
  const token = await cipher.close('t');

  const kept = await other.secretRotation.run({ ...everything, endSessions: false });
  expect(counts(kept.remaining)).toHaveProperty('push_key');
  expect([(await chat.push.state(ann)).publicKey, await cipher.open(token)]).toEqual([publicKey, 't']);

  const { replaced } = await other.secretRotation.run(everything);
  expect(Object.keys(counts(replaced))).toEqual(['link_secret', 'push_key', 'refresh_token_key', 'sessions']);
  expect((await chat.push.state(ann)).publicKey).not.toEqual(publicKey);
  expect(await cipher.open(token)).toBeUndefined();
});

it('leaves no subscription for a push key that is gone, even if it stops before the sessions end', async () => {
  const world = await startChannels();
  const { chat, store, ann } = world;
  await world.addPhone(ann);
  await chat.push.state(ann);
  const sessionKey = Buffer.from(tables.session.key(ann.accountId, ann.sessionId));
  const faulty = new FaultyStore(store, (_, { writes }) =>
    writes.some((write) => 'key' in write && sessionKey.equals(write.key)) ? 'unavailable' : 'done',
  );
  const other = await startChat({ store: faulty, clock: world.clock, isMyTurn: () => false });
  await expect(other.chat.secretRotation.run(everything)).rejects.toThrow('out of reach');
  await chat.sessions.list(ann);
  expect((await chat.push.state(ann)).subscription).toBeUndefined();
});

it("ends people's sessions, but not the tokens of bots", async () => {
  const { chat, addBot } = await startBotWorld();
  const bot = await addBot('alerts');
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: '' });
  const { replaced, remaining } = await chat.secretRotation.run({ ...plain, endSessions: true });
  expect([counts(replaced).sessions, counts(remaining).bot_tokens]).toEqual([3, 1]);
  expect(await reasonOf(chat.sessions.authenticate(token))).toBe('SESSION_ENDED');
  await chat.sessions.authenticate(bot.token);
  await login(chat, 'ann');
});

it('revokes the invitation links of channels', async () => {
  const { chat, ann, id, join } = await startBotWorld();
  const cy = await join('cyrus');
  const request = { conversationId: id, expireTime: undefined, maxUses: 0, allHistory: true };
  const { code } = await chat.groups.createInvitation(ann, request);
  expect(counts((await chat.secretRotation.run(plain)).replaced).channel_invitations).toBe(1);
  expect(await reasonOf(chat.groups.join(cy, { invitation: code }))).toBe('INVITATION_ENDED');
  await chat.groups.join(cy, { invitation: (await chat.groups.createInvitation(ann, request)).code });
});

it('after a reset, neither the old app nor the password alone signs in, also in an export', async () => {
  const node = await startChat();
  const { chat, clock, store } = node;
  const ann = await joinWithApp(node, 'ann');
  const { replaced } = await chat.secretRotation.run(everything);
  expect(counts(replaced).authenticator_apps).toBe(1);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  for (const on of [chat, (await startChat({ store: copy, clock })).chat]) {
    expect(await reasonOf(ann.signIn({}, on))).toBe('SECOND_FACTOR_NEEDED');
    expect(await reasonOf(ann.signIn({ code: ann.code() }, on))).toBe('CODE_WRONG');
  }

  const caller = await chat.sessions.authenticate((await ann.signIn({ code: ann.recoveryCodes[0] })).token);
  expect(await chat.secondFactors.state(caller)).toMatchObject({
    codesTime: 0,
    resetTime: clock.now - 2 * minute,
  });
  await expect(ann.signIn({})).rejects.toMatchObject({ step: { codes: false } });
  expect(await chat.secondFactors.startProof(caller, site)).toMatchObject({ password: false, codes: false });
  expect(counts((await chat.secretRotation.run(plain)).remaining).authenticator_apps).toBeUndefined();

  const { secret, setup } = await chat.secondFactors.startCodes(caller, '');
  await chat.secondFactors.confirmCodes(caller, { setup, code: appCode(secret, clock.now) });
  expect((await chat.secondFactors.state(caller)).resetTime).toBe(0);
  await expect(ann.signIn({})).rejects.toMatchObject({ step: { codes: true } });
  await ann.signIn({ code: appCode(secret, (clock.now += minute)) });
});

it('a passkey takes the place of an app that was reset', async () => {
  const node = await startChat();
  const { secondFactors, secretRotation } = node.chat;
  const { caller } = await joinWithApp(node, 'ann');
  await secretRotation.run({ ...plain, resetTwoFactor: true });
  const passkey = new SoftPasskey().create(await secondFactors.startPasskey(caller, site));
  const { id } = await secondFactors.addPasskey(caller, { passkey, name: 'key' });
  await secondFactors.removePasskey(caller, id);
  expect(await secondFactors.startProof(caller, site)).toMatchObject({ password: true });
});

it('a reset keeps passkeys, and names the people who have no way in', async () => {
  const node = await startChat();
  const { chat } = node;
  const [ann, ben] = [await joinWithApp(node, 'ann'), await joinWithApp(node, 'ben')];
  const key = new SoftPasskey();
  const passkey = key.create(await chat.secondFactors.startPasskey(ann.caller, site));
  await chat.secondFactors.addPasskey(ann.caller, { passkey, name: 'key' });
  for (const code of ann.recoveryCodes) await ann.signIn({ code });
  for (const code of ben.recoveryCodes) await ben.signIn({ code });

  const { remaining } = await chat.secretRotation.run({ ...plain, resetTwoFactor: true });
  expect(remaining[0]).toEqual({ id: 'locked_out', count: 1, names: ['ben'] });
  expect(await reasonOf(ann.signIn({ code: ann.code() }))).toBe('CODE_WRONG');
  const answer = key.get(await chat.secondFactors.startPasskeyLogin(site));
  await chat.sessions.login({ username: '', password: '', deviceName: '', second: { passkey: answer } });
  await chat.administration.resetSecondFactor(operator, { username: 'ben' });
  await ben.signIn({});
});

it('stops when it is interrupted, and a second run reaches all accounts', async () => {
  const { store, first } = await startService();
  const people: Caller[] = [];
  for (let i = 0; i < 120; i += 1) people.push(await first.join(`user${i}`));
  const signedIn = async () => {
    const { results } = await store.read(people.map(({ accountId }) => tables.session.range(accountId)));
    return results.flat().length;
  };
  const stop = new AbortController();
  const { chat } = await startChat({
    store: new FaultyStore(store, (number) => {
      if (number > 20) stop.abort();
      return 'done';
    }),
  });
  await expect(chat.secretRotation.run({ ...everything, signal: stop.signal })).rejects.toThrow('aborted');
  const left = await signedIn();
  expect([left > 0, left < people.length]).toEqual([true, true]);
  expect(counts((await chat.secretRotation.run(everything)).replaced).sessions).toBe(left);
  expect(await signedIn()).toBe(0);
});
