import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const votesText = (count: number) => t('messages.poll.votes', { count });
const world = shared(async () => {
  const { address, webAddress } = await startServer();
  return { webAddress, client: connect(address) };
});

/** Somebody at a browser, before a poll in which a friend has voted for Wednesday. */
async function atPoll(name: string, role: 'author' | 'moderator' | 'member') {
  const { client, webAddress } = world();
  const person = await browser.person();
  const { page } = person;
  await person.signUp(webAddress, name);
  const [friend, own] = [await join(client, `${name}s_friend`), await login(client, name)];
  const { conversation } = await (role === 'moderator'
    ? client.conversations.createGroup({ title: 'Crew', usernames: [`${name}s_friend`] }, own)
    : client.conversations.createGroup({ title: 'Crew', usernames: [name] }, friend));
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  const text = '🔘 Release day?\n1️⃣ Monday\n2️⃣ Wednesday\n3️⃣ Friday';
  const { message } = await client.messages.sendMessage(
    { target, text, clientMessageId: 'poll' },
    role === 'author' ? own : friend,
  );
  const place = { conversationId, seq: message?.seq ?? 0n };
  await client.messages.vote({ ...place, optionId: 2 }, friend);
  await page.evaluate(`location.hash = '#/conversation/${conversationId}'`);
  await backgroundParts(page);
  const poll = page.getByRole('group', { name: 'Release day?' });
  const openMenu = async () => {
    await poll.getByText('Release day?').click({ button: 'right' });
    await page.getByRole('menu').waitFor();
  };
  const item = (label: string) => page.getByRole('menuitem', { name: label, exact: true });
  const button = (label: string) => page.getByRole('button', { name: label, exact: true });
  const option = (label: string, checked = false) => poll.getByRole('radio', { name: label, checked });
  const stored = async () => {
    const type = (await client.messages.listMessages({ target }, friend)).messages[0]?.content?.type;
    return type?.case === 'poll' ? type.value.options.map((one) => `${one.id} ${one.text} ${one.votes}`) : [];
  };
  return { person, page, client, own, place, poll, openMenu, item, button, option, stored };
}

it('keeps votes with their options through an edit in the form, and warns of those that end', async () => {
  const { person, page, client, own, place, openMenu, item, button, option, stored } = await atPoll(
    'ann',
    'author',
  );
  await openMenu();
  await item(t('messages.edit')).click();
  await page.getByLabel(t('messages.poll.option', { number: 1 }), { exact: true }).fill('');
  await page.getByLabel(t('messages.poll.option', { number: 2 }), { exact: true }).fill('Wednesday noon');
  await page.getByLabel(t('messages.poll.option', { number: 4 }), { exact: true }).fill('Never');
  await client.messages.vote({ ...place, optionId: 1 }, own);
  await page.getByText(t('messages.poll.losesVotes', { option: 'Monday', count: 1 })).waitFor();
  await page.getByText(t('messages.poll.keepsVotes', { option: 'Wednesday', count: 1 })).waitFor();
  expect(await violations(person)).toEqual([]);
  person.nodesFail = true;
  const pass = await person.intercept('EditMessage', { outcome: 'lost' });
  await button(t('messages.poll.save')).click();
  await option(`Wednesday noon ${votesText(1)}`).waitFor();
  expect(await option(`Never ${votesText(0)}`).isDisabled()).toBe(true);
  await option(`Friday ${votesText(0)}`).click();
  await option(`Friday ${votesText(1)}`, true).waitFor();
  pass();
  await expect.poll(stored).toEqual(['2 Wednesday noon 1', '3 Friday 1', '4 Never 0']);

  await client.messages.vote({ ...place, optionId: 4 }, own);
  await option(`Never ${votesText(1)}`, true).waitFor();
  await option(`Friday ${votesText(0)}`).waitFor();
  expect(await page.getByRole('group', named('messages.reactions')).count()).toBe(0);
});

it('lets the author choose after another device has edited the poll', async () => {
  const { person, page, client, own, place, openMenu, item, button, stored } = await atPoll('ben', 'author');
  await openMenu();
  await item(t('messages.edit')).click();
  await page.getByLabel(t('messages.poll.option', { number: 2 }), { exact: true }).fill('Midweek');
  person.nodesFail = true;
  const release = await person.hold('EditMessage');
  await button(t('messages.poll.save')).click();
  const text = '🔘 Release day?\n1️⃣ Wednesday\n2️⃣ Friday';
  await client.messages.editMessage({ ...place, text, clientEditId: 'other' }, own);
  release();
  await page.getByRole('alert').getByText('1️⃣ Wednesday').waitFor();
  expect(await stored()).toEqual(['2 Wednesday 1', '3 Friday 0']);
  await button(t('changes.useMine')).click();
  await expect.poll(stored).toEqual(['4 Monday 0', '2 Midweek 1', '3 Friday 0']);
});

it.each(['author', 'moderator'] as const)('lets the %s close a poll', async (role) => {
  const { person, page, poll, openMenu, item, button, option, stored } = await atPoll(`the_${role}`, role);
  await option(`Wednesday ${votesText(1)}`).click();
  await expect.poll(stored).toContain('2 Wednesday 2');
  await openMenu();
  await item(t('messages.poll.askToClose')).click();
  await button(t('messages.poll.close')).click();
  await poll.getByText(t('messages.poll.closedKind')).waitFor();
  expect(await option(`Wednesday ${votesText(2)}`, true).isDisabled()).toBe(true);
  expect(await violations(person)).toEqual([]);
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`).click();
  await page.getByRole('list', { name: 'Wednesday' }).getByText('s_friend').waitFor();
  expect(await violations(person)).toEqual([]);
  await page.keyboard.press('Escape');
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`)
    .and(page.locator(':focus'))
    .waitFor();
  await openMenu();
  expect(
    await item(t('messages.edit'))
      .or(item(t('messages.poll.askToClose')))
      .count(),
  ).toBe(0);
});

it('lets a member vote and see the voters, but not close the poll', async () => {
  const { page, openMenu, item, button, option, stored } = await atPoll('cleo', 'member');
  await option(`Monday ${votesText(0)}`).click();
  await expect.poll(stored).toContain('1 Monday 1');
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`).click();
  await page.getByRole('list', { name: 'Monday' }).getByText('cleo').waitFor();
  await page.keyboard.press('Escape');
  await button(`${votesText(2)} · ${t('messages.poll.whoVoted')}`)
    .and(page.locator(':focus'))
    .waitFor();
  await openMenu();
  expect(await item(t('messages.poll.askToClose')).count()).toBe(0);
  await item(t('menus.moreActions')).click();
  await item(t('menus.back')).waitFor();
  expect(await item(t('messages.whoReacted')).count()).toBe(0);
});
