import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { pressAtRest, uncovered } from '../testkit/browser/at-rest.js';
import { addAuthenticator } from '../testkit/browser/authenticator.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { errorText, named, pattern, regex, t, textsIn } from '../testkit/browser/texts.js';
import { connect, join, password, refusalOf, withToken } from '../testkit/client/api-client.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const other = 'battery staple';

it('keeps a login, ends sessions, changes the password and deletes the account', async () => {
  const mail = await MailServer.start();
  const server = await startServer({
    mail: { host: '127.0.0.1', port: mail.port, tls: 'none', from: 'chat@example.org' },
  });
  const { accounts, sessions } = connect(server.address);
  const [here, elsewhere, third] = [
    await browser.person(),
    await browser.person(),
    await browser.person({ userAgent: 'Mozilla/5.0 (iPhone)' }),
  ];
  // Ended sessions are refused, and a browser notes every refusal.
  for (const person of [here, elsewhere, third]) person.nodesFail = true;
  await here.signUpOnPage(server.webAddress, 'ann');
  await here.page.reload();
  await here.loggedInAs('ann');
  // The token is not among what a script can read.
  const kept = await here.page.evaluate<string>(readAllThatIsKept);
  expect(kept).toContain('"username":"ann"');
  expect(kept).not.toContain('hf1_');
  // Nor in what the page's components have.
  const reached = await here.page.evaluate<readonly string[]>(readAllOfReact);
  expect(reached).toContain('ann');
  expect(reached.filter((text) => text.includes('hf1_'))).toEqual([]);
  await elsewhere.logIn(server.webAddress, 'ann');
  await third.logIn(server.webAddress, 'ann');

  await settings(here, server);
  const ending = here.page.getByRole('button', { name: pattern('settings.endSession') });
  await ending.nth(1).waitFor();
  await here.page
    .getByText(regex`^127.0.0.1 · ${pattern('settings.sinceUsed')}`)
    .first()
    .waitFor();
  await here.page.goto(`${server.webAddress}/#/`);
  // The latest login comes first. One click ends it.
  await here.page.getByText(regex`^${pattern('app.device', { system: 'iPhone' })} · 127`).waitFor();
  // On a phone, too, the question lies over nothing that can be pressed.
  const size = here.page.viewportSize() ?? { width: 1280, height: 800 };
  await here.page.setViewportSize({ width: 390, height: 844 });
  await here.page.getByRole('button', named('list.account', { username: 'ann' })).click();
  await here.page.getByRole('menuitem', named('menus.settings')).click({ trial: true });
  await here.page.keyboard.press('Escape');
  await uncovered(here.page);
  await here.page.setViewportSize(size);
  await here.page.getByRole('button', named('settings.notMe')).click();
  await third.page.getByText(t('app.sessionEnded')).waitFor();
  await third.page.getByRole('button', named('common.logIn')).waitFor();
  await expect.poll(() => here.page.url()).toMatch(/#\/settings\/password$/);
  // The section is shown, and the page's head stays in sight.
  await here.page.getByRole('textbox', named('common.newPassword')).waitFor();
  expect(await here.page.evaluate<number>('document.documentElement.scrollTop')).toBe(0);
  await here.page.getByRole('button', named('settings.thatWasMe')).click();
  await here.page.getByRole('button', named('settings.thatWasMe')).waitFor({ state: 'detached' });
  await here.page
    .getByRole('button', { name: pattern('settings.renameDevice', { device: /Chrome.*/ }) })
    .first()
    .click();
  const name = here.page.getByRole('textbox', named('settings.deviceName'));
  await name.fill('the old laptop');
  await name.press('Enter');
  await here.page.getByRole('button', named('settings.endSession', { device: 'the old laptop' })).waitFor();

  const address = here.page.getByRole('textbox', named('settings.mailAddress'));
  await address.fill('ann@example.org');
  await address.press('Enter');
  const code = here.page.getByRole('textbox', named('settings.mailCode'));
  await code.fill(/\d{6}/.exec((await mail.received(1))[0]?.text ?? '')?.[0] ?? '');
  await code.press('Enter');
  await here.page.getByText('ann@example.org', { exact: true }).waitFor();
  await here.page.getByRole('button', named('settings.mailStop')).click();
  await here.page.getByRole('dialog').getByRole('button', named('settings.mailStop')).click();
  await address.waitFor();

  await here.page.getByRole('textbox', named('settings.currentPassword')).fill(password);
  await here.page.getByRole('textbox', named('common.newPassword')).fill(other);
  await here.page.getByRole('button', named('settings.changePassword')).click();
  await elsewhere.page.getByText(t('app.sessionEnded')).waitFor();
  await here.page.getByText(t('settings.passwordChanged')).waitFor();
  await ending.waitFor({ state: 'detached' });
  await sessions.login({ username: 'ann', password: other, deviceName: 'test' });

  await here.page.getByRole('button', named('settings.askToDelete')).click();
  const dialog = here.page.getByRole('dialog', named('forms.deleteQuestion', { name: 'ann' }));
  await dialog.getByRole('textbox', named('settings.yourPassword')).fill('a wrong one');
  await dialog.getByRole('button', named('forms.deleteForEver')).click();
  await dialog.getByText(errorText('PASSWORD_WRONG')).waitFor();
  await dialog.getByRole('textbox', named('settings.yourPassword')).fill(other);
  await dialog.getByRole('button', named('forms.deleteForEver')).click();
  await here.page.getByText(t('app.accountDeleted', { username: 'ann' })).waitFor();
  expect(await refusalOf(sessions.login({ username: 'ann', password: other }))).toContain('Unauthenticated');
  await accounts.createAccount({ username: 'ann', password });
});

it('sets up a second step, asks for it, and lets somebody without a phone in by a recovery code', async () => {
  const server = await startServer();
  const address = server.webAddress.replace('127.0.0.1', 'localhost');
  const ann = await browser.person({ hosts: ['localhost'] });
  ann.nodesFail = true;
  const { page } = ann;
  await ann.signUp(address, 'ann');
  await addAuthenticator(page);
  await page.goto(`${address}/#/settings`);
  await page.getByRole('button', named('security.setUp')).click();
  await page.getByText(t('security.typeSecret')).click();
  const secret = await page.locator('details code').innerText();
  const first = page.getByRole('textbox', named('security.firstCode'));
  await first.fill('000000');
  await first.press('Enter');
  await page.getByText(errorText('CODE_WRONG')).waitFor();
  await first.fill(appCode(secret, Date.now()));
  await first.press('Enter');
  // A key pressed by mistake does not lose them.
  await page.getByRole('checkbox', { name: t('security.codesKept') }).waitFor();
  await pressAtRest(page, 'Escape');
  await page.getByRole('button', named('security.showCodes')).click();
  await page.getByRole('checkbox', { name: t('security.codesKept') }).check();
  const codes = await page.getByRole('dialog').locator('li code').allInnerTexts();
  expect(codes).toHaveLength(10);
  await page.getByRole('button', named('security.done')).click();
  await page.getByRole('button', named('security.add')).click();
  await page.getByRole('dialog').getByRole('button', named('security.add')).click();
  await page.getByRole('button', { name: pattern('security.removePasskey') }).waitFor();

  const leave = async () => {
    const { sessions } = connect(server.address);
    const code = codes.shift() ?? '';
    const { step } = await sessions.login({ username: 'ann', password, knowsSteps: true });
    const { token } = await sessions.login({ ticket: step?.ticket ?? '', code });
    const caller = withToken(token);
    for (const { id, current } of (await sessions.listSessions({}, caller)).sessions)
      if (!current) await sessions.revokeSession({ sessionId: id }, caller);
    await page.getByRole('button', named('common.logIn')).waitFor();
  };
  const enter = async () => {
    await page.getByRole('textbox', named('common.username')).fill('ann');
    await page.getByRole('textbox', named('common.password')).fill(password);
    await page.getByRole('button', named('common.logIn')).click();
  };
  await leave();
  await enter();
  await page.getByRole('button', named('security.useRecoveryCode')).click();
  await page.getByRole('textbox', named('security.recoveryCode')).fill(codes.shift() ?? '');
  await page.getByRole('checkbox', { name: t('security.rememberDevice') }).check();
  await page.getByRole('button', named('common.logIn')).click();
  await ann.loggedInAs('ann');
  await leave();
  // This browser is remembered.
  await enter();
  await ann.loggedInAs('ann');
  await leave();
  // Once, as Chromium answers after somebody has clicked through its warning.
  await page.evaluate(`void (navigator.credentials.get = async () => {
    delete navigator.credentials.get;
    throw new DOMException('WebAuthn is not supported on sites with TLS certificate errors.', 'NotAllowedError');
  })`);
  await page.getByRole('button', named('security.logInWithPasskey')).click();
  await page.getByText(t('security.passkeyCertificate')).waitFor();
  await page.getByRole('button', named('security.logInWithPasskey')).click();
  await ann.loggedInAs('ann');
  await page.goto(`${address}/#/settings`);
  await page.getByRole('button', named('settings.removePassword')).click();
  await page.getByText(t('outside.passkeysOnly')).waitFor();
  const { sessions } = connect(server.address);
  expect(await refusalOf(sessions.login({ username: 'ann', password }))).toContain('Unauthenticated');
});

it('takes the focus to what has to be typed again', async () => {
  const server = await startServer();
  const ann = await browser.person();
  // A refused password is part of it.
  ann.nodesFail = true;
  const { page } = ann;
  await page.goto(server.webAddress);
  await page.getByRole('button', named('welcome.makeAccount')).click();
  const name = page.getByRole('textbox', named('common.username'));
  const secret = page.getByRole('textbox', named('common.password'));
  const focused = page.locator(':focus');
  await name.and(focused).waitFor();
  await name.fill('a b');
  await secret.fill('short');
  await page.getByRole('button', named('welcome.signUp')).click();
  await name.and(focused).waitFor();
  await name.fill('ann');
  await secret.press('Enter');
  await secret.and(focused).waitFor();
  await page.getByRole('button', named('welcome.logInInstead')).click();
  await page.getByRole('button', named('common.logIn')).click();
  await page.getByText(errorText('CREDENTIALS_WRONG')).waitFor();
  await secret.and(focused).waitFor();
});

it('goes back from the form of a new account to that of the login, also on a desktop', async () => {
  const server = await startServer();
  const ann = await browser.person();
  const { page } = ann;
  await page.goto(server.webAddress);
  await page.getByRole('button', named('welcome.makeAccount')).click();
  await page.getByRole('button', named('welcome.signUp')).waitFor();
  await page.goBack();
  await page.getByRole('button', named('common.logIn')).waitFor();
  await ann.signUpOnPage(server.webAddress, 'ann');
});

it('speaks German where the browser does: its own words, those of servers, and plurals', async () => {
  const server = await startServer();
  const client = connect(server.address);
  await join(client, 'ben');
  const calls = await join(client, 'ann');
  const de = textsIn('de');
  const ann = await browser.person({ locale: 'de-DE' });
  // A refused password is part of it.
  ann.nodesFail = true;
  const { page } = ann;
  await page.goto(server.webAddress);
  await page.getByRole('textbox', de.named('common.username')).fill('ann');
  const secret = page.getByRole('textbox', de.named('common.password'));
  await secret.fill('a wrong one');
  await secret.press('Enter');
  await page.getByText(de.errorText('CREDENTIALS_WRONG')).waitFor();
  await secret.fill(password);
  await page.getByRole('button', de.named('common.logIn')).click();
  await page.getByRole('link', { name: /ben/ }).click();
  await page.getByRole('textbox', de.named('conversation.messageTo', { name: 'ben' })).fill('Hallo!');
  await page.keyboard.press('Enter');
  await page.getByRole('button', de.named('sidebar.sections.direct')).waitFor();
  await page
    .locator('[data-row=message]')
    .getByText(de.t('conversation.sent'), { exact: true })
    .last()
    .waitFor();
  await client.conversations.createGroup({ title: 'Team', clientGroupId: '1', usernames: ['ben'] }, calls);
  await page.getByRole('link', { name: /Team/ }).click();
  await page
    .getByText(de.pattern('events.created', { actor: 'you', target: 'named', names: 'ben' }))
    .first()
    .waitFor();
  await page.getByRole('link', de.named('common.members', { count: 2 })).waitFor();
  expect(await page.locator('html').getAttribute('lang')).toBe('de');

  // Languages that are written from right to left mirror the page.
  await page.evaluate("localStorage.setItem('holdfast/language', 'mirrored')");
  await page.reload();
  const list = page.getByRole('navigation', named('list.conversations'));
  await expect.poll(async () => (await list.boundingBox())?.x).toBeGreaterThan(600);
  await page.evaluate("location.hash = '#/settings'");
  await page.getByRole('combobox', named('settings.language')).selectOption('العربية');
  await page
    .locator('html[lang=ar][dir=rtl]')
    .getByRole('combobox', textsIn('ar').named('settings.language'))
    .waitFor();
  await page.evaluate("location.hash = '#/with/ben'");
  await page.locator('#compose').pressSequentially(':قلب');
  await page.getByRole('option', { name: /قلب/ }).first().waitFor();
});

/** Runs in the page. */
const readAllThatIsKept = `(async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const database = await done(indexedDB.open('holdfast'));
  const session = await done(database.transaction('session').objectStore('session').getAll());
  database.close();
  return JSON.stringify([session, { ...localStorage }, { ...sessionStorage }]);
})()`;

/** Runs in the page: all strings that can be reached from the page's root element, other elements left out. */
const readAllOfReact = `(() => {
  const texts = new Set();
  const seen = new Set();
  const next = [document.getElementById('root')];
  while (next.length > 0) {
    const one = next.pop();
    if (typeof one === 'string') texts.add(one);
    if (one === null || !['object', 'function'].includes(typeof one) || one === window || seen.has(one)) continue;
    seen.add(one);
    const inner = one instanceof Map || one instanceof Set ? [...one].flat() : [];
    for (const key of Reflect.ownKeys(one)) {
      try { inner.push(one[key]); } catch {}
    }
    next.push(...inner.filter((value) => !(value instanceof Node)));
  }
  return [...texts];
})()`;

it('marks an on-call token in the list of devices, and revokes it', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const { token } = await client.sessions.createOnCallToken({ name: 'github' }, await join(client, 'ann'));
  const ann = await browser.person();
  await ann.logIn(server.webAddress, 'ann');
  await settings(ann, server);
  const row = ann.page.getByRole('listitem').filter({ hasText: t('settings.onCallToken') });
  await row.getByText(t('settings.onCallTokenNote')).waitFor();
  await ann.page.getByText(t('settings.endsOnCallTokens')).waitFor();
  await client.onCall.listSchedules({}, withToken(token));
  await row.getByRole('button', named('settings.endSession', { device: 'github' })).click();
  await ann.page.getByRole('dialog').getByRole('button', named('common.end')).click();
  await row.waitFor({ state: 'detached' });
  await expect(client.onCall.listSchedules({}, withToken(token))).rejects.toMatchObject({
    code: Code.Unauthenticated,
  });
});

async function settings({ page }: Person, { webAddress }: { readonly webAddress: string }): Promise<void> {
  await page.getByRole('button', named('list.account', { username: 'ann' })).click();
  await page.getByRole('menuitem', named('menus.settings')).click();
  await page.getByRole('heading', named('settings.settings')).waitFor();
  expect(page.url()).toBe(`${webAddress}/#/settings`);
}

it('lets people in whose browser does not keep the login, until the page closes', async () => {
  const server = await startServer();
  const ann = await browser.person();
  // Like Safari in private windows and in Lockdown Mode.
  await ann.page.addInitScript(`{
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value, key) {
      if (value.token?.key) throw new DOMException('The object can not be cloned.', 'DataCloneError');
      return put.call(this, value, key);
    };
  }`);
  await ann.signUpOnPage(server.webAddress, 'ann');
  await ann.page.reload();
  await ann.logIn(server.webAddress, 'ann');
});
