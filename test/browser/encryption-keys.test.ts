import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { fetchedParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

const dialog = (page: Page) => page.getByRole('dialog');
const section = (page: Page) => page.getByRole('region', named('keys.title'));
const deviceRows = (page: Page) => page.getByRole('list', named('keys.devices')).getByRole('listitem');
const press = async (within: Pick<Page, 'getByRole'>, name: ReturnType<typeof named>) =>
  within.getByRole('button', name).click();
const go = async (page: Page, hash: string) => page.evaluate(`location.hash = '#/${hash}'`);
const isReady = async (page: Page) => section(page).getByRole('button', named('keys.newKey')).waitFor();

const databases = async (page: Page) =>
  page.evaluate<string[]>(
    `indexedDB.databases().then((all) => all.map(({ name }) => name).filter((name) => name.includes('-keys/')))`,
  );
const cachedFiles = async (page: Page) =>
  page.evaluate<string>(
    `caches.open('page').then((one) => one.keys()).then((all) => all.map(({ url }) => url).join())`,
  );

async function shownKey(page: Page): Promise<string> {
  return (await dialog(page).getByRole('group', named('keys.recoveryKey')).textContent()) ?? '';
}

async function saveKey(page: Page): Promise<string> {
  const key = await shownKey(page);
  await page.getByRole('checkbox', named('keys.saved')).check();
  await press(dialog(page), named('common.done'));
  return key;
}

async function enterKey(page: Page, key: string): Promise<void> {
  await page.getByRole('textbox', named('keys.recoveryKey')).fill(key);
  await press(dialog(page), named('keys.unlock'));
}

async function askToSignOut(person: Person): Promise<void> {
  await person.accountButton('ann').click();
  await person.page.getByRole('menuitem', named('common.logOut')).click();
}

it('sets up keys, approves and recovers devices, verifies a person, and replaces stolen keys', async () => {
  const { webAddress, address } = await startServer();
  const laptop = await browser.person();
  const { page } = laptop;
  await laptop.signUpOnPage(webAddress, 'ann');
  await go(page, 'settings/encryption');
  await press(section(page), named('keys.setUp'));
  await press(dialog(page), named('keys.createKey'));
  const firstKey = await shownKey(page);
  await page.keyboard.press('Escape');
  await page.getByText(t('keys.saveFirst')).waitFor();
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, named('security.download'))]);
  expect(await readFile(await file.path(), 'utf8')).toBe(`${firstKey}\n`);
  await saveKey(page);
  await askToSignOut(laptop);
  await dialog(page).getByText(t('keys.lastDevice')).waitFor();
  await press(page, named('menus.stay'));

  // A second tab approves, with the keys that the first one has created.
  const mobile = await browser.person({ viewport: phone, colorScheme: 'dark' });
  await mobile.logIn(webAddress, 'ann');
  await go(mobile.page, 'settings/encryption');
  await press(section(mobile.page), named('keys.unlock'));
  await press(mobile.page, named('keys.askApproval'));
  const tab = await laptop.context.newPage();
  const fetched: string[] = [];
  tab.on('request', (request) => fetched.push(request.url()));
  await tab.goto(webAddress);
  await tab.getByText(t('keys.requestTitle')).waitFor();
  expect(fetched.join()).not.toMatch(/encryption-chunk|\.wasm/);
  await press(tab, named('keys.review'));
  await press(tab, named('keys.compareEmoji'));
  const emojiIn = async (one: Page) => one.getByRole('list', named('keys.compareEmoji')).innerText();
  expect(await emojiIn(tab)).toBe(await emojiIn(mobile.page));
  for (const one of [tab, mobile.page]) await press(one, named('keys.match'));
  await isReady(mobile.page);
  await expect.poll(async () => deviceRows(page).getByRole('button', named('keys.stolen')).count()).toBe(1);

  const ben = await EncryptingDevice.setUp([address], 'ben');
  const { id } = await ben.encryption.openDirect('ann');
  await ben.say(id, 'Hello');
  const write = async (one: Page, text: string) => {
    await one.locator('textarea[data-writing]').fill(text);
    await one.keyboard.press('Enter');
  };
  const received = () => expect.poll(async () => (await ben.read(id)).join(' '));
  const hello = (one: Page) => one.locator('[data-row=message]').filter({ hasText: 'Hello' });
  for (const one of [page, tab]) await go(one, `conversation/${id}`);
  for (const one of [page, tab]) await hello(one).waitFor();
  // A tab waits while another one has the keys, and then continues from the other's state.
  const lock = JSON.stringify(`holdfast-keys/${(await ben.encryption.person('ann')).accountId}`);
  await tab.evaluate(`new Promise((held) => navigator.locks.request(${lock}, () =>
    new Promise((release) => held(void (window.release = release)))))`);
  await write(page, 'one');
  await expect
    .poll(async () =>
      tab.evaluate('navigator.locks.query().then((all) => all.pending.map(({ name }) => name).join())'),
    )
    .toContain('-keys/');
  await received().toBe('Hello');
  await tab.evaluate('release()');
  await received().toBe('Hello one');
  await write(tab, 'two');
  await received().toBe('Hello one two');
  await write(page, 'three');
  await received().toBe('Hello one two three');

  const { safetyNumber } = await ben.encryption.person('ann');
  const verify = async () => {
    await hello(page).press('ArrowLeft');
    await press(dialog(page), named('menus.moreActions'));
    await page.getByRole('menuitem', named('keys.verifyEntry')).click();
  };
  await verify();
  expect(await page.getByRole('group', named('keys.safetyNumber')).textContent()).toBe(safetyNumber);
  await press(page, named('keys.markVerified'));
  await dialog(page).waitFor({ state: 'detached' });
  await ben.encryption.reset();
  await verify();
  await press(dialog(page), named('keys.accept'));
  await dialog(page).waitFor({ state: 'detached' });

  // The stolen laptop loses its secrets, although both of its tabs have the library's database open.
  // These connections stand for the library's, which stay open until the garbage collector happens to run.
  await tab.evaluate(
    `window.kept = ${JSON.stringify(await databases(tab))}.map((name) => indexedDB.open(name))`,
  );
  laptop.nodesFail = true;
  await press(mobile.page, named('keys.stolen'));
  await press(mobile.page, named('keys.stolenYes'));
  expect(await shownKey(mobile.page)).not.toBe(firstKey);
  await expect.poll(async () => databases(page)).toEqual([expect.not.stringContaining('matrix')]);
  await tab.close();

  // The page asks before it drops a recovery key, and remembers that it did.
  const asked = mobile.page.waitForEvent('dialog').then(async (question) => question.accept());
  await Promise.all([asked, mobile.page.reload()]);
  await section(mobile.page).getByText(t('keys.unsaved')).waitFor();
  await press(mobile.page, named('keys.newKey'));
  await press(dialog(mobile.page), named('keys.createKey'));
  const secondKey = await saveKey(mobile.page);

  await laptop.logIn(webAddress, 'ann');
  await go(page, 'settings/encryption');
  await press(section(page), named('keys.unlock'));
  await press(page, named('keys.enterKey'));
  await enterKey(page, firstKey);
  await dialog(page).locator('[aria-invalid=true]').waitFor();
  await enterKey(page, secondKey.toLowerCase());
  await isReady(page);

  await press(mobile.page, named('keys.replace'));
  await press(dialog(mobile.page), named('keys.replace'));
  await saveKey(mobile.page);
  await press(page, named('keys.review'));
  await page.getByText(t('keys.replacedNotYou')).waitFor();
  await press(page, named('keys.reset'));
  await press(dialog(page), named('keys.reset'));
  await saveKey(page);
  await isReady(page);
});

it('downloads the library only for someone who uses encryption, and then caches it', async () => {
  const home = await temporaryFolder();
  const config = { server_data: join(home, 'data') };
  await writeFile(join(home, 'config.json'), JSON.stringify(config));
  const server = await startServer(config);
  const ann = await browser.person({ keepsPage: true, keepsCopy: false });
  const { page } = ann;
  const fetched: string[] = [];
  ann.context.on('request', (request) => fetched.push(request.url()));
  await ann.signUpOnPage(server.webAddress, 'ann');
  const makeOwner = ['admin', 'role', 'ann', 'owner', '--config', join(home, 'config.json')];
  await new CommandLine(home, server.address).run(makeOwner);
  await page.reload();
  await expect.poll(async () => page.evaluate('navigator.serviceWorker.controller !== null')).toBe(true);
  await fetchedParts(page);

  await go(page, 'admin/access');
  const allowed = page.getByRole('checkbox', named('keys.policy'));
  await allowed.click();
  await expect.poll(async () => allowed.isChecked()).toBe(false);
  await go(page, 'settings/encryption');
  await page.getByText(t('keys.forbidden')).waitFor();
  await go(page, 'admin/access');
  await allowed.click();
  await go(page, 'settings/encryption');
  await page.getByText(t('keys.notSetUpNote')).waitFor();
  expect(fetched.join() + (await cachedFiles(page))).not.toMatch(/encryption-chunk|\.wasm/);
  expect(await databases(page)).toEqual([]);

  await press(section(page), named('keys.setUp'));
  await press(dialog(page), named('keys.createKey'));
  await saveKey(page);
  await expect.poll(async () => cachedFiles(page)).toMatch(/^(?=.*encryption-chunk)(?=.*\.wasm)/);
  // From here on, only the service worker can supply the files.
  await ann.context.route(/encryption-chunk|\.wasm/, async (route) => route.abort());
  await page.reload();
  await press(section(page), named('keys.newKey'));
  await press(dialog(page), named('keys.createKey'));
  expect(await saveKey(page)).toMatch(/^(\w{4} ){12}\w{4}$/);

  // Signing out deletes everything, also in a page that hasn't loaded the library.
  await go(page, '');
  await page.reload();
  await askToSignOut(ann);
  await press(dialog(page), named('common.logOut'));
  await expect.poll(async () => databases(page)).toEqual([]);
});
