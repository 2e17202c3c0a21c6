import { Code } from '@connectrpc/connect';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { BotScope } from '../../src/api/holdfast/v1/bot_pb.js';
import { UrgentMode } from '../../src/api/holdfast/v1/content_pb.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(async () => startServer());

const onPhone = { viewport: phone, isMobile: true, hasTouch: true };
const content = { type: { case: 'urgent' as const, value: { mode: UrgentMode.ANY } } };
const bannerIn = (page: Page) => page.getByRole('region', named('urgent.title'));
const acknowledgeIn = (place: Locator) => place.getByRole('button', named('urgent.acknowledge'));

/** Signs a person up, in a channel that pages them and a colleague. */
async function onCall(person: Person, name: string) {
  await person.signUp(server().webAddress, name);
  const client = connect(server().address);
  const self = await login(client, name);
  const owner = await join(client, `${name}-owner`);
  await join(client, `${name}-mate`);
  const usernames = [name, `${name}-mate`];
  const { conversation } = await client.conversations.createGroup({ title: 'Ops', usernames }, owner);
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  const bot = { conversationId, name: `${name}-monitor` };
  await client.bots.createBot(bot, owner);
  const { token } = await client.bots.createBotToken(
    { ...bot, scope: BotScope.POST, urgentAlerts: true },
    owner,
  );
  return {
    client,
    self,
    conversationId,
    send: async (text: string) =>
      client.messages.sendMessage({ target, text, clientMessageId: text, content }, owner),
    fire: async (...summaries: string[]) => {
      const alerts = summaries.map((summary) => ({
        status: 'firing',
        labels: { alertname: summary },
        annotations: { summary, runbook_url: `https://wiki.example/${summary}` },
      }));
      const body = JSON.stringify({ status: 'firing', groupKey: summaries[0], alerts });
      const headers = { 'content-type': 'application/json' };
      await fetch(`${server().webAddress}/hooks/${token}`, { method: 'POST', headers, body });
    },
    pending: async () =>
      (await client.urgent.listPendingUrgent({}, self)).pending.map(({ message }) => message?.text),
  };
}

it("acknowledges one page for a double tap, also without the screen's code", async () => {
  const ann = await browser.person(onPhone);
  const { page } = ann;
  ann.nodesFail = true;
  await ann.context.route(/paged-screen-/, async (route) => route.abort());
  const { send, pending } = await onCall(ann, 'ann');
  for (const text of ['disk', 'queue', 'mail']) await send(text);
  const banner = bannerIn(page);
  await banner.getByText(t('paged.messages', { count: 3 })).waitFor();

  // Taps as soon as the banner changes in any way, until it has shown the next page.
  await acknowledgeIn(banner).click({ trial: true });
  await page.evaluate(`{
    const section = document.querySelector('[data-paged] section');
    const tap = () => section.lastElementChild.click();
    const observer = new MutationObserver(() => {
      tap();
      if (section.textContent.includes('queue')) observer.disconnect();
    });
    observer.observe(section, { subtree: true, childList: true, characterData: true, attributes: true });
    tap();
  }`);
  await banner.getByText('queue').waitFor();
  await acknowledgeIn(banner).click({ trial: true });
  expect(await pending()).toEqual(['queue', 'mail']);

  await banner.getByText('queue').tap();
  await page.locator('[data-row]').getByText('queue').waitFor();
  await acknowledgeIn(banner).tap();
  await expect.poll(pending).toEqual(['mail']);
});

it('acknowledges all alerts that were seen, names those that failed, and moves nothing', async () => {
  const ben = await browser.person(onPhone);
  const { page } = ben;
  const { fire, pending } = await onCall(ben, 'ben');
  for (const summary of ['disk', 'queue', 'mail']) await fire(summary);
  await bannerIn(page)
    .getByText(t('paged.alerts', { count: 3 }))
    .tap();
  const screen = page.getByRole('dialog');
  const rows = screen.getByRole('listitem').filter({ has: page.getByRole('heading') });
  const places = async () => Promise.all([0, 1, 2].map(async (i) => rows.nth(i).boundingBox()));
  await rows.first().getByRole('heading', { name: 'disk' }).waitFor();
  const before = await places();
  await rows
    .first()
    .getByText(pattern('paged.others', { names: /.*ben-mate.*/ }))
    .waitFor();
  expect(await rows.first().getByRole('link', { name: 'Runbook' }).getAttribute('href')).toBe(
    'https://wiki.example/disk',
  );

  await fire('late');
  ben.foreseen = /\(INTERNAL\) .*\/AcknowledgeMessage/;
  const outcome = { code: Code.Internal, reason: 'INTERNAL', message: 'Broken.' };
  await ben.intercept('AcknowledgeMessage', { once: true, outcome });
  await screen.getByRole('button', named('paged.acknowledgeSome', { count: 3, total: '4' })).tap();
  await screen.getByText(t('paged.failed', { count: 1 })).waitFor();
  await rows.getByRole('alert').getByText('Broken.').waitFor();
  await screen.getByRole('heading', named('paged.alerts', { count: 2 })).waitFor();
  expect(await pending()).toEqual([expect.any(String), expect.stringContaining('late')]);
  expect(await places()).toEqual(before);
  expect(await violations(ben)).toEqual([]);

  await screen.getByRole('button', named('paged.acknowledgeSome', { count: 1, total: '2' })).tap();
  await screen.getByRole('button', named('paged.showNext')).tap();
  await fire('late', 'joined');
  await rows.last().getByText('joined').first().waitFor();
  await screen.getByRole('button', named('paged.acknowledgeAll')).tap();
  await screen.getByRole('button', named('common.done')).tap();
  expect(await pending()).toEqual([]);
});

it("leaves room for messages above Safari's keyboard", async () => {
  const cat = await browser.person(onPhone);
  const { page } = cat;
  const { client, self, conversationId, send } = await onCall(cat, 'cat');
  // A page to someone without a device leaves a notice.
  const target = { case: 'username' as const, value: 'cat-mate' };
  await client.messages.sendMessage({ target, text: 'Hello?', clientMessageId: 'a', content }, self);
  const notices = page.getByRole('region', named('notices.title'));
  await page.evaluate(`location.hash = '#/conversation/${conversationId}'`);
  await notices.waitFor();
  // Safari leaves the page as high as it was, and pushes its top out of view.
  const setViewport = async (height: number, pageTop: number) =>
    page.evaluate(`for (const [name, value] of Object.entries(${JSON.stringify({ height, pageTop })}))
      Object.defineProperty(visualViewport, name, { value, configurable: true })`);
  const [height, top] = [350, phone.height - 350];
  const area = async () => page.locator('#root').boundingBox();
  await cat.field('Ops').tap();
  await cat.field('Ops').fill('On it');
  await setViewport(height, top);
  await expect.poll(area).toMatchObject({ y: top, height });
  await notices.waitFor({ state: 'hidden' });

  for (const text of ['disk', 'queue', 'mail']) await send(text);
  await bannerIn(page)
    .getByText(t('paged.messages', { count: 3 }))
    .waitFor();
  const banner = await bannerIn(page).boundingBox();
  expect(banner?.y).toBe(top);
  expect(banner?.height).toBeLessThan(60);
  const messages = await page.locator('[data-pane] ol').locator('..').boundingBox();
  expect(messages?.height).toBeGreaterThan(height / 3);
  const button = (await page.locator('[data-send]').boundingBox()) ?? expect.fail();
  expect(button.y + button.height).toBeLessThanOrEqual(top + height);

  // The offset can stay behind after the keyboard has closed.
  await cat.field('Ops').blur();
  await expect.poll(area).toMatchObject({ y: 0, height: phone.height });
  expect(await notices.isVisible()).toBe(false);
});

it('tells an iPad, which calls itself a Mac, about the Home Screen, and rings through its silent mode', async () => {
  const userAgent =
    'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15';
  const dan = await browser.person({ userAgent, hasTouch: true });
  const { page } = dan;
  await dan.context.addInitScript(`delete window.Notification;
    Object.defineProperty(navigator, 'maxTouchPoints', { value: 5 });
    navigator.audioSession = { type: 'auto' };`);
  const { send } = await onCall(dan, 'dan');
  await page.reload();
  const hint = page.getByText(t('settings.notificationsAtHome'));
  await hint.locator('..').getByRole('button', named('notices.dismiss')).tap();
  await hint.waitFor({ state: 'detached' });

  const sessionType = async () => page.evaluate('navigator.audioSession.type');
  await send('disk');
  await expect.poll(sessionType).toBe('playback');
  await acknowledgeIn(bannerIn(page)).tap();
  await expect.poll(sessionType).toBe('auto');
});
