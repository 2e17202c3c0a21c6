import { expect, it } from 'vitest';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('gets parts of the page that could not be fetched as soon as they can be, without a reload', async () => {
  const server = await startServer();
  await join(connect(server.address), 'ben');
  const ann = await browser.person();
  const { page, context } = ann;
  ann.nodesFail = true;
  const html = await (await fetch(server.webAddress)).text();
  const refused: string[] = [];
  await context.route('**/assets/*.js', async (route) => {
    if (html.includes(new URL(route.request().url()).pathname)) return route.continue();
    refused.push(route.request().url());
    return route.abort();
  });
  await ann.signUp(server.webAddress, 'ann');
  const people = page.getByRole('navigation', named('finding.peopleAndGroups'));
  await page.goto(`${server.webAddress}/#/with/ben`);
  await ann.say('ben', 'Talking needs *none* of them.');
  const said = ann.messages('ben').first();
  await said.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await said.getByText('Talking needs *none* of them.').waitFor();
  await page.goto(`${server.webAddress}/#/cluster`);
  await page.getByText(t('app.retried')).waitFor();
  const menu = page.getByRole('button', named('list.account', { username: 'ann' }));
  await menu.click();
  await page.keyboard.press('Control+/');
  // Otherwise the menu may still come, and open by itself.
  await expect.poll(() => refused.join()).toContain('/everyday-');

  await context.unroute('**/assets/*.js');
  await page.getByText(t('cluster.figures'), { exact: true }).first().waitFor();
  await page.getByRole('dialog', named('shortcuts.title')).waitFor();
  await pressAtRest(page, 'Escape');
  await menu.click();
  await page.getByRole('menuitem', named('menus.settings')).waitFor();
  await pressAtRest(page, 'Escape');
  await page.goBack();
  await said.locator('strong').getByText('none').waitFor();
  await page.getByRole('button', named('conversation.emoji')).click();
  await page.getByRole('button', { name: '🎉' }).click();
  await expect.poll(() => ann.field('ben').inputValue()).toBe('🎉');
  await page.getByRole('searchbox', named('list.findAll')).fill('ben');
  await people.getByRole('link', { name: 'ben' }).waitFor();
});
