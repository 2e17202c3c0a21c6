// What the page does when nodes of its cluster die.
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { UrgentMode, UrgentState } from '../../src/api/holdfast/v1/content_pb.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { inOutbox } from '../testkit/browser/on-device.js';
import { copied, openOperations, prepare, readsCopy } from '../testkit/browser/runbook.js';
import { createLogin } from '../testkit/browser/stored-login.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, withToken } from '../testkit/client/api-client.js';
import { password } from '../testkit/client/chat-user.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { sharedCluster } from '../testkit/cluster/shared-cluster.js';
import { PushService } from '../testkit/external/push-service.js';

const browser = TestBrowser.use();
const withNotifications = TestBrowser.use({ whole: true });
const three = sharedCluster(3, { push: { allowed_addresses: ['127.0.0.1'] } });

it('opens the page again while the node that it came from is dead', async () => {
  const cluster = three();
  const [node, other] = [cluster.node(0), cluster.node(1)];
  const client = connect(other.address);
  const dan = withToken((await createLogin(other.webAddress, 'dan')).token.text);
  const cat = await browser.person({ keepsPage: true });
  // On a busy machine the nodes may elect another leader at any time, and refuse meanwhile.
  cat.nodesFail = true;
  await cat.signUp(node.webAddress, 'cat');
  await cat.talkTo('dan');
  await cat.say('dan', 'before');
  await cat
    .messages('dan')
    .filter({ hasText: 'before' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  // What the browser keeps is complete once the page's worker is at work.
  await cat.page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await expect.poll(() => cat.page.evaluate('navigator.serviceWorker.controller !== null')).toBe(true);
  const greek = `document.fonts.load('1em "Inter Variable"', 'αβ').then((faces) => faces.length)`;
  expect(await cat.page.evaluate(greek)).toBe(1);
  await node.kill();
  await cat.page.reload();
  await cat.loggedInAs('cat');
  expect(
    await cat.page.evaluate(
      `caches.open('page').then((cache) => cache.keys()).then((all) => all.filter(({ url }) => url.includes('greek')).length)`,
    ),
  ).toBe(1);
  await cat.messages('dan').filter({ hasText: 'before' }).waitFor();
  await cat.say('dan', 'after');
  await cat
    .messages('dan')
    .filter({ hasText: 'after' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  const target = { case: 'username' as const, value: 'cat' };
  const { messages } = await untilAvailable(() => client.messages.listMessages({ target }, dan));
  expect(messages.map(({ text }) => text)).toEqual(['after', 'before']);
});

it('leaves a frozen node by itself, whether the page is idle, reloaded or not signed in yet', async () => {
  const cluster = three();
  const [node, other] = [cluster.node(0), cluster.node(1)];
  const joe = withToken((await createLogin(other.webAddress, 'joe')).token.text);
  const [ida, kim] = [await browser.person({ keepsPage: true }), await browser.person()];
  for (const person of [ida, kim]) person.nodesFail = true;
  await ida.signUp(node.webAddress, 'ida');
  await ida.talkTo('joe');
  await ida.say('joe', 'before');
  const isSent = async (text: string) =>
    ida
      .messages('joe')
      .filter({ hasText: text })
      .getByText(t('conversation.sent'), { exact: true })
      .waitFor();
  await isSent('before');
  await ida.page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await kim.page.goto(node.webAddress);
  await kim.page.getByRole('textbox', named('common.username')).fill('joe');
  await kim.page.getByRole('textbox', named('common.password')).fill(password);

  node.pause();
  try {
    const target = { case: 'username' as const, value: 'ida' };
    const request = { target, text: 'Wake up', clientMessageId: 'a' };
    // Only the comparison with other nodes asks them this. A timeout would not.
    const pinged = ida.page.waitForRequest(`${other.webAddress}/holdfast.v1.ClusterService/Ping`);
    await untilAvailable(async () => other.client.messages.sendMessage(request, joe));
    await pinged;
    await ida.messages('joe').filter({ hasText: 'Wake up' }).waitFor();
    await ida.say('joe', 'after');
    await isSent('after');
    await ida.page.reload();
    await ida.say('joe', 'reloaded');
    await isSent('reloaded');
    await kim.page.getByRole('button', named('common.logIn')).click();
    await kim.loggedInAs('joe');
    const { messages } = await untilAvailable(() => other.client.messages.listMessages({ target }, joe));
    expect(messages.map(({ text }) => text)).toEqual(['reloaded', 'after', 'Wake up', 'before']);
  } finally {
    node.resume();
  }
});

it("acknowledges from the notification while no page is open and the page's node is dead", async () => {
  const cluster = three();
  const origin = cluster.node(0).webAddress;
  const { client, webAddress } = cluster.node(1);
  const service = await PushService.start();
  const device = service.device();
  const { endpoint, key, secret } = device.subscription;
  const [p256dh, auth] = [key, secret].map((bytes) => Buffer.from(bytes).toString('base64'));
  const fay = await withNotifications.person({
    permissions: ['notifications'],
    keepsPage: true,
    keepsCopy: false,
  });
  fay.nodesFail = true;
  await fay.context.addInitScript(`window.pushDevice = ${JSON.stringify({ endpoint, p256dh, auth })}`);
  await Promise.all([fay.calls.response('SetPushSubscription'), fay.signUp(origin, 'fay')]);
  await fay.closeTab();
  const eve = withToken((await createLogin(webAddress, 'eve')).token.text);
  const request = {
    target: { case: 'username' as const, value: 'fay' },
    text: 'Fire',
    clientMessageId: 'a',
    content: { type: { case: 'urgent' as const, value: { mode: UrgentMode.ANY } } },
  };
  const { message } = await untilAvailable(async () => client.messages.sendMessage(request, eve));
  const name = { conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n };
  const state = async () =>
    (await untilAvailable(async () => client.urgent.getUrgent(name, eve))).urgent?.state;

  const devTools = await fay.context.newCDPSession(fay.page);
  const registered = new Promise<string>((resolve) => {
    devTools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [one] }) => {
      if (one) resolve(one.registrationId);
    });
  });
  await devTools.send('ServiceWorker.enable');
  const pushed = () => device.pushed.find(({ payload }) => payload.urgent)?.payload;
  await service.until(() => pushed() !== undefined);
  const deliver = async (change: object = {}) =>
    devTools.send('ServiceWorker.deliverPushMessage', {
      origin,
      registrationId: await registered,
      data: JSON.stringify({ ...pushed(), ...change }),
    });
  const inWorker = async (code: string) => fay.context.serviceWorkers()[0]?.evaluate<unknown>(code);
  const withEach = async (code: string) =>
    inWorker(
      `navigator.locks.request('holdfast-notes', () => registration.getNotifications()).then((all) => Promise.all(all.map((notification) => ${code})))`,
    );
  const shown = async () => withEach('notification.body');
  await deliver();
  await expect.poll(shown).toEqual(['Fire']);
  expect(await withEach('[notification.requireInteraction, notification.actions[0].title]')).toEqual([
    [true, t('push.acknowledge')],
  ]);

  await cluster.node(0).kill();
  expect(await state()).toBe(UrgentState.OPEN);
  // Only the browser's own events may extend the worker's life.
  await withEach(
    `new Promise((waitUntil) => dispatchEvent(Object.assign(new Event('notificationclick'), { notification, action: 'acknowledge', waitUntil })))`,
  );
  expect(await state()).toBe(UrgentState.ACKNOWLEDGED);
  await expect.poll(shown).toEqual([]);

  // The end overtakes an attempt.
  await deliver({ id: 'other/1', seq: 0 });
  await deliver({ id: 'other/1', text: 'Overtaken' });
  await deliver({ id: 'other/2', text: 'Ended without a push' });
  await expect.poll(shown).toEqual(['Ended without a push']);
  const tab = await fay.context.newPage();
  await tab.goto(origin);
  await expect.poll(shown).toEqual([]);

  await tab.close();
  await inWorker('{ const later = Date.now() + 600_000; Date.now = () => later; 0 }');
  await deliver({ id: 'other/1', seq: (pushed()?.seq ?? 0) + 1, text: 'Waits again' });
  await expect.poll(shown).toEqual(['Waits again']);
});

it('keeps what is written without a majority, through reloads, and sends it once', async () => {
  const cluster = three();
  const [node, second, third] = [cluster.node(0), cluster.node(1), cluster.node(2)];
  const hal = withToken((await createLogin(node.webAddress, 'hal')).token.text);
  const gus = await browser.person();
  // On a busy machine the nodes may elect another leader at any time, and refuse meanwhile.
  gus.nodesFail = true;
  await gus.signUp(node.webAddress, 'gus');
  await gus.talkTo('hal');
  await gus.say('hal', 'before');
  await gus
    .messages('hal')
    .filter({ hasText: 'before' })
    .getByText(t('conversation.sent'), { exact: true })
    .waitFor();
  await Promise.all([second.kill(), third.kill()]);
  for (const text of ['first', 'second']) await gus.say('hal', text);
  const waits = (text: string) =>
    gus.unsent('hal').filter({ hasText: text }).getByText(t('conversation.waiting'));
  await waits('first').waitFor();
  await inOutbox(gus.page, 'second');
  for (const text of ['third', 'fourth']) {
    await gus.page.reload();
    await gus.loggedInAs('gus');
    await waits('second').waitFor();
    await gus.say('hal', text);
    await waits(text).waitFor();
    await inOutbox(gus.page, text);
  }

  await second.start();
  await eventually('all is sent', async () => {
    const rows = gus.messages('hal');
    return (await rows.count()) === 5 && (await gus.unsent('hal').count()) === 0;
  });
  const sent = ['before', 'first', 'second', 'third', 'fourth'];
  const target = { case: 'username' as const, value: 'gus' };
  const { messages } = await untilAvailable(() => node.client.messages.listMessages({ target }, hal));
  expect(messages.map(({ text }) => text).reverse()).toEqual(sent);
});

it('shows the offline copy while the survivor is unavailable or frozen, and comes back', async () => {
  const cluster = three();
  const { ann, open } = await prepare(browser, cluster.node(0), 2, true);
  const { page } = ann;
  await open();
  await copied(page, ['call the owner', 'update 1.']);
  await Promise.all([cluster.node(1).kill(), cluster.node(2).kill()]);
  await openOperations(page);
  await readsCopy(page, 'update 1.');
  await page.reload();
  await readsCopy(page, 'update 1.');

  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  const status = (key: 'list.unavailable' | 'list.connected') => page.locator('footer').getByText(t(key));
  cluster.node(0).pause();
  try {
    await page.reload();
    await readsCopy(page, 'update 1.');
    await status('list.unavailable').waitFor();
  } finally {
    cluster.node(0).resume();
  }
  await cluster.revive();
  await status('list.connected').waitFor();
});
