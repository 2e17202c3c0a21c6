import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { holdScript } from '../testkit/browser/hold-script.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('copies a link that opens a message for those who may read it, and tells others nothing of it', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const ben = await join(client, 'ben');
  await join(client, 'late');
  const ann = await browser.person({ permissions: ['clipboard-read', 'clipboard-write'] });
  await ann.signUp(server.webAddress, 'ann');
  const group = { title: 'Laboratory', usernames: ['ann'] };
  const { conversation } = await client.conversations.createGroup(group, ben);
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  for (const text of ['The sample is blue', ...Array.from({ length: 150 }, (_, i) => `line ${i}`)]) {
    const clientMessageId = text.replaceAll(' ', '-');
    await client.messages.sendMessage({ target, text, clientMessageId }, ben);
  }

  const { page } = ann;
  await page.goto(`${server.webAddress}/#/conversation/${conversationId}`);
  await chooseFromMenu(page.locator('[data-seq="2"]'), t('messages.copyLink'));
  await page
    .getByRole('status')
    .filter({ hasText: t('app.copied') })
    .waitFor();
  const link = await page.evaluate<string>('navigator.clipboard.readText()');

  // However far back, and also for a member who has to log in first.
  const friend = await browser.person();
  await friend.logIn(link, 'ben');
  const linked = friend.page.locator('[data-row=message]:focus', { hasText: 'The sample is blue' });
  await linked.waitFor();
  expect(await linked.boundingBox().then((box) => (box?.y ?? 0) > 0 && (box?.y ?? 800) < 800)).toBe(true);

  const stranger = await browser.person();
  // The page hears it from the server.
  stranger.nodesFail = true;
  await stranger.signUpOnPage(link, 'stranger');
  await stranger.page.getByRole('heading', named('conversation.notOpen')).waitFor();
  const shown = await stranger.page.getByRole('region', named('app.conversation')).innerText();
  expect(shown).not.toMatch(/Laboratory|sample|ben|\bann/);

  // Whoever came later reads the group, and not what was said before.
  await client.conversations.addMembers({ conversationId, usernames: ['late'] }, ben);
  const late = await browser.person();
  // A notice waits for the part that shows it, however long that takes to load.
  const added = late.page
    .getByText(
      regex`${pattern('list.addedYou', { name: 'ben', isSomebody: false })}|${pattern('events.added', { who: 'ben' })}`,
    )
    .first();
  const release = await holdScript(late.context, 'everyday');
  await late.page.clock.install();
  await late.logIn(link, 'late');
  await added.waitFor();
  await late.page.clock.fastForward(5_000);
  release();
  await late.page.getByText(t('conversation.notAvailable')).waitFor();
  expect(await late.page.locator('body').innerText()).not.toMatch(/sample|line \d/);
});
