import { expect, it } from 'vitest';
import { TestBrowser, type PersonOptions } from '../testkit/browser/browser.js';
import { chooseEntry, menuEntry } from '../testkit/browser/message-menu.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, join, password } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** Somebody who has a group open, in which another person has written a line. */
async function inGroup(name: string, options?: PersonOptions) {
  const client = connect(server().address);
  const friend = await join(client, `${name}-friend`);
  const person = await browser.person(options);
  await person.signUp(server().webAddress, name);
  const group = { title: 'Friends', usernames: [name] };
  const { conversation } = await client.conversations.createGroup(group, friend);
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  await client.messages.sendMessage({ target, text: 'Hello', clientMessageId: 'one' }, friend);
  const { page } = person;
  const address = `${server().webAddress}/#/conversation/${target.value}`;
  await page.goto(address);
  const button = page.locator('[data-seq="2"]').getByRole('button', named('conversation.whatToDo'));
  await button.waitFor();
  return { page, address, button };
}

it('opens a menu when the finger lifts, so that the tap chooses no item that appears under it', async () => {
  const viewport = { width: 375, height: 560 };
  const { page, button } = await inGroup('ann', {
    viewport,
    isMobile: true,
    hasTouch: true,
    layout: 'bubbles',
  });
  const menu = page.getByRole('menu');
  // The first tap creates the menu, and only later ones reach its own button.
  await button.tap();
  await menu.getByRole('menuitem', named('messages.reactWith', { emoji: '👍' })).tap();
  await page.getByRole('button', { name: '👍 1' }).waitFor();
  await menu.waitFor({ state: 'detached' });

  await button.dispatchEvent('pointerdown', { pointerType: 'touch', button: 0 });
  expect(await button.getAttribute('aria-expanded')).toBe('false');
  await button.dispatchEvent('pointercancel', { pointerType: 'touch' });
  await button.tap();
  await (await menuEntry(page, t('messages.askToForward'))).tap();
  await page.getByRole('dialog').waitFor();
});

it('closes a dialog when a link to a message of the same conversation is pasted', async () => {
  const { page, address, button } = await inGroup('ben');
  await button.press('Enter');
  await chooseEntry(page, t('messages.askToForward'));
  await page.getByRole('dialog').waitFor();
  await page.goto(`${address}/2`);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
});

it('lets somebody in who guesses the address of the login, and types @ before the name', async () => {
  const { address, webAddress } = server();
  for (const [path, location] of [
    ['/login', '/'],
    ['/Sign-Up/?next=//elsewhere.example', '/'],
    ['/admin', '/#/admin'],
  ]) {
    const { status, headers } = await fetch(`${webAddress}${path}`, { redirect: 'manual' });
    expect([path, status, headers.get('location')]).toEqual([path, 302, location]);
  }
  await join(connect(address), 'cleo');
  const person = await browser.person();
  const { page } = person;
  await page.goto(`${webAddress}/login`);
  await page.getByRole('textbox', named('common.username')).fill('@cleo ');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await page.getByRole('button', named('common.logIn')).click();
  await person.loggedInAs('cleo');
});
