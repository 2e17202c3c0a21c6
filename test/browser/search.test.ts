import { expect, it } from 'vitest';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, type ApiClient } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** A group with a long conversation, in which `name` writes of a kite now and then. */
async function talk(client: ApiClient, name: string, members: string[]) {
  const speaker = await join(client, name);
  const { conversation } = await client.conversations.createGroup(
    { title: `Hill of ${name}`, usernames: members },
    speaker,
  );
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  for (let i = 0; i < 150; i += 1) {
    const text = i % 50 === 5 ? `The kite number ${i} flies over the trees` : `nothing but wind ${i}`;
    await client.messages.sendMessage({ target, text, clientMessageId: `m${i}` }, speaker);
  }
}

it('finds messages while typing and by filters, shows one in its place, and finds more within the conversation', async () => {
  const ann = await browser.person();
  const { page } = ann;
  const { keyboard } = page;
  await ann.signUp(server().webAddress, 'ann');
  const client = connect(server().address);
  await talk(client, 'kitty', ['ann']);
  const ben = await join(client, 'ben');
  const toAnn = { case: 'username' as const, value: 'ann' };
  await client.messages.sendMessage({ target: toAnn, text: 'My kite is red', clientMessageId: 'b' }, ben);

  const find = page.getByRole('searchbox', named('list.findAll'));
  const messages = page.getByRole('navigation', named('search.messagesFound'));
  const hits = messages.getByRole('link');
  // The answer to the first letters comes last.
  const release = await ann.hold('SearchMessages', { when: (body) => !body.includes('kite') });
  await find.click();
  await keyboard.type('kit');
  await page
    .getByRole('navigation', named('finding.peopleAndGroups'))
    .getByRole('link', { name: 'kitty' })
    .first()
    .waitFor();
  await keyboard.type('e');
  await hits.nth(3).waitFor();
  release();
  expect(await messages.locator('mark').allInnerTexts()).toEqual(['kite', 'kite', 'kite', 'kite']);
  expect(await hits.first().innerText()).toMatch(/ben\s[\s\S]*My kite is red/);
  expect(await violations(ann)).toEqual([]);

  // Half of a name is no error, and a whole one becomes a filter.
  await keyboard.type(' from:kit');
  await page.getByRole('option', { name: 'kitty' }).waitFor();
  // After slow keys, the results for `kite fr` may still be there.
  await expect.poll(() => hits.count()).toBe(4);
  await keyboard.press('Enter');
  const chip = page.getByRole('button', {
    name: `${t('search.removeFilter')} ${t('search.kinds.from')} kitty`,
    exact: true,
  });
  await chip.waitFor();
  await expect.poll(() => hits.count()).toBe(3);
  await keyboard.press('Home');
  await keyboard.press('Backspace');
  await chip.waitFor({ state: 'detached' });
  await expect.poll(() => hits.count()).toBe(4);
  await find.fill('flying kites');
  await expect
    .poll(() => messages.locator('mark').allInnerTexts())
    .toEqual(Array(3).fill(['kite', 'flies']).flat());
  await find.fill('in:ben kite');
  await expect.poll(() => hits.count()).toBe(1);
  expect(await find.inputValue()).toBe('kite');
  await page
    .getByRole('button', { name: `${t('search.removeFilter')} ${t('search.kinds.in')} ben`, exact: true })
    .click();
  await expect.poll(() => hits.count()).toBe(4);

  await keyboard.type(' -from:kit');
  await page.getByRole('option', { name: 'kitty' }).click();
  await expect.poll(() => hits.count()).toBe(1);
  await page
    .getByRole('button', {
      name: `${t('search.removeFilter')} ${t('search.negatedKinds.from')} kitty`,
      exact: true,
    })
    .click();
  await find.fill('kite');
  await expect.poll(() => hits.count()).toBe(4);

  // The oldest one, of which the conversation has not loaded anything yet. "kite" may be a typo of "kitty".
  const names = page.getByRole('navigation', named('finding.peopleAndGroups')).getByRole('link');
  const presses = (await names.count()) + 4;
  for (let i = 0; i < presses; i += 1) await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  const focused = page.locator('[data-row=message]:focus');
  await focused.getByText('The kite number 5 flies').waitFor();
  expect(await hits.count()).toBe(4);

  const said = (text: string) => page.locator('[data-row=message]').getByText(text);
  const bar = page.getByRole('search', named('search.find'));
  const shown = (place: number) =>
    expect
      .poll(() => bar.getByRole('status').innerText())
      .toBe(t('search.place', { place, count: 3, isMore: false }));
  await keyboard.press('Control+f');
  await bar.getByRole('searchbox').and(page.locator(':focus')).waitFor();
  // At once: the first letters find the same three, and each answer goes to the nearest one again.
  await keyboard.insertText('kite num');
  await shown(3);
  await expect.poll(() => page.evaluate(`CSS.highlights.get('found-shown')?.size`)).toBe(2);
  expect(await violations(ann)).toEqual([]);
  await keyboard.press('Shift+Enter');
  await shown(2);
  await said('The kite number 55 flies').waitFor();
  await keyboard.press('F3');
  await keyboard.press('F3');
  await shown(1);
  await said('The kite number 105 flies').waitFor();
  // The browser's own search is next.
  expect(await page.evaluate(isLeftToBrowser)).toBe(true);
  await keyboard.press('Escape');
  await bar.waitFor({ state: 'detached' });
  await focused.getByText('The kite number 105 flies').waitFor();
});

/** Runs in the page: whether it does nothing with another Ctrl+F in the focused field. */
const isLeftToBrowser = `document.activeElement.dispatchEvent(
  new KeyboardEvent('keydown', { key: 'f', code: 'KeyF', ctrlKey: true, bubbles: true, cancelable: true }),
)`;

it('returns to the results as they were on a phone, and finds people on servers that cannot search', async () => {
  const cleo = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  const { page } = cleo;
  await cleo.signUp(server().webAddress, 'cleo');
  await talk(connect(server().address), 'windy', ['cleo']);
  const find = page.getByRole('searchbox', named('list.findAll'));
  const hits = page.getByRole('navigation', named('search.messagesFound')).getByRole('link');
  await find.fill('wind');
  await hits.first().waitFor();
  // More follow at the end.
  const old = hits.filter({ hasText: /wind 0$/ });
  await expect
    .poll(async () => {
      await page.evaluate(`document.querySelector('[data-side-list]').scrollBy(0, 100_000)`);
      return old.count();
    })
    .toBe(1);
  await old.scrollIntoViewIfNeeded();
  const place = await old.boundingBox();
  await old.tap();
  await page.locator('[data-row=message]').getByText('nothing but wind 0').waitFor();
  await page.getByRole('link', named('common.backToConversations')).tap();
  await old.waitFor();
  await expect.poll(() => old.boundingBox()).toEqual(place);
});
