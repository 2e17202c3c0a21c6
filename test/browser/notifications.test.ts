import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { PushService } from '../testkit/external/push-service.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ whole: true });
const server = shared(() => startServer({ push: { allowed_addresses: ['127.0.0.1'] } }));

/**
 * Runs in the page: what the browser shows by its service worker, as a phone's does too. With the page's lock,
 * as Chromium forgets a notification that is being shown while somebody reads them.
 */
const shown = `navigator.serviceWorker.ready
  .then((worker) => navigator.locks.request('holdfast-notes', () => worker.getNotifications()))
  .then((all) => all.map(({ title, body, renotify }) => title + ': ' + body + (renotify ? ' !' : '')))`;

/** The addresses to which they lead. */
const leads = shown.replace(/\(\{ title.*/, '({ data }) => data.hash))');

it('notifies of each message with a sound, and takes back what was deleted or read elsewhere', async () => {
  const client = connect(server().address);
  const ben = await join(client, 'ben');
  const ann = await browser.person({ permissions: ['notifications'], hosts: ['localhost'], keepsPage: true });
  const { page } = ann;
  await page.addInitScript(`
    Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' });
    // As a phone's does.
    const { permission } = Notification;
    window.Notification = class {
      static permission = permission;
      constructor() {
        throw new TypeError('Illegal constructor');
      }
    };`);
  await ann.signUp(server().webAddress.replace('127.0.0.1', 'localhost'), 'ann');
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)');
  // What is there when the list is loaded is no news.
  await page.getByText(t('menus.noConversations'), { exact: true }).waitFor();
  await backgroundParts(page);
  const target = { case: 'username' as const, value: 'ann' };
  const send = async (text: string) => {
    const { message } = await client.messages.sendMessage(
      { target, text, clientMessageId: text.replace(' ', '-') },
      ben,
    );
    return { conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n };
  };
  const notes = () => expect.poll(() => page.evaluate<string[]>(shown));
  await send('first');
  await notes().toEqual(['ben: first !']);
  const { conversationId, seq } = await send('slip');
  await notes().toEqual(['ben: slip !']);
  await client.messages.deleteMessages({ conversationId, seqs: [seq], forEveryone: true }, ben);
  await notes().toEqual([]);
  const last = await send('read me');
  await notes().toEqual(['ben: read me !']);
  await client.conversations.markRead(last, await login(client, 'ann'));
  await notes().toEqual([]);
  const group = { title: 'Hikers', usernames: ['ann'] };
  const { conversation } = await client.conversations.createGroup(group, ben);
  await notes().toEqual([`Hikers: ${t('list.addedYou', { name: 'ben', isSomebody: false })} !`]);
  const added = { conversationId: conversation?.id ?? '', seq: 1n };
  await client.conversations.markRead(added, await login(client, 'ann'));
  await notes().toEqual([]);

  // An answer in a thread that she follows leads there.
  const inGroup = { target: { case: 'conversationId' as const, value: added.conversationId } };
  const elsewhere = await login(client, 'ann');
  await client.messages.sendMessage({ ...inGroup, text: 'Route?', clientMessageId: 'r' }, elsewhere);
  await client.messages.sendMessage({ ...inGroup, text: 'North', threadSeq: 2n, clientMessageId: 'n' }, ben);
  await notes().toEqual([`${t('threads.threadIn', { group: 'Hikers' })}: ben: North !`]);
  expect(await page.evaluate(leads)).toEqual([`#/conversation/${added.conversationId}/thread/2`]);
  await client.conversations.markRead({ ...added, seq: 3n }, elsewhere);
  await notes().toEqual([]);
});

it('notifies while the page is in sight but another program is used, and not while another tab is', async () => {
  const client = connect(server().address);
  const dan = await join(client, 'dan');
  const cat = await browser.person({
    layout: 'bubbles',
    permissions: ['notifications'],
    hosts: ['localhost'],
    keepsPage: true,
  });
  const { page } = cat;
  await cat.context.addInitScript(`
    window.told = [];
    const { prototype } = window.ServiceWorkerRegistration ?? class {};
    const { showNotification: show } = prototype;
    prototype.showNotification = function (title, options) {
      told.push(options.body);
      return show.call(this, title, options);
    };
    // As a busy Chromium does for a moment after it has shown one.
    prototype.getNotifications = async () => [];
    window.away = false;
    document.hasFocus = () => !away;`);
  const address = server().webAddress.replace('127.0.0.1', 'localhost');
  await cat.signUp(address, 'cat');
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)');
  await page.getByText(t('menus.noConversations'), { exact: true }).waitFor();
  await backgroundParts(page);
  const leave = `away = true; dispatchEvent(new Event('blur'))`;
  const told = async (tab = page) => tab.evaluate<string[]>('told');
  const target = { case: 'username' as const, value: 'cat' };
  const send = async (text: string) => {
    await client.messages.sendMessage({ target, text, clientMessageId: text }, dan);
    for (const tab of cat.context.pages()) await tab.getByRole('link', { name: new RegExp(text) }).waitFor();
  };
  await send('seen');
  await page.evaluate(leave);
  await send('missed');
  await expect.poll(told).toEqual(['missed']);
  const tab = await cat.context.newPage();
  await tab.goto(address);
  await tab.getByRole('link', { name: /missed/ }).click();
  // Other tabs hear of it once the page has fetched its notifications.
  await expect.poll(() => page.evaluate(`localStorage.getItem('holdfast/watched')`)).not.toBeNull();
  // No row has such a word before, as it has `read` in `unread`.
  await send('watched');
  await tab.evaluate(leave);
  await send('missed-too');
  // Either tab may be the one that tells.
  const all = async () => [...(await told()), ...(await told(tab))].sort();
  await expect.poll(all).toEqual(['missed', 'missed-too']);

  // Another device sets quiet hours, and this page keeps to them at once.
  const phone = await login(client, 'cat');
  const quietUntil = timestampFromMs(Date.now() + 3_600_000);
  await client.quiet.updateQuietHours({ quietUntil, addWords: ['pumps'] }, phone);
  const wake = tab.getByRole('button', named('quiet.wake'));
  await wake.waitFor();
  await page.getByText(regex`^${pattern('quiet.isQuiet')}`).waitFor();
  await send('asleep');
  await send('pumps');
  await expect.poll(all).toEqual(['missed', 'missed-too', 'pumps']);
  await wake.click();
  await page.getByText(regex`^${pattern('quiet.isQuiet')}`).waitFor({ state: 'detached' });
  await send('awake');
  await expect.poll(all).toEqual(['awake', 'missed', 'missed-too', 'pumps']);
});

it('notifies while the page is closed: what the push service got is shown, once, and other apps can share with it', async () => {
  const client = connect(server().address);
  const eve = await join(client, 'eve');
  const service = await PushService.start();
  const device = service.device();
  const { endpoint, key, secret } = device.subscription;
  const [p256dh, auth] = [key, secret].map((bytes) => Buffer.from(bytes).toString('base64'));
  const fay = await browser.person({
    permissions: ['notifications'],
    hosts: ['localhost'],
    keepsPage: true,
  });
  await fay.context.addInitScript(`window.pushDevice = ${JSON.stringify({ endpoint, p256dh, auth })}`);
  const address = server().webAddress.replace('127.0.0.1', 'localhost');
  const subscribed = fay.calls.response('SetPushSubscription');
  await fay.signUp(address, 'fay');
  const token = await login(client, 'fay');
  await subscribed;
  await fay.closeTab();
  const worker = await fay.context.newCDPSession(fay.page);
  const registered = new Promise<string>((resolve) => {
    worker.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [one] }) => {
      if (one) resolve(one.registrationId);
    });
  });
  await worker.send('ServiceWorker.enable');
  const registrationId = await registered;
  let delivered = 0;
  /** As the push service does it. */
  const push = async (payload: object) => {
    const data = JSON.stringify(payload);
    await worker.send('ServiceWorker.deliverPushMessage', { origin: address, registrationId, data });
  };
  const deliver = async (from = delivered) => {
    for (const { payload } of device.pushed.slice(from)) await push(payload);
    delivered = device.pushed.length;
  };
  const inWorker = shown.replace('navigator.serviceWorker.ready', 'Promise.resolve(registration)');
  const notes = () => expect.poll(async () => fay.context.serviceWorkers()[0]?.evaluate<string[]>(inWorker));
  const target = { case: 'username' as const, value: 'fay' };
  const text = 'the pumps have stopped';
  const { message } = await client.messages.sendMessage({ target, text, clientMessageId: '1' }, eve);
  await service.until(() => device.pushed.length === 1);
  await deliver();
  await notes().toEqual(['eve: the pumps have stopped !']);
  // Another node may repeat it.
  await deliver(0);
  await notes().toEqual(['eve: the pumps have stopped !']);
  await client.conversations.markRead({ conversationId: message?.conversationId ?? '', seq: 1n }, token);
  await service.until(() => device.pushed.length === 2);
  await deliver();
  await notes().toEqual([]);
  // The phone was off, and an edit has replaced the message at the push service.
  const typo = await client.messages.sendMessage({ target, text: 'pmps', clientMessageId: '2' }, eve);
  await service.until(() => device.pushed.length === 3);
  const { conversationId = '', seq = 0n } = typo.message ?? {};
  const edit = { conversationId, seq, text: 'pumps', clientEditId: 'e' };
  await client.messages.editMessage(edit, eve);
  await service.until(() => device.pushed.length === 4);
  await deliver(3);
  await notes().toEqual(['eve: pumps !']);
  // What takes the first message away may come after the second. It is still there further down.
  await push(device.pushed[1]?.payload ?? {});
  // A page that was still open has shown a message, and the person has closed it: the push comes later.
  const inWorkerNow = async (code: string) => fay.context.serviceWorkers()[0]?.evaluate<unknown>(code);
  await inWorkerNow(`registration.active.postMessage({ tag: 'other', seq: 3 })`);
  const known = `caches.match('/shown-notes').then((one) => one.text())`;
  await expect.poll(() => inWorkerNow(known)).toContain('other');
  await push({ id: 'other', seq: 3, sender: 'eve', text: 'closed' });
  await push({ id: 'last', seq: 1, sender: 'eve', text: 'last' });
  await notes().toContain('eve: last !');
  expect(await inWorkerNow(inWorker)).not.toContain('eve: closed !');
  expect(await inWorkerNow(inWorker)).toContain('eve: pumps !');
  await push({ id: 'group', seq: 9, group: 'Ops', thread: 4, sender: 'eve', text: 'fixed' });
  await notes().toContain(`${t('push.thread', { group: 'Ops' })}: eve: fixed !`);
  const hashes = leads.replace('navigator.serviceWorker.ready', 'Promise.resolve(registration)');
  expect(await inWorkerNow(hashes)).toContain('#/conversation/group/thread/4');

  // The end of a page's first attempt arrives after its second.
  const pushPage = async (seq: number, attempt: number) => {
    const urgent = { conversationId: 'c', seq: 1, token: seq > 0 ? 't' : '', attempt };
    await push({ id: 'c/1', seq, sender: 'eve', text: 'fire', urgent });
  };
  const ringing = `${t('push.urgent')} · eve: fire !`;
  await pushPage(102, 2);
  await notes().toContain(ringing);
  await pushPage(0, 1);
  await push({ id: 'next', seq: 1, sender: 'eve', text: 'next' });
  await notes().toContain('eve: next !');
  expect(await inWorkerNow(inWorker)).toContain(ringing);
  await pushPage(0, 2);
  await notes().not.toContain(ringing);

  // The newest message is deleted, and an earlier one is unread.
  await push({ id: 'last', seq: 2, sender: 'eve', text: 'a mistake' });
  await notes().toContain('eve: a mistake !');
  await push({ id: 'last', seq: 1, sender: 'eve', text: 'last', quiet: true });
  await notes().toContain('eve: last');
  expect(String(await inWorkerNow(inWorker))).not.toContain('a mistake');

  // After a restore, a new message has the number of a lost one.
  await push({ id: 'other', seq: 2, generation: 7, sender: 'eve', text: 'restored' });
  await notes().toContain('eve: restored !');

  // On an iPhone a tag replaces nothing, and even a repeated message has to be shown.
  await inWorkerNow(`{
    self.cards = new Set();
    self.count = 0;
    registration.pushManager.getSubscription = async () => ({ endpoint: 'https://web.push.apple.com/a' });
    registration.getNotifications = async () => [...cards];
    registration.showNotification = async (title, options) => {
      cards.add({ title, ...options, close() { cards.delete(this); } });
      count += 1;
    };
    undefined;
  }`);
  for (const [at, number] of [1, 2, 1].entries()) {
    await push({ id: 'apple', seq: number, sender: 'eve', text: `number ${number}` });
    await expect.poll(() => inWorkerNow('count')).toBe(at + 1);
  }
  expect(await inWorkerNow('[...cards].map(({ body, silent }) => [body, silent])')).toEqual([
    ['number 2', true],
  ]);

  // Another app shares a text and a file with the installed page: the browser sends a form.
  await fay.page.setContent(`<form method="post" enctype="multipart/form-data" action="${address}/share">
    <input name="text" value="look at this"><input name="url" value="look at this">
    <input type="file" name="files"><button>Share</button></form>`);
  const plan = { name: 'plan.txt', mimeType: 'text/plain', buffer: Buffer.from('pumps first') };
  await fay.page.locator('input[type=file]').setInputFiles(plan);
  await fay.page.getByRole('button', { name: 'Share' }).click();
  await fay.page.getByRole('button', { name: 'eve', exact: true }).click();
  await expect.poll(async () => fay.field('eve').inputValue()).toBe('look at this');
  await fay.page.getByRole('group', named('files.filesToSend')).getByText('plan').waitFor();
});
