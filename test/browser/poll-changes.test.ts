import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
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
  await item('Edit').click();
  await page.getByLabel('Option 1').fill('');
  await page.getByLabel('Option 2').fill('Wednesday noon');
  await page.getByLabel('Option 4').fill('Never');
  await client.messages.vote({ ...place, optionId: 1 }, own);
  await page.getByText('Removing “Monday” deletes 1 vote.').waitFor();
  await page.getByText('“Wednesday” keeps 1 vote').waitFor();
  expect(await violations(person)).toEqual([]);
  person.nodesFail = true;
  const pass = await person.intercept('EditMessage', { outcome: 'lost' });
  await button('Save the poll').click();
  await option('Wednesday noon 1 vote').waitFor();
  expect(await option('Never 0 votes').isDisabled()).toBe(true);
  await option('Friday 0 votes').click();
  await option('Friday 1 vote', true).waitFor();
  pass();
  await expect.poll(stored).toEqual(['2 Wednesday noon 1', '3 Friday 1', '4 Never 0']);

  await client.messages.vote({ ...place, optionId: 4 }, own);
  await option('Never 1 vote', true).waitFor();
  await option('Friday 0 votes').waitFor();
  expect(await page.getByRole('group', { name: 'Reactions' }).count()).toBe(0);
});

it('lets the author choose after another device has edited the poll', async () => {
  const { person, page, client, own, place, openMenu, item, button, stored } = await atPoll('ben', 'author');
  await openMenu();
  await item('Edit').click();
  await page.getByLabel('Option 2').fill('Midweek');
  person.nodesFail = true;
  const release = await person.hold('EditMessage');
  await button('Save the poll').click();
  const text = '🔘 Release day?\n1️⃣ Wednesday\n2️⃣ Friday';
  await client.messages.editMessage({ ...place, text, clientEditId: 'other' }, own);
  release();
  await page.getByRole('alert').getByText('1️⃣ Wednesday').waitFor();
  expect(await stored()).toEqual(['2 Wednesday 1', '3 Friday 0']);
  await button('Use my text').click();
  await expect.poll(stored).toEqual(['4 Monday 0', '2 Midweek 1', '3 Friday 0']);
});

it.each(['author', 'moderator'] as const)('lets the %s close a poll', async (role) => {
  const { person, page, poll, openMenu, item, button, option, stored } = await atPoll(`the_${role}`, role);
  await option('Wednesday 1 vote').click();
  await expect.poll(stored).toContain('2 Wednesday 2');
  await openMenu();
  await item('Close the poll…').click();
  await button('Close the poll').click();
  await poll.getByText('Closed poll').waitFor();
  expect(await option('Wednesday 2 votes', true).isDisabled()).toBe(true);
  expect(await violations(person)).toEqual([]);
  await button('2 votes · Who voted').click();
  await page.getByRole('list', { name: 'Wednesday' }).getByText('s_friend').waitFor();
  expect(await violations(person)).toEqual([]);
  await page.keyboard.press('Escape');
  await button('2 votes · Who voted').and(page.locator(':focus')).waitFor();
  await openMenu();
  expect(await item('Edit').or(item('Close the poll…')).count()).toBe(0);
});

it('lets a member vote through a node without the methods for polls, but not close the poll', async () => {
  const { person, page, openMenu, item, button, option, stored } = await atPoll('cleo', 'member');
  person.nodesFail = true;
  for (const method of ['Vote', 'ListVoters'] as const)
    await person.intercept(method, { outcome: { code: Code.Unimplemented, reason: 'METHOD_UNKNOWN' } });
  await option('Monday 0 votes').click();
  await expect.poll(stored).toContain('1 Monday 1');
  await button('2 votes · Who voted').click();
  await page.getByRole('list', { name: 'Monday' }).getByText('cleo').waitFor();
  await page.keyboard.press('Escape');
  await button('2 votes · Who voted').and(page.locator(':focus')).waitFor();
  await openMenu();
  expect(await item('Close the poll…').or(item('Who reacted')).count()).toBe(0);
});
