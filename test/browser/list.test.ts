import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { PresenceState } from '../../src/api/holdfast/v1/people_pb.js';
import { atRest, pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser, phone, type Person, type PersonOptions } from '../testkit/browser/browser.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join } from '../testkit/client/api-client.js';
import { lifetime, shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(async () => {
  const { address, webAddress } = await startServer();
  const client = connect(address);
  const names = ['ben', 'cleo', 'dan', 'eve', 'finn'] as const;
  const [ben, cleo, dan, eve, finn] = await Promise.all(names.map(async (name) => join(client, name)));
  await client.people.setPrivacy({ hidePresence: true }, eve);
  const over = new AbortController();
  lifetime()(() => over.abort());
  // Servers notice this within some seconds, so the test that needs it comes last.
  for (const friend of [eve, finn, ben]) {
    const events = client.messages.subscribe({ live: true }, { ...friend, signal: over.signal });
    await events[Symbol.asyncIterator]().next();
    await client.people.signalPresence({}, friend);
  }
  return { webAddress, client, friends: { ben, cleo, dan, eve, finn } };
});
type Friend = keyof ReturnType<typeof server>['friends'];

async function write(from: Friend, to: string, text: string) {
  const { client, friends } = server();
  const target = { case: 'username' as const, value: to };
  const request = { target, text, clientMessageId: crypto.randomUUID() };
  const { message } = await client.messages.sendMessage(request, friends[from]);
  return { conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n };
}

/** Somebody with six unread conversations: Hikers, ben, cleo, dan, eve, finn. */
async function withSix(username: string, options?: PersonOptions): Promise<Person> {
  const { client, friends, webAddress } = server();
  const person = await browser.person(options);
  await person.signUp(webAddress, username);
  for (const name of Object.keys(friends)) await write(name as Friend, username, 'Are you coming?');
  await client.conversations.createGroup({ title: 'Hikers', usernames: [username] }, friends.ben);
  await expect.poll(() => names(person)).toBe('Hikers ben cleo dan eve finn');
  return person;
}

const list = ({ page }: Person) => page.getByRole('navigation', named('list.conversations'));
const row = (person: Person, name: string) =>
  list(person).getByRole('link', {
    name: regex`^(${t('common.group')} |${t('list.privateGroup')} )?${name}`,
  });
const favorite = (person: Person, name: string) =>
  list(person).locator('[data-section=favorites]').getByRole('link', { name });
const mark = (person: Person, name: string, what: string) =>
  row(person, name).getByRole('img', { name: what, exact: true });

async function names(person: Person): Promise<string> {
  const texts = await list(person).locator('[data-conversation]').getByRole('link').allTextContents();
  return texts.map((text) => /Hikers|ben|cleo|dan|eve|finn/.exec(text)?.[0]).join(' ');
}

async function choose(person: Person, name: string, item: string): Promise<void> {
  await row(person, name).click({ button: 'right' });
  await person.page.getByRole('menuitem', { name: item, exact: true }).click();
}

it('filters and sorts a section, and has keys follow what is shown', async () => {
  const gus = await withSix('gus');
  const { page } = gus;
  const menu = page.getByRole('button', named('sidebar.sectionMenu', { name: t('sidebar.sections.direct') }));
  const toggle = async (name: string, checked: boolean) => {
    await menu.click();
    await page.getByRole('menuitemcheckbox', { name, checked }).click();
    await page.getByRole('menu').waitFor({ state: 'detached' });
  };
  await choose(gus, 'dan', t('menus.markRead'));
  await toggle(t('sidebar.onlyUnread'), false);
  await expect.poll(() => names(gus)).toBe('Hikers ben cleo eve finn');
  await row(gus, 'cleo').click();
  await row(gus, 'cleo').getByText(t('list.unread'), { exact: true }).waitFor({ state: 'detached' });
  expect(await names(gus)).toBe('Hikers ben cleo eve finn');
  await page.keyboard.press('Alt+ArrowDown');
  await gus.field('eve').waitFor();
  await expect.poll(() => names(gus)).toBe('Hikers ben eve finn');

  await menu.click();
  expect(await violations(gus)).toEqual([]);
  await page.getByRole('menuitem', named('threads.readAll')).click();
  await expect.poll(() => names(gus)).toBe('Hikers eve');
  await toggle(t('sidebar.onlyUnread'), true);
  await toggle(t('sidebar.byActivity'), false);
  await expect.poll(() => names(gus)).toBe('Hikers finn eve dan cleo ben');
});

it('adds favorites and archives conversations at once and on all devices, and says when that fails', async () => {
  const hal = await withSix('hal');
  const { page } = hal;
  const mobile = await browser.person({ viewport: phone, isMobile: true, hasTouch: true });
  await mobile.logIn(server().webAddress, 'hal');
  await choose(hal, 'cleo', t('sidebar.addFavorite'));
  await favorite(hal, 'cleo').waitFor();
  await choose(hal, 'ben', t('sidebar.addFavorite'));
  await expect.poll(() => names(mobile)).toBe('ben cleo Hikers dan eve finn');

  // Undoing restores the favorite.
  await choose(hal, 'ben', t('menus.archive'));
  // The offer stays while the pointer is on it.
  await page.getByRole('button', named('menus.undo')).hover();
  await expect.poll(() => names(mobile)).toBe('cleo Hikers dan eve finn');
  await page.getByRole('button', named('menus.undo')).click();
  await row(hal, 'ben').and(page.locator(':focus')).waitFor();
  await favorite(mobile, 'ben').waitFor();

  // With keys, which go on from the next row.
  await row(hal, 'eve').focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', named('menus.archive')).focus();
  await pressAtRest(page, 'Enter');
  await row(hal, 'finn').and(page.locator(':focus')).waitFor();
  await write('eve', 'hal', 'Hello?');
  await list(hal)
    .getByRole('button', { name: `${t('menus.archived')} 2 ${t('list.unread')}`, exact: true })
    .waitFor();
  expect(await names(hal)).toBe('ben cleo Hikers dan finn');
  expect(await violations(hal)).toEqual([]);
  await hal.talkTo('eve');
  await hal.messages('eve').getByText('Hello?').waitFor();

  await list(mobile)
    .getByRole('button', { name: t('menus.archived') })
    .click();
  await expect.poll(() => names(mobile)).toBe('eve');
  await row(mobile, 'eve').click();
  await mobile.page.getByRole('link', named('common.backToConversations')).click();
  await expect.poll(() => names(mobile)).toBe('eve');
  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('button', named('menus.unarchive')).click();
  await mobile.page.getByText(t('menus.nothingListed.archive')).waitFor();
  await mobile.page.goBack();
  await expect.poll(() => names(mobile)).toBe('ben cleo Hikers dan eve finn');

  hal.nodesFail = true;
  const release = await hal.hold('SetSection', { outcome: { code: Code.Unimplemented } });
  await choose(hal, 'dan', t('menus.archive'));
  await row(hal, 'dan').waitFor({ state: 'detached' });
  release();
  await page.getByText(t('menus.notArchived', { why: '' })).waitFor();
  await row(hal, 'dan').waitFor();
  expect(await page.getByRole('button', named('menus.undo')).count()).toBe(0);

  // Offline it says so at once, without trying.
  await hal.context.setOffline(true);
  await page.getByRole('status').getByText(t('list.offline')).first().waitFor({ state: 'attached' });
  const tried = hal.calls.record('SetSection');
  await choose(hal, 'dan', t('sidebar.addFavorite'));
  await page.getByText(t('sidebar.notFavorite', { why: '' })).waitFor();
  expect(tried()).toEqual([]);
  await hal.context.setOffline(false);
});

it('shows who is online and what became of the last message, and asks only for rows on the screen', async () => {
  const { client, friends } = server();
  const { account } = await client.accounts.getAccount({ username: 'ben' }, friends.dan);
  const statesOfBen = async () =>
    (await client.people.getPresence({ accountIds: [account?.id ?? ''] }, friends.dan)).states;
  await expect.poll(statesOfBen).toEqual([PresenceState.ACTIVE]);
  const ann = await withSix('ann', { layout: 'bubbles', viewport: { width: 1_280, height: 1_200 } });
  const { page } = ann;
  await mark(ann, 'finn', t('menus.online')).waitFor();
  await mark(ann, 'ben', t('menus.online')).waitFor();
  expect(await list(ann).getByRole('img').count()).toBe(2);

  const release = await ann.hold('SendMessage');
  const toBen = await write('ben', 'ann', 'Well?');
  await row(ann, 'ben').click();
  await ann.say('ben', 'On my way');
  await mark(ann, 'ben', t('menus.ticks.waiting')).waitFor();
  release();
  await mark(ann, 'ben', t('menus.ticks.sent')).waitFor();
  await row(ann, 'dan').click();
  await ann.say('dan', 'Not today');
  await mark(ann, 'dan', t('menus.ticks.sent')).waitFor();
  await client.conversations.markRead({ ...toBen, seq: toBen.seq + 1n }, friends.ben);
  await mark(ann, 'ben', t('menus.ticks.read')).waitFor();
  expect(await violations(ann)).toEqual([]);

  // Two rows fit into this window below the views, so the row of ben is rendered, but not on the screen.
  const { conversation } = await client.conversations.createGroup(
    { title: 'Choir', usernames: ['ann'] },
    friends.dan,
  );
  await row(ann, conversation?.title ?? '').waitFor();
  await page.goto(`${server().webAddress}/#/`);
  await page.setViewportSize({ width: 1_280, height: 430 });
  const asked = ann.calls.record('ListReaders');
  // Browsers that can notify would show the offer of notifications, which takes the room of a row.
  await page.evaluate(`localStorage.setItem('holdfast/notifications-offered', '')`);
  // Nothing is known from the list that the browser has kept.
  await page.addInitScript(`indexedDB.deleteDatabase('holdfast-kept')`);
  await page.reload();
  await mark(ann, 'ben', t('menus.ticks.sent')).waitFor();
  await atRest(page);
  expect(
    asked()
      .map(({ body }) => body)
      .join(),
  ).not.toContain(toBen.conversationId);
  expect(await mark(ann, 'ben', t('menus.online')).count()).toBe(0);
  await row(ann, 'dan').evaluate((one: { scrollIntoView: (top: boolean) => void }) =>
    one.scrollIntoView(false),
  );
  await mark(ann, 'ben', t('menus.ticks.read')).waitFor();
  await mark(ann, 'ben', t('menus.online')).waitFor();
  await expect.poll(() => asked().length).toBe(2);
});
