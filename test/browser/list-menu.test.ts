import { expect, it } from 'vitest';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { fetchedParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, refusedCall, type Person } from '../testkit/browser/browser.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ motion: true });
const server = shared(() => startServer());

/** The row of a conversation in the list. */
const row = ({ page }: Person, text: string | RegExp) =>
  page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: text });

it('offers what can be done with a conversation where it is listed', async () => {
  const client = connect(server().address);
  const ben = await join(client, 'ben');
  const ann = await browser.person({ layout: 'bubbles' });
  const { page } = ann;
  await ann.signUp(server().webAddress, 'ann');
  const choose = async (name: string) => page.getByRole('menuitem', { name, exact: true }).click();
  const target = { case: 'username' as const, value: 'ann' };
  await client.messages.sendMessage({ target, text: 'Hello', clientMessageId: 'one' }, ben);

  // The menu may still be loading.
  await row(ann, regex`ben.*1 ${t('list.unread')}`).click({ button: 'right' });
  await choose(t('menus.markRead'));
  await row(ann, /Hello$/).click({ button: 'right' });
  await choose(t('common.markUnread'));
  await row(ann, regex`ben.*${t('list.unread')}`).waitFor();

  // With keys as well, which go on from the row afterwards.
  await row(ann, /ben/).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', named('common.mute')).waitFor();
  await pressAtRest(page, 'Escape');
  await row(ann, /ben/).and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Shift+F10');
  for (const name of [t('common.mute'), t('menus.muteFor', { time: t('muting.hours') })]) {
    await page.getByRole('menuitem', { name, exact: true }).waitFor();
    // A menu takes the focus a moment after it is shown.
    await atRest(page);
    await page.getByRole('menuitem', { name, exact: true }).press('Enter');
  }
  await page.getByText(t('menus.mutedFor', { time: t('muting.hours') })).waitFor();
  await row(ann, regex`ben.*${t('list.muted')}`).waitFor();
  await row(ann, /ben/).click({ button: 'right' });
  await choose(t('menus.unmute'));
  await row(ann, pattern('list.muted')).waitFor({ state: 'detached' });

  await row(ann, /ben/).click({ button: 'right' });
  await choose(t('common.block'));
  await page.getByRole('dialog').getByRole('button', named('finding.block')).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await row(ann, /ben/).click({ button: 'right' });
  await choose(t('common.unblock'));
  await page.getByText(t('menus.notBlocked')).waitFor();
});

it('marks the group that somebody was put into, and lets a long press leave it', async () => {
  const client = connect(server().address);
  const owner = await join(client, 'owner');
  await join(client, 'late');
  const cleo = await browser.person({ viewport: phone, isMobile: true, hasTouch: true, layout: 'bubbles' });
  const { page } = cleo;
  await cleo.signUp(server().webAddress, 'cleo');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Hikers', usernames: ['cleo'] },
    owner,
  );
  const conversationId = conversation?.id ?? '';
  await row(
    cleo,
    regex`Hikers.*${t('list.addedYou', { name: 'owner', isSomebody: false })}.*${t('list.unread')}`,
  ).waitFor();
  // Nothing waits for the menu after a long press.
  await fetchedParts(page);
  // What happens afterwards does not hide that.
  await client.conversations.addMembers({ conversationId, usernames: ['late'] }, owner);
  await row(
    cleo,
    regex`Hikers.*${t('list.addedYou', { name: 'owner', isSomebody: false })}.*${t('list.unread')}`,
  ).click();
  // Only what was shown is read.
  await page
    .getByRole('list', named('conversation.messagesIn', { name: 'Hikers' }))
    .getByText('late')
    .first()
    .waitFor();
  await page.getByRole('link', named('common.backToConversations')).click();
  await row(cleo, regex`Hikers.*${pattern('events.added', { who: 'owner', names: 'late' })}$`).waitFor();

  const box = await row(cleo, /Hikers/).boundingBox();
  const touch = { x: (box?.x ?? 0) + 100, y: (box?.y ?? 0) + 30 };
  const devtools = await cleo.context.newCDPSession(page);
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [touch] });
  await page.getByRole('menuitem', named('menus.leaveGroup')).waitFor();
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.getByRole('menuitem', named('menus.leaveGroup')).tap();
  // How far she has read is told seconds later, and is refused if she has left by then.
  cleo.foreseen = refusedCall;
  await page.getByRole('button', named('details.leave')).tap();
  await row(cleo, /Hikers/).waitFor({ state: 'detached' });
  expect(new URL(page.url()).hash).toBe('#/');
});
