import { password } from '../testkit/domain/test-chat.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { SoftPasskey } from '../testkit/external/soft-passkey.js';
import { directoryPassword, pageHost, pageOrigin } from './counted-node.js';
import { codeIn, defined, tomorrow, type Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const ann = { username: 'ann', password };
const inDirectory = { username: 'ann', password: directoryPassword };
const provider = { provider: 'work', pageOrigin };
const newPassword = 'another horse';
const address = 'ann@chat.example';
const subscription = { endpoint: 'https://push.example/1', p256dh: Buffer.alloc(65), auth: Buffer.alloc(16) };

/** Gives Ann an authenticator app. Returns its next code. */
async function addApp(f: Fixture): Promise<string> {
  const { setup, secret } = defined((await f.ann.startCodes({ pageHost })).setup);
  await f.ann.confirmCodes({ setup, code: appCode(secret, f.clock.now) });
  f.clock.now += 30_000;
  return appCode(secret, f.clock.now);
}

async function addPasskey(f: Fixture): Promise<{ readonly id: string; readonly key: SoftPasskey }> {
  const key = new SoftPasskey();
  const { options } = await f.ann.startPasskey({ pageHost });
  const { id } = await f.ann.addPasskey({ name: 'Phone', passkey: key.create(options) });
  return { id, key };
}

/** What the page has when the browser is back from the provider. */
async function visitProvider(
  f: Fixture,
  method: 'beginSignIn' | 'beginLink',
): Promise<{ ticket: string; code: string }> {
  const { ticket, url } = await f.ann[method](provider);
  const { code } = await f.node.chat.signIns.back('work', new URL(url).searchParams, '');
  return { ticket, code: defined(code) };
}

async function linkProvider(f: Fixture): Promise<void> {
  await f.ann.finishLink(await visitProvider(f, 'beginLink'));
}

async function requestMailCode(f: Fixture): Promise<{ code: string }> {
  await f.ann.setMail({ address });
  return { code: defined(f.emails[0]?.subject.split(': ')[1]) };
}

/** An empty request, after a step that gives the call something to do. */
function after(step: (f: Fixture) => Promise<unknown>): (f: Fixture) => Promise<object> {
  return async (f) => step(f).then(() => ({}));
}

export const accountRows: readonly Row[] = [
  writes('login: password', [3, 3], () => ann),
  writes('login: new device', [3, 3], () => ({ ...ann, deviceName: 'tablet' })),
  writes('login: password and code', [3, 3], async (f) => ({ ...ann, code: await addApp(f) })),
  writes('login: second step', [2, 2], async (f) => {
    const code = await addApp(f);
    const { step } = await f.ann.login({ ...ann, knowsSteps: true });
    return { ticket: defined(step).ticket, code };
  }),
  writes('login: passkey', [2, 2], async (f) => {
    const { key } = await addPasskey(f);
    return { passkey: key.get((await f.ann.startPasskeyLogin({ pageHost })).options), pageHost };
  }),
  writes('login: directory', [3, 3], async (f) => {
    await f.ann.connectDirectory(inDirectory);
    return inDirectory;
  }),
  writes('logout', [1, 2]),
  reads('listSessions'),
  writes('createOnCallToken', [3, 3], () => ({ name: 'ci' })),
  writes('revokeSession', [3, 3], (f) => ({ sessionId: f.otherSession })),
  writes('revokeOtherSessions', [3, 3]),
  writes('updateSession', [2, 2], (f) => ({ sessionId: f.otherSession, deviceName: 'old phone' })),

  writes('createAccount', [3, 3], () => ({ username: 'fay', password })),
  reads('getRegistration', (f) => ({ invitation: codeIn(f.serviceInvitation) })),
  // One commit stores the notice about the new device.
  writes('resetPassword', [7, 7], async (f) => ({
    code: codeIn(await f.ann.createResetLink({ username: 'ben' })),
    newPassword,
  })),
  reads('getAccount', () => ({ username: 'ben' })),
  reads('listAccounts'),
  writes('changePassword', [7, 7], () => ({ oldPassword: password, newPassword })),
  writes('connectDirectory', [4, 4], () => inDirectory),
  writes('deleteAccount', [12, 12], (f) => {
    f.token = f.logins.ben.token;
    return { password };
  }),
  reads('exportAccount'),

  writes('setProfile', [2, 2], () => ({ displayName: 'Ann A.' })),
  reads('getProfiles', (f) => ({ accountIds: f.accountIds })),
  reads('findPeople', () => ({ text: 'be' })),
  reads('signalPresence'),
  reads('getPresence', (f) => ({ accountIds: f.accountIds, active: true })),
  reads('getPrivacy'),
  reads('getPreferences'),
  writes('setLayout', [2, 2], () => ({})),
  writes('setPrivacy', [2, 2], () => ({ hideTyping: true })),
  writes('block', [3, 3], () => ({ username: 'ben' })),
  writes('unblock', [3, 3], () => ({ username: 'eve' })),
  reads('listBlocked'),

  reads('getSecurity', after(addApp)),
  reads('startProof', async (f) => {
    await addPasskey(f);
    return { pageHost };
  }),
  writes('prove', [3, 3], () => ({ proof: { case: 'password', value: password } })),
  reads('startCodes', () => ({ pageHost })),
  writes('confirmCodes', [2, 2], async (f) => {
    const { setup, secret } = defined((await f.ann.startCodes({ pageHost })).setup);
    return { setup, code: appCode(secret, f.clock.now) };
  }),
  writes('removeCodes', [2, 2], after(addApp)),
  writes('renewRecoveryCodes', [2, 2], after(addApp)),
  reads('startPasskey', () => ({ pageHost })),
  writes('addPasskey', [2, 2], async (f) => ({
    name: 'Phone',
    passkey: new SoftPasskey().create((await f.ann.startPasskey({ pageHost })).options),
  })),
  writes('renamePasskey', [2, 2], async (f) => ({ id: (await addPasskey(f)).id, name: 'Old phone' })),
  writes('removePasskey', [2, 2], async (f) => ({ id: (await addPasskey(f)).id })),
  writes('forgetDevices', [2, 2], async (f) => {
    await f.ann.login({ ...ann, code: await addApp(f), remember: true });
    return {};
  }),
  writes('dismissReset', [2, 2], async (f) => {
    await addApp(f);
    await f.ann.resetSecondFactor({ username: 'ann' });
    f.token = (await f.ann.login(ann)).token;
    return {};
  }),
  reads('listBreakGlass'),
  writes('setBreakGlass', [2, 2], () => ({ username: 'ben', named: true })),
  reads('getScimStatus'),
  writes('createScimToken', [2, 2]),
  writes('revokeScimToken', [2, 2], async (f) => {
    await f.ann.createScimToken({});
    return {};
  }),
  writes('matchScimUser', [2, 2], () => ({ scimUserName: 'ben@example.org', username: 'ben' })),
  writes('testPasskey', [3, 3], async (f) => {
    const { key } = await addPasskey(f);
    await f.ann.setBreakGlass({ username: 'ann', named: true });
    return { passkey: key.get((await f.ann.startPasskeyLogin({ pageHost })).options) };
  }),
  reads('startPasskeyLogin', () => ({ pageHost })),

  reads('listSignInWays'),
  writes('beginSignIn', [3, 3], () => provider),
  writes('finishSignIn: known person', [4, 4], async (f) => {
    await linkProvider(f);
    return visitProvider(f, 'beginSignIn');
  }),
  writes('finishSignIn: new account', [10, 10], (f) => visitProvider(f, 'beginSignIn')),
  writes('beginLink', [3, 3], () => provider),
  writes('finishLink', [5, 5], (f) => visitProvider(f, 'beginLink')),
  reads('listLinks', after(linkProvider)),
  writes('removeLink', [4, 4], async (f) => {
    await linkProvider(f);
    return { id: defined((await f.ann.listLinks()).links[0]).id };
  }),
  writes('setFirstPassword', [2, 2], async (f) => {
    f.token = defined((await f.ann.finishSignIn(await visitProvider(f, 'beginSignIn'))).login).token;
    return { password };
  }),
  writes('removePassword', [3, 3], async (f) => {
    const { key } = await addPasskey(f);
    return { passkey: key.get((await f.ann.startPasskeyLogin({ pageHost })).options) };
  }),

  reads('getMail'),
  writes('setMail', [2, 2], () => ({ address })),
  writes('confirmMail', [2, 2], requestMailCode),
  writes(
    'removeMail',
    [2, 2],
    after(async (f) => f.ann.confirmMail(await requestMailCode(f))),
  ),
  reads('getPush'),
  writes('setPushSubscription', [2, 2], () => ({ subscription })),
  writes('removePushSubscription', [2, 2], async (f) => {
    await f.ann.setPushSubscription({ subscription });
    return {};
  }),
  reads('getQuietHours'),
  writes('updateQuietHours', [2, 2], () => ({
    timeZone: 'Europe/Berlin',
    quietUntil: tomorrow,
    addUsernames: ['ben'],
  })),
];
