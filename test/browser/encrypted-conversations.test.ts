import type { BrowserContext, Page } from 'playwright-core';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { grpcFiles } from '../../src/client/files/grpc-file-transfer.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { pickPeople } from '../testkit/browser/pick-people.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { signUp } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

const go = async (page: Page, hash: string) =>
  page.evaluate(`location.hash = ${JSON.stringify(`#/${hash}`)}`);
const press = async (page: Page, name: ReturnType<typeof named>) => page.getByRole('button', name).click();
const stored = (page: Page, text: string) =>
  page.locator('[data-row=message]:not([data-pending])', { hasText: text });

/** Everything that the browser sends: addresses, bodies, uploads and WebSocket frames. */
async function record(context: BrowserContext, page: Page): Promise<() => string> {
  const sent: string[] = [];
  context.on('request', (request) => sent.push(request.url(), request.postDataBuffer()?.toString() ?? ''));
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(payload.toString())));
  // Playwright doesn't see the body of a request that sends a Blob.
  await context.exposeFunction('recordUpload', (text: string) => sent.push(text));
  await context.addInitScript(`{
    const { send } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.send = function (body) {
      new Response(body).text().then(recordUpload);
      send.call(this, body);
    };
  }`);
  return () => sent.join('\n');
}

// Every secret contains "zebra".
it('a team works in encrypted conversations, and the browser sends none of their words', async () => {
  const { address, webAddress } = await startServer();
  const ben = await EncryptingDevice.setUp([address], 'ben');
  await signUp([address], 'cleo');
  const ann = await browser.person();
  const { page } = ann;
  const sent = await record(ann.context, page);
  const field = page.locator('#compose');
  await ann.signUp(webAddress, 'ann');

  // Creating a channel names the person who has no keys, and leads through the setup.
  await go(page, 'new');
  await page.getByRole('textbox', named('groups.title')).fill('Breach');
  await page.getByRole('checkbox', named('encrypted.option')).check();
  const picker = page.getByLabel(t('groups.addPeople')).and(page.locator('input'));
  await pickPeople(picker, 'ben', 'cleo');
  await press(page, named('encrypted.missing.skip'));
  expect(sent()).not.toMatch(/encryption-chunk|\.wasm/);
  await press(page, named('common.create'));
  await press(page, named('keys.createKey'));
  const recoveryKey = await page.getByRole('group', named('keys.recoveryKey')).textContent();
  await page.getByRole('checkbox', named('keys.saved')).check();
  await press(page, named('common.done'));
  await field.waitFor();
  const id = /ge2ee-[\w-]+/.exec(page.url())?.[0] ?? '';

  // Suggestions, previews and commands
  await field.fill('*see* #zebramenu');
  await page.getByRole('group', named('links.draftPreview')).waitFor();
  await field.fill('');
  await field.fill('@b');
  await page.getByRole('option', { name: /ben/ }).waitFor();
  const text = 'https://zebra.example/x *for* #zebragroup and @zebraname';
  await field.fill(text);
  await page.getByRole('group', named('links.draftPreview')).waitFor();
  await press(page, named('conversation.send'));
  await stored(page, 'zebragroup').waitFor();
  expect(await ben.read(id)).toEqual([text]);
  await field.fill('/remind me in 5 minutes zebra');
  await field.press('Enter');
  await page.getByText(pattern('encrypted.noCommand')).waitFor();

  // Files
  const photo = await sharp({ create: { width: 1_600, height: 900, channels: 3, background: 'teal' } })
    .withExif({ IFD0: { Copyright: 'zebra place' } })
    .jpeg()
    .toBuffer();
  await field.fill('zebra files');
  await page.locator('input[type=file]').setInputFiles([
    { name: 'zebra.jpg', mimeType: 'image/jpeg', buffer: photo },
    { name: 'zebra.html', mimeType: 'text/html', buffer: Buffer.from('<p>zebra content') },
  ]);
  await page.getByRole('group', named('files.filesToSend')).waitFor();
  await field.press('Enter');
  await stored(page, 'zebra files').waitFor();
  const { seq = 0, files = [] } = (await ben.messages(id)).at(-1) ?? {};
  expect(files).toMatchObject([
    { type: 'image/jpeg', width: 1_600, height: 900, hasPreview: true },
    { type: 'text/plain' },
  ]);
  const place = { fileId: files[0]?.id ?? '', conversationId: id, seq };
  for await (const bytes of grpcFiles(ben.client).download({ place }))
    expect(Buffer.from(bytes).includes('zebra place')).toBe(false);
  await Promise.all([
    page.waitForEvent('download'),
    press(page, named('files.downloadThis', { name: 'zebra.html' })),
  ]);

  // Edits, threads and searches
  await chooseFromMenu(stored(page, 'zebra files'), t('messages.edit'));
  const editor = page.getByRole('textbox', named('messages.editMessage'));
  await editor.fill('zebra edited');
  await editor.press('Enter');
  await expect.poll(async () => ben.read(id), { timeout: 30_000 }).toEqual([text, 'zebra edited']);
  await ben.say(id, 'zebra answer');
  await chooseFromMenu(stored(page, 'zebra answer'), t('threads.answerInThread'));
  await page.locator('#answer').fill('zebra thread');
  await page.locator('#answer').press('Enter');
  await stored(page, 'zebra thread').waitFor();
  await go(page, `search/${encodeURIComponent('in:#Breach zebra answer')}`);
  await page.locator('[data-context]', { hasText: 'Breach' }).waitFor();
  await page
    .getByRole('link', { name: /Breach/ })
    .first()
    .click();
  await press(page, named('conversation.find'));
  await page.getByRole('searchbox', named('search.find')).fill('zebra edited');
  await page.getByText(t('search.place', { place: 1, count: 1, isMore: false })).waitFor();
  await press(page, named('search.stop'));
  // The sidebar's words stay on the device too, although no `in:` has been typed yet.
  await page.locator('#find').fill('zebra answer');
  await page.getByText(t('encrypted.searchHeld')).waitFor();
  await page.locator('#find').fill('');
  // The palette sends only the text that the user asks it to send.
  await page.keyboard.press('ControlOrMeta+k');
  const palette = page.getByRole('combobox', named('palette.title'));
  const serverRow = page.getByRole('option', { name: pattern('palette.searchServer') });
  for (const word of ['giraffe', 'okapi']) {
    await palette.fill('zebra palette');
    await page.getByText(t('palette.held')).waitFor();
    await palette.fill(word);
    await serverRow.filter({ hasText: word }).waitFor();
    expect(sent()).not.toContain(word);
    await palette.press('Enter');
    await expect.poll(sent).toContain(word);
    await page.getByRole('option', { name: pattern('palette.searchFor'), selected: true }).waitFor();
  }
  await palette.press('Escape');

  // Ben's new keys hold a message back.
  const newBen = await ben.signInElsewhere();
  await newBen.encryption.reset();
  // The client asks whether an earlier attempt has stored the message.
  ann.foreseen = / 400 .*\/SendMessage/;
  await field.fill('zebra held back');
  await field.press('Enter');
  await page.getByText(pattern('encrypted.decisions.changed')).waitFor();
  const sections = `new Promise((resolve) => {
    indexedDB.open('holdfast').onsuccess = ({ target }) => {
      target.result.transaction('outbox').objectStore('outbox').getAllKeys().onsuccess = (event) =>
        resolve(event.target.result.map(([first]) => first));
    };
  })`;
  expect(await page.evaluate(sections)).toEqual(['encrypted']);
  await newBen.say(id, 'zebra with new keys');
  await page.getByText(t('encrypted.states.untrusted')).waitFor();
  await press(page, named('encrypted.confirm.changed'));
  await press(page, named('encrypted.sendNow'));
  await stored(page, 'zebra held back').waitFor();
  await page.getByText(t('encrypted.states.untrusted')).waitFor({ state: 'detached' });
  expect(await newBen.read(id)).toContain('zebra held back');

  // Saving the draft of a plain conversation leaves this one out.
  await field.fill('zebra draft');
  await go(page, 'with/ben/details');
  await ann.field('ben').fill('hello');
  await ann.field('ben').press('Enter');
  await stored(page, 'hello').waitFor();
  await field.fill('a plain draft');
  await press(page, named('encrypted.startDirect'));
  await page.getByPlaceholder(pattern('encrypted.placeholder')).fill('zebra direct');
  await field.press('Enter');
  await stored(page, 'zebra direct').waitFor();
  await expect.poll(sent, { timeout: 30_000 }).toContain('a plain draft');
  expect(sent()).toContain('Holdfast encrypted file');
  expect(sent().match(/.{0,80}zebra.{0,40}/gi)).toBeNull();

  // A new device has placeholders until it is unlocked, also those that an earlier page load has cached.
  const mobile = await browser.person({ viewport: phone, colorScheme: 'dark' });
  await mobile.logIn(webAddress, 'ann');
  await mobile.page.getByRole('link', { name: /Breach/ }).click();
  await mobile.page.getByText(t('encrypted.states.locked')).first().waitFor();
  await mobile.page.reload();
  await mobile.page.locator('[data-pane]').getByRole('button', named('encrypted.getKeys.device')).click();
  await press(mobile.page, named('keys.enterKey'));
  await mobile.page.getByRole('textbox', named('keys.recoveryKey')).fill(recoveryKey ?? '');
  await mobile.page.getByRole('dialog').getByRole('button', named('keys.unlock')).click();
  await stored(mobile.page, 'zebra edited').locator('img[src^="blob:"]').first().waitFor();
  await mobile.page.locator('#compose').waitFor();
});

it('asks for missing keys, warns about changed and disabled people, and reopens closed databases', async () => {
  const { address, webAddress, configPath } = await startServer();
  const ben = await EncryptingDevice.setUp([address], 'ben');
  const cleo = await EncryptingDevice.open(await signUp([address], 'cleo'));
  const ann = await browser.person();
  const { page } = ann;
  await ann.context.addInitScript(`{
    window.askedToPersist = false;
    if (isSecureContext) StorageManager.prototype.persist = async () => {
      window.askedToPersist = true;
      throw new Error('refused');
    };
    window.openDatabases = new Set();
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...values) {
      openDatabases.add(this);
      return transaction.apply(this, values);
    };
  }`);
  const askedToPersist = async () => page.evaluate('askedToPersist');
  const dialog = page.getByRole('dialog');
  const field = page.locator('#compose');
  const write = async (text: string) => {
    await field.fill(text);
    await field.press('Enter');
  };
  await ann.signUp(webAddress, 'ann');

  // Asking again after a reload sends no second message.
  const missing = page.getByRole('status').filter({ hasText: t('encrypted.missing.title') });
  const ask = async (label: string) => {
    await page.getByRole('checkbox', named('encrypted.option')).check();
    await pickPeople(page.getByLabel(label, { exact: true }).and(page.locator('input')), 'ben', 'cleo');
    await missing.getByRole('listitem').filter({ hasText: 'cleo' }).waitFor();
    await press(page, named('encrypted.missing.ask'));
    await missing.getByText(t('encrypted.missing.asked'), { exact: true }).waitFor();
  };
  await go(page, 'compose');
  await ask(t('newMessage.to'));
  await go(page, 'new');
  await page.reload();
  await page.getByRole('textbox', named('groups.title')).fill('Breach');
  await ask(t('groups.addPeople'));
  const { items } = await cleo.client.listMessages({ target: { username: 'ann' }, afterSeq: 0 });
  expect(items.map(({ text }) => text)).toEqual([
    `${t('encrypted.missing.message')}\n${new URL('/#/settings/encryption', page.url()).href}`,
  ]);
  await cleo.encryption.setUp();
  await page.evaluate(`dispatchEvent(new Event('focus'))`);
  await missing.waitFor({ state: 'detached' });

  expect(await askedToPersist()).toBe(false);
  await press(page, named('common.create'));
  await press(page, named('keys.createKey'));
  await page.getByRole('checkbox', named('keys.saved')).check();
  await press(page, named('common.done'));
  await field.waitFor();
  const id = /ge2ee-[\w-]+/.exec(page.url())?.[0] ?? '';
  await expect.poll(askedToPersist).toBe(true);
  await page.reload();
  await expect.poll(askedToPersist).toBe(true);

  // Browsers can close IndexedDB connections at any time.
  await ben.say(id, 'before closing');
  await stored(page, 'before closing').waitFor();
  await page.evaluate(`for (const database of [...openDatabases]) {
    database.close();
    database.dispatchEvent(new Event('close'));
  }`);
  await ben.say(id, 'after closing');
  await stored(page, 'after closing').waitFor();
  await write('still here');
  await stored(page, 'still here').waitFor();
  expect(await page.getByText(t('encrypted.states.invalid')).count()).toBe(0);
  expect(await ben.read(id)).toContain('still here');

  // A verified person's new keys stop both an existing conversation and a new one.
  const markVerified = async () => {
    await press(page, named('keys.markVerified'));
    await dialog.waitFor({ state: 'detached' });
  };
  await go(page, `conversation/${id}/details`);
  const members = page.getByRole('region', named('encrypted.mark')).getByRole('listitem');
  await members.filter({ hasText: 'ben' }).getByRole('button', named('encrypted.verify')).click();
  await markVerified();
  await (await ben.signInElsewhere()).encryption.reset();
  await page.reload();
  const warning = page.getByRole('alert').filter({ hasText: pattern('keys.verifiedChanged') });
  await warning.getByText(t('encrypted.paused')).waitFor();
  await go(page, 'with/ben/details');
  await press(page, named('encrypted.startDirect'));
  await warning.getByRole('button', named('encrypted.verify')).click();
  await dialog.getByText(pattern('keys.verifiedChanged')).waitFor();
  await markVerified();
  await warning.waitFor({ state: 'detached' });
  await press(page, named('encrypted.startDirect'));
  await page.getByPlaceholder(pattern('encrypted.placeholder')).waitFor();

  await new CommandLine(await temporaryFolder(), address).run([
    'admin',
    'disable',
    'cleo',
    '--config',
    configPath,
  ]);
  await go(page, `conversation/${id}`);
  const disabled = page.getByRole('alert').filter({ hasText: pattern('encrypted.decisions.disabled') });
  await disabled.waitFor();
  expect(await disabled.getByRole('button').allTextContents()).toEqual([
    t('encrypted.exclude'),
    t('encrypted.remove'),
  ]);
  await disabled.getByRole('button', named('encrypted.exclude')).click();
  await disabled.waitFor({ state: 'detached' });
  await write('without cleo');
  await stored(page, 'without cleo').waitFor();
});
