import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());
const onPhone = { viewport: phone, isMobile: true, hasTouch: true };

it('two people answer, edit, react to, pin and forward messages, and both see the same', async () => {
  const [ann, ben] = [await browser.person(), await browser.person(onPhone)];
  await ann.signUp(server().webAddress, 'ann');
  await ben.signUp(server().webAddress, 'ben');
  await ann.talkTo('ben');
  for (const text of ['Shall we meet at siix?', 'By the old mill']) await ann.say('ben', text);
  const { keyboard } = ann.page;
  const [first, second] = [ann.messages('ben').nth(0), ann.messages('ben').nth(1)];
  await second.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await ben.page
    .getByRole('navigation', named('list.conversations'))
    .getByRole('link', { name: /^ann/ })
    .click();
  const seen = ben.messages('ann');

  // An edit takes the place of the text, and its versions can be looked at.
  await chooseFromMenu(first, t('messages.edit'));
  await ann.editor.fill('Shall we meet at six?');
  await keyboard.press('Enter');
  await seen.first().getByText('Shall we meet at six?').waitFor();
  await seen.first().getByRole('button', named('conversation.edited')).click();
  await ben.page.getByRole('dialog').getByText('siix').waitFor();
  await pressAtRest(ben.page, 'Escape');

  // A finger that stays on a message opens what can be done with it.
  await chooseFromMenu(seen.first(), t('messages.reactWith', { emoji: '👍' }));
  await first.getByRole('button', { name: '👍 1' }).click();
  await seen
    .first()
    .getByRole('button', { name: `👍 2${t('messages.alsoYours')}`, exact: true })
    .waitFor();

  // An answer shows what it answers, also after that is edited, and a click leads there.
  await chooseFromMenu(seen.nth(1), t('messages.quoteReply'));
  await ben.page.getByRole('group', named('messages.replyTo', { name: 'ann' })).waitFor();
  await ben.say('ann', 'See you there');
  const answer = ann.messages('ben').nth(2);
  const quote = answer.getByRole('button', {
    name: regex`${t('messages.repliesToThis')} ${t('common.you')} ?: By the old mill`,
  });
  await quote.waitFor();
  await chooseFromMenu(second, t('messages.edit'));
  await ann.editor.fill('By the new mill');
  await keyboard.press('Enter');
  await answer
    .getByRole('button', {
      name: regex`${t('messages.repliesToThis')} ${t('common.you')} ?: By the new mill`,
    })
    .click();

  // What is pinned stands above the conversation for both.
  await chooseFromMenu(first, t('messages.pin'));
  const pinned = ben.page.getByRole('region', named('messages.pinnedMessages'));
  await pinned.getByText('Shall we meet at six?').waitFor();
  await chooseFromMenu(first, t('messages.unpin'));
  await pinned.waitFor({ state: 'detached' });

  // A forwarded message says who wrote it.
  await chooseFromMenu(answer, t('messages.askToForward'));
  const dialog = ann.page.getByRole('dialog', named('messages.forwardMessages', { count: 1 }));
  await dialog.getByRole('searchbox').fill('ann');
  await dialog.getByRole('checkbox', { name: t('common.notes') }).check();
  await dialog.getByRole('button', named('messages.forward')).click();
  await ann
    .messages('ann')
    .getByText(`${t('messages.forwardedFrom')} ben`)
    .waitFor();

  // Who writes is shown, and gone once the message is there.
  // Keys right after a message do not count, so he goes on typing.
  await eventually('ben is shown as writing', async () => {
    await ben.field('ann').press('m');
    return ann.page
      .getByRole('navigation')
      .getByRole('link', { name: /^ben/ })
      .getByText(t('sidebar.typing'))
      .isVisible();
  });
  await ann.talkTo('ben');
  await eventually('ben is shown as writing in the conversation', async () => {
    await ben.field('ann').press('m');
    return ann.page
      .getByText(t('writing.isWriting', { who: 'ben' }))
      .first()
      .isVisible();
  });
  await ben.say('ann', 'I am late');
  await ann.messages('ben').getByText('I am late').waitFor();
  await expect.poll(() => ann.page.getByText(t('writing.isWriting', { who: 'ben' })).count()).toBe(0);

  const client = connect(server().address);
  const target = { case: 'username' as const, value: 'ben' };
  const { messages } = await client.messages.listMessages({ target }, await login(client, 'ann'));
  expect(messages.map(({ text }) => text)).toEqual([
    'I am late',
    'See you there',
    'By the new mill',
    'Shall we meet at six?',
  ]);
});

it('names who has reacted now, also if there are as many people as before', async () => {
  const client = connect(server().address);
  const [eve, dan] = [await browser.person(), await join(client, 'dan')];
  await eve.signUp(server().webAddress, 'eve');
  const target = { case: 'username' as const, value: 'eve' };
  const { message } = await client.messages.sendMessage({ target, text: 'Cake!', clientMessageId: 'c' }, dan);
  const place = { conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n, emoji: '👍' };
  await client.messages.react(place, dan);
  await eve.talkTo('dan');
  const reaction = eve.messages('dan').nth(0).getByRole('button', { name: /👍 1/ });
  await reaction.hover();
  await expect.poll(() => reaction.getAttribute('title')).toBe('dan');
  await eve.field('dan').hover();
  await client.messages.react(place, await login(client, 'eve'));
  await client.messages.react({ ...place, remove: true }, dan);
  await eve
    .messages('dan')
    .nth(0)
    .getByRole('button', { name: `👍 1${t('messages.alsoYours')}`, exact: true })
    .hover();
  await expect.poll(() => reaction.getAttribute('title')).toBe(t('messages.youToo'));
});

it('forwards to a group that is found without the accents of its title', async () => {
  const client = connect(server().address);
  const [fay, gus] = [await browser.person(), await join(client, 'gus')];
  await fay.signUp(server().webAddress, 'fay');
  await client.conversations.createGroup({ title: 'Équipe de nuit', usernames: ['fay'] }, gus);
  const target = { case: 'username' as const, value: 'fay' };
  await client.messages.sendMessage({ target, text: 'Lights out', clientMessageId: 'l' }, gus);
  await fay.talkTo('gus');
  await chooseFromMenu(fay.messages('gus').nth(0), t('messages.askToForward'));
  const dialog = fay.page.getByRole('dialog', named('messages.forwardMessages', { count: 1 }));
  await dialog.getByRole('searchbox').fill('equipe');
  await dialog.getByRole('checkbox', { name: 'Équipe de nuit' }).check();
  await dialog.getByRole('button', named('messages.forward')).click();
  await fay.page.getByText(`${t('messages.forwardedFrom')} gus`).waitFor();
});
