import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { onDevice } from '../testkit/browser/on-device.js';
import { t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

it('leaves unread what came during an outage, also if the answer to an own message comes first', async () => {
  const client = connect(server().address);
  const ann = await browser.person();
  const { page } = ann;
  await ann.signUp(server().webAddress, 'ann');
  const [caller, ben] = [await login(client, 'ann'), await join(client, 'ben')];
  const target = { case: 'username' as const, value: 'ann' };
  const send = (text: string) => client.messages.sendMessage({ target, text, clientMessageId: text }, ben);
  const left = async () =>
    Number((await client.conversations.listConversations({}, caller)).conversations[0]?.unreadCount);
  await send('hello');
  await ann.talkTo('ben');
  await expect.poll(left).toBe(0);
  // What keeps this message keeps the open conversation, too.
  await send('goodnight');
  await onDevice(page, 'goodnight');
  await expect.poll(left).toBe(0);

  // Only the events can't be reached.
  ann.nodesFail = true;
  const pass = await ann.intercept('Subscribe', { outcome: 'lost' });
  await page.reload();
  await ann.messages('ben').getByText('hello').waitFor();
  await send('first');
  await Promise.all(Array.from({ length: 59 }, (_, i) => send(`more-${i}`)));
  await ann.say('ben', 'anybody there?');
  await expect
    .poll(async () => (await client.messages.listMessages({ target }, ben)).messages[0]?.text)
    .toBe('anybody there?');
  pass();

  await expect.poll(left).toBeLessThan(55);
  await page.getByText(t('conversation.newOnes'), { exact: true }).waitFor();
  expect((await ann.messages('ben').getByText('first', { exact: true }).boundingBox())?.y).toBeGreaterThan(0);
  expect(await left()).toBeGreaterThan(30);
});
