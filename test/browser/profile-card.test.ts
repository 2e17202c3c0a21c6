import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** Somebody in a channel where a colleague has mentioned herself. */
async function inChannel(name: string) {
  const api = connect(server().address);
  const other = `${name}-colleague`;
  const colleague = await join(api, other);
  const displayName = `Ann ${name}son`;
  await api.people.setProfile({ displayName, title: 'Designer', timeZone: 'Asia/Tokyo' }, colleague);
  const person = await browser.person({ timezoneId: 'Europe/Berlin' });
  await person.signUp(server().webAddress, name);
  const { conversation } = await api.conversations.createGroup(
    { title: 'Ops', usernames: [name] },
    colleague,
  );
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  await api.messages.sendMessage({ target, text: 'Hello', clientMessageId: 'one' }, colleague);
  const { page } = person;
  await page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: /Ops/ }).click();
  const messages = page.getByRole('list', named('conversation.messagesIn', { name: 'Ops' }));
  const card = page.getByRole('dialog', named('profile.of', { name: displayName }));
  return { api, other, colleague, conversationId, displayName, person, page, messages, card };
}

it('opens a card from a mention and with a key, and copies the mention as typed', async () => {
  const { other, displayName, person, page, messages, card } = await inChannel('ben');
  await person.say('Ops', `Thanks, @${other}, well done`);
  const mention = messages.getByRole('link', { name: new RegExp(`^@ ?${displayName}`) });
  await mention.click();
  await card.getByText('Designer').waitFor();
  await card.getByText(pattern('profile.localTime')).waitFor();
  await page.keyboard.press('Escape');
  await card.waitFor({ state: 'detached' });

  const copied = await mention.evaluate((link) => {
    getSelection()?.selectAllChildren(link);
    const clipboardData = new DataTransfer();
    link.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true }));
    return clipboardData.getData('text/plain');
  });
  expect(copied).toBe(`@${other}`);

  const row = messages.locator('[data-row=message]').filter({ hasText: 'Hello' });
  await row.press('ArrowLeft');
  await card.waitFor();
  await page.keyboard.press('Escape');
  await expect.poll(() => row.evaluate((one) => one === document.activeElement)).toBe(true);
  await row.press('ArrowLeft');
  await card.getByRole('button', named('profile.message')).click();
  await person.field(displayName).waitFor();
});

it('sets a status from the account menu, and fills in the time zone', async () => {
  const { api, page } = await inChannel('cleo');
  const cleo = await login(api, 'cleo');
  const account = async () => (await api.accounts.getAccount({ username: 'cleo' }, cleo)).account;
  await expect.poll(account).toMatchObject({ timeZone: 'Europe/Berlin' });
  await page.getByRole('button', { name: pattern('list.account', { username: 'cleo' }) }).click();
  await page.getByRole('menuitem', named('status.set')).click();
  const dialog = page.getByRole('dialog', named('status.set'));
  await dialog.getByRole('button', { name: t('status.presets.meeting') }).click();
  await dialog.getByRole('button', named('common.save')).click();
  await dialog.waitFor({ state: 'detached' });
  const saved = await account();
  expect(saved?.status).toBe(`📅 ${t('status.presets.meeting')}`);
  expect(Number(saved?.statusExpireTime?.seconds) - Date.now() / 1_000).toBeGreaterThan(3_000);
});

it('shows a status beside the name until it expires', async () => {
  const { api, colleague, displayName, page, messages, card } = await inChannel('dan');
  const setStatus = async (time: number) => {
    const statusExpireTime = timestampFromMs(Date.now() + time);
    await api.people.setProfile({ status: '🍽️ At lunch', statusExpireTime }, colleague);
    // The card loads the profile again.
    await messages.locator('[data-row=message]').getByRole('link', { name: displayName }).click();
    await card.getByText('Designer').waitFor();
    await pressAtRest(page, 'Escape');
    await card.waitFor({ state: 'detached' });
  };
  const mark = messages.getByRole('img', { name: /At lunch/ });
  await setStatus(3_600_000);
  await mark.waitFor();
  await setStatus(4_000);
  await mark.waitFor({ state: 'detached' });
});

it('opens a card above a dialog, which stays open', async () => {
  const { api, colleague, conversationId, displayName, page, messages, card } = await inChannel('eve');
  const row = messages.locator('[data-row=message]').filter({ hasText: 'Hello' });
  const seq = BigInt((await row.getAttribute('data-seq')) ?? '');
  await api.messages.react({ conversationId, seq, emoji: '👀' }, colleague);
  await row.getByText('👀').waitFor();
  await chooseFromMenu(row, t('messages.whoReacted'));
  const link = page.getByRole('dialog').getByRole('link', { name: displayName });
  await link.click();
  await card.getByRole('button', named('menus.moreActions')).click();
  await page.getByRole('menuitem', named('profile.copyUsername')).click();
  await expect.poll(() => card.evaluate((one) => one.contains(document.activeElement))).toBe(true);
  await page.keyboard.press('Escape');
  await card.waitFor({ state: 'detached' });
  await expect.poll(() => link.evaluate((one) => one === document.activeElement)).toBe(true);
});
