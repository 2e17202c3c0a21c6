import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { textsIn } from '../testkit/browser/texts.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ whole: true });
const russian = textsIn('ru');

it('caches only its own language, and speaks it without a server, also in notifications', async () => {
  const server = await ServerProcess.start(await temporaryFolder());
  const ann = await browser.person({
    locale: 'ru-RU',
    hosts: ['localhost'],
    keepsPage: true,
    permissions: ['notifications'],
  });
  const { page, context } = ann;
  await page.goto(server.webAddress);
  await expect.poll(() => page.evaluate('navigator.serviceWorker.controller !== null')).toBe(true);
  const cached = await page.evaluate<string>(
    `caches.open('page').then((cache) => cache.keys()).then((all) => all.map(({ url }) => url).join())`,
  );
  expect(new Set(cached.match(/\/locale-\w+/g))).toEqual(new Set(['/locale-ru']));

  const devTools = await context.newCDPSession(page);
  await devTools.send('Network.clearBrowserCache');
  ann.nodesFail = true;
  await server.stop();
  await page.reload();
  await page.getByRole('textbox', russian.named('common.username')).waitFor();

  const registered = new Promise<string>((resolve) => {
    devTools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [one] }) => {
      if (one) resolve(one.registrationId);
    });
  });
  await devTools.send('ServiceWorker.enable');
  const registrationId = await registered;
  // The worker shows nothing while somebody looks at the page.
  await page.goto('about:blank');
  const data = JSON.stringify({ id: 'c', seq: 1, sender: 'ben', files: { kind: 'file', count: 21 } });
  await devTools.send('ServiceWorker.deliverPushMessage', {
    origin: server.webAddress,
    registrationId,
    data,
  });
  const shown = `navigator.locks.request('holdfast-notes', () => registration.getNotifications()).then((all) => all.map(({ body }) => body))`;
  await expect
    .poll(async () => context.serviceWorkers()[0]?.evaluate(shown))
    .toEqual([russian.t('push.file', { count: 21 })]);
});
