import { Code } from '@connectrpc/connect';
import { randomUUID } from 'node:crypto';
import { text as readText } from 'node:stream/consumers';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { titleCount } from '../testkit/browser/title-count.js';
import { GroupJoin } from '../../src/api/holdfast/v1/conversation_pb.js';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser, refusedCall, type PersonOptions, type Person } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer({ limits: { sends: { burst: 5_000, per_minute: 6_000 } } }));

/** Somebody at a browser, and a colleague who creates open groups and writes in them. */
async function team(name: string, options: PersonOptions = {}) {
  const { address, webAddress } = server();
  const client = connect(address);
  const colleague = await join(client, `${name}-colleague`);
  const person = await browser.person({ permissions: ['clipboard-read', 'clipboard-write'], ...options });
  const { page } = person;
  await person.signUp(webAddress, name);
  const group = async (title: string, usernames = [name]) => {
    const request = { title, handle: title, join: GroupJoin.OPEN, usernames };
    const id = (await client.conversations.createGroup(request, colleague)).conversation?.id ?? '';
    const target = { case: 'conversationId' as const, value: id };
    const say = async (text: string, threadSeq = 0n) => {
      const message = { target, text, threadSeq, clientMessageId: randomUUID() };
      return (await client.messages.sendMessage(message, colleague)).message?.seq ?? 0n;
    };
    return { id, say, link: `${webAddress}/#/conversation/${id}` };
  };
  const button = (label: string | RegExp) => page.getByRole('button', { name: label, exact: true });
  const row = (title: string) =>
    page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: title });
  const focused = (text: string) => page.locator('[data-row=message]:focus', { hasText: text });
  return { person, page, group, button, row, focused };
}

const log = (length: number) =>
  Array.from({ length }, (_, i) => `ERROR\tgrößer ${'connection refused, '.repeat(6)}request${i}x`).join(
    '\n',
  );

async function refuseOnce(person: Person, method: string, about = ''): Promise<void> {
  const outcome = { code: Code.InvalidArgument, reason: 'SOMETHING_NEW', message: 'Not this time.' };
  await person.intercept(method, { once: true, outcome, when: (body) => body.includes(about) });
}

/** The marked match, if nothing clips or covers it. */
const matchInSight = async (page: Page) =>
  page.evaluate<string>(`(() => {
    const [match] = CSS.highlights.get('revealed') ?? [];
    if (!match) return '';
    const { x, y, width, height } = match.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === match.startContainer.parentElement ? String(match) : '';
  })()`);

it('copies, finds and forwards the whole of a folded message', async () => {
  const { page, group, button } = await team('ann');
  const logs = await group('logs');
  await group('elsewhere');
  const text = `Look:\n\`\`\`sh\n${log(100)}\n\`\`\`\nThat is *all*`;
  await logs.say(text);
  await page.goto(logs.link);
  const copied = () => expect.poll(async () => page.evaluate('navigator.clipboard.readText()'));
  await button(t('messages.copyCode')).click();
  await copied().toBe(log(100));
  await page.evaluate(`getSelection().selectAllChildren(document.querySelector('[data-said]'))`);
  await page.keyboard.press('Control+c');
  await copied().toBe(text);
  await button(t('messages.showAll')).waitFor();
  expect(await page.locator('[data-said]').innerText()).not.toContain('request80x');

  await chooseFromMenu(page.locator('[data-row=message]'), t('messages.askToForward'));
  const dialog = page.getByRole('dialog');
  await dialog.getByText('elsewhere', { exact: true }).click();
  await dialog.getByRole('button', named('messages.forward')).click();
  await dialog.waitFor({ state: 'detached' });
  await page
    .getByRole('list', named('conversation.messagesIn', { name: 'elsewhere' }))
    .locator('[data-seq]')
    .getByText(t('messages.showAll'), { exact: true })
    .waitFor();

  await pressAtRest(page, 'Control+f');
  for (const word of ['request80x', 'request2x']) {
    await page.locator('[role=search] input').fill(word);
    await expect.poll(() => matchInSight(page)).toBe(word);
  }
  await page.getByRole('searchbox', named('list.findAll')).fill('request60x');
  await page.locator(`a[href*="${logs.id}/"]`).click();
  await expect.poll(() => matchInSight(page)).toBe('request60x');
  await page.getByRole('searchbox', named('list.findAll')).press('Enter');
  await page.getByRole('region', named('app.search')).locator('a:focus').press('Enter');
  await page.getByRole('list', named('conversation.messagesIn', { name: 'elsewhere' })).waitFor();
  await expect.poll(() => matchInSight(page)).toBe('request60x');
});

it('offers a text that is too long as a file, and loses nothing', async () => {
  const { person, page, group, button } = await team('ben');
  // Such a draft stays on its device.
  person.foreseen = / 400 .*(SaveDraft|SendMessage)/;
  await page.goto((await group('pastes')).link);
  const [field, text] = [person.field('pastes'), `  ${log(210)}\n\n`];
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
  await field.press('Control+v');
  const files = Array.from({ length: 10 }, (_, i) => ({
    name: `${i}.bin`,
    mimeType: 'application/octet-stream',
    buffer: Buffer.of(i),
  }));
  await page.locator('input[type=file]').setInputFiles(files);
  await button(t('files.attachText')).click();
  await page.getByText(t('files.tooMany', { max: 10 })).waitFor();
  expect(await field.inputValue()).toBe(text);
  for (const { name } of files) await button(t('files.remove', { name })).click();

  await button(t('files.attachText')).click();
  await expect.poll(() => field.inputValue()).toBe('');
  await field.press('Control+z');
  await expect.poll(() => field.inputValue()).toBe(text);
  await button(t('files.remove', { name: 'message.txt' })).click();
  await field.fill('The ');
  await field.press('Control+v');
  await field.pressSequentially('log');
  await button(t('files.attachText')).click();
  await expect.poll(() => field.inputValue()).toBe('The log');
  await page.reload();
  await button(t('files.remove', { name: 'message.txt' })).waitFor();
  await atRest(page);
  await refuseOnce(person, 'SendMessage');
  await field.press('Enter');
  const saved = async (link: Locator) => {
    const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
    return readText(await download.createReadStream());
  };
  const refused = page.locator('[data-pending=refused]');
  expect(await saved(refused.getByRole('link', named('files.downloadThis', { name: 'message.txt' })))).toBe(
    text,
  );
  await button(t('common.tryAgain')).click();
  const sent = page.locator('[data-row=message]:not([data-pending])', { hasText: 'The log' });
  expect(await saved(sent.getByLabel(pattern('files.downloadThis', { name: /.*message\.txt.*/ })))).toBe(
    text,
  );
});

it('switches by keys without a line break, calls no blank text a draft, and keeps the open row free', async () => {
  const { person, page, group, button, row } = await team('cleo', { layout: 'bubbles' });
  for (let i = 0; i < 15; i += 1) await (await group(`room${i}x`)).say('News');
  await expect.poll(() => titleCount(page)).toBe(15);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('room12x');
  await page.getByRole('option', { name: /^room12x/, selected: true }).waitFor();
  await pressAtRest(page, 'Enter');
  expect(await person.field('room12x').inputValue()).toBe('');

  const isFree = async () => {
    const [pill, open] = [
      await button(pattern('menus.unreadBelow')).boundingBox(),
      await row('room12x').boundingBox(),
    ];
    return pill && open && (pill.y + pill.height <= open.y || pill.y >= open.y + open.height);
  };
  await expect.poll(isFree).toBe(true);

  await person.field('room12x').fill(' \n');
  await row('room5x').click();
  await person.field('room5x').waitFor();
  expect(await row('room12x').innerText()).not.toContain(t('list.draft'));
});

it('offers to join the open group of a link, and then shows the message', async () => {
  const { person, page, group, button, focused } = await team('dan');
  person.foreseen = refusedCall;
  const plans = await group('plans', []);
  const seq = await plans.say('The decision');
  for (let i = 0; i < 110; i += 1) await plans.say(`line ${i}`);
  await page.goto(`${plans.link}/${seq}`);
  await page.getByRole('heading', { name: pattern('groups.joinQuestion', { title: /.?plans.?/ }) }).waitFor();
  // The page also loads all channels for its search.
  await refuseOnce(person, 'ListGroups', plans.id);
  await page.reload();
  await page.getByRole('heading', named('conversation.notLoaded', { why: '' })).waitFor();
  await button(t('common.tryAgain')).click();
  await button(t('groups.joinGroup')).click();
  await expect.poll(async () => (await focused('The decision').boundingBox())?.y).toBeGreaterThan(0);

  for (const place of ['conversation', 'threads']) {
    const { id, say } = await group(`in-${place}`, []);
    const root = await say('A question');
    await page.goto(`${server().webAddress}/#/${place}/${id}/thread/${root}/${await say('The reply', root)}`);
    await button(t('groups.joinGroup')).click();
    await focused('The reply').waitFor();
  }
});

it('leaves unread what a jump passes over, also after coming back', async () => {
  const { person, page, group, button, row, focused } = await team('eve', { layout: 'bubbles' });
  const busy = await group('busy');
  await group('calm');
  let last = 0n;
  for (let i = 0; i < 170; i += 1) last = await busy.say(i === 50 ? '@eve look' : `line ${i}`);
  await row('busy').getByText('line 169').click();
  const leadsBack = async () => {
    await button(t('conversation.newest')).waitFor();
    await button(pattern('conversation.newMessages', { text: /\d+\+?/ })).waitFor();
  };
  await button(t('messages.mentionsYou')).click();
  await focused('look').waitFor();
  await leadsBack();

  await row('calm').click();
  await person.field('calm').waitFor();
  await row('busy').click();
  await leadsBack();

  await page.goto(`${busy.link}/${last - 40n}`);
  await focused('line 129').waitFor();
  await leadsBack();

  // On a new device, the jump begins before the conversation is known.
  const other = await browser.person();
  await other.logIn(`${busy.link}/${last}`, 'eve');
  await other.page.locator('[data-row=message]:focus', { hasText: 'line 169' }).waitFor();
  await other.page
    .getByRole('button', { name: pattern('conversation.newMessages', { text: /\d+\+?/ }) })
    .click();
  const firstUnread = other.page.locator('[data-row=new] + [data-row=message]');
  expect(Number(await firstUnread.getAttribute('data-seq'))).toBeLessThan(40);
  const staysUnread = async (reader: Page) => {
    // The count has moved from the button that leads up to the one that leads down.
    await reader.getByRole('button', named('conversation.newest')).waitFor({ state: 'detached' });
    await atRest(reader);
    const count = await reader
      .getByRole('button', { name: pattern('conversation.newMessages', { text: /\d+\+?/ }) })
      .innerText();
    expect(Number(/\d+/.exec(count))).toBeGreaterThanOrEqual(99);
  };
  await expect.poll(async () => (await firstUnread.boundingBox())?.y).toBeGreaterThan(0);
  await staysUnread(other.page);
  await page.keyboard.press('Home');
  await focused('line 0').waitFor();
  await staysUnread(page);
});
