import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { PushService } from '../testkit/external/push-service.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

type Person = Parameters<typeof violations>[0];

const browser = TestBrowser.use({ whole: true });
const server = shared(async () => startServer({ push: { allowed_addresses: ['127.0.0.1'] } }));

const button = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true });
const status = ({ page }: Person) => page.locator('[data-row]').getByRole('group', { name: 'Urgent' }).last();

async function signedUp(name: string): Promise<Person> {
  const person = await browser.person();
  await person.signUp(server().webAddress, name);
  return person;
}

async function sendUrgent(person: Person, to: string, text: string): Promise<void> {
  await person.field(to).fill(text);
  await button(person, 'Urgent').click();
  await person.field(to).press('Enter');
}

it('shows a banner, also after a reload, until the message is acknowledged or stopped', async () => {
  const [ann, ben] = [await signedUp('ann'), await signedUp('ben')];
  const banner = ben.page.getByRole('region', { name: 'Urgent messages' });
  await ann.talkTo('ben');
  await sendUrgent(ann, 'ben', 'The database is down');
  await banner.getByText('The database is down').waitFor();
  await ben.page.reload();
  await banner.getByRole('link').click();
  await status(ben).getByRole('button', { name: 'Acknowledge' }).waitFor();
  expect(await violations(ben)).toEqual([]);
  await banner.getByRole('button', { name: 'Acknowledge' }).click();
  await banner.waitFor({ state: 'detached' });
  await status(ann).getByText('1 of 1 acknowledged').click();
  await status(ann).getByText('ben: Acknowledged').waitFor();

  await sendUrgent(ann, 'ben', 'Down again');
  await banner.waitFor();
  await button(ann, 'Stop alerting').click();
  await banner.waitFor({ state: 'detached' });
});

it("addresses a group's first step, and tells the sender who cannot be reached", async () => {
  const cat = await signedUp('cat');
  const { page } = cat;
  const client = connect(server().address);
  await join(client, 'dan');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Crew', usernames: ['dan'] },
    await login(client, 'cat'),
  );
  await page.evaluate(`location.hash = '#/conversation/${conversation?.id ?? ''}/details'`);
  await button(cat, 'Escalation').click();
  for (const name of ['Step 1', 'Step 2']) {
    await button(cat, 'Add a step').click();
    await page.getByRole('group', { name }).getByLabel('Usernames').fill('@dan');
  }
  expect(await violations(cat)).toEqual([]);
  await button(cat, 'Save').click();
  await page.getByRole('dialog', { name: 'Escalation' }).waitFor({ state: 'detached' });
  await cat.field('Crew').fill('The disk is full');
  await button(cat, 'Urgent').click();
  await page.getByText('Alerts until acknowledged: @dan').waitFor();
  expect(await violations(cat)).toEqual([]);
  await cat.field('Crew').press('Enter');
  await status(cat).getByText('Cannot be reached: dan').waitFor();
  await status(cat).getByText('Next step').waitFor();
  expect(await violations(cat)).toEqual([]);
});

it('acknowledges from the notification while no page is open', async () => {
  const origin = server().webAddress.replace('127.0.0.1', 'localhost');
  const service = await PushService.start();
  const device = service.device();
  const { endpoint, key, secret } = device.subscription;
  const [p256dh, auth] = [key, secret].map((bytes) => Buffer.from(bytes).toString('base64'));
  const fay = await browser.person({ permissions: ['notifications'], hosts: ['localhost'], keepsPage: true });
  await fay.context.addInitScript(`window.pushDevice = ${JSON.stringify({ endpoint, p256dh, auth })}`);
  await Promise.all([fay.calls.response('SetPushSubscription'), fay.signUp(origin, 'fay')]);
  await fay.closeTab();
  const eve = await signedUp('eve');
  await eve.talkTo('fay');
  await sendUrgent(eve, 'fay', 'Fire');

  const devTools = await fay.context.newCDPSession(fay.page);
  const registered = new Promise<string>((resolve) => {
    devTools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [one] }) => {
      if (one) resolve(one.registrationId);
    });
  });
  await devTools.send('ServiceWorker.enable');
  const pushed = () => device.pushed.find(({ payload }) => payload.urgent)?.payload;
  await service.until(() => pushed() !== undefined);
  await devTools.send('ServiceWorker.deliverPushMessage', {
    origin,
    registrationId: await registered,
    data: JSON.stringify(pushed()),
  });
  const withEach = async (code: string) =>
    fay.context
      .serviceWorkers()[0]
      ?.evaluate<unknown>(
        `navigator.locks.request('holdfast-notes', () => registration.getNotifications()).then((all) => all.map((notification) => ${code}))`,
      );
  const shown = async () =>
    withEach('[notification.body, notification.requireInteraction, notification.actions[0].title]');
  await expect.poll(shown).toEqual([['Fire', true, 'Acknowledge']]);
  // Only the browser's own events may extend the worker's life.
  await withEach(
    `dispatchEvent(Object.assign(new Event('notificationclick'), { notification, action: 'acknowledge', waitUntil() {} }))`,
  );
  await status(eve).getByText('1 of 1 acknowledged').waitFor();
  await expect.poll(shown).toEqual([]);
});
