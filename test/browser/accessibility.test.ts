import { expect, it } from 'vitest';
import { uncovered } from '../testkit/browser/at-rest.js';
import { TestBrowser, desktop, phone, type PersonOptions } from '../testkit/browser/browser.js';
import { menuEntry } from '../testkit/browser/message-menu.js';
import { errorText, named, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const title = 'has no violation that axe would find on any page, in light and in dark';

it(`${title}, on a desktop`, async () => visitAll({ viewport: desktop }));
it(`${title}, on a phone`, async () => visitAll({ viewport: phone, isMobile: true, hasTouch: true }));

async function visitAll(device: PersonOptions) {
  const server = await startServer();
  const client = connect(server.address);
  const [ben, gone] = [await join(client, 'ben'), await join(client, 'gone')];
  const ann = await browser.person(device);
  // A refused password is part of what is looked at.
  ann.nodesFail = true;
  const { page } = ann;
  const found: string[] = [];
  const look = async (what: string) => {
    for (const line of await violations(ann)) found.push(`${what}: ${line}`);
  };

  await page.goto(server.webAddress);
  await page.getByRole('textbox', named('common.username')).fill('ben');
  await page.getByRole('textbox', named('common.password')).fill('a wrong one');
  await page.getByRole('button', named('common.logIn')).click();
  await page
    .getByText(errorText('CREDENTIALS_WRONG'))
    .and(page.locator('[id$=-note], [role=alert], [role=status]'))
    .first()
    .waitFor();
  await look('a refused login');
  await ann.signUpOnPage(server.webAddress, 'ann');
  await look('no conversations');
  const target = { case: 'username' as const, value: 'ann' };
  const say = async (text: string, id: string, caller = ben) =>
    client.messages.sendMessage({ target, text, clientMessageId: id }, caller);
  await say('I will be gone', 'g1', gone);
  await client.accounts.deleteAccount({ password: 'correct horse' }, gone);
  const wide = 'wide '.repeat(60);
  const formatted = `\`code\` *https://example.com* and\n> a quote\n- ~one~\n- two\n\`\`\`sh\n${wide}\n\`\`\``;
  await say(`${formatted}\n| a | b |\n|---|---|\n| ${wide} | ${wide} |`, 'b1');
  await say('new', 'b2');
  await page.getByRole('link', { name: regex`ben.*2 ${t('list.unread')}` }).waitFor();
  await look('unread conversations');
  await page.getByRole('searchbox', named('list.findAll')).fill('b*');
  await page
    .getByRole('navigation', named('finding.peopleAndGroups'))
    .getByRole('link', { name: 'ben' })
    .waitFor();
  await look('people');
  await page
    .getByRole('navigation', named('finding.peopleAndGroups'))
    .getByRole('link', { name: 'ben' })
    .click();
  await ann.say('ben', 'An answer.');
  await ann.messages('ben').last().getByText(t('conversation.sent'), { exact: true }).waitFor();
  await look('a conversation');
  await ann.messages('ben').last().focus();
  await page.keyboard.press('Enter');
  await page.getByRole('menu').waitFor();
  await look("a message's menu");
  const select = await menuEntry(page, t('messages.select'));
  await look('its second page');
  await select.click();
  await page.getByRole('checkbox').first().waitFor();
  await look('selected messages');
  await page.keyboard.press('Escape');
  const group = await client.conversations.createGroup(
    { title: 'Ops', handle: 'ops', join: 1, usernames: ['ann'], topic: 'Machines' },
    ben,
  );
  const id = group.conversation?.id ?? '';
  await client.conversations.setRole({ conversationId: id, username: 'ann', role: 1 }, ben);
  const inGroup = { case: 'conversationId' as const, value: id };
  await client.messages.sendMessage({ target: inGroup, text: '@ann, @all', clientMessageId: 'g2' }, ben);
  await page.goto(`${server.webAddress}/#/conversation/${id}`);
  await page
    .getByRole('list', named('conversation.messagesIn', { name: 'Ops' }))
    .getByText('@ann')
    .waitFor();
  await ann.field('Ops').pressSequentially('@');
  await page.getByRole('option', { name: 'ben' }).waitFor();
  await look('a group, and whom to mention');
  await ann.field('Ops').fill('');
  for (const [path, text] of [
    [`#/conversation/${id}/details`, t('details.leaveGroup')],
    [`#/conversation/${id}/members`, t('details.inviteLink')],
    [`#/conversation/${id}/add`, t('details.whoIsAdded')],
    [`#/conversation/${id}/settings`, t('details.whoWrites')],
    [`#/conversation/${id}/invitations`, t('details.createLink')],
    ['#/with/ben/details', t('details.newGroupWith', { name: 'ben' })],
    ['#/new/ben', t('groups.whoJoins')],
    ['#/groups', 'Machines'],
    ['#/join/ops', t('groups.youAreIn', { title: 'Ops' })],
    ['#/conversation/gnothing', t('conversation.notOpen')],
    ['#/settings', t('settings.askToDelete')],
    ['#/cluster', t('cluster.figures')],
    ['#/with/nobody-there', t('conversation.nobodyCalled', { name: 'nobody-there' })],
  ] as const) {
    await page.goto(`${server.webAddress}/${path}`);
    await page.getByText(text).first().waitFor();
    if (path === '#/cluster') await page.getByText(text).click();
    await look(path);
  }
  await page.keyboard.press('Control+/');
  await page.getByRole('dialog').waitFor();
  await look('shortcuts');
  await page.keyboard.press('Escape');
  await uncovered(page);
  await page.goto(`${server.webAddress}/#/`);
  await page.getByRole('link', { name: t('common.deletedAccount') }).click();
  await page.getByText(t('conversation.accountDeleted')).waitFor();
  await look('with a deleted account');
  expect(found).toEqual([]);
}
