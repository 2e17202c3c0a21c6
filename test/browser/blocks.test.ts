import { expect, it } from 'vitest';
import { uncovered } from '../testkit/browser/at-rest.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** The row of a conversation in the list. */
const row = ({ page }: Person, text: string | RegExp) =>
  page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: text });

it('folds what a blocked person writes in a group, and lets moderators see what is reported', async () => {
  const ann = await browser.person();
  const ben = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  await ann.signUp(server().webAddress, 'ann');
  await ben.signUp(server().webAddress, 'ben');
  const client = connect(server().address);
  const troll = await join(client, 'troll');
  const toBen = { target: { case: 'username' as const, value: 'ben' }, text: 'Buy this' };
  await client.messages.sendMessage({ ...toBen, clientMessageId: 'zero' }, troll);
  const { conversation } = await client.conversations.createGroup(
    { title: 'The crew', usernames: ['ben', 'troll'] },
    await login(client, 'ann'),
  );
  const id = conversation?.id ?? '';

  // In a conversation, its head leads to where one blocks.
  await row(ben, /^troll/).click();
  await ben.page.getByRole('link', named('app.details')).click();
  await ben.page.getByRole('button', named('details.blockThis', { name: 'troll' })).click();
  await ben.page.getByRole('dialog').getByRole('button', named('finding.block')).click();
  await ben.page.getByRole('button', named('details.unblockThis', { name: 'troll' })).waitFor();
  await ben.page.getByRole('link', named('common.close')).click();
  await ben.page.getByText(t('messages.blockedNote', { name: 'troll' })).waitFor();
  expect(await ben.field('troll').count()).toBe(0);

  // The group shows that there is something, and what it is to whoever asks.
  const target = { case: 'conversationId' as const, value: id };
  await client.messages.sendMessage({ target, text: 'Cheap watches', clientMessageId: 'one' }, troll);
  await client.messages.sendMessage({ target, text: 'Cheaper watches', clientMessageId: 'two' }, troll);
  // Neither an answer nor a pin shows it.
  const { message: first } = await client.messages.sendMessage(
    { target, text: 'The crew: #1', clientMessageId: 'three' },
    await login(client, 'ann'),
  );
  const seq = (first?.seq ?? 0n) - 2n;
  const answer = { target, text: 'No, thanks', clientMessageId: 'four', replyToSeq: seq };
  await client.messages.sendMessage(answer, await login(client, 'ann'));
  await client.messages.pinMessage({ conversationId: id, seq }, await login(client, 'ann'));
  await ben.page.goto(`${server().webAddress}/#/conversation/${id}`);
  await ben.page.getByText(t('messages.folded', { count: 2, name: 'troll' })).waitFor();
  const ofBlocked = ben.page.getByText(t('messages.ofBlocked'));
  await expect.poll(() => ofBlocked.count()).toBe(2);
  expect(await ben.page.getByText('Cheap watches').count()).toBe(0);
  await ben.page.getByRole('button', named('messages.show')).click();
  const said = ben.page
    .getByRole('list', named('conversation.messagesIn', { name: 'The crew' }))
    .locator('[data-row=message]');
  await said.first().getByText('Cheap watches').waitFor();

  // A report reaches the moderators, one of whom deletes the message.
  await chooseFromMenu(said.first(), t('messages.askToReport'));
  await ben.page.getByRole('textbox', named('messages.whatIsWrong')).fill('Only advertising');
  await ben.page.getByRole('button', named('messages.report')).click();
  await row(ann, /The crew/).click();
  await ann.page.getByRole('link', named('messages.reported', { count: 1 })).click();
  const reported = ann.page.getByRole('article', { name: pattern('details.reportedMessage') });
  await reported.getByText('Only advertising').waitFor();
  await reported.getByRole('button', named('common.deleteForEveryone')).click();
  const question = ann.page.getByRole(
    'dialog',
    named('messages.deleteQuestion', { names: 'troll', isYou: false }),
  );
  await question.getByRole('button', named('common.deleteForEveryone')).click();
  await ann.page.getByText(t('forms.messageNotReported')).waitFor();
  await said.first().getByText(t('conversation.deleted'), { exact: true }).waitFor();

  // Where one blocks in a group, one also unblocks.
  await ben.page.getByRole('link', named('app.details')).click();
  await ben.page.getByRole('link', named('details.members')).click();
  const whatToDo = ben.page.getByRole('button', named('forms.whatToDoWith', { name: 'troll' }));
  await whatToDo.click();
  await ben.page.getByRole('menuitem', named('common.unblock')).click();
  await whatToDo.click();
  await ben.page.getByRole('menuitem', named('common.block')).click();
  await ben.page.getByRole('dialog').getByRole('button', named('finding.block')).click();
  await ben.page.getByRole('dialog').waitFor({ state: 'detached' });
  await uncovered(ben.page);

  // The settings list whom one blocks.
  await ben.page.goto(`${server().webAddress}/#/settings`);
  const blocked = ben.page.getByRole('list', named('settings.blocked'));
  await blocked.getByRole('button', named('common.unblock')).click();
  await blocked.waitFor({ state: 'detached' });
  await ben.page.goto(`${server().webAddress}/#/with/troll`);
  await ben.field('troll').waitFor();
});

it('says of somebody to whom one has never written that one blocks that person', async () => {
  const client = connect(server().address);
  await join(client, 'pest');
  const dan = await browser.person();
  await dan.signUp(server().webAddress, 'dan');
  await client.people.block({ username: 'pest' }, await login(client, 'dan'));
  await dan.page.goto(`${server().webAddress}/#/with/pest`);
  await dan.page.getByText(t('messages.blockedNote', { name: 'pest' })).waitFor();
  expect(await dan.field('pest').count()).toBe(0);
  await dan.page.getByRole('button', named('common.unblock')).click();
  await dan.field('pest').waitFor();
});
