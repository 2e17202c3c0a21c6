import { Code } from '@connectrpc/connect';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { FolderClient } from '../../src/client/folders/folder-client.js';
import { atRest } from '../testkit/browser/at-rest.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { createLogin, storeLogin } from '../testkit/browser/stored-login.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { clientOf } from '../testkit/client/chat-user.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** Somebody with channels of these titles, who has not opened the web app yet. */
async function withChannels(username: string, titles: readonly string[]) {
  const { address, webAddress } = server();
  const person = await browser.person();
  const { page } = person;
  const login = await createLogin(webAddress, username);
  await page.addInitScript(storeLogin(login));
  const client = clientOf([address]).as(login.token.text);
  for (const title of titles) await client.groups.create({ title });
  const list = page.getByRole('navigation', named('list.conversations'));
  return {
    person,
    page,
    client,
    list,
    row: (name: string) => list.locator('[data-conversation]').getByRole('link', { name }),
    heading: (name: string) => list.locator('[data-entry][aria-expanded]').filter({ hasText: name }),
    /** The folders' names and the channels' titles, from the top. */
    order: async () => {
      const texts = await list.getByRole('listitem').allInnerTexts();
      return texts.flatMap((text) => /Favorites|Channels|Work|Play|room\d+/.exec(text)?.[0] ?? []).join(' ');
    },
  };
}

it('moves conversations and folders by dragging and by keyboard, and shows a refusal', async () => {
  const { person, page, client, list, row, heading, order } = await withChannels('ann', ['room10', 'room2']);
  const folders = FolderClient.of(client);
  for (const name of ['Work', 'Play']) await folders.create(name);
  await page.goto(server().webAddress);
  await expect.poll(order).toBe('Work Play Channels room2 room10');
  const said = async (text: string) =>
    page.getByRole('status').getByText(text).waitFor({ state: 'attached' });
  const drag = async (from: Locator, to: Locator) => {
    await from.hover();
    await page.mouse.down();
    const { x = 0, y = 0 } = (await from.boundingBox()) ?? {};
    await page.mouse.move(x + 20, y + 4, { steps: 2 });
    // The first move enters the target, and the second one is over it.
    for (const at of [20, 24]) await to.hover({ position: { x: at, y: 8 }, force: true });
    await page.mouse.up();
  };

  await drag(row('room10'), list.getByText(t('sidebar.dropFavorite')));
  await said(t('sidebar.moved', { name: t('sidebar.sections.favorites') }));
  await drag(row('room2'), heading('Play'));
  await said(t('sidebar.moved', { name: 'Play' }));
  await drag(heading('Play'), heading('Work'));
  await said(t('sidebar.folderMoved', { name: 'Play', place: 1, count: 2 }));
  await page.reload();
  await expect.poll(order).toBe('Favorites room10 Play room2 Work Channels');
  await drag(row('room2'), heading(t('sidebar.sections.direct')));
  await said(t('sidebar.moved', { name: t('sidebar.sections.channels') }));

  await row('room10').press('Shift+F10');
  for (const name of [t('sidebar.moveTo'), 'Work']) {
    await page.getByRole('menuitem', { name }).waitFor();
    await atRest(page);
    await page.getByRole('menuitem', { name }).press('Enter');
  }
  await said(t('sidebar.moved', { name: 'Work' }));
  await row('room10').and(page.locator(':focus')).waitFor();
  expect(await order()).toBe('Play Work room10 Channels room2');

  person.nodesFail = true;
  const release = await person.hold('SetFolder', { outcome: { code: Code.Unimplemented } });
  await drag(row('room2'), heading('Play'));
  await expect.poll(order).toBe('Play room2 Work room10 Channels');
  release();
  await page.getByText(t('sidebar.notMoved', { why: '' })).waitFor();
  await expect.poll(order).toBe('Play Work room10 Channels room2');
});

it('keeps its order, remembers a collapsed section, and clears the badge of Activity when it is seen', async () => {
  const { person, page, list, row, heading, order } = await withChannels('ben', ['room1']);
  const group = await TalkingGroup.create(server().address, 'room2', ['cleo'], ['ben']);
  await page.goto(server().webAddress);
  await group.say('cleo', 'Hello');
  await row('room2')
    .getByText(`1 ${t('list.unread')}`)
    .waitFor();
  expect(await order()).toBe('Channels room1 room2');
  await heading(t('sidebar.sections.channels')).click();
  await page.reload();
  await heading(`${t('sidebar.sections.channels')} 1 ${t('list.unread')}`).waitFor();
  expect(await order()).toBe('Channels');

  const badged = list.getByRole('link', { name: `${t('list.activity')} 1 ${t('list.unread')}`, exact: true });
  await group.say('cleo', '@ben one');
  await row('room2').waitFor();
  expect(await violations(person)).toEqual([]);
  await badged.click();
  await list.getByRole('link', named('list.activity')).waitFor();
  await list.getByRole('link', named('sidebar.saved')).click();
  await page.reload();
  await group.say('cleo', '@ben two');
  await row('room2')
    .getByText(`3 ${t('list.unread')}`)
    .waitFor();
  await badged.waitFor();
});

it('lists a channel from the last page first, and says when a page cannot be loaded', async () => {
  const titles = Array.from({ length: 105 }, (_, i) => `room${i}`);
  const { person, page, list, order } = await withChannels('dan', titles);
  person.nodesFail = true;
  // Only the request for a later page has a token.
  const release = await person.intercept('ListConversations', {
    when: (body) => body.length > 20,
    outcome: { code: Code.Unimplemented },
  });
  await page.goto(server().webAddress);
  await list.getByText(t('sidebar.incomplete')).waitFor();
  expect(await order()).toMatch(/^Channels room5 room6 /);
  release();
  await list.getByRole('button', named('common.tryAgain')).click();
  await expect.poll(order).toMatch(/^Channels room0 room1 /);
  expect(await list.getByRole('listitem').count()).toBeLessThan(50);
});

it('opens a direct conversation for one person, and always the same group for several', async () => {
  for (const name of ['fay', 'gus']) await createLogin(server().webAddress, name);
  const { page, list, heading } = await withChannels('erin', ['room1']);
  await page.goto(server().webAddress);
  const writeTo = async (names: readonly string[], title: string) => {
    for (const name of names) {
      await page.getByRole('textbox', named('newMessage.to')).fill(name);
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name: `${t('finding.remove')} ${name}`, exact: true }).waitFor();
    }
    await page.getByRole('button', named('newMessage.open')).click();
    await page
      .getByRole('region', named('app.conversation'))
      .getByRole('heading', { name: title })
      .first()
      .waitFor();
    return new URL(page.url()).hash;
  };
  const several = async () => {
    await page.getByRole('button', named('list.newOne')).click();
    await page.getByRole('link', { name: t('newMessage.several') }).click();
  };

  await heading(t('sidebar.sections.direct')).hover();
  await list.getByRole('button', named('sidebar.newDirect')).click();
  expect(await writeTo(['fay'], 'fay')).toBe('#/with/fay');
  await several();
  const group = await writeTo(['fay', 'gus'], 'fay, gus');
  await several();
  expect(await writeTo(['gus', 'fay'], 'fay, gus')).toBe(group);
});
