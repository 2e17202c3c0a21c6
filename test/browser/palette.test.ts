import { expect, it } from 'vitest';
import german from '../../locales/page/de.json' with { type: 'json' };
import { GroupJoin } from '../../src/api/holdfast/v1/conversation_pb.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { holdScript } from '../testkit/browser/hold-script.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });

/** Ann is in #engineering. She has not joined #website-launch, which has a reply in a thread. */
async function start(options?: Parameters<typeof browser.person>[0]) {
  const { address, webAddress } = await startServer();
  const client = connect(address);
  const ben = await join(client, 'ben');
  const ann = await browser.person(options);
  // The timeline of a group is refused before its preview loads, which a browser notes.
  ann.nodesFail = true;
  await ann.signUp(webAddress, 'ann');
  const create = async (handle: string, usernames: string[]) => {
    const request = { title: handle, handle, join: GroupJoin.OPEN, preview: true, usernames };
    return (await client.conversations.createGroup(request, ben)).conversation?.id ?? '';
  };
  await create('engineering', ['ann']);
  const target = { case: 'conversationId' as const, value: await create('website-launch', []) };
  const { message } = await client.messages.sendMessage({ target, text: 'Why?', clientMessageId: 'a' }, ben);
  const reply = { target, text: 'The kettle broke', clientMessageId: 'b', threadSeq: message?.seq ?? 0n };
  await client.messages.sendMessage(reply, ben);
  const { page } = ann;
  await page.getByRole('link', { name: /engineering/ }).waitFor();
  const type = async (text: string) => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(text);
  };
  const enter = async (text: string) => {
    await type(text);
    await page.keyboard.press('Enter');
  };
  const selected = page.getByRole('option', { selected: true });
  return {
    client,
    ann,
    page,
    type,
    enter,
    selected,
    palette: page.getByRole('dialog', named('palette.title')),
  };
}

it('goes to conversations despite typos and abbreviations, and runs commands', async () => {
  const { ann, page, type, enter, selected, palette } = await start();
  await type('');
  await selected.getByText('engineering').waitFor();
  expect(await violations(ann)).toEqual([]);
  await page.keyboard.type('egnineering');
  await page.keyboard.press('Enter');
  const field = ann.field('engineering');
  await field.and(page.locator(':focus')).waitFor();
  expect(await field.inputValue()).toBe('');

  await page.keyboard.type('A draft');
  await type('anything');
  await page.keyboard.press('Escape');
  await page.keyboard.type('!');
  expect(await field.inputValue()).toBe('A draft!');

  await enter(`>${t('settings.dark')}`);
  await page.locator('html[data-theme=dark]').waitFor();
  await enter(t('palette.mute'));
  await type(t('menus.unmute'));
  await selected.getByText(t('menus.unmute'), { exact: true }).waitFor();
  await page.keyboard.press('Control+k');
  await palette.waitFor({ state: 'detached' });
  await enter(t('threads.readAll'));
  await page
    .getByRole('dialog', named('threads.readAll'))
    .getByRole('button', named('common.cancel'))
    .click();

  await type('wl');
  await selected.getByText(t('views.notJoined')).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(t('directory.notJoined')).waitFor();
  await enter(t('common.logOut'));
  await page.getByRole('button', named('welcome.makeAccount')).waitFor();
});

it('finds screens and settings by keywords, and in the language of the page', async () => {
  const { page, enter, type, selected } = await start();
  await type('grafana');
  await selected.getByText(t('onCall.parts.integrations')).waitFor();
  await page.keyboard.press('Enter');
  await page.waitForURL(/#\/on-call\/integrations$/);
  await enter(t('settings.offline'));
  await page.locator(':focus').getByRole('region', named('settings.offline')).waitFor();

  await page.evaluate(`localStorage['holdfast/language'] = 'de'`);
  await page.reload();
  await page.getByRole('link', { name: /engineering/ }).waitFor();
  await type('Wartungsfenster');
  await page.getByRole('option').getByText(german['onCall.parts.monitors']).click();
  await page.waitForURL(/#\/on-call\/monitors$/);
});

it('keeps the selection when a better result comes late', async () => {
  const { client, ann, page, type, selected } = await start();
  await join(client, 'eng');
  const release = await ann.hold('FindPeople');
  await type('eng');
  await selected.getByText('engineering').waitFor();
  release();
  await page.getByRole('option', { name: 'eng', exact: true }).waitFor();
  expect(await page.getByRole('option').first().getAttribute('aria-selected')).toBe('true');
  expect(await selected.innerText()).toContain('engineering');
});

it('loses no key while its list is loading', async () => {
  const { ann, page, enter, palette } = await start({ serviceWorkers: 'block' });
  const release = await holdScript(ann.context, 'pages');
  await page.reload();
  await page.getByRole('link', { name: /engineering/ }).waitFor();
  await enter('enginering');
  expect(await palette.getByRole('combobox').inputValue()).toBe('enginering');
  expect(await page.getByRole('option').count()).toBe(0);
  release();
  expect(await ann.field('engineering').inputValue()).toBe('');
});

it('finds a reply in a channel that is not joined, and opens it in the preview, on a phone', async () => {
  const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
  const { ann, page, palette } = await start(phone);
  await page.getByRole('button', named('palette.title')).tap();
  await palette.getByRole('combobox').fill('kettle');
  await page.getByRole('option').last().tap();
  const results = page.getByRole('region', named('app.search'));
  const hit = results.getByRole('link').filter({ hasText: t('views.notJoined') });
  await hit.waitFor();
  expect(await violations(ann)).toEqual([]);
  const onlyJoined = results.getByRole('checkbox', named('search.onlyJoined'));
  await onlyJoined.check();
  await hit.waitFor({ state: 'detached' });
  await onlyJoined.uncheck();
  await hit.tap();
  await page.getByText(t('directory.notJoined')).waitFor();
  await page.getByText('The kettle broke').waitFor();
  expect(page.url()).toContain('/thread/');
  await page.getByRole('button', named('groups.joinGroup')).tap();
  await page.getByText(t('directory.notJoined')).waitFor({ state: 'detached' });
  await page.getByText('The kettle broke').waitFor();
});
