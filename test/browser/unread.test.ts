import { join } from 'node:path';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { PersonalClient } from '../../src/client/rpc/personal-client.js';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

async function start() {
  const { address, webAddress } = await startServer();
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  await backgroundParts(ann.page);
  const group = await TalkingGroup.create(address, 'Club', ['ben'], ['ann']);
  const unread = async () =>
    (await group.as('ann').listUnread({ kinds: ['group'], threads: true })).items.length;
  return { address, ann, page: ann.page, group, unread };
}

it('stops at mentions deep in a backlog, in a thread, and at one that arrives meanwhile', async () => {
  const { ann, page, group, unread } = await start();
  const threadSeq = await group.say('ben', '@ann deep');
  for (let i = 0; i < 220; i += 1) await group.say('ben', `line ${i}`);
  await group.say('ben', '@ann in a thread', { threadSeq });
  const pane = page.getByRole('region', named('unread.messagesIn', { name: 'Club' }));
  const sees = async (text: string) => {
    const row = await pane.locator('[data-row=message]', { hasText: text }).boundingBox();
    const box = await pane.boundingBox();
    expect(row && box && row.y >= box.y && row.y < box.y + box.height, text).toBe(true);
  };
  await page.keyboard.press('Control+j');
  await sees('deep');
  expect(await violations(ann)).toEqual([]);
  await group.say('ben', '@ann meanwhile');
  for (const text of ['in a thread', 'meanwhile']) {
    await page.keyboard.press('Enter');
    await sees(text);
  }
  await page.keyboard.press('Enter');
  await page.locator('[role=status]:focus').getByText(t('empty.unread')).waitFor();
  expect(await unread()).toBe(0);
});

it('goes through mentions, then direct conversations, then groups', async () => {
  const { address, page, group } = await start();
  const crew = await TalkingGroup.create(address, 'Crew', ['cleo'], ['ann']);
  await crew.say('cleo', '@ann the oldest');
  await (await TerminalPerson.join([address], 'dan')).say('ann', 'direct');
  await group.say('ben', 'the newest');
  await page
    .getByRole('navigation', named('list.conversations'))
    .getByRole('link', { name: regex`Club.*1 ${t('list.unread')}` })
    .waitFor();
  await page.keyboard.press('Control+j');
  const pane = page.getByRole('region', { name: pattern('unread.messagesIn') });
  for (const [name, text] of Object.entries({ Crew: 'the oldest', dan: 'direct', Club: 'the newest' })) {
    await expect.poll(async () => pane.getAttribute('aria-label')).toBe(t('unread.messagesIn', { name }));
    await pane.getByText(text).waitFor();
    await page.keyboard.press('Enter');
  }
  await page.getByText(t('empty.unread')).waitFor();
});

it('moves between areas with F6, keeps a mark of another device, and marks all as read', async () => {
  const { page, group, unread } = await start();
  const seq = await group.say('ben', 'one');
  const row = page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: 'Club' });
  const messages = page.locator('[data-row=message]');
  const field = page.getByRole('textbox', named('conversation.messageTo', { name: 'Club' }));
  await row.click();
  await expect.poll(unread).toBe(0);
  await field.focus();
  for (const area of [row, messages.last(), field]) {
    await page.keyboard.press('F6');
    await area.and(page.locator(':focus')).waitFor();
  }

  await PersonalClient.of(group.as('ann')).markUnreadFrom({ conversationId: group.id, seq });
  await group.say('ben', 'two');
  await messages.getByText('two').waitFor();
  await page.getByRole('link', named('list.unreadView')).click();
  await page.getByText(t('unread.remaining', { count: 1 })).waitFor();
  expect(await unread()).toBe(2);

  await page.getByRole('button', named('threads.readAll')).click();
  await page.getByRole('dialog').getByRole('button', named('menus.markRead')).click();
  await page.getByText(t('empty.unread')).waitFor();
  expect(await unread()).toBe(0);
});

it('marks as unread from a message, until the conversation is opened again', async () => {
  const { page, group, unread } = await start();
  for (const text of ['one', 'two', 'three']) await group.say('ben', text);
  const row = page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: 'Club' });
  await row.click();
  await expect.poll(unread).toBe(0);
  const message = page.locator('[data-row=message]', { hasText: 'two' });
  await chooseFromMenu(message, t('unread.fromHere'));
  await message.waitFor({ state: 'detached' });
  await row.getByText(`2 ${t('list.unread')}`).waitFor();
  expect(await unread()).toBe(2);
  await row.click();
  await expect.poll(unread).toBe(0);
});

it('shows pictures, and leaves the keys to their viewer', async () => {
  const { address, page } = await start();
  const { home } = await TerminalPerson.join([address], 'cleo');
  const file = join(home, 'plan.png');
  await sharp({ create: { width: 400, height: 200, channels: 3, background: 'teal' } }).toFile(file);
  await new CommandLine(home, address).run(['send', 'ann', '--file', file]);
  await page.keyboard.press('Control+j');
  const pane = page.getByRole('region', named('unread.messagesIn', { name: 'cleo' }));
  await pane.getByRole('button', { name: 'plan.png' }).click();
  await page.getByRole('dialog').press('o');
  await page.keyboard.press('Escape');
  await pane.waitFor();
  expect(page.url()).toMatch(/#\/unread$/);
});
